import {mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {execa} from 'execa';
import {assert, describe, expect, it, vi} from 'vitest';
import type {Plan} from '../../source/actions/plan/types.ts';
import {buildDesiredObject} from '../../source/drift/desired.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {encodeRelease} from '../../source/release/record/encode.ts';
import type {SequenceReport} from '../../source/sequence/types.ts';
import type {Triage} from '../../source/triage/types.ts';
import {inGroup, readyWhen, render} from '../sequence/manifests.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial, isFullRun, sample} from './harness/start-trial.ts';
import {apply, majors, type Trial} from './harness/trial.ts';

const deployment = (app: string, annotations = {}) => ({
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	spec: {
		selector: {matchLabels: {app}},
		template: {
			metadata: {labels: {app}, annotations},
			spec: {containers: [{name: app, image: `example.test/${app}:1`}]},
		},
	},
});

const paths = [
	'.conditions[?(@.type=="Available")].status',
	'.conditions[*].type',
	'.conditions[-1:].type',
	'..reason',
];
const applied =
	render('db', {...inGroup('db'), ...readyWhen(paths.map(text => `{${text}} == True`))}, deployment('db')) +
	render('api', inGroup('api', 'db'), deployment('api', {fate: 'pull'}));

/** Leaves what a sequencing Helm would after the second of three batches timed out. */
const installFirstBatches = async (trial: Trial): Promise<void> => {
	const {namespace} = trial;
	const encoded = encodeRelease(
		JSON.stringify({
			name: 'web',
			namespace,
			version: 1,
			sequenced: true,
			info: {status: 'failed', description: 'Release "web" failed: context deadline exceeded'},
			chart: {metadata: {apiVersion: 'v2', name: 'web', version: '1.0.0'}},
			manifest: applied + render('front', inGroup('front', 'api'), deployment('front')),
		}),
	);
	assert(encoded.ok);
	await apply(
		trial,
		{
			apiVersion: 'v1',
			kind: 'Secret',
			type: 'helm.sh/release.v1',
			metadata: {
				name: 'sh.helm.release.v1.web.v1',
				labels: {name: 'web', owner: 'helm', status: 'failed', version: '1'},
			},
			stringData: {release: encoded.payload},
		},
		...splitManifest(applied).map(({value}) =>
			buildDesiredObject(value, {release: 'web', namespace, namespaced: true}),
		),
	);
};

const writeChart = (folder: string, dependencies: readonly object[] = [], template = render(path.basename(folder))) => {
	const version = '1.0.0';
	mkdirSync(path.join(folder, 'templates'), {recursive: true});
	writeFileSync(path.join(folder, 'templates/all.yaml'), template.replaceAll(/^# Source.*\n/gmv, ''));
	writeFileSync(
		path.join(folder, 'Chart.yaml'),
		JSON.stringify({
			apiVersion: 'v2',
			name: path.basename(folder),
			version,
			dependencies: dependencies.map(entry => ({...entry, version})),
		}),
	);
};

describe.each(sample(majors))('deploy order with Helm %i', major => {
	it(
		'diagnoses a stuck batch and blocks the rollback that the API server rejects',
		inTrial(async trial => {
			const {json, run} = createCommandLine(trial, major);
			await installFirstBatches(trial);
			const {batches} = await vi.waitFor(
				async () => {
					const report = await json<SequenceReport>('sequence', 'web');
					expect(report.batches).toMatchObject([
						{groups: ['db'], state: 'ready'},
						{
							groups: ['api'],
							current: true,
							objects: [{reason: expect.stringContaining('cannot pull image') as string}],
						},
						{groups: ['front'], state: 'waiting'},
					]);
					return report;
				},
				{timeout: 30_000, interval: 500},
			);
			const printed = await trial.kubectl([
				'get',
				'deployment/db',
				`-o=jsonpath=${paths.map(text => `{.status${text}}`).join('|')}`,
			]);
			expect(batches[0]!.objects[0]!.conditions.map(({value}) => value)).toEqual(printed.stdout.split('|'));

			const {findings} = await json<Triage>('triage', 'web');
			expect(findings[0]).toMatchObject({
				row: 'sequence-stuck',
				title: expect.stringContaining('batch 2 of 3 (api)') as string,
				cause: {code: 'image-pull'},
			});
			expect(await run('drift', 'web', '--server')).toMatchObject({
				code: 0,
				stdout: expect.stringContaining('2 unchanged, 1 not applied yet') as string,
			});

			const {plan} = await json<{plan: Plan}>('rollback', 'web', '1', '--dry-run');
			expect(plan.reasons.map(({code}) => code)).toEqual(
				expect.arrayContaining(['sequence-annotation', 'helm-drops-sequence']),
			);
			expect(JSON.stringify(plan.steps)).not.toContain('ordered');
			const {stderr} = await trial.helm(major, ['rollback', 'web', '1'], {mayFail: true});
			expect(stderr).toContain('Invalid value: "helm.sh/depends-on/resource-groups"');
		}),
	);

	it(
		'orders nested, aliased and packaged subcharts',
		inTrial(async trial => {
			const {json} = createCommandLine(trial, major);
			const [web, postgres] = [path.join(trial.home, 'web'), path.join(trial.home, 'postgres')];
			writeChart(web, [
				{name: 'api', 'depends-on': ['db']},
				{name: 'postgres', alias: 'db', condition: 'db.enabled'},
			]);
			writeChart(path.join(web, 'charts/api'));
			writeChart(postgres, [{name: 'backup', 'depends-on': ['disk']}, {name: 'disk'}]);
			writeChart(path.join(postgres, 'charts/backup'));
			writeChart(path.join(postgres, 'charts/disk'));
			// `helm package` would drop depends-on.
			await execa('tar', ['-czf', 'web/charts/postgres-1.0.0.tgz', 'postgres'], {cwd: trial.home});
			expect(await json('sequence', '--chart', web)).toMatchObject({
				batches: ['web/db/disk', 'web/db/backup', 'web/db', 'web/api', 'web'].map(chart => ({chart})),
				problems: [],
			});
			expect(await json('sequence', '--chart', web, '--set=db.enabled=false')).toMatchObject({
				problems: [{code: 'missing-subchart', source: 'web/Chart.yaml'}],
			});
		}),
	);

	it.runIf(isFullRun())(
		'shows the order in which Helm created an ordinary release, and where it stopped',
		inTrial(async trial => {
			const {json} = createCommandLine(trial, major);
			const web = path.join(trial.home, 'web');
			const hook = (name: string, event: string, weight: string) =>
				render(name, {'helm.sh/hook': event, 'helm.sh/hook-weight': weight});
			writeChart(
				web,
				[],
				hook('a', 'pre-install', '10') +
					hook('b', 'pre-install', '2') +
					hook('c', 'post-install', '0') +
					render('api', {}, deployment('api', {fate: 'pull'})) +
					render('config'),
			);
			await trial.helm(major, ['install', 'web', web, '--wait', '--timeout=4s'], {mayFail: true});
			const {batches} = await json<SequenceReport>('sequence', 'web');
			expect(
				batches.map(({objects, state, current}) => `${objects[0]!.label} ${current ? 'stuck' : state}`),
			).toEqual([
				'ConfigMap/b ready',
				'ConfigMap/a ready',
				'ConfigMap/config ready',
				'Deployment/api stuck',
				'ConfigMap/c waiting',
			]);
			const {stdout} = await trial.kubectl([
				'get',
				'configmap',
				'b',
				'a',
				'config',
				'-o=jsonpath={.items[*].metadata.resourceVersion}',
			]);
			const versions = stdout.split(' ').map(Number);
			expect(versions).toEqual(versions.toSorted((a, b) => a - b));

			writeChart(web, [], applied);
			const {plan} = await json<{plan: Plan}>('upgrade', 'web', '--chart', web, '--dry-run');
			expect(plan.reasons.map(({code}) => code)).toContain('sequence-annotation');
		}),
	);
});
