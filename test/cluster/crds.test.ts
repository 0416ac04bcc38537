/** Compares what plans say about a changed CRD with what Helm and the API server then do. */
import {describe, expect, it} from 'vitest';
import type {Plan} from '../../source/actions/plan/types.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {openChartRelease} from './harness/chart-release.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial} from './harness/start-trial.ts';
import {majors, until, type Major, type Trial} from './harness/trial.ts';

const text = {type: 'string'};
const both = {size: text, owner: text};
const team = {size: 'big', owner: 'team-a'};

const version = (name: string, properties: Mapping, storage = true, required: string[] = []): Mapping => ({
	name,
	served: true,
	storage,
	schema: {openAPIV3Schema: {type: 'object', properties: {spec: {type: 'object', properties, required}}}},
});

function openWidgets(trial: Trial, major: Major) {
	const release = openChartRelease(trial, major);
	const group = `${trial.namespace}.example.test`;
	const resource = `widgets.v1.${group}`;
	trial.atEnd(async () => trial.kubectl(['delete', `crd/widgets.${group}`, '--ignore-not-found', '--wait=false']));
	const crd = (versions: Mapping[], annotations: Mapping = {}) =>
		JSON.stringify({
			apiVersion: 'apiextensions.k8s.io/v1',
			kind: 'CustomResourceDefinition',
			metadata: {name: `widgets.${group}`, annotations},
			spec: {group, scope: 'Namespaced', names: {kind: 'Widget', plural: 'widgets'}, versions},
		}).replaceAll('}}', '} }');
	const widget = (name: string, spec: Mapping) =>
		JSON.stringify({apiVersion: `${group}/v1`, kind: 'Widget', metadata: {name}, spec});
	const readSpec = async () => JSON.parse(await release.get(resource, 'one', '-o=jsonpath={.spec}')) as Mapping;
	return {
		...release,
		crd,
		widget,
		resource,
		readSpec,
		upgrade: ['upgrade', 'web', `--chart=${release.directory}`],
		install: ['upgrade', 'second', '--install', `--chart=${release.directory}`],
		second: createCommandLine(trial, major, {}, 'second'),
		writeCrd: async (...versions: Mapping[]) => release.write('crds/widgets.yaml', crd(versions)),
		create: async (name: string, spec: Mapping) =>
			until('the CRD is served', async () => {
				const {exitCode} = await trial.kubectl(['create', '-f', '-'], {
					input: widget(name, spec),
					mayFail: true,
				});
				return exitCode === 0;
			}),
		waitForPruning: async () =>
			until('the field is pruned', async () => {
				await trial.kubectl(['label', resource, 'one', '--overwrite', `touched=${Date.now()}`], {
					mayFail: true,
				});
				return !('owner' in (await readSpec()));
			}),
		async preview(...line: string[]) {
			const {plan} = await release.json<{plan: Plan}>(...line, '--dry-run');
			return plan;
		},
	};
}

const listCodes = ({reasons}: Plan) => reasons.map(({code}) => code);

const listChanges = ({objects}: Plan) => objects.map(({address, change}) => `${address.split('.')[0]} ${change}`);

const listFields = ({consequences = []}: Plan, kind: string) =>
	consequences
		.filter(consequence => consequence.kind === kind)
		.flatMap(({affected = []}) => affected.flatMap(({fields}) => fields));

describe.each(majors)('changed CRDs with Helm %i', major => {
	const withWidgets = (test: (widgets: ReturnType<typeof openWidgets>) => Promise<void>) =>
		inTrial(async trial => test(openWidgets(trial, major)));

	it(
		'blocks a narrower storage version, and refuses the plan once a second object uses the field',
		withWidgets(async ({writeCrd, deploy, create, preview, upgrade, plan, run, act, waitForPruning}) => {
			await writeCrd(version('v1', both));
			await deploy([]);
			await create('one', team);
			await writeCrd(version('v1', both, false), version('v2', {size: text}));
			const blocked = await preview(...upgrade, '--apply-crds');
			expect(listCodes(blocked)).toEqual(['prunes-fields']);
			expect(listFields(blocked, 'pruned-fields')).toEqual(['spec.owner']);

			const line = [...upgrade, '--apply-crds', '--acknowledge=prunes-fields'];
			const confirmed = await plan(...line);
			await create('two', team);
			expect(await run(...confirmed)).toMatchObject({code: 7});
			await act(...line);
			await waitForPruning();
		}),
	);

	it(
		'previews what an install does to an existing CRD',
		withWidgets(async ({writeCrd, write, deploy, create, preview, install, second, readSpec, waitForPruning}) => {
			await writeCrd(version('v1', both));
			await deploy([]);
			await create('one', team);
			await writeCrd(version('v1', {size: text}));
			await write('templates/all.yaml', '{apiVersion: v1, kind: ConfigMap, metadata: {name: second}}');
			expect(listCodes(await preview(...install, '--skip-crds'))).toEqual([]);
			const plan = await preview(...install);
			expect(listChanges(plan)).toContain(`CustomResourceDefinition ${major === 4 ? 'patch' : 'same'}`);
			expect(listCodes(plan)).toEqual(major === 4 ? ['prunes-fields'] : []);
			await second.act(...install, '--acknowledge=prunes-fields');
			if (major === 4) {
				await waitForPruning();
			}

			expect(await readSpec()).toEqual(major === 4 ? {size: 'big'} : team);
		}),
	);

	it(
		'installs a new CRD together with an object of its kind',
		withWidgets(async ({writeCrd, write, widget, preview, install, second, readSpec}) => {
			await writeCrd(version('v1', both));
			await write('Chart.yaml', '{apiVersion: v2, name: web, version: 1.0.0}');
			await write('templates/all.yaml', widget('one', team));
			expect(listChanges(await preview(...install))).toEqual([
				'CustomResourceDefinition create',
				'Widget create',
			]);
			await second.act(...install);
			expect(await readSpec()).toEqual(team);
		}),
	);

	it(
		'names the defaults and invalid values that the API server finds after an upgrade of a template',
		withWidgets(async ({trial, crd, widget, deploy, write, create, preview, upgrade, act, readSpec}) => {
			await deploy([crd([version('v1', {...both, count: {type: 'integer'}, name: text})])]);
			const spec = {...team, count: 9, name: 'Shop'};
			await create('one', spec);
			const stricter = {
				size: {...text, enum: ['small']},
				owner: {...text, pattern: '^team-[a-z]+$'},
				count: {type: 'integer', maximum: 5},
				name: {...text, pattern: '^([a-z]+-?)+$'},
				zone: text,
				tier: {...text, default: 'gold'},
			};
			await write('templates/all.yaml', crd([version('v1', stricter, true, ['zone'])]));
			const plan = await preview(...upgrade);
			expect(listCodes(plan)).toEqual([]);
			expect(listFields(plan, 'new-defaults')).toEqual(['spec.tier']);
			await act(...upgrade);
			await until('the default is set', async () => 'tier' in (await readSpec()));
			const {stderr} = await trial.kubectl(['create', '-f', '-'], {input: widget('copy', spec), mayFail: true});
			const rejected = Array.from(stderr.matchAll(/^\* (spec\.\w+):/gmv), ([, path]) => path!);
			expect(rejected).toHaveLength(4);
			expect(listFields(plan, 'invalid-values').map(field => field.split(':')[0])).toEqual(rejected.toSorted());
		}),
	);

	it(
		'blocks a rollback that drops a served or stored version',
		withWidgets(async ({crd, deploy, preview}) => {
			await deploy([crd([version('v1', both)])]);
			await deploy([crd([version('v1', both), version('v2', both, false)])]);
			expect(listCodes(await preview('rollback', 'web', '1'))).toEqual(['still-needed']);
			await deploy([crd([version('v1', both, false), version('v2', both)])]);
			expect(listCodes(await preview('rollback', 'web', '1'))).toEqual(['refused']);
		}),
	);

	it.runIf(major === 4)(
		'blocks a hook that narrows a CRD',
		withWidgets(async ({crd, deploy, write, create, preview, upgrade, waitForPruning}) => {
			const hook = {'helm.sh/hook': 'pre-install,pre-upgrade'};
			await deploy([crd([version('v1', both)], hook)]);
			await create('one', team);
			const narrow = crd([version('v1', {size: text})], hook);
			await write('templates/all.yaml', narrow);
			expect(listCodes(await preview(...upgrade))).toEqual(['prunes-fields']);
			await deploy([narrow]);
			await waitForPruning();
		}),
	);

	it.runIf(major === 4)(
		'blocks an install that conflicts with the field manager of a CRD',
		withWidgets(async ({trial, crd, writeCrd, deploy, preview, install}) => {
			await trial.kubectl(['create', '-f', '-'], {input: crd([version('v1', {size: text})])});
			await writeCrd(version('v1', both));
			await expect(deploy([])).rejects.toThrow('conflict');
			expect(listCodes(await preview(...install))).toEqual(['conflict']);
			expect(listCodes(await preview(...install, '--force-conflicts'))).toEqual([]);
		}),
	);
});
