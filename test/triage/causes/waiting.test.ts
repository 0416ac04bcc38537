/** Waiting is not failing, and a failure that repeats is one even while every pod is ready. */
import {describe, expect, it} from 'vitest';
import {triage} from '../../../source/triage/evaluate.ts';
import {getWorkloads} from '../../../source/triage/facts/workloads.ts';
import {claim, resource, workload, type Manifest} from '../../support/builders/manifests.ts';
import {at} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';
import {collectFacts, condition, container, diagnose, listCodes, now, run, warning} from './situation.ts';

describe('an unschedulable pod', () => {
	const pending = (age: number) =>
		run(workload(), {
			metadata: {creationTimestamp: at(now - age)},
			spec: {nodeName: undefined},
			status: {
				phase: 'Pending',
				...condition('PodScheduled', 'False', 'Unschedulable', '0/2 nodes are available: 2 Insufficient cpu.'),
			},
		});
	const event = (reason: string, age: number): Manifest => {
		const item = warning(reason, 'large-pool 2->3', now - age);
		return {...item, type: 'Normal', metadata: {...item.metadata, name: reason}};
	};

	it.each(['TriggeredScaleUp', 'Nominated'])('waits for a new node after a %s event', async reason => {
		const {findings, recommended, observed} = await diagnose({live: [...pending(60), event(reason, 30)]});
		expect(findings.map(({severity}) => severity)).toEqual(['info']);
		expect(findings[0]?.title).toEqual(wording());
		expect([recommended?.id, observed.status]).toEqual(['wait', 'unknown']);
	});

	it.each([
		['no node is announced', [...pending(60)]],
		['the node is overdue', [...pending(1000), event('TriggeredScaleUp', 30)]],
		['the autoscaler gave up', [...pending(60), event('TriggeredScaleUp', 30), event('NotTriggerScaleUp', 10)]],
	])('fails if %s', async (_, live) => {
		expect(await listCodes({live})).toEqual(['unschedulable']);
	});
});

it.each([
	[20, {}, 'pod-starting'],
	[80, {}, 'unschedulable'],
	[80, {volumes: [{name: 'data', ephemeral: {}}]}, 'pod-starting'],
])('reads a pod that no scheduler has seen for %i s, with %j, as %s', async (age, spec, code) => {
	const pod = {
		metadata: {creationTimestamp: at(now - age)},
		spec: {...spec, nodeName: undefined},
		status: {phase: 'Pending', conditions: []},
	};
	expect(await listCodes({live: run(workload(), pod)})).toEqual([code]);
});

it.each([
	[{port: 15_020, path: '/app-health/main/readyz'}, 'pod-starting'],
	[{port: 8080, path: '/ready'}, 'readiness-probe'],
])('reads HTTP 500 from the probe %j as %s', async (httpGet, code) => {
	const live = [
		...run(workload({container: {readinessProbe: {httpGet}}}), container({running: {startedAt: at(now - 30)}})),
		{...warning('Unhealthy', 'Readiness probe failed: HTTP probe failed with statuscode: 500'), count: 9},
	];
	expect(await listCodes({live})).toEqual([code]);
});

it.each([
	[['waiting for the queue'], [wording('queue')]],
	[[], []],
])('quotes the log %j of a starting pod while Helm waits for it', async (lines, quoted) => {
	const facts = await collectFacts({
		live: run(workload(), container({running: {startedAt: at(now - 5)}})),
		revisions: [{}, {status: 'pending-upgrade', created: now - 10}],
	});
	const source = {namespace: 'shop', pod: 'web-0', container: 'main', previous: false};
	const workloads = getWorkloads(facts).map(item => ({...item, logs: [{source, purpose: 'failure', lines}]}));
	const {findings} = triage({
		...facts,
		lock: {...facts.lock, verdict: 'held'},
		health: {known: true, value: {...(facts.health.known && facts.health.value), workloads}},
	});
	expect(findings[0]?.row).toBe('operation-in-progress');
	const evidence = findings.flatMap(finding => finding.evidence.map(({what}) => what));
	expect(evidence.filter(text => text.startsWith('log: '))).toEqual(quoted);
});

it('does not report a claim that waits for its first consumer', async () => {
	const {findings} = await diagnose({
		live: [
			...run(workload()),
			{...claim({storageClassName: 'local'}), status: {phase: 'Pending'}},
			resource('storage.k8s.io/v1', 'StorageClass', 'local', {volumeBindingMode: 'WaitForFirstConsumer'}),
		],
	});
	expect(findings.filter(({severity}) => severity !== 'info')).toEqual([]);
});

it('does not let a starting pod explain an operation that never waited for it', async () => {
	const {findings} = await diagnose({
		revisions: [
			{status: 'deployed'},
			{status: 'failed', description: 'Upgrade "web" failed: something was rejected'},
		],
		live: run(workload(), {
			...container({waiting: {reason: 'ContainerCreating'}}),
			metadata: {creationTimestamp: at(now - 5)},
		}),
	});
	expect(findings[0]?.row).toBe('failed-but-serving');
	expect(findings[0]?.cause).toBeUndefined();
});

it('reports a container that a liveness probe has restarted, even without the events', async () => {
	const livenessProbe = {httpGet: {port: 8080}, initialDelaySeconds: 30, periodSeconds: 5};
	const lastState = {terminated: {exitCode: 0, startedAt: at(now - 50), finishedAt: at(now - 5)}};
	const pod = container({running: {startedAt: at(now - 5)}}, {restartCount: 1, lastState});
	expect(await listCodes({live: run(workload({container: {livenessProbe}}), pod)})).toEqual(['liveness-probe']);
});

it('calls a ready pod failing that keeps running out of memory', async () => {
	const terminated = {exitCode: 137, reason: 'OOMKilled', startedAt: at(now - 9000), finishedAt: at(now - 900)};
	const containerStatuses = [
		{
			name: 'main',
			ready: true,
			restartCount: 5,
			state: {running: {startedAt: at(now - 890)}},
			lastState: {terminated},
		},
	];
	const [owner] = run(workload());
	const [, pod] = run(workload(), {status: {...condition('Ready', 'True'), containerStatuses}});
	const {findings, observed} = await diagnose({live: [owner!, pod!]});
	expect(findings[0]?.impact.level).toBe('risk');
	expect(observed).toEqual({status: 'failing', reason: 'OOMKilled'});
});

describe('pods that their node stopped', () => {
	const stopped = (created: number, ended: number, reason = 'Evicted'): Manifest =>
		run(workload(), {
			metadata: {name: `web-${created}`, creationTimestamp: at(now - created)},
			status: {
				phase: 'Failed',
				reason,
				message: 'Pod ephemeral local storage usage exceeds the total limit of containers 16Mi.',
				containerStatuses: [{name: 'main', state: {terminated: {exitCode: 137, finishedAt: at(now - ended)}}}],
			},
		})[1]!;
	const metadata = {creationTimestamp: at(now - 20)};
	const ready = run(workload(), {metadata});
	const starting = run(workload(), {...container({running: {startedAt: at(now - 2)}}), metadata});

	it.each([
		['ready', ready],
		['starting', starting],
	])('are a failure if replacements are evicted too, while the latest is %s', async (_, current) => {
		const {findings} = await diagnose({live: [...current, stopped(100, 60), stopped(60, 20)]});
		expect(findings[0]).toMatchObject({cause: {code: 'evicted'}, impact: {level: 'degraded'}});
		expect(findings[0]?.title).toContain('ephemeral local storage');
	});

	it.each([
		['one was evicted', [stopped(100, 60)]],
		['several were evicted at once', [stopped(5000, 60), stopped(4000, 60)]],
		['the evictions have ended', [stopped(3000, 2960), stopped(2960, 2920)]],
		['spot nodes were shut down', [stopped(100, 60, 'Terminated'), stopped(60, 20, 'Terminated')]],
	])('are not a failure if %s', async (_, pods) => {
		expect(await listCodes({live: [...ready, ...pods]})).toEqual([]);
		expect(await listCodes({live: [...starting, ...pods]})).toEqual(['pod-starting']);
	});

	it('are found in the events of a StatefulSet, which deletes them', async () => {
		const evictions = [60, 20].map((age): Manifest => {
			const event = warning('Evicted', 'Usage of EmptyDir volume "work" exceeds the limit "1Mi".', now - age);
			const involvedObject = {...(event['involvedObject'] as object), uid: `pod-${age}`};
			return {...event, involvedObject, metadata: {...event.metadata, name: `event-${age}`}};
		});
		const current = run(workload({kind: 'StatefulSet'}), {metadata: {uid: 'current'}});
		expect(await listCodes({live: [...current, ...evictions]})).toEqual(['evicted']);
		expect(await listCodes({live: [...current, evictions[0]!]})).toEqual([]);
	});
});

describe('a CronJob', () => {
	const template = {spec: {containers: [{name: 'main', image: 'example.test/backup:1'}]}};
	const cronJob = (spec: object, age: number) =>
		resource('batch/v1', 'CronJob', 'backup', {
			spec: {schedule: '*/5 * * * *', jobTemplate: {spec: {template}}, ...spec},
			// The latest multiple of five minutes that is at least this old.
			status: {
				lastScheduleTime: new Date(Math.floor(Date.parse(at(now - age)) / 300_000) * 300_000).toISOString(),
			},
		});
	const job = (age: number, status?: object) =>
		resource('batch/v1', 'Job', `backup-${age}`, {
			metadata: {
				creationTimestamp: at(now - age),
				ownerReferences: [{apiVersion: 'batch/v1', kind: 'CronJob', name: 'backup', controller: true}],
			},
			spec: {template},
			status: status ?? {active: 1, startTime: at(now - age)},
		});
	const listCronCodes = async (...live: readonly Manifest[]) => listCodes({live, stored: live.slice(0, 1)});
	const forbid = {concurrencyPolicy: 'Forbid'};
	const complete = (age: number, seconds: number) =>
		job(age, {...condition('Complete', 'True'), completionTime: at(now - age + seconds)});

	it.each([
		['starts no Job', [cronJob({}, 1000)]],
		['runs at an interval, and starts no Job', [cronJob({schedule: '@every 5m'}, 1000)]],
		['is blocked by a stuck Job', [cronJob(forbid, 1000), job(1000), complete(1300, 20)]],
	])('skips runs if it %s', async (_, live) => {
		expect(await listCronCodes(...live)).toEqual(['schedule-skipped']);
	});

	it.each([
		['is on time', [cronJob({}, 0)]],
		['is not due', [cronJob({schedule: '@daily', timeZone: 'Asia/Tokyo'}, 7000)]],
		['runs in an unknown time zone', [cronJob({schedule: '1-4 * * * *'}, 7000)]],
		['is suspended', [cronJob({suspend: true}, 1000)]],
		['has a schedule that cannot be parsed', [cronJob({schedule: 'often'}, 1000)]],
		['always takes longer than its interval', [cronJob(forbid, 1000), job(1000), complete(3000, 1500)]],
	])('is not reported if it %s', async (_, live) => {
		expect(await listCronCodes(...live)).toEqual([]);
	});

	it('does not blame the change that followed a failed run', async () => {
		const fixed = {spec: {containers: [{name: 'main', image: 'example.test/backup:2'}]}};
		const current = cronJob({jobTemplate: {spec: {template: fixed}}}, 10);
		const {findings, observed} = await diagnose({
			before: [cronJob({}, 10)],
			stored: [current],
			live: [current, job(9000, condition('Failed', 'True', 'BackoffLimitExceeded'))],
		});
		expect(observed.status).toBe('failing');
		expect(findings[0]).toMatchObject({changes: [], recommended: null});
		expect(findings[0]?.options.map(({title}) => title)).toMatchInlineSnapshot(`
			[
			  "Run it now with the current template",
			]
		`);
	});

	it('keeps failing until a run succeeds', async () => {
		const failed = job(310, condition('Failed', 'True', 'BackoffLimitExceeded'));
		expect(await listCronCodes(cronJob({}, 10), failed, job(10))).toEqual(['job-failed']);
		expect(await listCronCodes(cronJob({}, 10), failed, complete(10, 5))).toEqual([]);
	});
});
