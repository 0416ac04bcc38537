import {describe, expect, it} from 'vitest';
import {evaluateResourceHealth} from '../../source/health/status.ts';
import type {HealthStatus} from '../../source/health/types.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {
	at,
	condition,
	deployment,
	liveResource,
	pod,
	rollingDeployment,
	terminated,
	waiting,
	type JsonObject,
} from './build.ts';

type TestCase = readonly [what: string, object: JsonValue, status: HealthStatus, reason: string | null];

const check = (_what: string, object: JsonValue, status: HealthStatus, reason: string | null): void => {
	const {headline, ...health} = evaluateResourceHealth(object);
	expect(health).toEqual({status, reason});
	expect(headline ?? reason ?? undefined).toBe(reason?.split('; ', 1)[0]);
};

const widget = (status?: JsonObject, rest: JsonObject = {}): JsonObject =>
	liveResource('example.test/v1', 'Widget', {...rest, ...(status !== undefined && {status})});
const withConditions = (...conditions: readonly JsonObject[]): JsonObject => widget({conditions});

describe('checks common to all kinds', () => {
	it.each<TestCase>([
		['deletion', liveResource('v1', 'ConfigMap', {deletionTimestamp: at(0)}), 'progressing', 'it is being deleted'],
		[
			'a deletion blocked by finalizers',
			liveResource('v1', 'ConfigMap', {
				deletionTimestamp: at(0),
				finalizers: ['example.test/a', 'example.test/b'],
			}),
			'progressing',
			'it is being deleted and is waiting for finalizers example.test/a, example.test/b',
		],
		[
			'deletion before any other check',
			{...deployment(), metadata: {deletionTimestamp: at(0), generation: 3}},
			'progressing',
			'it is being deleted',
		],
		[
			'an outdated observedGeneration',
			{...deployment(), metadata: {generation: 3}},
			'progressing',
			'the controller has not observed the latest change (generation 3, observed 1)',
		],
		[
			'an outdated observedGeneration on a custom resource',
			widget({observedGeneration: 1}, {generation: 2}),
			'progressing',
			'the controller has not observed the latest change (generation 2, observed 1)',
		],
		[
			'the Reconciling condition',
			withConditions(condition('Reconciling', 'True', 'Progressing', 'fetching the source.')),
			'progressing',
			'reconciliation is in progress: Progressing: fetching the source',
		],
		[
			'the Stalled condition',
			withConditions(condition('Ready', 'True'), condition('Stalled', 'True', 'InvalidSpec', 'no such chart')),
			'failed',
			'reconciliation is stalled: InvalidSpec: no such chart',
		],
		[
			'Reconciling and Stalled set to False',
			withConditions(condition('Reconciling', 'False'), condition('Stalled', 'False')),
			'ready',
			'it exists but does not report its health',
		],
	])('evaluates %s', check);

	it.each<TestCase>([
		['a ConfigMap', liveResource('v1', 'ConfigMap'), 'ready', null],
		['a ClusterRole', liveResource('rbac.authorization.k8s.io/v1', 'ClusterRole'), 'ready', null],
		['a ResourceQuota', liveResource('v1', 'ResourceQuota', {status: {hard: {pods: '1'}}}), 'ready', null],
		['an unfamiliar phase', widget({phase: 'CreateFailed'}), 'unknown', 'status.phase is CreateFailed'],
		['a negated state', widget({state: 'not ready'}), 'unknown', 'status.state is not ready'],
		['a good phase', widget({phase: 'Running'}), 'ready', 'it exists but does not report its health'],
		['a custom resource without status', widget(), 'ready', 'it exists but does not report its health'],
		['a missing resource', null, 'unknown', 'there is no resource to evaluate'],
		['an array instead of a resource', [1], 'unknown', 'there is no resource to evaluate'],
		['an object without kind', {}, 'ready', null],
	])('evaluates %s', check);
});

describe('custom resources', () => {
	it.each<TestCase>([
		['Ready', withConditions(condition('Ready', 'True', 'Ok')), 'ready', null],
		[
			'not Ready',
			withConditions(condition('Ready', 'False', 'Issuing', 'waiting for the order')),
			'progressing',
			'it is not ready: Issuing: waiting for the order',
		],
		[
			'Ready is Unknown',
			withConditions(condition('Ready', 'Unknown')),
			'progressing',
			'its Ready condition is Unknown',
		],
		[
			'Ready, and degraded',
			withConditions(condition('Degraded', 'True'), condition('Ready', 'True')),
			'ready',
			null,
		],
		[
			'failed, without Ready',
			withConditions(condition('Failed', 'True', 'BadSource', 'cannot clone')),
			'failed',
			'condition Failed is True: BadSource: cannot clone',
		],
		[
			'past its progress deadline',
			withConditions(condition('Progressing', 'False', 'ProgressDeadlineExceeded', 'timed out')),
			'failed',
			'condition Progressing is False: ProgressDeadlineExceeded: timed out',
		],
		[
			'not available',
			withConditions(condition('Degraded', 'False'), condition('Available', 'False', 'NoPods')),
			'progressing',
			'condition Available is False: NoPods',
		],
		[
			'Available, without Ready',
			withConditions(condition('Available', 'True'), condition('Degraded', 'False')),
			'ready',
			'it exists but does not report its health',
		],
		[
			'a message with line feeds',
			withConditions(condition('Ready', 'False', 'Error', 'first line:\n\tsecond line.\n')),
			'progressing',
			'it is not ready: Error: first line: second line',
		],
		['not an array', widget({conditions: 'none'}), 'ready', 'it exists but does not report its health'],
	])('evaluates conditions: %s', check);

	const rejected = {conditions: [condition('Admitted', 'False', 'HostAlreadyClaimed', 'another route is older')]};
	const admitted = {conditions: [condition('Admitted', 'True')]};
	it.each<TestCase>([
		[
			'a Route that no router admits',
			widget({ingress: [rejected]}),
			'failed',
			'condition Admitted is False: HostAlreadyClaimed: another route is older',
		],
		[
			'a Route that one router admits',
			widget({ingress: [rejected, admitted]}),
			'ready',
			'it exists but does not report its health',
		],
		[
			'a degraded Application',
			widget({health: {status: 'Degraded'}, operationState: {phase: 'Failed', message: 'cannot apply'}}),
			'failed',
			'its health is Degraded: cannot apply',
		],
		['a healthy Application', widget({health: {status: 'Healthy'}}), 'ready', null],
		['a health that is not understood', widget({health: {status: 'Amber'}}), 'unknown', 'its health is Amber'],
	])('evaluates a status outside the conditions: %s', check);
});

describe('Deployment', () => {
	it.each<TestCase>([
		['done', deployment(), 'ready', '2 of 2 replicas are ready'],
		[
			'scaled to zero',
			deployment({replicas: 0, updatedReplicas: 0, readyReplicas: 0, availableReplicas: 0}, {replicas: 0}),
			'ready',
			'scaled to 0 replicas',
		],
		[
			'missing spec.replicas',
			deployment({}, {replicas: null}),
			'progressing',
			'waiting for 1 extra replica to terminate (2 current, 1 desired)',
		],
		[
			'newly created',
			liveResource('apps/v1', 'Deployment', {spec: {replicas: 3}, status: {}}),
			'progressing',
			'0 of 3 replicas exist',
		],
		[
			'missing its status',
			liveResource('apps/v1', 'Deployment', {spec: {replicas: 3}}),
			'unknown',
			'it has no status, so its health is unknown',
		],
		['not updated', deployment({updatedReplicas: 1}), 'progressing', '1 of 2 replicas are updated'],
		[
			'terminating old replicas',
			deployment({replicas: 4}),
			'progressing',
			'waiting for 2 extra replicas to terminate (4 current, 2 desired)',
		],
		['not available', rollingDeployment, 'progressing', '0 of 2 replicas are available'],
		['not ready', deployment({readyReplicas: 1}), 'progressing', '1 of 2 replicas are ready'],
		[
			'still progressing according to its condition',
			deployment({
				conditions: [condition('Available', 'True'), condition('Progressing', 'True', 'ReplicaSetUpdated')],
			}),
			'progressing',
			'the latest ReplicaSet is not available yet',
		],
		[
			'configured without a progress deadline',
			deployment({conditions: [condition('Available', 'True')]}, {progressDeadlineSeconds: 2_147_483_647}),
			'ready',
			'2 of 2 replicas are ready',
		],
		[
			'unavailable according to its condition',
			deployment({
				conditions: [
					condition('Available', 'False'),
					condition('Progressing', 'True', 'NewReplicaSetAvailable'),
				],
			}),
			'progressing',
			'the Available condition is not True yet',
		],
		[
			'past its progress deadline',
			deployment({
				availableReplicas: 1,
				conditions: [condition('Progressing', 'False', 'ProgressDeadlineExceeded')],
			}),
			'failed',
			'the rollout exceeded its progress deadline of 600 s: 1 of 2 replicas are available',
		],
		[
			'unable to create pods',
			deployment({
				replicas: 1,
				conditions: [
					condition('ReplicaFailure', 'True', 'FailedCreate', 'pods "web-1" is forbidden: exceeded quota'),
				],
			}),
			'progressing',
			'1 of 2 replicas exist; pods cannot be created: FailedCreate: pods "web-1" is forbidden: exceeded quota',
		],
		[
			'paused and complete',
			deployment(
				{conditions: [condition('Available', 'True'), condition('Progressing', 'Unknown', 'DeploymentPaused')]},
				{paused: true},
			),
			'ready',
			'2 of 2 replicas are ready; the rollout is paused',
		],
		[
			'paused during a rollout',
			deployment({updatedReplicas: 1}, {paused: true}),
			'progressing',
			'1 of 2 replicas are updated; the rollout is paused and will not progress until resumed',
		],
		[
			'in the extensions API group',
			{...deployment({updatedReplicas: 1}), apiVersion: 'extensions/v1beta1'},
			'progressing',
			'1 of 2 replicas are updated',
		],
	])('evaluates a Deployment that is %s', check);
});

describe('ReplicaSet', () => {
	const createWorkload = (status: JsonObject, spec: JsonObject = {}): JsonObject =>
		liveResource('apps/v1', 'ReplicaSet', {spec: {replicas: 2, ...spec}, status});
	const counts = {replicas: 2, fullyLabeledReplicas: 2, availableReplicas: 2, readyReplicas: 2};

	it.each<TestCase>([
		['done', createWorkload(counts), 'ready', '2 of 2 replicas are ready'],
		['old', createWorkload({replicas: 0}, {replicas: 0}), 'ready', 'scaled to 0 replicas'],
		['missing pods', createWorkload({}), 'progressing', '0 of 2 replicas are fully labeled'],
		[
			'not available',
			createWorkload({...counts, availableReplicas: 1}),
			'progressing',
			'1 of 2 replicas are available',
		],
		['not ready', createWorkload({...counts, readyReplicas: 1}), 'progressing', '1 of 2 replicas are ready'],
		[
			'scaling down',
			createWorkload({...counts, replicas: 3}),
			'progressing',
			'waiting for 1 extra replica to terminate (3 current, 2 desired)',
		],
		[
			'unable to create pods',
			createWorkload({conditions: [condition('ReplicaFailure', 'True', 'FailedCreate', 'exceeded quota')]}),
			'progressing',
			'pods cannot be created: FailedCreate: exceeded quota',
		],
		[
			'a legacy ReplicationController',
			liveResource('v1', 'ReplicationController', {spec: {replicas: 1}, status: {replicas: 0}}),
			'progressing',
			'0 of 1 replicas are fully labeled',
		],
	])('evaluates a replica controller that is %s', check);
});

describe('StatefulSet', () => {
	const counts = {
		observedGeneration: 1,
		replicas: 3,
		readyReplicas: 3,
		currentReplicas: 3,
		updatedReplicas: 3,
		currentRevision: 'web-1',
		updateRevision: 'web-1',
	};
	const partlyUpdated = {...counts, currentReplicas: 2, updatedReplicas: 1, updateRevision: 'web-2'};
	const createWorkload = (status: JsonObject, spec: JsonObject = {}): JsonObject =>
		liveResource('apps/v1', 'StatefulSet', {spec: {replicas: 3, ...spec}, status});
	const partition = (number: number): JsonObject => ({
		updateStrategy: {type: 'RollingUpdate', rollingUpdate: {partition: number}},
	});
	const onDelete = {updateStrategy: {type: 'OnDelete'}};

	it.each<TestCase>([
		['done', createWorkload(counts), 'ready', '3 of 3 replicas are ready'],
		['missing pods', createWorkload({...counts, replicas: 1}), 'progressing', '1 of 3 replicas exist'],
		['not ready', createWorkload({...counts, readyReplicas: 2}), 'progressing', '2 of 3 replicas are ready'],
		[
			'scaling down',
			createWorkload({...counts, replicas: 5}),
			'progressing',
			'waiting for 2 extra replicas to terminate (5 current, 3 desired)',
		],
		[
			'partly updated without a partition',
			createWorkload(partlyUpdated),
			'progressing',
			'2 of 3 replicas are at the current revision',
		],
		[
			'waiting for currentRevision to change',
			createWorkload({...partlyUpdated, currentReplicas: 3}),
			'progressing',
			'waiting for currentRevision to match updateRevision',
		],
		[
			'partly updated with the default partition',
			createWorkload(partlyUpdated, partition(0)),
			'progressing',
			'1 of 3 replicas are updated',
		],
		[
			'updated up to its partition',
			createWorkload(partlyUpdated, partition(2)),
			'ready',
			'3 of 3 replicas are ready; 1 updated, the rest are held back by partition 2',
		],
		[
			'not yet updated up to its partition',
			createWorkload({...partlyUpdated, updatedReplicas: 0}, partition(2)),
			'progressing',
			'0 of 1 replicas are updated',
		],
		[
			'partitioned above its replica count',
			createWorkload({...partlyUpdated, updatedReplicas: 0}, partition(9)),
			'ready',
			'3 of 3 replicas are ready; 0 updated, the rest are held back by partition 9',
		],
		[
			'partly updated with OnDelete',
			createWorkload(partlyUpdated, onDelete),
			'ready',
			'3 of 3 replicas are ready; 1 updated, the rest must be deleted manually to update (OnDelete)',
		],
		[
			'not ready with OnDelete',
			createWorkload({...partlyUpdated, readyReplicas: 2}, onDelete),
			'progressing',
			'2 of 3 replicas are ready',
		],
		[
			'scaled to zero',
			createWorkload({observedGeneration: 1, replicas: 0}, {replicas: 0}),
			'ready',
			'scaled to 0 replicas',
		],
	])('evaluates a StatefulSet that is %s', check);
});

describe('DaemonSet', () => {
	const counts = {
		observedGeneration: 1,
		desiredNumberScheduled: 2,
		currentNumberScheduled: 2,
		updatedNumberScheduled: 2,
		numberAvailable: 2,
		numberReady: 2,
	};
	const createWorkload = (status: JsonObject, spec: JsonObject = {}): JsonObject =>
		liveResource('apps/v1', 'DaemonSet', {spec, status});

	it.each<TestCase>([
		['done', createWorkload(counts), 'ready', '2 of 2 pods are ready'],
		[
			'not eligible for any node',
			createWorkload({observedGeneration: 1, desiredNumberScheduled: 0}),
			'ready',
			'no nodes are eligible to run it',
		],
		[
			'not yet observed by its controller',
			createWorkload({desiredNumberScheduled: 0}),
			'progressing',
			'the DaemonSet controller has not observed it yet',
		],
		[
			'not scheduled',
			createWorkload({...counts, currentNumberScheduled: 1}),
			'progressing',
			'1 of 2 pods are scheduled',
		],
		[
			'not updated',
			createWorkload({...counts, updatedNumberScheduled: 1}),
			'progressing',
			'1 of 2 pods are updated',
		],
		[
			'partly updated with OnDelete',
			createWorkload({...counts, updatedNumberScheduled: 1}, {updateStrategy: {type: 'OnDelete'}}),
			'ready',
			'2 of 2 pods are ready; 1 updated, the rest must be deleted manually to update (OnDelete)',
		],
		['not available', createWorkload({...counts, numberAvailable: 0}), 'progressing', '0 of 2 pods are available'],
		['not ready', createWorkload({...counts, numberReady: 1}), 'progressing', '1 of 2 pods are ready'],
	])('evaluates a DaemonSet that is %s', check);
});

describe('Job and CronJob', () => {
	const job = (status: JsonObject, spec: JsonObject = {}): JsonObject =>
		liveResource('batch/v1', 'Job', {spec: {completions: 2, backoffLimit: 3, ...spec}, status});

	it.each<TestCase>([
		[
			'complete',
			job({succeeded: 2, conditions: [condition('Complete', 'True')]}),
			'ready',
			'complete: 2 of 2 pods succeeded',
		],
		[
			'failed',
			job({
				failed: 4,
				conditions: [
					condition('Failed', 'True', 'BackoffLimitExceeded', 'Job has reached the specified backoff limit'),
				],
			}),
			'failed',
			'the Job failed (4 failed pods): BackoffLimitExceeded: Job has reached the specified backoff limit',
		],
		[
			'about to fail',
			job({failed: 1, conditions: [condition('FailureTarget', 'True', 'DeadlineExceeded')]}),
			'failed',
			'the Job failed (1 failed pod): DeadlineExceeded',
		],
		[
			'suspended',
			job({conditions: [condition('Suspended', 'True')]}, {suspend: true}),
			'progressing',
			'the Job is suspended and will not run until resumed',
		],
		['not started', job({}), 'progressing', 'the Job has not started'],
		[
			'running',
			job({startTime: at(0), active: 1, succeeded: 1}),
			'ready',
			'running: 1 of 2 pods succeeded, 1 active',
		],
		[
			'retrying',
			job({startTime: at(0), active: 1, failed: 1}),
			'ready',
			'running: 0 of 2 pods succeeded, 1 active; 1 pod failed so far, and the Job stops retrying after 4 failures',
		],
	])('evaluates a Job that is %s', check);

	it.each<TestCase>([
		['fresh', liveResource('batch/v1', 'CronJob', {status: {}}), 'ready', 'no Job has been scheduled yet'],
		[
			'suspended',
			liveResource('batch/v1', 'CronJob', {spec: {suspend: true}, status: {lastScheduleTime: at(0)}}),
			'ready',
			'last Job scheduled at 2026-11-02T03:00:00Z; the CronJob is suspended',
		],
	])('evaluates a CronJob that is %s', check);
});

describe('Pod', () => {
	it.each<TestCase>([
		['ready', pod({containers: [{ready: true}]}), 'ready', null],
		['done', pod({phase: 'Succeeded', containers: [{state: terminated(0)}]}), 'ready', null],
		[
			'failed',
			pod({phase: 'Failed', containers: [{state: terminated(1)}]}),
			'failed',
			'container web terminated with exit code 1 after 3 s',
		],
		[
			'crashing',
			pod({containers: [{state: waiting('CrashLoopBackOff'), lastState: terminated(1), restarts: 5}]}),
			'failed',
			'container web is in CrashLoopBackOff (5 restarts): its last run terminated with exit code 1 after 3 s',
		],
		['not yet scheduled', liveResource('v1', 'Pod', {status: {}}), 'progressing', 'waiting to be scheduled'],
		['missing its status', liveResource('v1', 'Pod'), 'unknown', 'it has no status, so its health is unknown'],
	])('evaluates a standalone pod that is %s', check);
});

describe('other kinds', () => {
	const service = (spec: JsonObject, status?: JsonObject): JsonObject =>
		liveResource('v1', 'Service', {spec, ...(status !== undefined && {status})});
	const createPvc = (status: JsonObject): JsonObject =>
		liveResource('v1', 'PersistentVolumeClaim', {spec: {volumeName: 'pv-1'}, status});
	const createCrd = (...conditions: readonly JsonObject[]): JsonObject =>
		liveResource('apiextensions.k8s.io/v1', 'CustomResourceDefinition', {status: {conditions}});
	const apiService = (...conditions: readonly JsonObject[]): JsonObject =>
		liveResource('apiregistration.k8s.io/v1', 'APIService', {status: {conditions}});
	const scaler = (...conditions: readonly JsonObject[]): JsonObject =>
		liveResource('autoscaling/v2', 'HorizontalPodAutoscaler', {
			status: {currentReplicas: 2, desiredReplicas: 3, conditions},
		});
	const terminatingNamespace = (...conditions: readonly JsonObject[]): JsonObject =>
		liveResource('v1', 'Namespace', {
			deletionTimestamp: at(0),
			spec: {finalizers: ['kubernetes']},
			status: {phase: 'Terminating', conditions},
		});

	it.each<TestCase>([
		['a Service', service({type: 'ClusterIP', clusterIP: '10.0.0.1'}), 'ready', null],
		['an ExternalName Service', service({type: 'ExternalName', externalName: 'example.test'}), 'ready', null],
		[
			'a LoadBalancer without a cluster IP',
			service({type: 'LoadBalancer'}, {loadBalancer: {}}),
			'progressing',
			'no cluster IP has been assigned yet',
		],
		[
			'a pending LoadBalancer',
			service({type: 'LoadBalancer', clusterIP: '10.0.0.1'}, {loadBalancer: {}}),
			'progressing',
			'waiting for a load balancer address',
		],
		[
			'a load balancer',
			service(
				{type: 'LoadBalancer', clusterIP: '10.0.0.1'},
				{loadBalancer: {ingress: [{hostname: 'lb.example.test'}, {ip: '192.0.2.1'}]}},
			),
			'ready',
			'its address is lb.example.test, 192.0.2.1',
		],
		[
			'a LoadBalancer with externalIPs',
			service({type: 'LoadBalancer', externalIPs: ['192.0.2.1']}, {loadBalancer: {}}),
			'ready',
			null,
		],
		[
			'a LoadBalancer without status',
			service({type: 'LoadBalancer', clusterIP: '10.0.0.1'}),
			'unknown',
			'it has no status, so its load balancer address is unknown',
		],
		[
			'an Ingress without address',
			liveResource('networking.k8s.io/v1', 'Ingress', {status: {loadBalancer: {}}}),
			'ready',
			'no ingress controller has published an address',
		],
		[
			'an Ingress',
			liveResource('networking.k8s.io/v1', 'Ingress', {status: {loadBalancer: {ingress: [{ip: '192.0.2.1'}]}}}),
			'ready',
			'its address is 192.0.2.1',
		],
		['a bound PVC', createPvc({phase: 'Bound'}), 'ready', 'it is bound'],
		[
			'a resizing PVC',
			createPvc({
				phase: 'Bound',
				conditions: [
					condition(
						'FileSystemResizePending',
						'True',
						'',
						'Waiting for user to (re-)start a pod to finish file system resize of volume on node.',
					),
				],
			}),
			'ready',
			'it is bound; FileSystemResizePending: Waiting for user to (re-)start a pod to finish file system resize of volume on node',
		],
		['a pending PVC', createPvc({phase: 'Pending'}), 'progressing', 'not bound to a PersistentVolume yet'],
		['a lost PVC', createPvc({phase: 'Lost'}), 'failed', 'its PersistentVolume pv-1 no longer exists'],
		['a bound PersistentVolume', liveResource('v1', 'PersistentVolume', {status: {phase: 'Bound'}}), 'ready', null],
		[
			'a pending PersistentVolume',
			liveResource('v1', 'PersistentVolume', {status: {phase: 'Pending'}}),
			'progressing',
			'it is not available yet',
		],
		[
			'a released volume',
			liveResource('v1', 'PersistentVolume', {
				spec: {claimRef: {namespace: 'shop', name: 'data'}},
				status: {phase: 'Released'},
			}),
			'ready',
			'PersistentVolumeClaim shop/data was deleted, and no other PVC can bind the released volume',
		],
		[
			'a failed volume',
			liveResource('v1', 'PersistentVolume', {status: {phase: 'Failed', message: 'disk is in use'}}),
			'failed',
			'the volume could not be reclaimed: disk is in use',
		],
		[
			'a PodDisruptionBudget',
			liveResource('policy/v1', 'PodDisruptionBudget', {
				status: {currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1},
			}),
			'ready',
			'2 healthy pods, 1 desired, 1 disruption allowed',
		],
		[
			'a PodDisruptionBudget that allows no disruptions',
			liveResource('policy/v1', 'PodDisruptionBudget', {
				status: {
					currentHealthy: 1,
					desiredHealthy: 1,
					disruptionsAllowed: 0,
					conditions: [condition('DisruptionAllowed', 'False', 'InsufficientPods')],
				},
			}),
			'ready',
			'1 healthy pod, 1 desired, 0 disruptions allowed',
		],
		[
			'a PodDisruptionBudget with SyncFailed',
			liveResource('policy/v1', 'PodDisruptionBudget', {
				status: {
					conditions: [
						condition('DisruptionAllowed', 'False', 'SyncFailed', 'found no controllers for pod "web-1"'),
					],
				},
			}),
			'failed',
			'the controller failed to count its pods: SyncFailed: found no controllers for pod "web-1"',
		],
		['a new PodDisruptionBudget', liveResource('policy/v1', 'PodDisruptionBudget', {status: {}}), 'ready', null],
		[
			'an established CRD',
			createCrd(condition('NamesAccepted', 'True'), condition('Established', 'True')),
			'ready',
			'the CRD is established',
		],
		[
			'a new CRD',
			createCrd(condition('Established', 'False', 'Installing')),
			'progressing',
			'the CRD is not established yet',
		],
		['a CRD without conditions', createCrd(), 'progressing', 'the CRD is not established yet'],
		[
			'a CRD with a name conflict',
			createCrd(
				condition('NamesAccepted', 'False', 'MultipleNamesNotAccepted', 'plural "widgets" is already in use'),
			),
			'failed',
			'the CRD names were not accepted: MultipleNamesNotAccepted: plural "widgets" is already in use',
		],
		[
			'a rejected CRD',
			createCrd(condition('Established', 'False', 'NotAccepted', 'not all names are accepted')),
			'failed',
			'the CRD is not established: NotAccepted: not all names are accepted',
		],
		[
			'an available APIService',
			apiService(condition('Available', 'True', 'Passed')),
			'ready',
			'the extension API server is available',
		],
		[
			'an APIService without endpoints',
			apiService(
				condition(
					'Available',
					'False',
					'MissingEndpoints',
					'endpoints for service/metrics in "kube-system" have no addresses',
				),
			),
			'progressing',
			'the extension API server is unavailable: MissingEndpoints: endpoints for service/metrics in "kube-system" have no addresses',
		],
		[
			'an APIService without a Service',
			apiService(
				condition('Available', 'False', 'ServiceNotFound', 'service/metrics in "kube-system" is not present'),
			),
			'failed',
			'the extension API server is unavailable: ServiceNotFound: service/metrics in "kube-system" is not present',
		],
		['an APIService without conditions', apiService(), 'progressing', 'its availability has not been checked yet'],
		[
			'an autoscaler',
			scaler(condition('AbleToScale', 'True'), condition('ScalingActive', 'True')),
			'ready',
			'2 current replicas, 3 desired',
		],
		[
			'an autoscaler without metrics',
			scaler(condition('ScalingActive', 'False', 'FailedGetResourceMetric', 'no metrics')),
			'progressing',
			'unable to scale: FailedGetResourceMetric: no metrics',
		],
		[
			'an autoscaler without target',
			scaler(condition('AbleToScale', 'False', 'FailedGetScale', 'deployments.apps "web" not found')),
			'failed',
			'unable to scale: FailedGetScale: deployments.apps "web" not found',
		],
		[
			'a disabled autoscaler',
			scaler(condition('ScalingActive', 'False', 'ScalingDisabled', 'zero replicas')),
			'ready',
			'autoscaling is disabled while the target is scaled to 0 replicas',
		],
		[
			'an autoscaler read as v1',
			liveResource('autoscaling/v1', 'HorizontalPodAutoscaler', {
				annotations: {
					'autoscaling.alpha.kubernetes.io/conditions':
						'[{"type":"AbleToScale","status":"False","reason":"FailedGetScale","message":"not found"}]',
				},
				status: {currentReplicas: 0, desiredReplicas: 0},
			}),
			'failed',
			'unable to scale: FailedGetScale: not found',
		],
		[
			'an autoscaler read as v1 with a broken annotation',
			liveResource('autoscaling/v1', 'HorizontalPodAutoscaler', {
				annotations: {'autoscaling.alpha.kubernetes.io/conditions': '[{'},
				status: {currentReplicas: 0, desiredReplicas: 0},
			}),
			'ready',
			'0 current replicas, 0 desired',
		],
		['a namespace', liveResource('v1', 'Namespace', {status: {phase: 'Active'}}), 'ready', null],
		[
			'a namespace in the Terminating phase',
			liveResource('v1', 'Namespace', {status: {phase: 'Terminating'}}),
			'progressing',
			'it is being deleted',
		],
		[
			'a terminating namespace with remaining resources',
			terminatingNamespace(
				condition(
					'NamespaceContentRemaining',
					'True',
					'SomeResourcesRemain',
					'widgets.example.test has 1 resource instances',
				),
			),
			'progressing',
			'it is being deleted; SomeResourcesRemain: widgets.example.test has 1 resource instances',
		],
		[
			'a terminating namespace blocked by a discovery failure',
			terminatingNamespace(
				condition(
					'NamespaceDeletionDiscoveryFailure',
					'True',
					'DiscoveryFailed',
					'unable to retrieve the complete list of server APIs',
				),
			),
			'failed',
			'it is being deleted; DiscoveryFailed: unable to retrieve the complete list of server APIs',
		],
	])('evaluates %s', check);
});
