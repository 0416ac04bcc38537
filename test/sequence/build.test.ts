import {describe, expect, it} from 'vitest';
import {splitManifest} from '../../source/manifest/split.ts';
import {parseReleaseJson} from '../../source/release/record/decode-payload.ts';
import {buildSequence, type SequenceInput} from '../../source/sequence/build.ts';
import type {ChartTree} from '../../source/sequence/types.ts';
import {wording} from '../support/wording.ts';
import {inGroup, render, renderGroups} from './manifests.ts';

const build = (manifest: string, input: Partial<SequenceInput> = {}) => {
	const sequence = buildSequence({
		documents: splitManifest(manifest),
		file: 'in.yaml',
		namespace: 'shop',
		operation: 'install',
		...input,
	});
	return {
		...sequence,
		order: sequence.batches.map(({objects}) => objects.map(({document}) => document.name).join(' ')),
		codes: sequence.problems.map(({code}) => code),
		reasons: sequence.batches.at(-1)?.objects.map(({unsequenced}) => unsequenced),
	};
};

const hook = (name: string, event: string, weight = '0', more = {}) =>
	render(name, {'helm.sh/hook': event, 'helm.sh/hook-weight': weight, ...more});

describe('resource groups', () => {
	it('reads and lints the spelling with one slash', () => {
		const key = 'helm.sh/depends-on-resource-groups';
		const withList = (list: string) =>
			build(render('api', {...inGroup('api'), [key]: list}) + renderGroups({db: []}));
		expect(withList('["db"]')).toMatchObject({order: ['db', 'api'], codes: []});
		expect(withList('db').problems[0]!.message).toEqual(wording());
	});

	it('makes one batch of each level, sorted by name, and puts ungrouped resources last', () => {
		expect(
			build(render('loose') + renderGroups({front: ['api', 'db'], api: ['queue', 'db'], queue: [], db: []})),
		).toMatchObject({
			sequenced: true,
			order: ['db queue', 'api', 'front', 'loose'],
			reasons: [wording()],
			codes: [],
		});
	});

	it('merges the dependencies of all members', () => {
		expect(build(renderGroups({a: [], b: []}) + render('c', inGroup('a', 'b'))).order).toEqual(['b', 'a c']);
	});

	it('leaves an isolated group unsequenced, unless it is the only one', () => {
		expect(build(renderGroups({alone: [], a: [], b: ['a']}))).toMatchObject({
			order: ['a', 'b', 'alone'],
			reasons: [expect.stringContaining('isolated')],
			codes: [],
		});
		expect(build(renderGroups({alone: []})).batches).toMatchObject([{groups: ['alone']}]);
	});

	it('cascades a missing group to its dependents', () => {
		expect(build(renderGroups({a: [], b: ['a'], c: ['gone'], d: ['c']}))).toMatchObject({
			order: ['a', 'b', 'c d'],
			reasons: [wording(), wording()],
			problems: [{code: 'missing-group', source: 'web/templates/c.yaml'}],
		});
	});

	it.each([['a'], ['[a]'], ['[1]'], ['"a"'], [['a']]])('excludes only the resource with the list %j', list => {
		const {order, codes} = build(
			renderGroups({a: [], b: ['a']}) +
				render('bad', {'helm.sh/resource-group': 'b', 'helm.sh/depends-on/resource-groups': list}),
		);
		expect(order).toEqual(['a', 'b', 'bad']);
		expect(codes).toContain('malformed-list');
	});

	it('names the members of a cycle, but not its dependents', () => {
		expect(build(renderGroups({tail: ['a'], a: ['b'], b: ['a'], self: ['self']})).problems).toMatchObject([
			{code: 'cycle', members: ['a', 'b'], source: 'web/templates/a.yaml'},
			{code: 'cycle', members: ['self']},
		]);
	});

	it('rejects one resource in two groups', () => {
		expect(build(render('x', inGroup('a')) + render('x', inGroup('b'))).codes).toEqual(['multiple-groups']);
	});

	it('keeps hooks outside the graph', () => {
		expect(
			build(renderGroups({a: [], b: ['a']}) + hook('job', 'pre-install', '0', inGroup('a', 'b'))),
		).toMatchObject({order: ['job', 'a', 'b'], codes: ['ignored-annotation']});
	});

	it('gives the line of an invalid document without a source comment', () => {
		expect(build('a: [').problems).toMatchObject([{code: 'invalid-document', source: 'in.yaml:1'}]);
	});
});

describe('subcharts', () => {
	const inCharts = (...paths: string[]) =>
		paths.map(path => render(path.split('/').at(-1)!, {}, {}, `web/${path}`.replaceAll('/', '/charts/'))).join('');
	const chart = (dependencies: object[], subcharts: ChartTree['subcharts'] = [], more = {}): ChartTree => ({
		metadata: {name: 'web', dependencies, ...more},
		subcharts,
	});
	const needs = (name: string, other: string) => ({name, 'depends-on': [other]});

	it('orders declared subcharts at any depth, then undeclared ones, then the parent', () => {
		const nested = chart([needs('p', 'q'), {name: 'q'}], [], {name: 'postgres'});
		expect(
			build(render('own') + inCharts('aaa', 'api', 'db', 'db/p', 'db/q', 'cache'), {
				chart: chart([needs('api', 'postgres'), {name: 'postgres', alias: 'db'}, {name: 'cache'}], [nested]),
			}),
		).toMatchObject({order: ['cache q', 'p', 'db', 'api', 'aaa', 'own'], codes: ['undeclared-subchart']});
	});

	it('puts independent subcharts in one batch', () => {
		const parent = chart([{name: 'nginx'}, {name: 'rabbitmq'}, {name: 'bar', 'depends-on': ['nginx', 'rabbitmq']}]);
		const {order, batches} = build(render('own') + inCharts('bar', 'nginx', 'rabbitmq'), {chart: parent});
		expect(order).toEqual(['nginx rabbitmq', 'bar', 'own']);
		expect(batches[0]).toMatchObject({title: 'subchart nginx; subchart rabbitmq', chart: null});
	});

	it('uses the enabled dependencies of a record and warns that nested order is lost', () => {
		const stored = chart(
			[{...needs('a', 'b'), enabled: true}, {name: 'b', enabled: true}, needs('off', 'gone')],
			null,
		);
		expect(build(inCharts('a', 'b/q', 'b/p'), {chart: stored, sequenced: true})).toMatchObject({
			order: ['p', 'q', 'a'],
			problems: [{code: 'unknown-order', source: 'web/charts/b/Chart.yaml'}],
		});
	});

	it.each([
		['missing-subchart', [needs('a', 'gone')]],
		['missing-subchart', [needs('a', 'b'), {name: 'b', condition: 'b.enabled'}]],
		['ambiguous-subchart', [needs('a', 'b'), {name: 'b', alias: 'one'}, {name: 'b', alias: 'two'}]],
		['cycle', [needs('a', 'b'), needs('b', 'a')]],
		['cycle', [needs('a', 'a')]],
		['malformed-list', [{name: 'a', 'depends-on': 'b'}]],
	])('reports %s for %j', (code, dependencies) => {
		expect(build(inCharts('a'), {chart: chart(dependencies)})).toMatchObject({
			order: ['a'],
			problems: [{code, source: 'web/Chart.yaml'}],
		});
	});

	it.each([
		['["b"]', []],
		['["gone"]', ['missing-subchart']],
		['b', ['malformed-list']],
	])('only validates the annotation %s of the parent', (list, codes) => {
		const parent = chart([{name: 'b'}, {name: 'a'}], [], {annotations: {'helm.sh/depends-on/subcharts': list}});
		expect(build(render('own') + inCharts('a', 'b'), {chart: parent})).toMatchObject({
			order: ['a b', 'own'],
			codes,
		});
	});

	it('scopes groups to their chart, which a folder under templates is not', () => {
		const lint = (folder: string) => build(render('a', inGroup('a'), {}, folder) + renderGroups({b: ['a']})).codes;
		expect(lint('web/charts/sub')).toEqual(['missing-group']);
		expect(lint('web/templates/charts/sub')).toEqual([]);
	});
});

describe('uninstall order', () => {
	it('reverses the batches and leaves out kept resources', () => {
		const {order, notes} = build(
			renderGroups({a: [], b: ['a']}) +
				render('loose') +
				render('data', {'helm.sh/resource-policy': 'keep'}) +
				hook('job', 'pre-delete'),
			{operation: 'delete'},
		);
		expect(order).toEqual(['job', 'loose', 'b', 'a']);
		expect(notes.join(' ')).toContain('ConfigMap/data');
	});

	it('falls back to kinds if the graph is invalid', () => {
		expect(build(renderGroups({a: ['b'], b: ['a']}), {operation: 'delete'}).batches).toMatchObject([
			{type: 'kind'},
		]);
	});
});

describe('ordinary releases', () => {
	it('orders pre-hooks by weight and name, resources by kind, then post-hooks', () => {
		const manifest = [
			hook('post', 'post-install'),
			render('service', {}, {kind: 'Service'}),
			render('config'),
			hook('ten', 'pre-install', '10'),
			hook('b', 'pre-upgrade, pre-install', '2'),
			hook('a', 'pre-install', '2'),
			hook('zero', 'pre-install', 'x'),
			hook('test', 'test'),
		];
		expect(build(manifest.join(''))).toMatchObject({
			sequenced: false,
			order: ['zero', 'a', 'b', 'ten', 'config', 'service', 'post'],
		});
	});

	it.each([
		[{sequenced: true}, ['a', 'b']],
		[{sequencing_info: {enabled: true, strategy: 'ordered'}}, ['a', 'b']],
		[{sequenced: false}, ['b a']],
		[{sequencing_info: {enabled: false}}, ['b a']],
		[{sequencing_info: null}, ['b a']],
	])('follows the record %j rather than the annotations', (record, order) => {
		const {sequenced} = parseReleaseJson(JSON.stringify(record))!;
		expect(build(renderGroups({b: ['a'], a: []}), {sequenced}).order).toEqual(order);
	});
});
