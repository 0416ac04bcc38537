import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {splitManifest, splitRawDocuments} from '../../source/manifest/split.ts';
import {wording} from '../support/wording.ts';

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const names = (manifest: string): Array<string | null> => splitManifest(manifest).map(({name}) => name);

describe('separators', () => {
	it('splits on --- at the start of a line', () => {
		expect(
			names(
				`---\n# Source: a/templates/a.yaml\n${configMap('a')}---\n# Source: a/templates/b.yaml\n${configMap('b')}`,
			),
		).toEqual(['a', 'b']);
	});

	it('starts the next document with text that follows --- on the same line', () => {
		const documents = splitManifest(`---\n${configMap('a')}---${configMap('b')}--- \t${configMap('c')}---\n`);
		expect(documents.map(({name, line, errors}) => [name, line, errors.map(({code}) => code)])).toEqual([
			['a', 2, []],
			['b', 6, ['glued-separator']],
			['c', 10, ['glued-separator']],
			[null, 15, []],
		]);
		expect(documents[1]!.text).toBe(configMap('b'));
	});

	it('allows a comment after ---', () => {
		expect(splitManifest(`--- # Source: a/templates/a.yaml\n${configMap('a')}`)).toMatchObject([
			{name: 'a', source: 'a/templates/a.yaml', line: 2, errors: []},
		]);
	});

	it('does not split on --- inside a block scalar', () => {
		const manifest = `---\n${configMap('a')}data:\n  inner: |\n    ---\n    kind: Mapping\n    ---\n    kind: Other\n`;
		expect(splitManifest(manifest)).toMatchObject([{name: 'a', content: 'object', text: manifest.slice(4)}]);
	});

	it('splits only after a line feed', () => {
		expect(splitManifest(`---\n${configMap('a')}data:\n  inner: "x\u{2028}---y"\n`)).toMatchObject([
			{name: 'a', content: 'object'},
		]);
		expect(splitManifest(`---\n${configMap('a')}data:\n  inner: x\r---\n`)).toHaveLength(1);
	});

	it('supports CRLF', () => {
		const manifest = [
			'---',
			'# Source: a/templates/a.yaml',
			...configMap('a').trim().split('\n'),
			'---',
			'# nothing',
			'---',
			...configMap('b').trim().split('\n'),
			'',
		].join('\r\n');
		expect(splitManifest(manifest)).toMatchObject([
			{name: 'a', source: 'a/templates/a.yaml', line: 3},
			{content: 'empty', line: 8},
			{name: 'b', line: 10},
		]);
	});
});

describe('documents without a resource', () => {
	it('returns no documents for an empty manifest', () => {
		expect(splitManifest('')).toEqual([]);
		expect(splitManifest('\n \n')).toEqual([]);
	});

	it('marks blank and comment-only documents as empty', () => {
		expect(
			splitManifest(`---\n---\n# Source: a/templates/none.yaml\n\n---\n${configMap('a')}`).map(
				({content, source}) => [content, source],
			),
		).toEqual([
			['empty', null],
			['empty', 'a/templates/none.yaml'],
			['object', null],
		]);
	});

	it('marks scalars, sequences and malformed YAML as invalid and continues', () => {
		const documents = splitManifest(`Downloading chart\n---\n- a\n---\nkind: [\n  a\n---\n${configMap('z')}`);
		expect(documents.map(({content, name, errors}) => [content, name, errors.map(({code}) => code)])).toEqual([
			['invalid', null, ['not-an-object']],
			['invalid', null, ['not-an-object']],
			['invalid', null, ['not-yaml']],
			['object', 'z', []],
		]);
	});

	it('keeps document content out of error messages', () => {
		const [document] = splitManifest('---\nkind: Secret\nstringData:\n  password: *hunter2secret\n');
		expect(document!.errors[0]!.message).not.toContain('hunter2');
	});

	it('rejects deep nesting and alias bombs without crashing', () => {
		const bomb = [
			'a: &a [x,x,x,x,x,x,x,x,x]',
			...[...'bcdefghij'].map(
				(key, index) =>
					`${key}: &${key} [${Array.from({length: 9}, () => `*${'abcdefghij'[index]!}`).join(',')}]`,
			),
		].join('\n');
		expect(
			splitManifest(`---\n${'['.repeat(20_000)}\n---\n${bomb}\n---\n${configMap('a')}`).map(({content, name}) => [
				content,
				name,
			]),
		).toEqual([
			['invalid', null],
			['invalid', null],
			['object', 'a'],
		]);
	});
});

describe('resource identity', () => {
	it('parses names by YAML 1.1 rules', () => {
		const codes = (name: string): string[] => splitManifest(configMap(name))[0]!.errors.map(({code}) => code);
		expect(['y', 'n', 'on', 'off', 'yes', '12', '1e3', '0x10', '{a: b}'].map(name => codes(name))).toEqual(
			Array.from({length: 9}, () => ['bad-name']),
		);
		expect(['"y"', 'yesterday', '22:22', '2024-02-29', 'a-1'].map(name => codes(name))).toEqual([
			[],
			[],
			[],
			[],
			[],
		]);
	});

	it('reports a missing kind, apiVersion and name separately', () => {
		expect(splitManifest('metadata: {labels: {a: b}}\n')[0]!.errors.map(({code}) => code)).toEqual([
			'no-kind',
			'no-api-version',
			'no-name',
		]);
	});

	it('uses the last duplicate key and resolves merge keys', () => {
		expect(
			splitManifest(
				'apiVersion: v1\nkind: Pod\nkind: Service\nmetadata:\n  <<: {name: merged}\n  annotations: {helm.sh/resource-policy: keep, count: 3}\n',
			),
		).toMatchObject([{kind: 'Service', name: 'merged', annotations: {'helm.sh/resource-policy': 'keep'}}]);
	});

	it('accepts generateName', () => {
		expect(splitManifest('apiVersion: v1\nkind: Pod\nmetadata: {generateName: first-}\n')).toMatchObject([
			{content: 'object', name: null, generateName: 'first-'},
		]);
	});

	it('ignores content after a document end marker, as Helm does', () => {
		expect(names(`${configMap('a')}...\nkind: Other\n`)).toEqual(['a']);
	});
});

describe('Lists', () => {
	it('flattens typed and nested Lists and fills in item kinds', () => {
		const manifest = `---
# Source: a/templates/list.yaml
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: ConfigMapList
  items:
  - metadata: {name: a}
  - metadata: {name: b}
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: c
---
apiVersion: v1
kind: ConfigMapList
items:
- metadata:
    name: d
- 3
`;
		expect(
			splitManifest(manifest).map(({content, apiVersion, kind, name, line, source}) => [
				content,
				apiVersion,
				kind,
				name,
				line,
				source,
			]),
		).toEqual([
			['object', 'v1', 'ConfigMap', 'a', 9, 'a/templates/list.yaml'],
			['object', 'v1', 'ConfigMap', 'b', 10, 'a/templates/list.yaml'],
			['object', 'apps/v1', 'Deployment', 'c', 11, 'a/templates/list.yaml'],
			['object', 'v1', 'ConfigMap', 'd', 19, null],
			['invalid', null, null, null, 21, null],
		]);
	});

	it('gives each item its own source text', () => {
		expect(
			splitManifest(
				'apiVersion: v1\nkind: List\nitems:\n  - kind: A\n    apiVersion: v1\n    metadata:\n      name: a\n  - {kind: B, apiVersion: v1, metadata: {name: b}}\n',
			).map(({text}) => text),
		).toEqual([
			'kind: A\napiVersion: v1\nmetadata:\n  name: a\n',
			'{kind: B, apiVersion: v1, metadata: {name: b}}\n',
		]);
	});

	it('reports nested Lists, which Helm does not flatten', () => {
		const manifest =
			'apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: List\n  items:\n  - {apiVersion: v1, kind: Pod, metadata: {name: a}}\n- {apiVersion: v1, kind: Pod, metadata: {name: b}}\n';
		expect(
			splitManifest(manifest).map(({content, name, errors}) => [
				content,
				name,
				errors.map(({code, line, column}) => `${code} ${line}:${column}`),
			]),
		).toEqual([
			['object', 'a', ['nested-list 7:5']],
			['object', 'b', []],
		]);
	});

	it.each(['items: []', 'items:', 'items: null'])('treats a List with "%s" as empty', items => {
		expect(splitManifest(`apiVersion: v1\nkind: List\n${items}\n`)).toMatchObject([
			{content: 'empty', value: null, errors: []},
		]);
	});

	it('treats any kind with an items field as a List', () => {
		expect(
			splitManifest('apiVersion: v1\nkind: Basket\nitems: [{apiVersion: v1, kind: Pod, metadata: {name: a}}]\n'),
		).toMatchObject([{kind: 'Pod', name: 'a', listed: {kind: 'Basket', index: 0}}]);
		expect(splitManifest('apiVersion: v1\nkind: Basket\nmetadata: {name: b}\nitems: {a: 1}\n')).toMatchObject([
			{content: 'invalid', name: 'b', errors: [{code: 'bad-items', line: 4, column: 1}]},
		]);
		expect(splitManifest('items: [{apiVersion: v1, kind: Pod, metadata: {name: a}}]\n')).toMatchObject([
			{content: 'invalid', errors: [{code: 'no-kind'}]},
		]);
	});

	it('fills in kind and apiVersion only when an item lacks both', () => {
		const items = [
			'{metadata: {name: a}}',
			'{kind: Pod, metadata: {name: b}}',
			'{apiVersion: v2, metadata: {name: c}}',
			'{kind: 3, metadata: {name: d}}',
			'null',
		];
		expect(
			splitManifest(`apiVersion: v1\nkind: PodList\nitems: [${items.join(', ')}]\n`).map(
				({kind, apiVersion, errors}) => [kind, apiVersion, errors.map(({code}) => code)],
			),
		).toEqual([
			['Pod', 'v1', []],
			['Pod', null, ['no-api-version']],
			[null, 'v2', ['no-kind']],
			['Pod', 'v1', []],
			[null, null, ['not-an-object']],
		]);
	});

	it('reports each error on its item with line and column', () => {
		const manifest =
			'apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: a\n    labels:\n      ok: "1"\n      bad: 1\n- {apiVersion: v1, kind: Pod, metadata: {name: b}, big: 9007199254740993}\n- 3\n';
		expect(
			splitManifest(manifest).map(({content, line, errors}) => [
				content,
				line,
				errors.map(({code, line: at, column}) => `${code} ${at}:${column}`),
			]),
		).toEqual([
			['invalid', 4, ['bad-metadata 10:7']],
			['object', 11, ['rounded-number 11:57']],
			['invalid', 12, ['not-an-object 12:3']],
		]);
	});

	it('supports flow style and aliased items', () => {
		expect(
			splitManifest(
				'{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Pod, metadata: {name: a}}, {apiVersion: v1, kind: Pod, metadata: {name: b}}]}',
			).map(({name, text, line}) => [name, text, line]),
		).toEqual([
			['a', '{apiVersion: v1, kind: Pod, metadata: {name: a}}\n', 1],
			['b', '{apiVersion: v1, kind: Pod, metadata: {name: b}}\n', 1],
		]);
		expect(
			splitManifest(
				'x: &pod {apiVersion: v1, kind: Pod, metadata: {name: a}}\napiVersion: v1\nkind: List\nitems: [*pod]\nmetadata: {}\n',
			),
		).toMatchObject([{name: 'a', line: 4, value: {kind: 'Pod'}}]);
	});
});

describe('parsed values', () => {
	it('resolves scalars as Helm does', () => {
		const manifest = `---\n${configMap('a')}data: {mode: 0755, on: yes, size: 1e3, "yes": no}\nlist: [1_000, ~, 22:22, 2024-02-29]\n`;
		expect(splitManifest(manifest)[0]!.value).toEqual({
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {name: 'a'},
			data: {mode: 493, true: true, size: 1000, yes: false},
			list: [1000, null, '22:22', '2024-02-29'],
		});
	});

	it('returns null for empty and invalid documents', () => {
		expect(splitManifest('---\n# nothing\n---\n[\n---\n~\n').map(({content, value}) => [content, value])).toEqual([
			['empty', null],
			['invalid', null],
			['empty', null],
		]);
	});

	it('adds the inherited kind and apiVersion to a List item', () => {
		expect(splitManifest('apiVersion: v1\nkind: PodList\nitems: [{metadata: {name: a}}]\n')[0]!.value).toEqual({
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: {name: 'a'},
		});
	});

	it('adds a missing final newline, as Helm does', () => {
		expect(splitManifest(`${configMap('a')}data:\n  a: |\n    x`)[0]!.value).toMatchObject({data: {a: 'x\n'}});
	});

	it('parses a manifest that starts with a brace as JSON', () => {
		expect(
			splitManifest(
				String.raw`{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "\ud83d\ude00\/\ud83d"}}`,
			)[0]!.value,
		).toMatchObject({metadata: {name: '\u{1F600}/\u{FFFD}'}});
		expect(
			splitManifest(String.raw`---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "\/"}}`)[0],
		).toMatchObject({content: 'invalid', errors: [{code: 'not-yaml', line: 2, column: 59}]});
		expect(splitManifest('{apiVersion: v1, kind: Pod, metadata: {name: y}}')[0]).toMatchObject({
			content: 'invalid',
			errors: [{code: 'bad-name'}],
		});
	});

	it('reports rounded integers and ambiguous keys', () => {
		expect(splitManifest(`${configMap('a')}size: 9007199254740993\nsame: 9007199254740992\n`)[0]).toMatchObject({
			content: 'object',
			errors: [{code: 'rounded-number', line: 5, column: 7}],
		});
		expect(splitManifest(`${configMap('a')}data: {1: a, "1": b}\n`)[0]).toMatchObject({
			content: 'object',
			errors: [{code: 'ambiguous-key', line: 5, column: 14}],
		});
	});
});

describe('parse errors', () => {
	const formatErrors = (manifest: string): string =>
		splitManifest(manifest)
			.flatMap(({errors}) => errors.map(({code, line, column}) => `${code} ${line}:${column}`))
			.join(', ');

	it('reports the line and column', () => {
		expect(formatErrors(`---\n${configMap('a')}data:\n\tb: c\n`)).toBe('not-yaml 7:1');
		expect(formatErrors(`---\n${configMap('a')}data: b: c\n`)).toBe('not-yaml 6:8');
		expect(formatErrors('---\r\nkind: "x\r\n')).toBe('not-yaml 2:7');
		expect(formatErrors('---\n# Source: a\n\n- a\n')).toBe('not-an-object 4:1');
		expect(formatErrors('---apiVersion: v1\nkind: Pod\nmetadata: {name: y}\n')).toBe(
			'bad-name 3:12, glued-separator 1:4',
		);
		expect(formatErrors('---a: [\n')).toBe('not-yaml 2:1, glued-separator 1:4');
		expect(formatErrors('---a: *x\n')).toBe('not-yaml 1:7, glued-separator 1:4');
	});

	it.each([
		['metadata: {name: a, labels: {a: yes}}', 'bad-metadata', wording('metadata.labels.a', '1.1')],
		['metadata: {name: a, annotations: [b]}', 'bad-metadata', wording('metadata.annotations')],
		['metadata: {name: a, finalizers: b}', 'bad-metadata', wording('metadata.finalizers')],
		[
			'metadata: {name: a, ownerReferences: [{controller: 1}]}',
			'bad-metadata',
			wording('metadata.ownerReferences[0].controller'),
		],
		[
			'metadata: {name: a, creationTimestamp: 2024-01-01}',
			'bad-metadata',
			wording('metadata.creationTimestamp', '2026-01-31T12:00:00Z'),
		],
		['metadata: {name: a, generation: 1.5}', 'bad-metadata', wording('metadata.generation')],
		['metadata: a', 'bad-metadata', wording()],
		['metadata: {name: 3}', 'bad-name', wording('1.1')],
		['metadata: {name: a, namespace: on}', 'bad-name', wording('1.1')],
		['metadata: {labels: {}}', 'no-name', wording()],
	])('rejects metadata that Helm rejects: %s', (metadata, code, message) => {
		expect(splitManifest(`apiVersion: v1\nkind: Pod\n${metadata}\n`)).toMatchObject([
			{content: 'invalid', errors: [{code, message}]},
		]);
	});

	it.each([
		'metadata: {name: a, labels: ~, annotations: {b: ~}, creationTimestamp: null, finalizers: [~]}',
		'metadata: {name: a, creationTimestamp: 2024-01-01T00:00:00Z, generation: 1e3, ownerReferences: [{controller: yes}]}',
		'metadata: {name: a, Labels: 1}',
	])('accepts metadata that Helm accepts: %s', metadata => {
		expect(splitManifest(`apiVersion: v1\nkind: Pod\n${metadata}\n`)).toMatchObject([
			{content: 'object', errors: []},
		]);
	});

	it.each([
		['a/b/c', 'bad-api-version'],
		['1', 'bad-api-version'],
		['""', 'no-api-version'],
		['~', 'no-api-version'],
	])('rejects apiVersion %s', (apiVersion, code) => {
		expect(splitManifest(`apiVersion: ${apiVersion}\nkind: Pod\nmetadata: {name: a}\n`)).toMatchObject([
			{content: 'invalid', errors: [{code}]},
		]);
	});

	it('reports at most ten errors of the same type', () => {
		const labels = Array.from({length: 30}, (_, index) => `    l${index}: 1\n`).join('');
		expect(splitManifest(`${configMap('a')}  labels:\n${labels}`)[0]!.errors).toHaveLength(10);
	});
});

describe('arbitrary input', () => {
	const piece = fc.oneof(
		fc.constantFrom(
			'---',
			'---\n',
			'\n',
			'\r\n',
			'kind: A\n',
			'  ',
			'# x\n',
			'metadata:\n',
			'name: y\n',
			'- ',
			': ',
			'&a ',
			'*a',
			'{',
			']',
			'"',
			'|\n',
			'...\n',
			'items:\n',
			'kind: List\n',
		),
		fc.string({maxLength: 6, unit: 'binary'}),
	);

	it('never throws and reports positions within the input', () => {
		fc.assert(
			fc.property(fc.array(piece, {maxLength: 40}), pieces => {
				const text = pieces.join('');
				const lines = text.split('\n');
				for (const {line, errors, content, value} of splitManifest(text)) {
					expect(line).toBeGreaterThan(0);
					expect(line).toBeLessThanOrEqual(lines.length);
					expect(content === 'invalid').toBe(
						errors.some(
							({code}) =>
								!['glued-separator', 'nested-list', 'rounded-number', 'ambiguous-key'].includes(code),
						),
					);
					expect(() => JSON.stringify(value)).not.toThrow();
					for (const error of errors) {
						expect(error.line).toBeLessThanOrEqual(lines.length);
						expect(error.column).toBeGreaterThan(0);
						expect(error.column).toBeLessThanOrEqual(lines[error.line - 1]!.length + 1);
					}
				}
			}),
			{numRuns: 1000},
		);
	});

	it('drops no documents', () => {
		fc.assert(
			fc.property(fc.array(piece, {maxLength: 40}), pieces => {
				const text = pieces.join('');
				const found = splitManifest(text);
				for (const chunk of splitRawDocuments(text)) {
					expect(found.some(document => document.text === chunk.text || document.listed !== null)).toBe(true);
				}
			}),
			{numRuns: 300},
		);
	});

	it('never includes input text in an error message', () => {
		fc.assert(
			fc.property(fc.array(piece, {maxLength: 12}), pieces => {
				const secret = 'zq7secret';
				for (const {errors} of splitManifest(pieces.map(text => `${secret}${text}`).join(secret))) {
					expect(errors.every(({message}) => !message.includes(secret))).toBe(true);
				}
			}),
			{numRuns: 300},
		);
	});

	it('round-trips the text of ordinary documents', () => {
		const document = fc
			.tuple(
				fc.string({minLength: 1, maxLength: 8, unit: fc.constantFrom(...'abcxyz')}),
				fc.string({maxLength: 20}),
			)
			.map(
				([name, value]) =>
					`apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: "${name}"\ndata: {a: ${JSON.stringify(value)}}\n`,
			);
		fc.assert(
			fc.property(fc.array(document, {maxLength: 8}), documents => {
				expect(splitManifest(documents.map(text => `---\n${text}`).join('')).map(({text}) => text)).toEqual(
					documents,
				);
			}),
			{numRuns: 100},
		);
	});
});
