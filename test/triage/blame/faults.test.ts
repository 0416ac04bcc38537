/** Replays a sample of the runs of `npm run bench -- faults`, and checks the generator. */
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {applications, parseManifest} from '../../../bench/faults/applications.ts';
import {deliveries, drawDelivery} from '../../../bench/faults/delivery.ts';
import {buildPatch, listRestarts} from '../../../bench/faults/manual-edit.ts';
import {drawChanges, type Draw} from '../../../bench/faults/mutation.ts';
import {operators} from '../../../bench/faults/operators.ts';
import {applyEdits, type Edit} from '../../../bench/faults/resources.ts';
import {readRuns} from '../../../bench/faults/runs.ts';
import {formatScore, isMiss, isMutatedField, scoreRun} from '../../../bench/faults/score.ts';
import {lookupField} from '../../../source/shared/field-path.ts';

const runs = new Map(readRuns('fixtures/faults').map(run => [path.basename(run.folder), run]));

describe('recorded faults', {timeout: 60_000}, () => {
	it.each([...runs.keys()])('diagnoses %s', async name => {
		const outcome = await scoreRun(runs.get(name)!);
		expect(isMiss(outcome), outcome.firstChange?.description).toBe(false);
		expect(outcome.isBroken && outcome.triage.observed.status === 'working').toBe(false);
	});

	it('does not accept a harmless line of the same file, or another resource, as the cause', async () => {
		const {run, firstChange} = await scoreRun(runs.get('json-line-removed')!);
		expect(isMutatedField({...run.mutation, line: 6}, firstChange!)).toBe(false);
		expect(isMutatedField({...run.mutation, names: ['layouts']}, firstChange!)).toBe(false);
	});

	it('accepts a change outside Helm in the mutated file as the cause of a manual edit', async () => {
		const {run, firstChange} = await scoreRun(runs.get('json-line-removed')!);
		const mutation = {...run.mutation, delivery: 'edit', line: 6} as const;
		expect(isMutatedField(mutation, {...firstChange!, revision: null})).toBe(true);
		expect(isMutatedField(mutation, firstChange!)).toBe(false);
	});

	it('scores by delivery and application, also for runs that were recorded without a delivery', async () => {
		const names = ['json-line-removed', 'server-restarted'];
		const score = formatScore(await Promise.all(names.map(async name => scoreRun(runs.get(name)!))));
		const rows = score.split('\n').map(line => line.split(/ {2,}/v));
		const getCells = (name: string) => {
			const row = rows.find(([first]) => first === name)!;
			return ['NAMED FIRST', 'NO FALSE ALARM'].map(
				title => row[rows.find(([first]) => first === 'DELIVERY')!.indexOf(title)],
			);
		};

		const [none, all] = ['0 of 0', '1 of 1 (100%)'];
		expect(getCells('upgrade')).toEqual([all, none]);
		expect(getCells('second-release-upgrade')).toEqual([none, all]);
		expect(getCells('reports')).toEqual([all, all]);
	});
});

describe('the generator', {timeout: 60_000}, () => {
	const draw = (index: number) => drawChanges(applications[index % applications.length]!, 'upgrade', `test ${index}`);

	it('draws the same upgrade for the same seed', () => {
		expect(draw(1)).toEqual(draw(1));
	});

	it('uses every operator, always changes something and never floods the node with pods', () => {
		const upgrades = Array.from({length: 60}, (_, index) => draw(index));
		expect(new Set(upgrades.map(({mutation}) => mutation.operator))).toEqual(new Set(Object.keys(operators)));
		expect(upgrades.filter(({mutation}) => mutation.paths.length === 0)).toEqual([]);
		const replicas = upgrades.flatMap(({manifest}) =>
			manifest.map(item => Number(lookupField(item, ['spec', 'replicas'])?.value ?? 0)),
		);
		expect(Math.max(...replicas)).toBeLessThanOrEqual(4);
	});

	it('delivers to a second release only if the application has one', () => {
		const drawn = applications.map(
			application => new Set(Array.from({length: 40}, (_, index) => drawDelivery(application, `test ${index}`))),
		);
		expect(drawn).toEqual([new Set(['upgrade', 'edit']), new Set(['upgrade', 'edit']), new Set(deliveries)]);
		expect(drawChanges(applications[2]!, 'second-release-edit', 'test').mutation.release).toBe('broker');
	});

	it('neither renames a resource nor changes a hook by hand', () => {
		const mutations = Array.from(
			{length: 60},
			(_, index) => drawChanges(applications[2]!, 'edit', `${index}`).mutation,
		);
		expect(mutations.filter(({operator, kind}) => operator === 'rename-resource' || kind === 'Job')).toEqual([]);
	});

	it('drops the empty documents and null fields of a rendered chart', () => {
		expect(parseManifest('---\n# Source: a.yaml\n---\nmetadata: {name: a, annotations: null}\n')).toStrictEqual([
			{metadata: {name: 'a'}},
		]);
	});
});

describe('manual edits', () => {
	const manifest = applications[0]!.releases['shop']!;
	const drawEdit = (kind: string, name: string, change: Omit<Edit, 'resource'>): Draw => {
		const edits = [
			{...change, resource: manifest.findIndex(item => item.kind === kind && item.metadata.name === name)},
		];
		const {mutation} = drawChanges(applications[0]!, 'edit', 'test');
		return {mutation: {...mutation, kind}, edits, routineManifest: manifest, manifest: applyEdits(manifest, edits)};
	};

	it('encodes the value of a Secret, and restarts the workloads that use it', () => {
		const draw = drawEdit('Secret', 'inventory-auth', {path: ['stringData', 'password'], value: 'x'});
		expect(buildPatch(draw, 'test')).toEqual([{op: 'replace', path: '/data/password', value: 'eA=='}]);
		expect(listRestarts(draw, 'test')).toEqual(['Deployment/catalog', 'Deployment/inventory']);
	});

	it('replaces the whole file to remove a line', () => {
		const [operation] = buildPatch(
			drawEdit('ConfigMap', 'catalog', {path: ['data', 'catalog.ini'], line: 0}),
			'test',
		);
		expect(operation!.op).toBe('replace');
		expect(operation!.value).toMatch(/^bind = /v);
	});

	it('removes a list item without a restart', () => {
		const draw = drawEdit('Deployment', 'proxy', {path: ['spec', 'template', 'spec', 'volumes', 0]});
		expect(buildPatch(draw, 'test')).toEqual([{op: 'remove', path: '/spec/template/spec/volumes/0'}]);
		expect(listRestarts(draw, 'test')).toEqual([]);
	});
});
