import type {RuleId} from '../../../explain/types.ts';
import {indexWarnings} from '../../../health/events.ts';
import {podCreationFailurePrefix} from '../../../health/messages.ts';
import {evaluatePods, toEventTarget} from '../../../health/owned-pods.ts';
import type {EvaluatedPod} from '../../../health/pods.ts';
import {
	findCondition,
	findConditionWithStatus,
	getIntegerField,
	getObjectList,
	getResourceStatus,
	getSpec,
	getTimestampField,
} from '../../../kubernetes/object-fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {chainComparisons} from '../../../shared/format.ts';
import {getObjectField, getStringField, getStringMapField, isApiObject, type ApiObject} from '../../../shared/json.ts';
import {parseTimestamp} from '../../../shared/time.ts';
import {buildInspection} from '../cause.ts';
import {offerMisplacedValues} from '../values/ignored-values.ts';
import {getReleaseResources} from '../../revisions.ts';
import {formatKindAndName} from '../live-state.ts';
import {createEvidence} from '../evidence.ts';
import {buildKubectlCommand, buildUpgradeOption} from '../../recommend/options.ts';
import type {Evidence, Facts, Impact, Option, Workload} from '../../types.ts';
import {offerRetry, offerValueEdit} from '../../recommend/upgrade-options.ts';
import {explainCrash, getTerminationMessage, isConnectionError, isErrorLine, timestampPattern} from './crash-output.ts';
import {classifyCreationFailure} from './placement-failures.ts';
import {classifyPod} from './pod-failures.ts';
import type {Cause, PodFailure, Suspect} from '../types.ts';
import {getWorkloads, listLiveResources} from './workloads.ts';

/** Rules that report that resources are not ready without saying why. */
export const unreadySymptoms: readonly RuleId[] = [
	'no-deployed-release',
	'sequence-stuck',
	'wait-timed-out',
	'failed-but-serving',
	'not-ready',
];

/** Helm's default timeout. A pod that reports no error may take this long to start. */
const startupGracePeriodMs = 300_000;
const maxRestartBackoffMs = 300_000;
const minRepeatedFailures = 3;
const maxLogLines = 3;

type FailingPod = {readonly pod: ApiObject; readonly health: EvaluatedPod; readonly failure: PodFailure};

const isBatch = ({kind}: Workload): boolean => kind === 'Job' || kind === 'CronJob';

function hasRolledOut({kind, live}: Workload): boolean {
	const status = getResourceStatus(live);
	return kind === 'Deployment'
		? findCondition(live, 'Progressing')?.reason === 'NewReplicaSetAvailable'
		: status['currentRevision'] === status['updateRevision'] &&
				status['updatedNumberScheduled'] === status['desiredNumberScheduled'];
}

function getTransitionTime(object: ApiObject, conditionType: string): number {
	const condition = getObjectList(getResourceStatus(object), 'conditions').find(({type}) => type === conditionType);
	return getTimestampField(condition ?? {}, 'lastTransitionTime') ?? Infinity;
}

/** A crashing pod can be ready between crashes, so its restarts also date the failure. */
function estimateFailureStart({pod, health}: FailingPod): number {
	const transition = getTransitionTime(pod, 'Ready');
	const created = health.created ?? Infinity;
	return health.phase === 'Pending' && health.restarts === 0
		? created
		: Math.max(created, transition - health.restarts * maxRestartBackoffMs);
}

/** Whether a rollout that has just begun will replace the pod. */
function awaitsReplacement({now, history}: Facts, {kind, live, health}: Workload, {current}: EvaluatedPod): boolean {
	const last = getLastRevision(history);
	const isRecent =
		last?.status === 'deployed' &&
		now !== null &&
		now - (parseTimestamp(last.created) ?? 0) <= startupGracePeriodMs;
	// Until the controller observes a change, the pods of the previous template still count as current.
	const isUnobserved =
		(getIntegerField(getResourceStatus(live), 'observedGeneration') ?? Infinity) <
		(getIntegerField(getObjectField(live, 'metadata'), 'generation') ?? 0);
	return kind === 'Deployment' && health.status === 'progressing' && isRecent && (current === false || isUnobserved);
}

/** Separates failures from pods that are starting, shutting down or already replaced. */
function isFailing(facts: Facts, workload: Workload, {pod, health, failure}: FailingPod): boolean {
	const {now, history, lock} = facts;
	const isOverdue = (time: number | null): boolean =>
		now !== null && time !== null && now - time > startupGracePeriodMs;
	if (health.status === 'ready') {
		return health.previous && health.restarts >= minRepeatedFailures && failure.code === 'oom-killed';
	}

	if (workload.health.status === 'ready' || (workload.kind === 'CronJob' && health.current === false)) {
		return false;
	}

	if (failure.code === 'pod-terminating') {
		return isOverdue(getTimestampField(getObjectField(pod, 'metadata'), 'deletionTimestamp'));
	}

	if (awaitsReplacement(facts, workload, health)) {
		return false;
	}

	const hasHelmStopped =
		getLastRevision(history)?.status !== 'deployed' && lock?.verdict !== 'held' && lock?.verdict !== 'cannot-tell';
	if (health.status === 'failed') {
		// A Job retries failed pods, and a rollout replaces those of an older template.
		const willBeReplaced = isBatch(workload) || health.current === false;
		return !willBeReplaced || workload.health.status === 'failed' || hasHelmStopped;
	}

	if (isBatch(workload) && failure.code === 'pod-not-ready') {
		return false;
	}

	const isRepeated = workload.health.events.some(
		({reason, count}) =>
			reason === failure.reason && count >= minRepeatedFailures && failure.code !== 'startup-probe',
	);
	return (
		hasHelmStopped ||
		isRepeated ||
		workload.health.status === 'failed' ||
		failure.reason === 'Unschedulable' ||
		failure.code === 'node-not-ready' ||
		isOverdue(health.created)
	);
}

/** Returns the pods that decide the rollout first. */
function findFailingPods(facts: Facts, workload: Workload): readonly FailingPod[] {
	if (workload.health.pods.every(({reason}) => reason === null)) {
		return [];
	}

	const pods = workload.pods ?? [];
	const podsByName = new Map(pods.map(pod => [toEventTarget(pod).name, pod]));
	const findWarnings = indexWarnings(workload.events);
	const isObsolete = ({health}: FailingPod): number => Number(health.leftOver || health.current === false);
	return evaluatePods(workload.live, {pods, between: workload.podOwners}, findWarnings, facts.now)
		.filter(({reason}) => reason !== null)
		.map(health => {
			const pod = podsByName.get(health.name)!;
			return {pod, health, failure: classifyPod(pod, health, findWarnings(toEventTarget(pod)))};
		})
		.filter(pod => isFailing(facts, workload, pod))
		.toSorted((a, b) => isObsolete(a) - isObsolete(b));
}

function describeImpact(facts: Facts, workload: Workload): Impact {
	if (workload.isHook) {
		return {level: 'blocked', summary: 'Deploys fail until this hook succeeds.'};
	}

	if (isBatch(workload)) {
		return {level: 'blocked', summary: `${formatKindAndName(workload)} does not complete.`};
	}

	const {live, pods} = workload;
	const status = getResourceStatus(live);
	const ready =
		pods?.filter(pod => findConditionWithStatus(pod, 'Ready', 'True') !== null).length ??
		getIntegerField(status, 'readyReplicas') ??
		getIntegerField(status, 'numberReady') ??
		0;
	const desired = Math.max(
		1,
		getIntegerField(getSpec(live), 'replicas') ??
			getIntegerField(status, 'desiredNumberScheduled') ??
			pods?.length ??
			1,
	);
	const count = `${ready}/${desired} pods ready`;
	if (ready >= desired) {
		return workload.health.status === 'ready'
			? {level: 'risk', summary: `${count}, but they keep restarting.`}
			: {level: 'blocked', summary: `The rollout is stuck. Older pods still serve (${count}).`};
	}

	if (ready > 0) {
		return {level: 'degraded', summary: `${formatKindAndName(workload)} is degraded: ${count}.`};
	}

	const allPods = getWorkloads(facts).flatMap(other => other.pods ?? []);
	const services = listLiveResources(facts).filter(({kind, live: service}) => {
		const selector =
			kind === 'Service' && isApiObject(service)
				? Object.entries(getStringMapField(getSpec(service), 'selector'))
				: [];
		const selected =
			selector.length === 0
				? []
				: allPods.filter(pod =>
						selector.every(
							([key, value]) =>
								getStringMapField(getObjectField(pod, 'metadata'), 'labels')[key] === value,
						),
					);
		return selected.length > 0 && selected.every(pod => pods?.includes(pod));
	});
	return {
		level: 'outage',
		summary: [
			`${formatKindAndName(workload)} is down: ${count}.`,
			...services.slice(0, 2).map(({name}) => `Service/${name} has no ready endpoints.`),
		].join(' '),
	};
}

/** Finds the ConfigMaps and Secrets referenced anywhere in a pod spec. */
function findConfigReferences(value: unknown): ReadonlyArray<{readonly kind: string; readonly name: string}> {
	return Object.entries(typeof value === 'object' && value !== null ? value : {}).flatMap(([key, child]) => {
		const name =
			isApiObject(child) && /^(?:configMap|secret)(?:KeyRef|Ref)?$/v.test(key)
				? (getStringField(child, 'name') ?? getStringField(child, 'secretName'))
				: null;
		return name === null
			? findConfigReferences(child)
			: [{kind: key.startsWith('secret') ? 'Secret' : 'ConfigMap', name}];
	});
}

/** Finds the Services and RBAC resources, current or removed, that the application complains about. */
function findResourcesInLog({history}: Facts, log: string): readonly Suspect[] {
	const words = new Set(log.split(/[^\w\-]+/v));
	return history.revisions
		.slice(0, 2)
		.flatMap(({record}) => (record.decoded?.release ? getReleaseResources(record.decoded.release) : []))
		.filter(
			({kind, name}) =>
				(kind === 'Service' && words.has(name)) ||
				(/^(?:Cluster)?Role(?:Binding)?$/v.test(kind) && words.has('forbidden')) ||
				(kind === 'NetworkPolicy' && /timeout|timed out/iv.test(log)),
		)
		.map(resource => ({resource, path: /^(?:spec|rules|subjects|roleRef)/v}));
}

function listSuspects(facts: Facts, workload: Workload, failure: PodFailure, failing?: FailingPod): readonly Suspect[] {
	const {namespace} = workload;
	const {containerFields = [], podFields = [], dependency} = failure;
	const name = failing?.health.container?.replaceAll(/[^\w\-]/gv, '.') ?? String.raw`[^\]]+`;
	const inContainer = (field: string): Suspect => ({
		resource: workload,
		path: new RegExp(String.raw`[cC]ontainers(?:$|\[name=${name}\](?:$|\.${field}))`, 'v'),
	});
	const inPod = (field: string): Suspect => ({
		resource: workload,
		path: new RegExp(String.raw`(?:^|\.)spec\.${field}`, 'v'),
	});
	const inData = (resource: {readonly kind: string; readonly name: string}): Suspect => ({
		resource: {...resource, namespace},
		path: /^(?:data|stringData|binaryData|spec)/v,
	});
	const isReference = failure.code.startsWith('missing-') && dependency !== undefined;
	const direct = [
		...(dependency === undefined ? [] : [inData(dependency)]),
		...[...containerFields.map(field => inContainer(field)), ...podFields.map(field => inPod(field))].map(suspect =>
			isReference ? {...suspect, mentions: dependency.name} : suspect,
		),
	];
	const indirect =
		failure.isApplicationError === true
			? [
					...[
						'image$',
						'(?:command|args|env|volumeMounts|securityContext|resources|workingDir|lifecycle)',
					].map(field => inContainer(field)),
					...findConfigReferences(getSpec(failing?.pod ?? {})).map(resource => inData(resource)),
					...findResourcesInLog(facts, workload.health.log.join('\n')),
					inPod(
						'(?:volumes|initContainers|securityContext|serviceAccount|automount|dns|host|nodeSelector|enableServiceLinks)',
					),
					inContainer('(?:liveness|readiness|startup)Probe'),
					// Annotations configure injected sidecars. Checksums and timestamps only force a restart.
					{
						resource: workload,
						path: /template\.metadata\.annotations(?!.*(?:checksum|hash|restartedAt|rollme|timestamp))/iv,
					},
				]
			: [];
	return [...direct, ...indirect.map(suspect => ({...suspect, isFallback: true}))];
}

/** Prefers error lines, because a stack trace or shutdown messages usually follow them. */
function buildLogEvidence({health: {log, logOf}}: Workload, {code}: PodFailure): readonly Evidence[] {
	const byMessage = new Map(log.map(line => [line.replaceAll(timestampPattern, '').trim(), line.trim()]));
	const lines = [...byMessage.values()].filter(line => line !== '');
	const errors = lines.filter(line => isErrorLine(line));
	// A killed process reports no error. Its last line says what it was doing.
	const fallback = code === 'oom-killed' ? lines.slice(-1) : lines;
	return (errors.length > 0 ? errors : fallback)
		.slice(-maxLogLines)
		.map(line => createEvidence(`log: ${line}`, `container ${logOf?.container ?? ''}`));
}

function buildFix(facts: Facts, workload: Workload, {code, fix, dependency, valueEdit, inspect}: PodFailure): Option {
	const inManifest = listLiveResources(facts).some(
		({kind, name}) => kind === dependency?.kind && name === dependency.name,
	);
	if (workload.isHook && inManifest && dependency !== undefined && code.startsWith('missing-')) {
		return {
			...buildUpgradeOption(
				`Helm applies ${formatKindAndName(dependency)} only after its pre hooks succeed, so a retry fails the same way.`,
			),
			title: `Make ${formatKindAndName(dependency)} a hook with a lower helm.sh/hook-weight`,
		};
	}

	if (code === 'missing-serviceaccount' && dependency !== undefined && !inManifest) {
		return {
			id: 'fix',
			title: `Create ${formatKindAndName(dependency)}`,
			risk: 'low',
			...buildKubectlCommand(facts, ['create', 'serviceaccount', dependency.name], workload.namespace),
			effect: 'The controller creates the pods on its next retry. The new ServiceAccount has no RBAC permissions.',
			undo: 'Delete the ServiceAccount.',
			revision: null,
		};
	}

	if (inspect !== undefined) {
		return buildInspection(
			fix,
			buildKubectlCommand(facts, inspect, workload.namespace),
			'The cause is outside the chart. Kubernetes retries by itself once it is fixed.',
		);
	}

	const edit = valueEdit === undefined ? null : offerValueEdit(facts, workload.name, valueEdit);
	const effect = workload.isHook
		? 'Then retry the upgrade. All hooks run again, so they must be idempotent.'
		: 'Upgrade only if the fix is in the chart or values. Otherwise Kubernetes retries by itself.';
	return {...(edit ?? offerRetry(facts, effect)), title: fix};
}

/** Finds a failure that no pod shows, because pods were never created or their Job deleted them. */
function findControllerFailure(
	workload: Workload,
	hasFailingPods: boolean,
): {readonly failure: PodFailure; readonly text: string} | null {
	const {live, health} = workload;
	const rejection =
		findConditionWithStatus(live, 'ReplicaFailure', 'True') ??
		(health.reason?.includes(podCreationFailurePrefix) === true
			? health.events.find(({reason}) => reason === 'FailedCreate')
			: undefined);
	if (rejection !== undefined && health.status !== 'ready') {
		return {failure: classifyCreationFailure(rejection.message), text: `FailedCreate: ${rejection.message}`};
	}

	const failed = workload.kind === 'Job' && !hasFailingPods ? findConditionWithStatus(live, 'Failed', 'True') : null;
	return failed === null
		? null
		: {
				failure: {
					code: 'job-failed',
					reason: failed.reason,
					message: `failed (${failed.reason})`,
					fix:
						failed.reason === 'DeadlineExceeded'
							? 'Raise activeDeadlineSeconds, or make the Job faster'
							: 'Run the Job with restartPolicy: Never to keep its logs',
					podFields: ['activeDeadlineSeconds'],
					isApplicationError: true,
				},
				text: `${failed.reason}: ${failed.message}`,
			};
}

/** Excludes test hooks and hooks left by an earlier operation. */
function isCurrentHook({history}: Facts, {live, kind, name}: Workload): boolean {
	const last = getLastRevision(history);
	const events =
		last?.record.decoded?.release?.hooks.find(hook => hook.kind === kind && hook.name === name)?.events ?? [];
	const created = getTimestampField(getObjectField(live, 'metadata'), 'creationTimestamp') ?? Infinity;
	return (
		last?.status !== 'deployed' &&
		events.some(event => !event.startsWith('test')) &&
		created >= (parseTimestamp(last?.record.object.createdAt ?? null) ?? 0)
	);
}

function listContainerOutputs({health: {log, logOf}}: Workload, failing?: FailingPod): readonly string[] {
	if (failing === undefined) {
		return [];
	}

	const {container} = failing.health;
	return [getTerminationMessage(failing.pod, container), logOf?.container === container ? log.join('\n') : ''];
}

function diagnoseWorkload(
	facts: Facts,
	workload: Workload,
): {readonly cause: Cause; readonly failure: PodFailure} | null {
	const pods = findFailingPods(facts, workload);
	const controller = findControllerFailure(workload, pods.length > 0);
	const worst = controller === null ? pods[0] : undefined;
	const failure = controller?.failure ?? worst?.failure;
	if (failure === undefined) {
		return null;
	}

	const {kind, namespace, name, isHook} = workload;
	const explained = explainCrash(failure, listContainerOutputs(workload, worst), facts.redactor);
	const since = Math.min(
		getTransitionTime(workload.live, 'ReplicaFailure'),
		...pods.filter(pod => pod.failure.message === failure.message).map(pod => estimateFailureStart(pod)),
	);
	return {
		failure: explained,
		cause: {
			code: failure.code,
			rule: isHook ? 'hook-failed' : 'not-ready',
			resource: {kind, namespace, name},
			reason: failure.reason,
			summary: `${isHook ? 'Hook ' : ''}${formatKindAndName(workload)} ${explained.message}`,
			confidence: failure.code === 'pod-not-ready' ? 'likely' : 'certain',
			impact: describeImpact(facts, workload),
			evidence: [
				createEvidence(
					controller?.text ?? `pod ${worst?.health.name}: ${worst?.health.reason}`,
					formatKindAndName(workload),
				),
				...buildLogEvidence(workload, failure),
			],
			suspects: listSuspects(facts, workload, failure, worst),
			fixes: [offerMisplacedValues(facts, failure) ?? buildFix(facts, workload, explained)],
			since: Number.isFinite(since) ? since : null,
			wasHealthy: !isBatch(workload) && hasRolledOut(workload),
			symptoms: isHook
				? ['hook-failed', 'no-deployed-release', 'failed-but-serving']
				: [
						...unreadySymptoms,
						...(failure.reason === 'FailedCreate' && failure.code !== 'pod-rejected'
							? (['cluster-blocks'] as const)
							: []),
					],
			// Unrelated applications can crash with the same message, but a shared image or Secret is one cause.
			...(failure.isApplicationError !== true && !isHook && {groupKey: failure.message}),
		},
	};
}

/** Explains each failing workload and hook. Application errors come last, since they often follow from the others. */
export const detectPodFailures = (facts: Facts): readonly Cause[] => {
	const rank = ({code, isApplicationError}: PodFailure): number =>
		isApplicationError !== true || code === 'oom-killed' ? 0 : code === 'crash-loop' ? 1 : 2;
	return getWorkloads(facts)
		.filter(workload => !workload.isHook || isCurrentHook(facts, workload))
		.flatMap(workload => diagnoseWorkload(facts, workload) ?? [])
		.toSorted((a, b) =>
			chainComparisons(
				rank(a.failure) - rank(b.failure),
				Number(isConnectionError(a.failure)) - Number(isConnectionError(b.failure)),
			),
		)
		.map(({cause}) => cause);
};
