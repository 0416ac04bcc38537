/** Turns the demo's release payments/fraud, whose last rollout lowered a memory limit, into the application `risk`. */
import {describe, expect, it} from 'vitest';
import {applicationKind, findTrackingApplication} from '../../source/gitops/application.ts';
import {findRolloutSync, listSyncs} from '../../source/gitops/syncs.ts';
import {getLiveObjectName} from '../../source/kubernetes/resource-name.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import {getChildMapping, type Mapping} from '../../source/shared/json.ts';
import {fail} from '../../source/shared/result.ts';
import type {Triage} from '../../source/triage/types.ts';
import {cli} from '../cli/command-line.ts';
import {option} from '../support/ui/conditions.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {openInTest} from '../support/ui/open-in-test.ts';
import {wording} from '../support/wording.ts';

const source = {repoURL: 'https://git.example.test/deploy.git', path: 'risk', targetRevision: 'main'};
const goodSync = {
	revision: 'a1'.repeat(20),
	source,
	deployStartedAt: '2026-10-28T17:09:15Z',
	deployedAt: '2026-10-28T17:09:20Z',
};
const badSync = {
	revision: 'b2'.repeat(20),
	source,
	deployStartedAt: '2026-11-02T15:07:52Z',
	deployedAt: '2026-11-02T15:07:54Z',
};

const buildApplication = (name: string, status: Mapping, cluster = 'in-cluster'): Mapping => ({
	apiVersion: applicationKind.apiVersion,
	kind: 'Application',
	metadata: {namespace: 'argocd', name},
	spec: {source, destination: {name: cluster, namespace: 'payments'}},
	status: {health: {status: 'Healthy'}, sync: {status: 'Synced'}, ...status},
});

const risk = buildApplication('risk', {health: {status: 'Degraded'}, history: [goodSync, badSync]});

function track(value: Mapping): Mapping {
	const annotations = {'argocd.argoproj.io/tracking-id': `risk:apps/${getLiveObjectName(value).kind}:payments/fraud`};
	return {...value, metadata: {...getChildMapping(value, 'metadata'), labels: {}, annotations, managedFields: []}};
}

async function open(application = risk, denied?: string) {
	const demo = await demoSession(
		{},
		scenario => ({
			...scenario,
			kinds: [...scenario.kinds, applicationKind],
			records: scenario.records.filter(({object}) => object.labels['name'] === 'grafana'),
			objects: [
				...scenario.objects.map(item =>
					item.name === 'fraud' ? {...item, value: track(item.value as Mapping)} : item,
				),
				{...getLiveObjectName(application), value: application},
			],
		}),
		'../demo/recording',
	);
	const list: Cluster['list'] = async (query, signal) =>
		query.kind === denied
			? fail('forbidden', `No permission to list ${denied}.`)
			: demo.memory.cluster.list(query, signal);
	const session = {...demo.session, cluster: {...demo.memory.cluster, list}};
	const run = async (line: string) => cli(line.split(' '), {session});
	const json = async (line: string) => {
		const {code, stdout} = await run(`${line} -o json`);
		return {code, ...(JSON.parse(stdout) as Triage)};
	};

	return {session, run, json};
}

describe('beside a Helm release', () => {
	it('is listed under its own key', async () => {
		const {json} = await open();
		expect(await json('list')).toMatchObject({
			releases: [{name: 'grafana'}],
			applications: [{namespace: 'payments', name: 'risk', health: 'down', application: {health: 'Degraded'}}],
		});
	});

	it('is scanned', async () => {
		const {json} = await open();
		const {code, ...scan} = await json('scan');
		expect(code).toBe(3);
		expect(scan).toHaveProperty('clusters.0.applications', 1);
		expect(scan).toHaveProperty(
			'clusters.0.states.0',
			expect.objectContaining({name: 'risk', state: 'down', manager: 'Argo CD'}),
		);
	});

	it.each(['list', 'scan', 'triage payments/risk'])('says in %s that the Application cannot be read', async line => {
		const {run} = await open(risk, 'Application');
		const {stdout, stderr} = await run(line);
		expect(stdout + stderr).toEqual(wording('OOMKilled', 'no permission to list'));
	});

	it('has only the keys that work', async () => {
		const {session} = await open();
		const ui = openInTest(session);
		await ui.see('payments/risk', 'Argo CD');
		expect(await ui.frame()).not.toMatch(/ [Rd] /v);
		ui.press('rollback', 'open');
		await ui.see(option('upgrade'), 'b2b2b2b');
		ui.press('tab-record', 'next-tab');
		await ui.see('RESTARTS', 'kpxt4');
		expect(await ui.frame()).not.toMatch(/ [245EPT] [A-Za-z]{5}/v);
	});
});

describe('triage', () => {
	it.each(['payments/risk', 'deployment/payments/fraud', 'application/argocd/risk'])(
		'names the change and the commit from %s',
		async name => {
			const {json} = await open();
			expect(await json(`triage ${name}`)).toMatchObject({
				code: 3,
				findings: [{cause: {code: 'oom-killed'}, changes: [{revision: null, before: '1Gi', after: '64Mi'}]}],
				recommended: {title: wording('b2b2b2b', 'a1a1a1a'), command: null},
			});
		},
	);

	const chart = {...source, chart: 'risk'};
	const laterSync = {revision: 'c3'.repeat(20), source, deployedAt: '2026-11-02T15:10:00Z'};
	it.each<[string, Mapping, string]>([
		['a harmless later sync', {history: [goodSync, badSync, laterSync]}, 'b2b2b2b'],
		[
			'a running sync',
			{
				history: [goodSync],
				operationState: {phase: 'Running', startedAt: badSync.deployStartedAt, syncResult: badSync},
			},
			'b2b2b2b',
		],
		['a rollout outside any sync', {history: [goodSync, laterSync]}, 'Deployment/fraud'],
		[
			'a chart',
			{
				history: [
					{...goodSync, source: chart, revision: '1.0.0'},
					{...badSync, source: chart, revision: '2.0.0'},
				],
			},
			'1.0.0',
		],
		[
			'changed parameters',
			{history: [goodSync, {...badSync, source: {...source, helm: {values: 'a: 1'}}}]},
			'source',
		],
		[
			'several sources',
			{
				history: [goodSync, badSync].map(sync => ({
					...sync,
					revision: '',
					revisions: ['1.0.0', sync.revision],
					sources: [chart, source],
				})),
			},
			'b2b2b2b',
		],
	])('finds what to revert with %s', async (_, status, fact) => {
		const {json} = await open(buildApplication('risk', status));
		expect(await json('triage payments/risk')).toMatchObject({recommended: {title: wording(fact)}});
	});

	it.each<[string, Mapping, string, string]>([
		['payments', {}, 'in-cluster', 'working'],
		['payments', {health: {}}, 'in-cluster', 'unknown'],
		['payments', {health: {status: 'Degraded'}}, 'in-cluster', 'degraded'],
		['payments', {conditions: [{type: 'ComparisonError', message: 'no such path'}]}, 'in-cluster', 'blocked'],
		['argocd', {}, 'staging', 'unknown'],
	])('calls %s/empty with status %j for %s %s', async (namespace, status, cluster, name) => {
		const {json} = await open(buildApplication('empty', status, cluster));
		expect(await json(`triage ${namespace}/empty`)).toMatchObject({state: {name}, recommended: null});
	});

	it('journals nothing', async () => {
		const {session, run} = await open();
		await run('triage payments/risk');
		expect(await session.files.readJournal()).toMatchObject({value: {entries: []}});
	});
});

it.each([
	['argocd-controller', 'b2b2b2b'],
	['kubectl-set', undefined],
])('puts a late rollout written by %s down to commit %s', (manager, revision) => {
	const managedFields = [{manager, time: badSync.deployedAt, fieldsV1: {'f:spec': {'f:template': {}}}}];
	const sync = findRolloutSync(listSyncs(risk), {metadata: {managedFields}}, Date.parse(badSync.deployedAt) + 40_000);
	expect(sync?.sources[0]?.revision).toBe(revision);
});

const labels = {'app.kubernetes.io/instance': 'shop'};
it.each([
	[
		{labels, managedFields: [{manager: 'argocd-controller'}]},
		{namespace: null, name: 'shop'},
	],
	[{labels, managedFields: [{manager: 'kubectl'}]}, null],
	[
		{annotations: {'argocd.argoproj.io/tracking-id': 'team_shop:apps/Deployment:store/web'}},
		{namespace: 'team', name: 'shop'},
	],
	[{annotations: {'argocd.argoproj.io/tracking-id': 'shop:apps/Deployment:other/web'}}, null],
])('reads the tracking metadata %j as %j', (metadata, expected) => {
	expect(findTrackingApplication({metadata: {namespace: 'store', name: 'web', ...metadata}})).toEqual(expected);
});
