/** Uses resources and events recorded from a real cluster by `scripts/record-health.ts`. */
import {readFileSync} from 'node:fs';
import path from 'node:path';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parseAllDocuments} from 'yaml';
import {
	createHealthEvaluator,
	type EvaluatedResource,
	type NamespaceHealthInputs,
} from '../../source/health/evaluate.ts';
import {parseWarningEvents} from '../../source/health/events.ts';
import type {HealthStatus} from '../../source/health/types.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import type {JsonObject} from './build.ts';

type Recorded = JsonObject & {
	readonly kind: string;
	readonly metadata: {readonly name: string; readonly namespace?: string};
};

const recorded = parseAllDocuments(
	readFileSync(path.join(import.meta.dirname, '../../fixtures/health/recorded.yaml'), 'utf8'),
	{version: '1.1'},
).map(document => document.toJS() as Recorded);

const findRecorded = (namespace: string | null, ...kinds: readonly string[]): readonly Recorded[] =>
	recorded.filter(({kind, metadata}) => kinds.includes(kind) && (metadata.namespace ?? null) === namespace);
const getNamespaceInputs = (namespace: string | null): NamespaceHealthInputs => ({
	pods: findRecorded(namespace, 'Pod'),
	between: findRecorded(namespace, 'ReplicaSet', 'Job'),
	warnings: parseWarningEvents(findRecorded(namespace, 'Event')),
	classes: findRecorded(null, 'StorageClass'),
	now: Date.parse('2026-11-02T03:14:09Z') + 60_000,
});

const evaluate = (name: string): EvaluatedResource => {
	const [kind, resourceName] = name.split('/');
	const object = recorded.find(candidate => candidate.kind === kind && candidate.metadata.name === resourceName)!;
	return createHealthEvaluator(getNamespaceInputs(object.metadata.namespace ?? null))(object);
};

const crash = String.raw`container web is in CrashLoopBackOff \(5 restarts\): its last run terminated with exit code 1 after 0 s; unlikely to become ready without intervention`;
const unschedulable = String.raw`it cannot be scheduled: 0/2 nodes are available: 2 Insufficient cpu\..*; unlikely to become ready without intervention`;

describe('health of recorded resources', () => {
	it.each<readonly [string, HealthStatus, string]>([
		['Deployment/ready', 'ready', '2 of 2 replicas are ready'],
		['Deployment/zero', 'ready', 'scaled to 0 replicas'],
		[
			'Deployment/unready',
			'progressing',
			String.raw`0 of 2 replicas are available; pod unready-\w+-\w+: container web is running but not ready`,
		],
		[
			'Deployment/crash',
			'failed',
			String.raw`0 of 2 replicas are available; 2 pods are failing; pod crash-\w+-\w+: ${crash}`,
		],
		[
			'Deployment/pull',
			'failed',
			String.raw`0 of 2 replicas are available; 2 pods are failing; pod pull-\w+-\w+: container web cannot pull image registry.example.test/web:1.8.0; unlikely to become ready without intervention`,
		],
		[
			'Deployment/overdue',
			'failed',
			String.raw`the rollout exceeded its progress deadline of 2 s: 0 of 2 replicas are available; 2 pods are failing; pod overdue-\w+-\w+: container web is in CrashLoopBackOff .*`,
		],
		[
			'Deployment/too-big',
			'failed',
			String.raw`0 of 2 replicas are available; 2 pods are failing; pod too-big-\w+-\w+: ${unschedulable}`,
		],
		['Deployment/rolling', 'failed', String.raw`1 of 2 replicas are updated; pod rolling-\w+-\w+: ${crash}`],
		[
			'Deployment/paused',
			'progressing',
			'0 of 2 replicas exist; the rollout is paused and will not progress until resumed',
		],
		[
			'Deployment/refused',
			'failed',
			'1 of 2 replicas exist; pods cannot be created: FailedCreate: pods "refused-.*" is forbidden: exceeded quota: small, .*; unlikely to become ready without intervention',
		],
		[
			'Deployment/waits-for-claim',
			'progressing',
			String.raw`0 of 1 replicas are available; pod waits-for-claim-\w+-\w+: waiting to be scheduled`,
		],
		['StatefulSet/stateful-ready', 'ready', '2 of 2 replicas are ready'],
		['StatefulSet/stateful-crash', 'failed', `1 of 2 replicas exist; pod stateful-crash-0: ${crash}`],
		[
			'StatefulSet/stateful-by-hand',
			'ready',
			String.raw`2 of 2 replicas are ready; 0 updated, the rest must be deleted manually to update \(OnDelete\)`,
		],
		['StatefulSet/stateful-partition', 'ready', '2 of 2 replicas are ready'],
		[
			'StatefulSet/stateful-refused',
			'failed',
			'0 of 2 replicas exist; pods cannot be created: .*exceeded quota: small, .*; unlikely to become ready without intervention',
		],
		['DaemonSet/daemon-ready', 'ready', '2 of 2 pods are ready'],
		[
			'DaemonSet/daemon-unready',
			'progressing',
			String.raw`0 of 2 pods are available; pod daemon-unready-\w+: container web is running but not ready`,
		],
		['Job/job-done', 'ready', 'complete: 1 of 1 pods succeeded'],
		[
			'Job/job-failed',
			'failed',
			String.raw`the Job failed \(1 failed pod\): BackoffLimitExceeded: Job has reached the specified backoff limit; pod job-failed-\w+: container web terminated with exit code 1 after 0 s`,
		],
		['Job/job-crash', 'failed', String.raw`running: 0 of 1 pods succeeded, 1 active; pod job-crash-\w+: ${crash}`],
		['Job/job-suspended', 'progressing', 'the Job is suspended and will not run until resumed'],
		[
			'CronJob/nightly',
			'failed',
			String.raw`no Job has been scheduled yet; latest Job nightly-by-hand: the Job failed \(1 failed pod\): BackoffLimitExceeded: .*`,
		],
		['Service/plain', 'ready', 'null'],
		['Service/balanced', 'progressing', 'waiting for a load balancer address'],
		['Ingress/entry', 'ready', 'no ingress controller has published an address'],
		['PodDisruptionBudget/budget', 'ready', '2 healthy pods, 1 desired, 1 disruption allowed'],
		[
			'HorizontalPodAutoscaler/scaler',
			'progressing',
			'unable to scale: FailedGetResourceMetric: the HPA was unable to compute the replica count: .*',
		],
		[
			'PersistentVolumeClaim/claim-plain',
			'progressing',
			'not bound to a PersistentVolume yet; no StorageClass is set, .*',
		],
		[
			'PersistentVolumeClaim/claim-missing-class',
			'failed',
			'not bound to a PersistentVolume yet; storageclass.storage.k8s.io "nowhere" not found; unlikely to bind without intervention',
		],
		[
			'PersistentVolumeClaim/claim-late',
			'ready',
			'not bound to a PersistentVolume yet; StorageClass late uses WaitForFirstConsumer, and no pod mounts the PVC yet, so this is expected',
		],
		[
			'PersistentVolumeClaim/claim-used',
			'progressing',
			String.raw`not bound to a PersistentVolume yet; StorageClass late uses WaitForFirstConsumer: waiting for pod waits-for-claim-\w+-\w+ to be scheduled`,
		],
		['Namespace/small', 'progressing', 'it is being deleted and is waiting for finalizer example.test/hold'],
	])('reports %s as %s', (name, status, reason) => {
		const result = evaluate(name);
		expect(`${result.status}: ${result.reason ?? 'null'}`).toMatch(new RegExp(`^${status}: ${reason}$`, 'v'));
	});

	it('distinguishes old and new pods in a rollout', () => {
		expect(evaluate('Deployment/rolling').pods?.map(({status, current}) => [status, current])).toEqual([
			['failed', true],
			['ready', false],
			['ready', false],
		]);
	});

	it('reports only warning events and merges duplicates', () => {
		const {events} = evaluate('StatefulSet/stateful-refused');
		expect(events).toMatchObject([
			{object: {kind: 'StatefulSet', namespace: 'small', name: 'stateful-refused'}, reason: 'FailedCreate'},
		]);
		expect(events[0]?.count).toBeGreaterThan(1);
		expect(evaluate('Deployment/too-big').events).toMatchObject([{reason: 'FailedScheduling'}]);
		expect(evaluate('Deployment/ready').events).toEqual([]);
	});
});

/** Replaces the node at a depth-first position. */
const withDamage = (value: JsonValue, position: number, damage: JsonValue): JsonValue => {
	let count = 0;
	const copy = (part: JsonValue): JsonValue => {
		if (count++ === position) {
			return damage;
		}

		if (Array.isArray(part)) {
			return part.map((item: JsonValue) => copy(item));
		}

		return typeof part === 'object' && part !== null
			? Object.fromEntries(Object.entries(part).map(([key, inner]) => [key, copy(inner)]))
			: part;
	};

	return copy(value);
};

describe('malformed resources', () => {
	const statuses = new Set<HealthStatus>(['ready', 'progressing', 'failed', 'unknown']);
	const shop = getNamespaceInputs('shop');

	it('returns a valid status and a single-line reason for any input', () => {
		const anything = fc.jsonValue() as fc.Arbitrary<JsonValue>;
		fc.assert(
			fc.property(fc.constantFrom(...recorded), fc.nat(300), anything, (object, position, damage) => {
				const damaged = withDamage(object, position, damage);
				const pods = [
					...(shop.pods ?? []),
					...([damaged].filter(
						value => typeof value === 'object' && value !== null && !Array.isArray(value),
					) as JsonObject[]),
				];
				const {status, reason} = createHealthEvaluator({
					...shop,
					pods,
					warnings: parseWarningEvents([...findRecorded('shop', 'Event'), damaged]),
				})(damaged);
				expect(statuses.has(status)).toBe(true);
				expect(!reason?.includes('\n')).toBe(true);
				expect(reason ?? '').not.toMatch(/undefined|NaN|\[object/v);
			}),
			{numRuns: 400},
		);
	});
});
