import {describe, expect, it} from 'vitest';
import {collectHealthFacts, watchHealth} from '../../source/health/releases/collect.ts';
import {buildHealthIndex, hasGracePeriod} from '../../source/health/releases/evaluate.ts';
import {summarizePod, summarizeWorkload} from '../../source/health/releases/summaries.ts';
import type {ApiObject} from '../../source/shared/json.ts';
import {fail, ok, type AppError} from '../../source/shared/result.ts';
import {runCli} from '../cli/host.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';

const creationTimestamp = '2026-11-30T01:00:00Z';

const deployment = (ready: number, status: object = {}, replicas = 1): ApiObject => ({
	metadata: {
		name: 'web',
		namespace: 'apps',
		generation: 1,
		creationTimestamp,
		annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
	},
	spec: {replicas, selector: {matchLabels: {app: 'web'}}},
	status: {
		observedGeneration: 1,
		replicas,
		updatedReplicas: replicas,
		readyReplicas: ready,
		availableReplicas: ready,
		conditions: [{type: 'Available', status: 'True'}],
		...status,
	},
});

const pod = (status: object, metadata: object = {}): ApiObject => ({
	metadata: {name: 'web-1', namespace: 'apps', labels: {app: 'web'}, creationTimestamp, ...metadata},
	spec: {nodeName: 'a'},
	status,
});

const waiting = (reason: string, lastExit?: string) => ({
	containerStatuses: [{state: {waiting: {reason}}, lastState: {terminated: {reason: lastExit}}}],
});
const crash = waiting('CrashLoopBackOff', 'Error');

function evaluate(
	workloads: ApiObject[],
	pods: ApiObject[],
	{seconds = 5, kind = 'Deployment', problem = null as AppError | null} = {},
): string {
	const {releases, fallback} = buildHealthIndex(
		{
			workloads: [{kind, items: workloads.map(object => summarizeWorkload(object, kind, 0)), problem}],
			events: [],
			isPartial: false,
			pods: [{kind: 'Pod', items: pods.flatMap(object => summarizePod(object) ?? []), problem: null}],
		},
		Date.parse(creationTimestamp) + seconds * 1000,
	);
	const health = releases.get('shop/web') ?? fallback;
	return `${health.status} ${health.ready}/${health.desired} ${health.problem ?? ''}`.trim();
}

describe('release health', () => {
	it.each([
		['ready 1/1', [deployment(1)], []],
		['ready 0/0', [deployment(0, {}, 0)], []],
		['none 0/0', [], []],
		['degraded 1/1 CrashLoopBackOff', [deployment(1, {replicas: 2})], [pod(crash)]],
		['down 1/2 OOMKilled', [deployment(1), deployment(0)], [pod(waiting('CrashLoopBackOff', 'OOMKilled'))]],
		['down 0/1 Init:CrashLoopBackOff', [deployment(0)], [pod({initContainerStatuses: crash.containerStatuses})]],
		[
			'down 0/1 FailedCreate',
			[deployment(0, {conditions: [{type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate'}]})],
			[],
		],
	])('reports %s', (expected, workloads, pods) => {
		expect(evaluate(workloads, pods)).toBe(expected);
	});

	it('counts the pods of StatefulSets and DaemonSets', () => {
		expect(evaluate([deployment(2, {}, 3)], [pod(crash)], {kind: 'StatefulSet'})).toBe(
			'degraded 2/3 CrashLoopBackOff',
		);
		expect(
			evaluate([deployment(0, {desiredNumberScheduled: 5, numberReady: 4})], [pod(crash)], {kind: 'DaemonSet'}),
		).toBe('degraded 4/5 CrashLoopBackOff');
	});

	it("reports a failing pod of a CronJob's latest run", () => {
		const cronJob = {...deployment(0), spec: {}, status: {active: [{uid: 'earlier'}, {uid: 'latest'}]}};
		const evaluateRun = (uid: string, status: object) =>
			evaluate(
				[cronJob],
				[pod(status, {labels: {'batch.kubernetes.io/controller-uid': uid}, ownerReferences: [{kind: 'Job'}]})],
				{kind: 'CronJob'},
			);
		expect(evaluateRun('latest', waiting('ImagePullBackOff'))).toBe('degraded 0/0 ImagePullBackOff');
		expect(evaluateRun('latest', waiting('ContainerCreating'))).toBe('none 0/0');
		expect(evaluateRun('earlier', waiting('ImagePullBackOff'))).toBe('none 0/0');
	});

	it('reports the end of a grace period, and then nothing while the pod stays unready', async () => {
		const {session, clock} = await demoSession({backend: 'cluster'});
		const objects: Record<string, ApiObject[]> = {
			Deployment: [deployment(0)],
			Pod: [pod(waiting('ContainerCreating'))],
		};
		const watcher: NonNullable<typeof session.watcher> = {
			list: async ({served}, parse) =>
				ok({items: (objects[served.kind] ?? []).flatMap(object => parse(object) ?? []), resourceVersion: '1'}),
			watch: async (_query, _request, signal) => clock.sleep(Infinity, signal).then(() => ok('closed')),
		};
		const controller = new AbortController();
		const seen: unknown[] = [];
		const watching = (async () => {
			const input = {namespace: null, serverTime: Date.parse(creationTimestamp)};
			for await (const step of watchHealth({...session, watcher}, input, controller.signal)) {
				seen.push(step.kind === 'partial' && step.value.index.releases.get('shop/web')?.status);
			}
		})();
		await clock.pass(0);
		await clock.pass(1000);
		expect(seen.splice(0).at(-1)).toBe('progressing');
		await clock.pass(600_000);
		expect(seen).toEqual(['down']);
		controller.abort();
		await watching;
	});

	it('needs a timer only until the last grace period ends', () => {
		const facts = {
			workloads: [
				{kind: 'Deployment', items: [summarizeWorkload(deployment(0), 'Deployment', 0)], problem: null},
			],
			pods: [],
			events: [],
			isPartial: false,
		};
		expect(hasGracePeriod(facts, Date.parse(creationTimestamp) + 120_000)).toBe(true);
		expect(hasGracePeriod(facts, Date.parse(creationTimestamp) + 120_001)).toBe(false);
	});

	it('gives a new pod time to start', () => {
		const pods = [pod(waiting('ContainerCreating'))];
		expect(evaluate([deployment(0)], pods)).toMatchInlineSnapshot(`"progressing 0/1 rollout in progress"`);
		expect(evaluate([deployment(0)], pods, {seconds: 301})).toBe('down 0/1 ContainerCreating');
	});

	it.each([
		{namespace: 'other'},
		{labels: {app: 'api'}},
		{deletionTimestamp: creationTimestamp},
		{ownerReferences: [{kind: 'Job'}]},
	])('ignores a pod with %j', metadata => {
		expect(evaluate([deployment(0)], [pod(crash, metadata)])).toEqual(wording('0/1'));
	});

	it('reports problems but never readiness if a kind cannot be listed', () => {
		const {problem} = fail('forbidden', 'Cannot list statefulsets.');
		expect(evaluate([deployment(1)], [], {problem})).toBe('unknown null/null');
		expect(evaluate([], [], {problem})).toBe('unknown null/null');
		expect(evaluate([deployment(0)], [pod(crash)], {problem})).toBe('down 0/1 CrashLoopBackOff');
	});

	it('reads all releases with one list for each kind of workload and one for pods', async () => {
		const {session} = await demoSession();
		const {workloads, pods} = await collectHealthFacts(session, null, new AbortController().signal);
		expect([workloads.length, pods.length]).toEqual([6, 1]);
	});
});

describe('list', () => {
	it.each(['--demo', '--from=fixtures/scenarios/mixed-releases'])('puts outages first with %s', async backend => {
		const {code, stdout} = await runCli(['list', backend, '-n', 'payments', '-o', 'json']);
		expect(code).toBe(0);
		expect(JSON.parse(stdout)).toMatchObject({
			releases: [
				{
					name: 'fraud',
					status: 'deployed',
					health: 'down',
					readyPods: 0,
					desiredPods: 2,
					problem: 'CrashLoopBackOff',
				},
				{name: 'api'},
				{name: 'ledger'},
			],
		});
	});

	it('leaves out health with --no-health', async () => {
		const {stdout} = await runCli(['list', '--demo', '-n', 'payments', '--no-health']);
		expect(stdout).toMatch(/UPDATED +DETAILS\npayments +api /v);
		expect(stdout).not.toContain('CrashLoopBackOff');
	});
});
