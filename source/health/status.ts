/**
 * The generic kstatus rules (`checkGenericProperties` and `checkReadyCondition`), plus conditions that many controllers
 * use.
 */
import {textAt} from '../kubernetes/fields.ts';
import {
	getConditions,
	getIntegerField,
	getObjectList,
	getResourceStatus,
	getSpec,
	getStringList,
	hasStatus,
	parseConditions,
	type Condition,
} from '../kubernetes/object-fields.ts';
import {getApiGroup} from '../kubernetes/resource-name.ts';
import {normalizeStatusMessage} from '../shared/format.ts';
import {getObjectField, getStringField, isApiObject, type ApiObject, type JsonValue} from '../shared/json.ts';
import {
	extendReason,
	formatStatusReason,
	reportFailed,
	reportProgressing,
	reportReady,
	reportUnknown,
} from './messages.ts';
import {isBuiltInGroup} from './owned-pods.ts';
import {evaluateStandalonePod} from './pods.ts';
import {
	evaluateApiService,
	evaluateAutoscaler,
	evaluateCrd,
	evaluateDisruptionBudget,
	evaluateIngress,
	evaluateNamespace,
	evaluatePersistentVolume,
	evaluatePvc,
	evaluateService,
} from './resources.ts';
import type {HealthContext, HealthResult, KindEvaluator} from './types.ts';
import {
	evaluateCronJob,
	evaluateDaemonSet,
	evaluateDeployment,
	evaluateJob,
	evaluateReplicaSet,
	evaluateStatefulSet,
} from './workloads.ts';

/** Conditions that the namespace controller sets when deletion is stuck (verified on Kubernetes 1.37.2). */
const deletionFailureConditions = new Set([
	'NamespaceDeletionDiscoveryFailure',
	'NamespaceDeletionGroupVersionParsingFailure',
	'NamespaceDeletionContentFailure',
]);
const contentRemainingConditions = new Set(['NamespaceContentRemaining', 'NamespaceFinalizersRemaining']);

/**
 * Reports what a terminating resource is waiting for, or null if it is not being deleted.
 * kstatus treats Terminating as neither ready nor failed. The conditions of a namespace list its remaining content and
 * any deletion failures.
 */
const evaluateDeletion = (object: ApiObject): HealthResult | null => {
	const metadata = getObjectField(object, 'metadata');
	if ((getStringField(metadata, 'deletionTimestamp') ?? '') === '') {
		return null;
	}

	const finalizers = [
		...getStringList(metadata, 'finalizers'),
		...getStringList(getSpec(object), 'finalizers').filter(name => name !== 'kubernetes'),
	];
	const finalizerSuffix =
		finalizers.length === 0
			? ''
			: ` and is waiting for finalizer${finalizers.length === 1 ? '' : 's'} ${finalizers.join(', ')}`;
	const conditions =
		getStringField(object, 'kind') === 'Namespace'
			? getConditions(object).filter(condition => hasStatus(condition, 'True'))
			: [];
	const blocking = conditions.filter(({type}) => deletionFailureConditions.has(type));
	const reason = extendReason(
		{reason: `it is being deleted${finalizerSuffix}`},
		...[...blocking, ...conditions.filter(({type}) => contentRemainingConditions.has(type))].map(condition =>
			formatStatusReason('', condition),
		),
	);
	return {status: blocking.length > 0 ? 'failed' : 'progressing', ...reason};
};

const evaluateGeneration = (object: ApiObject): HealthResult | null => {
	const generation = getIntegerField(getObjectField(object, 'metadata'), 'generation');
	const observed = getIntegerField(getResourceStatus(object), 'observedGeneration');
	return generation === null || observed === null || generation === observed
		? null
		: reportProgressing(
				`the controller has not observed the latest change (generation ${generation}, observed ${observed})`,
			);
};

/**
 * Checks that precede the kind-specific rules: deletion, a stale `observedGeneration`, and the `Reconciling` and
 * `Stalled` conditions. Returns null if none applies.
 */
const evaluateGenericStatus = (object: ApiObject): HealthResult | null => {
	const metadataHealth = evaluateDeletion(object) ?? evaluateGeneration(object);
	if (metadataHealth !== null) {
		return metadataHealth;
	}

	const found = getConditions(object).find(
		condition => (condition.type === 'Reconciling' || condition.type === 'Stalled') && hasStatus(condition, 'True'),
	);
	if (found === undefined) {
		return null;
	}

	return found.type === 'Stalled'
		? reportFailed(formatStatusReason('reconciliation is stalled', found))
		: reportProgressing(formatStatusReason('reconciliation is in progress', found));
};

/** Conditions that indicate a failure when True. */
const failureConditionTypes = new Set(['Failed', 'Degraded']);
/** Conditions that operators, Crossplane and the Gateway API set to True on healthy resources. */
const healthyConditionTypes = new Set(['Available', 'Healthy', 'Synced', 'Programmed', 'Accepted']);

/** `Progressing=False` alone means that nothing is left to do. */
export const isAbandonedRollout = ({reason}: Condition): boolean =>
	reason === 'ProgressDeadlineExceeded' || reason === 'RolloutAborted';

/**
 * Evaluates a kind that has no specific rule. Returns null if no known condition applies.
 * As in kstatus, `Ready` takes precedence, and False or Unknown means progressing because the controller may still be
 * working. Other conditions count only when `Ready` is absent.
 */
const evaluateConditions = (conditions: readonly Condition[]): HealthResult | null => {
	const readyCondition = conditions.find(({type}) => type === 'Ready');
	if (readyCondition !== undefined) {
		return hasStatus(readyCondition, 'True')
			? reportReady()
			: reportProgressing(
					formatStatusReason(
						hasStatus(readyCondition, 'False') ? 'it is not ready' : 'its Ready condition is Unknown',
						readyCondition,
					),
				);
	}

	const failureCondition = conditions.find(
		condition =>
			(failureConditionTypes.has(condition.type) && hasStatus(condition, 'True')) ||
			(condition.type === 'Admitted' && hasStatus(condition, 'False')) ||
			isAbandonedRollout(condition),
	);
	if (failureCondition !== undefined) {
		return reportFailed(
			formatStatusReason(`condition ${failureCondition.type} is ${failureCondition.status}`, failureCondition),
		);
	}

	const unmetCondition = conditions.find(
		condition =>
			healthyConditionTypes.has(condition.type) &&
			(hasStatus(condition, 'False') || hasStatus(condition, 'Unknown')),
	);
	return unmetCondition === undefined
		? null
		: reportProgressing(
				formatStatusReason(`condition ${unmetCondition.type} is ${unmetCondition.status}`, unmetCondition),
			);
};

/**
 * Evaluates a list with one status per controller, such as the routers of an OpenShift Route. One controller that
 * serves the resource is enough.
 */
function evaluateNestedConditions(object: ApiObject): HealthResult | null {
	const status = getResourceStatus(object);
	const results = Object.keys(status).map(key =>
		getObjectList(status, key).map(entry =>
			evaluateConditions(parseConditions(getObjectList(entry, 'conditions'))),
		),
	);
	const isRejected = (result: HealthResult | null): boolean => result !== null && result.status !== 'ready';
	return results.find(list => list.length > 0 && list.every(result => isRejected(result)))?.[0] ?? null;
}

/** Evaluates `status.health.status`, which Argo CD's Application has instead of conditions. */
function evaluateHealthField(object: ApiObject): HealthResult | null {
	const health = textAt(object, 'status.health.status');
	const hasFailedSync = ['Failed', 'Error'].includes(textAt(object, 'status.operationState.phase') ?? '');
	const message =
		textAt(object, 'status.health.message') ??
		(hasFailedSync ? textAt(object, 'status.operationState.message') : null);
	const reason = `its health is ${health}${message === null ? '' : `: ${normalizeStatusMessage(message)}`}`;
	switch (health?.toLowerCase()) {
		case undefined: {
			return null;
		}

		case 'healthy':
		case 'suspended': {
			return reportReady();
		}

		case 'degraded':
		case 'missing': {
			return reportFailed(reason);
		}

		case 'progressing': {
			return reportProgressing(reason);
		}

		default: {
			return reportUnknown(reason);
		}
	}
}

/** Matches `Running` and `Cluster in healthy state`, but not `NotReady` or `not ready`. */
const settledPhasePattern =
	/(?<!not[ -])\b(?:ready|running|healthy|active|available|bound|succe\w+|completed?|enabled|valid|deployed|synced|created|applied|reconciled|green|ok)\b/iu;

/** Operators choose their own phases, so one that is not known to be good is quoted, not judged. */
function evaluatePhase(object: ApiObject): HealthResult | null {
	const field = ['status.health', 'status.phase', 'status.state', 'status.status'].find(
		path => textAt(object, path) !== null,
	);
	const phase = field === undefined ? null : textAt(object, field);
	const isConfirmed = getConditions(object).some(({type}) => healthyConditionTypes.has(type));
	return phase === null || isConfirmed || settledPhasePattern.test(phase)
		? null
		: reportUnknown(`${field} is ${normalizeStatusMessage(phase)}`);
}

/** The conditions that Gateway API routes have for each parent are judged together with those parents, by triage. */
const evaluateCustomStatus = (object: ApiObject, group: string): HealthResult | null =>
	evaluateConditions(getConditions(object)) ??
	evaluateHealthField(object) ??
	(group === 'gateway.networking.k8s.io' ? null : evaluateNestedConditions(object)) ??
	(isBuiltInGroup(group) ? null : evaluatePhase(object));

/** Kinds that need a status to be evaluated. The API server always returns one, even if it is empty. */
const statusRequiredEvaluators: ReadonlyMap<string, KindEvaluator> = new Map([
	['apps/Deployment', evaluateDeployment],
	['extensions/Deployment', evaluateDeployment],
	['apps/ReplicaSet', evaluateReplicaSet],
	['extensions/ReplicaSet', evaluateReplicaSet],
	['/ReplicationController', evaluateReplicaSet],
	['apps/StatefulSet', evaluateStatefulSet],
	['apps/DaemonSet', evaluateDaemonSet],
	['extensions/DaemonSet', evaluateDaemonSet],
	['batch/Job', evaluateJob],
	['/Pod', evaluateStandalonePod],
	['/PersistentVolumeClaim', evaluatePvc],
	['apiextensions.k8s.io/CustomResourceDefinition', evaluateCrd],
	['apiregistration.k8s.io/APIService', evaluateApiService],
]);

/** Kinds that are ready unless their status reports otherwise. */
const statusOptionalEvaluators: ReadonlyMap<string, KindEvaluator> = new Map([
	['batch/CronJob', evaluateCronJob],
	['/Service', evaluateService],
	['/PersistentVolume', evaluatePersistentVolume],
	['/Namespace', evaluateNamespace],
	['policy/PodDisruptionBudget', evaluateDisruptionBudget],
	['autoscaling/HorizontalPodAutoscaler', evaluateAutoscaler],
	['networking.k8s.io/Ingress', evaluateIngress],
	['extensions/Ingress', evaluateIngress],
]);

const evaluateByKind = (object: ApiObject, context: HealthContext): HealthResult => {
	const group = getApiGroup(getStringField(object, 'apiVersion') ?? '');
	const key = `${group}/${getStringField(object, 'kind') ?? ''}`;
	const evaluateStatus = statusRequiredEvaluators.get(key);
	if (evaluateStatus !== undefined) {
		return Object.hasOwn(object, 'status')
			? evaluateStatus(object, context)
			: reportUnknown('it has no status, so its health is unknown');
	}

	const evaluate = statusOptionalEvaluators.get(key);
	return evaluate === undefined
		? (evaluateCustomStatus(object, group) ??
				reportReady(isBuiltInGroup(group) ? null : 'it exists but does not report its health'))
		: evaluate(object, context);
};

const emptyHealthContext: HealthContext = {now: null, warnings: []};

/**
 * Evaluates a live resource from its own status. `combineHealth` adds the state of its pods.
 * Follows kstatus (fluxcd/cli-utils), which Helm 4 uses for --wait: generic rules, kind-specific rules, then the
 * `Ready` condition. Stateless resources are ready once they exist.
 * Deliberate differences: a failed pod is failed, a LoadBalancer Service waits for its address,
 * HorizontalPodAutoscalers, APIServices and PersistentVolumes are evaluated, and a resource whose status was stripped
 * from a dump is unknown.
 * `context` provides the current time and warning events for pods. Without it, all grace periods count as expired.
 */
export const evaluateResourceHealth = (value: JsonValue, context: HealthContext = emptyHealthContext): HealthResult =>
	isApiObject(value)
		? (evaluateGenericStatus(value) ?? evaluateByKind(value, context))
		: reportUnknown('there is no resource to evaluate');
