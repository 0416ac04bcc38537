import {describe, expect, it} from 'vitest';
import {
	createHealthEvaluator,
	type EvaluatedResource,
	type NamespaceHealthInputs,
} from '../../source/health/evaluate.ts';
import {parseWarningEvents} from '../../source/health/events.ts';
import {toPodSummaries} from '../../source/health/owned-pods.ts';
import type {HealthResult} from '../../source/health/types.ts';
import {wording} from '../support/wording.ts';
import {
	at,
	condition,
	deployment,
	event,
	liveResource,
	oneHourLater,
	ownedBy,
	pod,
	rollingDeployment,
	terminated,
	waiting,
	type ContainerInput,
	type JsonObject,
	type PodInput,
} from './build.ts';

type RelatedResources = Partial<Omit<NamespaceHealthInputs, 'warnings'>> & {readonly events?: readonly JsonObject[]};

const defaultInputs = {pods: [], between: [], classes: null, now: oneHourLater};
const evaluate = (object: JsonObject, {events = [], ...related}: RelatedResources = {}): EvaluatedResource =>
	createHealthEvaluator({...defaultInputs, ...related, warnings: parseWarningEvents(events)})(object);

const replicaSet = (name: string, revision: number): JsonObject =>
	liveResource('apps/v1', 'ReplicaSet', {
		name,
		uid: `uid-${name}`,
		annotations: {'deployment.kubernetes.io/revision': String(revision)},
		...ownedBy('Deployment', 'web', 'uid-Deployment'),
	});
const createPod = (name: string, owners: JsonObject, container: ContainerInput, rest: PodInput = {}): JsonObject =>
	pod({containers: [container], ...rest, metadata: {name, uid: `uid-${name}`, ...owners, ...rest.metadata}});
const webPod = (name: string, container: ContainerInput, rest: PodInput = {}, owner = 'web-new'): JsonObject =>
	createPod(name, ownedBy('ReplicaSet', owner, `uid-${owner}`), container, rest);

const crashing: ContainerInput = {state: waiting('CrashLoopBackOff'), lastState: terminated(1), restarts: 5};
const unconfigured: ContainerInput = {state: waiting('CreateContainerConfigError', 'secret "api-auth" not found')};
const readyContainer: ContainerInput = {ready: true};
const evicted: PodInput = {phase: 'Failed', status: {reason: 'Evicted', message: 'low on memory'}};

const crash = 'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 1 after 3 s';

describe('Deployment during a rollout', () => {
	const evaluateRollout = (pods: readonly JsonObject[], rest: RelatedResources = {}): EvaluatedResource =>
		evaluate(rollingDeployment, {pods, between: [replicaSet('web-old', 1), replicaSet('web-new', 2)], ...rest});

	it('reports failure when pods crash', () => {
		expect(evaluateRollout([webPod('a', crashing)])).toMatchObject({status: 'failed', reason: wording()});
		expect(evaluateRollout([webPod('a', crashing), webPod('b', crashing)])).toMatchObject({reason: wording()});
	});

	it('names a pod that cannot recover before a crashing pod', () => {
		expect(evaluateRollout([webPod('a', crashing), webPod('b', unconfigured), webPod('c', {})])).toMatchObject({
			status: 'failed',
			reason: wording('CreateContainerConfigError'),
			pods: [{name: 'b'}, {name: 'a'}, {name: 'c'}],
		});
	});

	it('reports progress while pods are only unready', () => {
		expect(evaluateRollout([webPod('a', {}), webPod('b', readyContainer)])).toMatchObject({
			status: 'progressing',
			reason: wording(),
		});
		expect(evaluateRollout([webPod('a', readyContainer)])).toMatchObject({
			status: 'progressing',
			reason: wording(),
		});
		expect(evaluateRollout([])).toMatchObject({status: 'progressing', reason: wording()});
	});

	it('uses pods of an older ReplicaSet only if the latest has none', () => {
		const old = webPod('old', crashing, {}, 'web-old');
		expect(evaluateRollout([old, webPod('new', {})])).toMatchObject({status: 'progressing', reason: wording()});
		expect(evaluateRollout([old])).toMatchObject({status: 'progressing', reason: wording()});
	});

	it('ignores evicted pods when other pods exist', () => {
		const evictedPod = webPod('left', {state: terminated(137)}, evicted);
		expect(evaluateRollout([evictedPod, webPod('new', {})])).toMatchObject({
			status: 'progressing',
			reason: wording(),
		});
		expect(evaluateRollout([evictedPod])).toMatchObject({status: 'progressing', reason: wording('137')});
	});

	it('names a terminating pod when nothing else is wrong', () => {
		expect(
			evaluateRollout([
				webPod('a', readyContainer),
				webPod('going', readyContainer, {metadata: {deletionTimestamp: at(0)}}),
			]),
		).toMatchObject({status: 'progressing', reason: wording('going')});
	});

	it('reports failure when pods cannot be created', () => {
		const refused = deployment({
			replicas: 1,
			conditions: [condition('ReplicaFailure', 'True', 'FailedCreate', 'exceeded quota: small')],
		});
		expect(evaluate(refused)).toMatchObject({status: 'failed', reason: wording('FailedCreate')});
	});

	it('reports the progress deadline before the pod failure', () => {
		const overdue = deployment({
			availableReplicas: 0,
			readyReplicas: 0,
			conditions: [condition('Progressing', 'False', 'ProgressDeadlineExceeded')],
		});
		expect(evaluate(overdue, {pods: [webPod('a', crashing)], between: [replicaSet('web-new', 1)]})).toMatchObject({
			status: 'failed',
			reason: wording('600'),
		});
	});

	it('falls back to replica counts when pods are unreadable', () => {
		expect(evaluateRollout([], {pods: null})).toMatchObject({status: 'progressing', reason: wording(), pods: null});
	});
});

describe('Deployment with a completed rollout', () => {
	const done = (pods: readonly JsonObject[]): EvaluatedResource =>
		evaluate(deployment(), {pods, between: [replicaSet('web-old', 1), replicaSet('web-new', 2)]});

	it('ignores evicted, outdated and terminating pods', () => {
		expect(
			done([
				webPod('a', readyContainer),
				webPod('left', {}, evicted),
				webPod('old', crashing, {}, 'web-old'),
				webPod('going', readyContainer, {metadata: {deletionTimestamp: at(0)}}),
			]),
		).toMatchObject({status: 'ready', reason: wording()});
	});

	it('mentions restarts in the last hour', () => {
		expect(
			done([webPod('a', {ready: true, restarts: 3, lastState: terminated(137, {reason: 'OOMKilled'})})]),
		).toMatchObject({status: 'ready', reason: wording('OOMKilled', '137')});
	});

	it('reports failure when a pod has since crashed', () => {
		expect(done([webPod('a', crashing)])).toMatchObject({status: 'failed'});
	});

	it('reports deletion regardless of pod health', () => {
		const terminating = liveResource('apps/v1', 'Deployment', {deletionTimestamp: at(0), status: {}});
		expect(
			evaluate(terminating, {pods: [webPod('a', crashing)], between: [replicaSet('web-new', 1)]}),
		).toMatchObject({status: 'progressing', reason: wording()});
	});
});

describe('other workloads', () => {
	const statefulSet = (status: JsonObject = {}): JsonObject =>
		liveResource('apps/v1', 'StatefulSet', {
			spec: {replicas: 2},
			status: {observedGeneration: 1, replicas: 1, ...status},
		});
	const setPod = (name: string, container: ContainerInput, rest: PodInput = {}): JsonObject =>
		createPod(name, ownedBy('StatefulSet', 'web', 'uid-StatefulSet'), container, rest);
	const failedCreateEvent = event(
		'FailedCreate',
		'create Pod web-1 in StatefulSet web failed error: pods "web-1" is forbidden: exceeded quota',
		{
			about: {apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web', uid: 'uid-StatefulSet'},
			lastTimestamp: at(60),
		},
	);

	it('reports a StatefulSet blocked by its first pod', () => {
		expect(evaluate(statefulSet(), {pods: [setPod('web-0', crashing)]})).toMatchObject({
			status: 'failed',
			reason: wording('web-0'),
		});
	});

	it('detects rejected StatefulSet pods from events', () => {
		expect(
			evaluate(statefulSet(), {pods: [setPod('web-0', readyContainer)], events: [failedCreateEvent]}),
		).toMatchObject({status: 'failed', reason: wording('web-1', 'StatefulSet')});
	});

	it('ignores a FailedCreate event older than the latest pod', () => {
		const young = setPod('web-0', {}, {metadata: {creationTimestamp: at(120)}});
		expect(evaluate(statefulSet(), {pods: [young], events: [failedCreateEvent]})).toMatchObject({
			status: 'progressing',
			reason: wording('web-0'),
		});
	});

	it('detects failing pods of a StatefulSet without status', () => {
		const cleaned = liveResource('apps/v1', 'StatefulSet', {spec: {replicas: 2}});
		expect(evaluate(cleaned, {pods: [setPod('web-0', crashing)]})).toMatchObject({status: 'failed'});
		expect(evaluate(cleaned, {pods: [setPod('web-0', readyContainer)]})).toMatchObject({
			status: 'unknown',
			reason: wording(),
		});
	});

	it('evaluates a custom resource without status by its pods', () => {
		const cluster = liveResource('db.example.test/v1', 'Cluster');
		expect(
			evaluate(cluster, {pods: [createPod('db-1', ownedBy('Cluster', 'web', 'uid-Cluster'), crashing)]}),
		).toMatchObject({status: 'failed'});
		expect(
			evaluate(cluster, {pods: [createPod('db-1', ownedBy('Cluster', 'web', 'uid-Cluster'), readyContainer)]}),
		).toMatchObject({status: 'ready'});
	});

	it('reports a ConfigMap as ready even when pods are unreadable', () => {
		expect(evaluate(liveResource('v1', 'ConfigMap'), {pods: null})).toEqual({
			status: 'ready',
			reason: null,
			pods: [],
			events: [],
		});
	});

	it('includes the warning events of a standalone pod', () => {
		const own = pod({
			phase: 'Pending',
			containers: [{state: waiting('ImagePullBackOff', 'Back-off pulling image "x"')}],
		});
		expect(
			evaluate(own, {pods: [own], events: [event('Failed', 'Failed to pull image "x": unauthorized')]}),
		).toMatchObject({
			status: 'failed',
			reason: wording('registry.example.test/web:1.8.0'),
			pods: [{name: 'web-1', status: 'failed'}],
			events: [{object: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-1'}, reason: 'Failed'}],
		});
	});
});

describe('a Job', () => {
	const job = (status: JsonObject): JsonObject => liveResource('batch/v1', 'Job', {spec: {backoffLimit: 3}, status});
	const jobPod = (name: string, container: ContainerInput, phase = 'Running'): JsonObject =>
		createPod(name, ownedBy('Job', 'web', 'uid-Job'), container, {phase, spec: {restartPolicy: 'Never'}});
	const runningJob = job({startTime: at(0), active: 1, failed: 1});

	it('reports progress while the Job retries', () => {
		expect(evaluate(runningJob, {pods: [jobPod('a', {state: terminated(1)}, 'Failed')]})).toMatchObject({
			status: 'progressing',
			reason: wording(),
		});
	});

	it('reports failure when its pod cannot start', () => {
		expect(evaluate(runningJob, {pods: [jobPod('a', unconfigured, 'Pending')]})).toMatchObject({status: 'failed'});
	});

	it('names the pod of a failed Job', () => {
		const failedJob = job({failed: 1, conditions: [condition('Failed', 'True', 'BackoffLimitExceeded')]});
		expect(evaluate(failedJob, {pods: [jobPod('a', {state: terminated(1)}, 'Failed')]})).toMatchObject({
			status: 'failed',
			reason: wording('BackoffLimitExceeded'),
		});
	});

	it('ignores failed attempts of a completed Job', () => {
		const done = job({succeeded: 1, failed: 1, conditions: [condition('Complete', 'True')]});
		expect(evaluate(done, {pods: [jobPod('a', {state: terminated(1)}, 'Failed')]})).toMatchObject({
			status: 'ready',
			reason: wording(),
		});
	});

	it('evaluates a CronJob by its latest Job', () => {
		const cron = liveResource('batch/v1', 'CronJob', {status: {lastScheduleTime: at(0)}});
		const run = (name: string, seconds: number, status: JsonObject): JsonObject =>
			liveResource('batch/v1', 'Job', {
				name,
				uid: `uid-${name}`,
				creationTimestamp: at(seconds),
				...ownedBy('CronJob', 'web', 'uid-CronJob'),
				status,
			});
		const failed = {failed: 1, conditions: [condition('Failed', 'True', 'BackoffLimitExceeded')]};
		const complete = {succeeded: 1, conditions: [condition('Complete', 'True')]};
		expect(evaluate(cron, {between: [run('web-1', 10, complete), run('web-2', 20, failed)]})).toMatchObject({
			status: 'failed',
			reason: wording('2026-11-02T03:00:00Z', 'web-2', 'BackoffLimitExceeded'),
		});
		expect(evaluate(cron, {between: [run('web-1', 10, failed), run('web-2', 20, complete)]})).toMatchObject({
			status: 'ready',
			reason: wording('2026-11-02T03:00:00Z'),
		});
		expect(evaluate(cron)).toMatchObject({status: 'ready'});
	});
});

describe('PersistentVolumeClaim', () => {
	const createPvc = (spec: JsonObject, phase = 'Pending'): JsonObject =>
		liveResource('v1', 'PersistentVolumeClaim', {name: 'data', spec, status: {phase}});
	const storageClass = (name: string, mode: string | null): JsonObject => ({
		...liveResource('storage.k8s.io/v1', 'StorageClass', {name}),
		...(mode !== null && {volumeBindingMode: mode}),
	});
	const waitForConsumerClass = storageClass('late', 'WaitForFirstConsumer');
	const createConsumerPod = (name: string): JsonObject =>
		pod({
			metadata: {name},
			spec: {
				volumes: [
					{name: 'x', emptyDir: {}},
					{name: 'data', persistentVolumeClaim: {claimName: 'data'}},
				],
			},
		});
	const unbound = 'not bound to a PersistentVolume yet';
	const about = {about: {kind: 'PersistentVolumeClaim', name: 'data', uid: 'uid-PersistentVolumeClaim'}};

	it.each<readonly [string, JsonObject, RelatedResources, HealthResult]>([
		[
			'WaitForFirstConsumer and no pod',
			createPvc({storageClassName: 'late'}),
			{classes: [waitForConsumerClass]},
			{status: 'ready', reason: wording('StorageClass', 'WaitForFirstConsumer')},
		],
		[
			'WaitForFirstConsumer and a pod that mounts it',
			createPvc({storageClassName: 'late'}),
			{classes: [waitForConsumerClass], pods: [createConsumerPod('a'), pod()]},
			{status: 'progressing', reason: wording('StorageClass', 'WaitForFirstConsumer')},
		],
		[
			'WaitForFirstConsumer and unreadable pods',
			createPvc({storageClassName: 'late'}),
			{classes: [waitForConsumerClass], pods: null},
			{status: 'progressing', reason: `${unbound}; StorageClass late uses WaitForFirstConsumer`},
		],
		[
			'immediate binding',
			createPvc({storageClassName: 'eager'}),
			{classes: [storageClass('eager', null)]},
			{status: 'progressing', reason: unbound},
		],
		[
			'a missing StorageClass',
			createPvc({storageClassName: 'gone'}),
			{classes: [waitForConsumerClass]},
			{status: 'progressing', reason: wording('StorageClass', 'PersistentVolume')},
		],
		[
			'no StorageClass',
			createPvc({}),
			{classes: []},
			{status: 'progressing', reason: wording('StorageClass', 'PersistentVolume')},
		],
		[
			'unreadable StorageClasses',
			createPvc({storageClassName: 'gone'}),
			{classes: null},
			{status: 'progressing', reason: unbound},
		],
		[
			'a provisioning failure',
			createPvc({storageClassName: 'late'}),
			{
				classes: [waitForConsumerClass],
				events: [event('ProvisioningFailed', 'quota of disks is used up', about)],
			},
			{status: 'failed', reason: wording()},
		],
		[
			'an ExternalProvisioning warning',
			createPvc({storageClassName: 'eager'}),
			{
				classes: [storageClass('eager', 'Immediate')],
				events: [event('ExternalProvisioning', 'waiting for the driver', about)],
			},
			{status: 'progressing', reason: wording('ExternalProvisioning')},
		],
		[
			'a bound volume and an old warning',
			createPvc({storageClassName: 'late'}, 'Bound'),
			{classes: [waitForConsumerClass], events: [event('ProvisioningFailed', 'once', about)]},
			{status: 'ready', reason: wording()},
		],
	])('evaluates a PVC with %s', (_what, object, related, expected) => {
		expect(evaluate(object, related)).toMatchObject(expected);
	});
});

describe('resources without pods', () => {
	const loadBalancer = liveResource('v1', 'Service', {
		spec: {type: 'LoadBalancer', clusterIP: '10.0.0.1'},
		status: {loadBalancer: {}},
	});
	const about = {about: {kind: 'Service', name: 'web', uid: 'uid-Service'}};

	it('appends the latest warning only while the resource is not ready', () => {
		expect(
			evaluate(loadBalancer, {events: [event('SyncLoadBalancerFailed', 'no subnets found', about)]}),
		).toMatchObject({status: 'progressing', reason: wording('SyncLoadBalancerFailed')});
		expect(evaluate(liveResource('v1', 'Service'), {events: [event('Odd', 'something', about)]})).toMatchObject({
			status: 'ready',
			reason: null,
			events: [{reason: 'Odd'}],
		});
	});

	it('omits a warning that repeats a condition', () => {
		const scaler = liveResource('autoscaling/v2', 'HorizontalPodAutoscaler', {
			status: {conditions: [condition('ScalingActive', 'False', 'FailedGetResourceMetric', 'no metrics')]},
		});
		expect(
			evaluate(scaler, {
				events: [
					event('FailedGetResourceMetric', 'no metrics', {
						about: {kind: 'HorizontalPodAutoscaler', name: 'web', uid: 'uid-HorizontalPodAutoscaler'},
					}),
				],
			}),
		).toMatchObject({reason: wording('FailedGetResourceMetric')});
	});
});

describe('toPodSummaries', () => {
	it('returns at most 20 pods, without internal fields', () => {
		const {pods} = evaluate(rollingDeployment, {
			pods: Array.from({length: 30}, (_, index) => webPod(`web-${index}`, index === 17 ? crashing : {})),
			between: [replicaSet('web-new', 1)],
		});
		const summaries = toPodSummaries(pods ?? []);
		expect(pods).toHaveLength(30);
		expect(summaries).toHaveLength(20);
		expect(summaries[0]).toEqual({
			name: 'web-17',
			namespace: 'shop',
			phase: 'Running',
			status: 'failed',
			ready: false,
			restarts: 5,
			reason: crash,
			container: 'web',
			started: true,
			previous: true,
		});
	});
});
