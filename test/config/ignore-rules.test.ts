import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
	lookupPattern,
	matchesRuleTarget,
	omitPattern,
	parseFieldPattern,
	type IgnoreRule,
	type IgnoreRuleTarget,
} from '../../source/config/ignore-rules.ts';
import {findIgnoreRule} from '../../source/drift/ignore.ts';
import type {FieldChange} from '../../source/shared/diff/change.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../source/shared/field-path.ts';
import {createGlob} from '../../source/shared/glob.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {wording} from '../support/wording.ts';

const parseStepsOrError = (text: string) => {
	const read = parseFieldPattern(text);
	return read.ok ? read.value.steps : read.why;
};

const token = (text: string) => ({kind: 'token', text});

describe('JSON Pointers', () => {
	it.each([
		['', []],
		['/', ['']],
		['/spec/replicas', ['spec', 'replicas']],
		['/metadata/annotations/example.com~1owner', ['metadata', 'annotations', 'example.com/owner']],
		['/a~0b', ['a~b']],
		['/a~01b', ['a~1b']],
		['/spec/containers/0/image', ['spec', 'containers', '0', 'image']],
		['/data/', ['data', '']],
		['/a b/c"d', ['a b', 'c"d']],
	])('parses %j according to RFC 6901', (text, tokens) => {
		expect(parseStepsOrError(text)).toEqual(tokens.map(segment => token(segment)));
	});

	it.each(['/a~', '/a~2', '/~~0', '/x/~'])('rejects the invalid tilde escape in %j', text => {
		expect(parseStepsOrError(text)).toEqual(wording());
	});
});

describe('paths from drift output', () => {
	it.each([
		['spec.replicas', [token('spec'), token('replicas')]],
		[
			'metadata.labels["app.kubernetes.io/version"]',
			[token('metadata'), token('labels'), token('app.kubernetes.io/version')],
		],
		['["odd key"].a', [token('odd key'), token('a')]],
		[
			'spec.containers[name=api].image',
			[token('spec'), token('containers'), {kind: 'keys', keys: [['name', 'api']]}, token('image')],
		],
		[
			'spec.ports[port=1935,protocol=UDP]',
			[
				token('spec'),
				token('ports'),
				{
					kind: 'keys',
					keys: [
						['port', '1935'],
						['protocol', 'UDP'],
					],
				},
			],
		],
		['spec.args[3]', [token('spec'), token('args'), token('3')]],
		['metadata.finalizers[=a/b]', [token('metadata'), token('finalizers'), {kind: 'value', text: 'a/b'}]],
	])('parses %s', (text, steps) => {
		expect(parseStepsOrError(text)).toEqual(steps);
	});

	it.each([
		'.spec.replicas',
		'spec..x',
		'spec replicas',
		'spec.',
		'spec[',
		'spec[name]',
		'spec["x]',
		'spec.containers[0]image',
		'a/b',
		'~',
	])('rejects %j', text => {
		expect(parseStepsOrError(text)).toEqual(wording('/spec/replicas'));
	});
});

it.each(['$.spec.replicas', '$[0]'])('rejects the JSONPath %s', text => {
	expect(parseStepsOrError(text)).toEqual(wording('JSONPath'));
});

const object: JsonValue = {
	spec: {
		containers: [
			{name: 'a', image: 'x'},
			{name: 'b', image: 'y'},
		],
		args: ['one', 'two'],
	},
	data: {0: 'zero'},
};

const parseSteps = (text: string) => {
	const read = parseFieldPattern(text);
	if (!read.ok) {
		throw new Error(read.why);
	}

	return read.value.steps;
};

describe('field lookup', () => {
	it.each([
		['/spec/containers/1/image', 'y'],
		['spec.containers[name=b].image', 'y'],
		['/spec/args/0', 'one'],
		['spec.args[=two]', 'two'],
		['/data/0', 'zero'],
	])('finds %s', (text, value) => {
		expect(lookupPattern(object, parseSteps(text))).toEqual({value});
	});

	it.each([
		'/spec/containers/2',
		'/spec/containers/01',
		'/spec/containers/-',
		'/spec/args/0/x',
		'/toString',
		'spec.containers[name=c]',
		'spec[name=b]',
	])('finds nothing at %s', text => {
		expect(lookupPattern(object, parseSteps(text))).toBeNull();
	});

	it.each([
		[
			'/spec/containers/0/image',
			{spec: {containers: [{name: 'a'}, {name: 'b', image: 'y'}], args: ['one', 'two']}, data: {0: 'zero'}},
		],
		[
			'/data/0',
			{
				spec: {
					containers: [
						{name: 'a', image: 'x'},
						{name: 'b', image: 'y'},
					],
					args: ['one', 'two'],
				},
			},
		],
		[
			'/spec/args/1',
			{
				spec: {
					containers: [
						{name: 'a', image: 'x'},
						{name: 'b', image: 'y'},
					],
					args: ['one'],
				},
				data: {0: 'zero'},
			},
		],
		['/nowhere/at/all', object],
		['', null],
	])('removes %j and any parents left empty', (text, expected) => {
		expect(omitPattern(object, parseSteps(text))).toEqual(expected);
	});
});

const nestValue = (step: string | number, value: JsonValue): JsonValue =>
	typeof step === 'number'
		? Array.from({length: step + 1}, (_, index) => (index === step ? value : 'elsewhere'))
		: {[step]: value};

/** Generates a value and a valid path into it. */
const valueWithPath = fc
	.array(
		fc.oneof(
			fc.nat(2),
			fc.string({unit: 'grapheme', minLength: 1, maxLength: 6}),
			fc.constantFrom('spec', 'app.kubernetes.io/version', 'a"b', String.raw`a\b`, '~', '0', 'a b'),
		),
		{minLength: 1, maxLength: 5},
	)
	.filter(path => path[0] !== '$')
	.map(path => {
		let value: JsonValue = 'here';
		for (const step of path.toReversed()) {
			value = nestValue(step, value);
		}

		return {path, value};
	});

describe('arbitrary paths', () => {
	it('resolves a JSON Pointer and a drift path to the same field', () => {
		fc.assert(
			fc.property(valueWithPath, ({path, value}) => {
				const pointer = path
					.map(step => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`)
					.join('');
				expect(lookupField(value, path)).toEqual({value: 'here'});
				expect(lookupPattern(value, parseSteps(pointer))).toEqual({value: 'here'});
				expect(lookupPattern(value, parseSteps(formatFieldPath(path)))).toEqual({value: 'here'});
				expect(JSON.stringify(omitPattern(value, parseSteps(pointer))) ?? '').not.toContain('"here"');
			}),
			{numRuns: 500},
		);
	});

	it('never throws on a malformed path', () => {
		fc.assert(
			fc.property(
				fc.string({
					unit: fc.constantFrom('a', '.', '[', ']', '"', '=', ',', '/', '~', '0', '1', '$', ' ', '\\', '-'),
					maxLength: 14,
				}),
				text => {
					const read = parseFieldPattern(text);
					expect(read.ok ? read.value.text : read.why).not.toBeUndefined();
					if (!read.ok) {
						return;
					}

					lookupPattern(object, read.value.steps);
					omitPattern(object, read.value.steps);
				},
			),
			{numRuns: 2000},
		);
	});
});

const createRule = (paths: readonly string[], target: Partial<IgnoreRuleTarget> = {}, number = 1): IgnoreRule => ({
	number,
	line: number,
	target: {group: null, kind: null, namespace: null, name: null, ...target},
	paths: paths.map(text => {
		const read = parseFieldPattern(text);
		if (!read.ok) {
			throw new Error(read.why);
		}

		return read.value;
	}),
	reason: null,
});

const createDifference = (path: FieldPath, stored: JsonValue, live: JsonValue): FieldChange => ({
	path,
	change: stored === null ? 'added' : live === null ? 'removed' : 'changed',
	before: stored,
	after: live,
});

const item = (name: string) => ({keys: [['name', name]] as const});

const stored: JsonValue = {
	spec: {
		replicas: 2,
		containers: [
			{name: 'web', image: 'a'},
			{name: 'log', image: 'b'},
		],
	},
};
const live: JsonValue = {
	spec: {
		replicas: 5,
		containers: [
			{name: 'mesh', image: 'm'},
			{name: 'web', image: 'c'},
			{name: 'log', image: 'b'},
			{name: 'late', image: 'z'},
		],
	},
};

const isIgnored = (path: string, change: FieldChange): boolean =>
	findIgnoreRule([createRule([path])], change, {stored, live}) !== null;

describe('ignore rule targets', () => {
	const deployment = {group: 'apps', kind: 'Deployment', namespace: 'shop', name: 'web-1'};

	it.each<[Partial<IgnoreRuleTarget>, boolean]>([
		[{}, true],
		[{kind: createGlob('Deployment')}, true],
		[{kind: createGlob('deployment')}, false],
		[{group: createGlob('apps'), name: createGlob('web-*')}, true],
		[{group: createGlob('')}, false],
		[{namespace: createGlob('sh?p')}, true],
		[{namespace: createGlob('')}, false],
		[{name: createGlob('web')}, false],
	])('matches a Deployment against %o: %s', (target, isTarget) => {
		expect(matchesRuleTarget(createRule(['']), deployment)).toBe(true);
		expect(matchesRuleTarget(createRule([''], target), deployment)).toBe(isTarget);
	});

	it('treats an empty group as core and an empty namespace as cluster-scoped', () => {
		const role = {group: '', kind: 'Namespace', namespace: null, name: 'a'};
		expect(matchesRuleTarget(createRule([''], {group: createGlob(''), namespace: createGlob('')}), role)).toBe(
			true,
		);
	});
});

describe('ignore rule paths', () => {
	const image = createDifference(['spec', 'containers', item('web'), 'image'], 'a', 'c');

	it.each([
		'',
		'/spec',
		'/spec/containers',
		'/spec/containers/0',
		'/spec/containers/0/image',
		'spec.containers[name=web]',
		'spec.containers[name=web].image',
	])('ignores an image change at or below %j', path => {
		expect(isIgnored(path, image)).toBe(true);
	});

	it.each([
		'/spec/replicas',
		'/spec/containers/1/image',
		'/spec/containers/0/image/x',
		'/spec/containers/00/image',
		'/metadata',
		'spec.containers[name=log].image',
		'/spec/containers/name=web',
	])('does not ignore an image change outside %j', path => {
		expect(isIgnored(path, image)).toBe(false);
	});

	it('resolves indexes in the stored list before the live list', () => {
		const mesh = createDifference(['spec', 'containers', item('mesh')], null, {name: 'mesh', image: 'm'});
		const late = createDifference(['spec', 'containers', item('late')], null, {name: 'late', image: 'z'});
		expect(
			['0', '1', '2', '3'].map(position => [
				isIgnored(`/spec/containers/${position}`, image),
				isIgnored(`/spec/containers/${position}`, mesh),
				isIgnored(`/spec/containers/${position}`, late),
			]),
		).toEqual([
			[true, false, false],
			[false, false, false],
			[false, false, false],
			[false, false, true],
		]);
		expect(isIgnored('spec.containers[name=mesh]', mesh)).toBe(true);
	});

	it('ignores an added subtree only if rules cover all of its fields', () => {
		const annotations = createDifference(['spec', 'template'], null, {annotations: {a: '1', b: '2'}});
		const sides = {stored, live: {spec: {template: {annotations: {a: '1', b: '2'}}}}};
		expect(findIgnoreRule([createRule(['/spec/template/annotations/a'])], annotations, sides)).toBeNull();
		expect(
			findIgnoreRule(
				[createRule(['/spec/template/annotations/a', '/spec/template/annotations/b'])],
				annotations,
				sides,
			)?.number,
		).toBe(1);
		expect(
			findIgnoreRule(
				[
					createRule(['/spec/template/annotations/a'], {}, 4),
					createRule(['/spec/template/annotations/b'], {}, 5),
				],
				annotations,
				sides,
			)?.number,
		).toBe(4);
		expect(findIgnoreRule([createRule(['/spec/template/labels/a'])], annotations, sides)).toBeNull();
	});

	it('ignores a whole resource only with the empty pointer', () => {
		const whole = createDifference([], null, null);
		expect(findIgnoreRule([createRule([''])], whole, {stored, live: null})?.number).toBe(1);
		expect(findIgnoreRule([createRule(['/spec'])], whole, {stored, live: null})).toBeNull();
	});

	it('returns the first matching rule', () => {
		expect(
			findIgnoreRule(
				[createRule(['/metadata'], {}, 1), createRule(['/spec'], {}, 2), createRule([''], {}, 3)],
				image,
				{stored, live},
			)?.number,
		).toBe(2);
	});
});
