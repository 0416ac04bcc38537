import {describe, expect, it} from 'vitest';
import {listAffectedFields, toConsequenceBlockers} from '../../../source/actions/plan/consequences.ts';
import {predictConsequences} from '../../../source/consequences/predict.ts';
import type {Consequence, ResourceChange} from '../../../source/consequences/types.ts';
import type {JsonValue, Mapping} from '../../../source/shared/json.ts';

const text = {type: 'string'};
const both = {size: text, owner: text};
const hidden = {served: false, storage: false};
const secondary = {storage: false};
const webhook = (name: string, caBundle = '') => ({
	conversion: {strategy: 'Webhook', webhook: {clientConfig: {service: {namespace: 'shop', name}, caBundle}}},
});

const version = (name: string, properties: Mapping, flags: Mapping = {}, rules: Mapping = {}): Mapping => ({
	name,
	served: true,
	storage: true,
	...flags,
	schema: {openAPIV3Schema: {type: 'object', properties: {spec: {type: 'object', properties, ...rules}}}},
});

const crd = (versions: Mapping[], spec: Mapping = {}): Mapping => ({
	apiVersion: 'apiextensions.k8s.io/v1',
	kind: 'CustomResourceDefinition',
	metadata: {name: 'widgets.example.test'},
	spec: {group: 'example.test', names: {kind: 'Widget'}, versions, ...spec},
});

const widget = (spec: Mapping, name = 'one', apiVersion = 'v1'): Mapping => ({
	apiVersion: `example.test/${apiVersion}`,
	kind: 'Widget',
	metadata: {name, namespace: 'shop', uid: name},
	spec,
});

const owned = widget({size: 'big', owner: 'team-a'});

const predict = (before: Mapping, after: Mapping, objects: Mapping[] | null, ...others: ResourceChange[]) =>
	predictConsequences([{before, after}, ...others], ({kind}) => (kind === 'Widget' ? objects : []));

const summarize = (consequences: readonly Consequence[]) =>
	consequences.map(({kind, impact, affected = []}) =>
		[kind, impact, ...affected.flatMap(({fields}) => fields)].join(' '),
	);

const listCodes = (consequences: readonly Consequence[]) => toConsequenceBlockers(consequences).map(({code}) => code);

describe('versions', () => {
	const pruned = 'pruned-fields data-loss spec.owner';
	const wide = version('v1', both);
	const narrow = version('v1', {size: text});
	const narrowV2 = version('v2', {size: text}, secondary);
	const newStorage = [version('v1', both, secondary), version('v2', {size: text})];

	it.each<[string, Mapping, Mapping, string[]]>([
		['a removed field', crd([wide]), crd([narrow]), [pruned]],
		['an added field', crd([wide]), crd([version('v1', {...both, color: text})]), []],
		['a new, narrower storage version', crd([wide]), crd(newStorage), [pruned]],
		['a narrower version that becomes the storage version', crd([wide, narrowV2]), crd(newStorage), [pruned]],
		['a new, narrower served version', crd([wide]), crd([wide, narrowV2]), [pruned]],
		['a narrower version that was served before', crd([wide, narrowV2]), crd([wide, narrowV2]), []],
		['a narrower version that nothing uses', crd([wide]), crd([wide, version('v2', {}, hidden)]), []],
		[
			'a narrower storage version that is not served',
			crd([version('v1', both, secondary), version('v2', both, {served: false})]),
			crd([version('v1', both, secondary), version('v2', {size: text}, {served: false})]),
			[pruned],
		],
		['pruning that is turned on', crd([narrow], {preserveUnknownFields: true}), crd([narrow]), [pruned]],
		[
			'a new storage version behind a webhook',
			crd([wide], webhook('a')),
			crd(newStorage, webhook('a')),
			['conversion unknown'],
		],
		['a removed field behind a webhook', crd([wide], webhook('a')), crd([narrow], webhook('a')), [pruned]],
		['another webhook', crd([wide], webhook('a')), crd([wide], webhook('b')), ['conversion unknown']],
		['another webhook certificate', crd([wide], webhook('a', 'old')), crd([wide], webhook('a', 'new')), []],
		[
			'a removed webhook',
			crd([wide, narrowV2], webhook('a')),
			crd([wide, narrowV2]),
			[pruned, 'conversion unknown'],
		],
	])('predicts %s', (_, before, after, expected) => {
		expect(summarize(predict(before, after, [owned]))).toEqual(expected);
	});

	it('reads each served version through that version', () => {
		const before = crd([wide, version('v2', {team: text}, secondary)], webhook('a'));
		const after = crd([wide, version('v2', {}, secondary)], webhook('a'));
		expect(summarize(predict(before, after, [owned, widget({team: 'a'}, 'one', 'v2')]))).toEqual([
			'pruned-fields data-loss spec.team',
		]);
	});

	it('blocks when a version is no longer served, even without objects', () => {
		expect(listCodes(predict(crd([wide, narrowV2]), crd([wide]), []))).toEqual(['still-needed']);
	});

	it('blocks on objects that cannot be listed only if the schema is narrower', () => {
		expect(listCodes(predict(crd([wide]), crd([narrow]), null))).toEqual(['prunes-fields']);
		const wider = predict(crd([narrow]), crd([wide]), null);
		expect(summarize(wider)).toEqual(['invalid-values unknown']);
		expect(listCodes(wider)).toEqual([]);
	});

	it('has one blocker for all objects, and names each of them for the digest', () => {
		const consequences = predict(crd([wide]), crd([narrow]), [widget({owner: 'b'}, 'two'), owned, widget({}, 'x')]);
		expect(listCodes(consequences)).toEqual(['prunes-fields']);
		expect(listAffectedFields(consequences)).toEqual([
			'spec.owner in Widget.example.test/shop/one (pruned-fields)',
			'spec.owner in Widget.example.test/shop/two (pruned-fields)',
		]);
	});

	it('warns that a field which the plan also removes is pruned first', () => {
		const before = widget({size: 'big', owner: 'team-a'});
		const consequences = predict(crd([wide]), crd([narrow]), [before], {before, after: widget({size: 'big'})});
		expect(consequences).toMatchObject([
			{kind: 'pruned-early', impact: 'note', affected: [{fields: ['spec.owner']}]},
		]);
	});

	it.each<[string, Mapping | null, string[]]>([
		['deletes the object', null, []],
		['removes the field', widget({size: 'big', owner: null}), []],
		['keeps the field', widget({size: 'small', owner: 'team-a'}), ['prunes-fields']],
	])('considers that the same plan %s', (_, after, expected) => {
		expect(listCodes(predict(crd([wide]), crd([narrow]), [owned], {before: owned, after}))).toEqual(expected);
	});
});

describe('values', () => {
	const change = (current: Mapping, target: Mapping, spec: Mapping, rules: Mapping = {}) =>
		summarize(
			predict(crd([version('v1', {size: current})]), crd([version('v1', {size: target}, {}, rules)]), [
				widget(spec),
			]),
		);

	it.each<[string, Mapping, JsonValue, JsonValue]>([
		['type', {type: 'integer'}, 1, 1.5],
		['type', {type: 'array'}, [], {}],
		['x-kubernetes-int-or-string', {'x-kubernetes-int-or-string': true}, '1', true],
		['enum', {enum: ['a']}, 'a', 'b'],
		['minimum', {minimum: 0}, 0, -1],
		['maximum', {maximum: 2}, 2, 3],
		['exclusiveMinimum', {minimum: 0, exclusiveMinimum: true}, 1, 0],
		['exclusiveMaximum', {maximum: 2, exclusiveMaximum: true}, 1, 2],
		['minLength', {minLength: 1}, 'a', ''],
		['maxLength', {maxLength: 1}, '😀', 'ab'],
		['minItems', {minItems: 1}, [1], []],
		['maxItems', {maxItems: 1}, [1], [1, 2]],
		['minProperties', {minProperties: 1, additionalProperties: {}}, {a: 1}, {}],
		['maxProperties', {maxProperties: 0, additionalProperties: {}}, {}, {a: 1}],
		['pattern', {pattern: '^a+$'}, 'aa', 'ab'],
	])('checks %s', (rule, schema, valid, invalid) => {
		expect(change({}, schema, {size: valid})).toEqual([]);
		expect(change({}, schema, {size: invalid})).toEqual([`invalid-values note spec.size: ${rule}`]);
		expect(change(schema, {...schema, description: 'new'}, {size: invalid})).toEqual([]);
	});

	it('finds a missing required field, unless it gets a default', () => {
		const required = {required: ['size']};
		expect(change(text, text, {}, required)).toEqual(['invalid-values note spec.size: required']);
		expect(change(text, {default: 'a'}, {}, required)).toEqual(['new-defaults note spec.size']);
	});

	it('finds defaults in list items, and none below a missing parent', () => {
		const item = {properties: {unit: {default: 'Gi'}}};
		expect(change({}, {items: item}, {size: [{}, {unit: 'Mi'}]})).toEqual(['new-defaults note spec.size[].unit']);
		expect(change({}, item, {})).toEqual([]);
	});

	it('does not know whether a value follows a changed default', () => {
		expect(change({default: 1}, {default: 2}, {size: 1})).toEqual(['new-defaults unknown spec.size']);
		expect(change({default: 1}, {default: 2}, {size: 3})).toEqual([]);
	});

	it('reports a new CEL rule as not checked where an object has the field', () => {
		const cel = {'x-kubernetes-validations': [{rule: 'self > 1'}]};
		expect(change({}, cel, {size: 1})).toMatchInlineSnapshot(`
			[
			  "invalid-values unknown spec.size: CEL rule",
			]
		`);
		expect(change({}, cel, {})).toEqual([]);
		expect(change(cel, {...cel, description: 'new'}, {size: 1})).toEqual([]);
	});
});
