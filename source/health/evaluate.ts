import {getName, isTerminating} from '../kubernetes/fields.ts';
import {findConditionWithStatus, getIntegerField, getResourceStatus, getSpec} from '../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../kubernetes/resource-name.ts';
import {normalizeStatusMessage} from '../shared/format.ts';
import {getStringField, isApiObject, type ApiObject, type JsonValue} from '../shared/json.ts';
import {indexWarnings, mergeWarnings} from './events.ts';
import {findDecisiveJob} from './jobs.ts';
import {describePodRejection, extendReason, formatStatusReason} from './messages.ts';
import {
	createDependentsFinder,
	evaluatePods,
	isObsoletePod,
	isPvcKind,
	listClaimUsers,
	mayHavePods,
	toEventTarget,
	type WorkloadDependents,
} from './owned-pods.ts';
import {evaluatePod, type EvaluatedPod} from './pods.ts';
import {evaluateResourceHealth} from './status.ts';
import type {EventRecord, HealthResult, WarningEvent} from './types.ts';

/** The StorageClass and pods that explain why a PersistentVolumeClaim is unbound. */
type PvcContext = {
	/** `spec.storageClassName`, or null if unset. */
	readonly className: string | null;
	/** The `volumeBindingMode` of the StorageClass, or null if the class does not exist. */
	readonly binding: string | null;
	/** False if StorageClasses could not be listed. */
	readonly classesKnown: boolean;
	/** Names of the pods that mount the PVC, or null if pods could not be listed. */
	readonly users: readonly string[] | null;
};

const describePendingBinding = ({className, binding, classesKnown, users}: PvcContext): string | null => {
	if (binding === 'WaitForFirstConsumer') {
		const bindingModeMessage = `StorageClass ${className ?? ''} uses WaitForFirstConsumer`;
		if (users === null) {
			return bindingModeMessage;
		}

		return users.length === 0
			? `${bindingModeMessage}, and no pod mounts the PVC yet, so this is expected`
			: `${bindingModeMessage}: waiting for pod ${users[0]!}` +
					`${users.length > 1 ? ` or one of ${users.length - 1} others` : ''} to be scheduled`;
	}

	if (!classesKnown || binding !== null) {
		return null;
	}

	return className === null || className === ''
		? 'no StorageClass is set, so only a manually created PersistentVolume can be bound'
		: `StorageClass ${className} does not exist, so only a manually created PersistentVolume can be bound`;
};

/** Explains an unbound PVC from its StorageClass, the pods that mount it and its warning events. */
const explainUnboundPvc = (
	baseHealth: HealthResult,
	pvc: PvcContext,
	warnings: readonly EventRecord[],
): HealthResult => {
	if (baseHealth.status !== 'progressing') {
		return baseHealth;
	}

	const provisioningFailure = warnings.find(({reason}) => reason === 'ProvisioningFailed');
	if (provisioningFailure !== undefined) {
		const cause = formatStatusReason('', {reason: '', message: provisioningFailure.message});
		return {status: 'failed', ...extendReason(baseHealth, cause, 'unlikely to bind without intervention')};
	}

	const [newest] = warnings;
	const isUnused = pvc.binding === 'WaitForFirstConsumer' && pvc.users?.length === 0;
	return {
		status: isUnused ? 'ready' : baseHealth.status,
		...extendReason(
			baseHealth,
			describePendingBinding(pvc),
			newest === undefined ? null : formatStatusReason('latest warning', newest),
		),
	};
};

/** The related resources and events that affect the health of a resource. */
type RelatedHealth = {
	/** Least healthy first, or null if pods could not be listed. */
	readonly pods: readonly EvaluatedPod[] | null;
	/** Warning events for the resource and its ReplicaSets or Jobs, newest first. */
	readonly warnings: readonly EventRecord[];
	/** The latest Job of a CronJob. Null for other kinds or if there is no Job. */
	readonly job: (HealthResult & {readonly name: string}) | null;
	/** Set only for a PersistentVolumeClaim. */
	readonly claim: PvcContext | null;
};

const describeRecoveryOutlook = ({isDefinite}: EvaluatedPod): string =>
	isDefinite ? 'it will not recover until this is fixed' : 'unlikely to become ready without intervention';

const describeWorstPod = (pods: readonly EvaluatedPod[], worst: EvaluatedPod): ReadonlyArray<string | null> => {
	const failing = pods.filter(({status}) => status === 'failed').length;
	return [
		failing > 1 ? `${failing} pods are failing` : null,
		`pod ${worst.name}${worst.current === false ? ' (from an older revision)' : ''}: ${worst.reason ?? ''}`,
	];
};

/** Deployments and ReplicaSets report a rejection in a condition that clears on recovery. Others only emit an event. */
const findPodRejection = (object: ApiObject, {pods, warnings}: RelatedHealth): string | undefined => {
	const condition = findConditionWithStatus(object, 'ReplicaFailure', 'True');
	if (condition !== null || object['kind'] === 'Deployment' || object['kind'] === 'ReplicaSet') {
		return condition?.message;
	}

	const newestPod = Math.max(0, ...(pods ?? []).map(({created}) => created ?? 0));
	return warnings.find(({reason, time, at}) => reason === 'FailedCreate' && (time === null || at >= newestPod))
		?.message;
};

const applyPodHealth = (object: ApiObject, baseHealth: HealthResult, pods: readonly EvaluatedPod[]): HealthResult => {
	const activePods = pods.filter(pod => !isObsoletePod(pod));
	const worst =
		[...activePods, ...pods].find(({reason, aftermath}) => reason !== null && aftermath !== 'replaced') ?? null;
	if (
		worst === null ||
		(baseHealth.status === 'ready' && findConditionWithStatus(object, 'Complete', 'True') !== null)
	) {
		return baseHealth;
	}

	const reason = extendReason(baseHealth, ...describeWorstPod(activePods, worst));
	if (baseHealth.status === 'failed') {
		return {status: 'failed', ...reason};
	}

	// A Job replaces failed pods until it reaches its backoff limit.
	const isRetried = getStringField(object, 'kind') === 'Job' && worst.phase === 'Failed';
	if (worst.status === 'failed' && !isRetried && !isObsoletePod(worst)) {
		return {status: 'failed', ...extendReason(reason, describeRecoveryOutlook(worst))};
	}

	if (baseHealth.status === 'unknown' || (baseHealth.status === 'ready' && isObsoletePod(worst))) {
		return baseHealth;
	}

	return {status: baseHealth.status === 'ready' && worst.status === 'ready' ? 'ready' : 'progressing', ...reason};
};

const appendLatestWarning = (baseHealth: HealthResult, warnings: readonly EventRecord[]): HealthResult => {
	const [newest] = warnings;
	return baseHealth.status === 'ready' || newest === undefined || (baseHealth.reason ?? '').includes(newest.message)
		? baseHealth
		: {...baseHealth, ...extendReason(baseHealth, formatStatusReason('latest warning', newest))};
};

/**
 * Combines the status of a resource with its pods and warning events into one sentence about the most severe issue.
 * A progressing workload counts as failed if its pods crash, lack their image or configuration, or cannot be created.
 * Its controller would report that only after the progress deadline (600 s for a Deployment), or never.
 */
const combineHealth = (object: ApiObject, baseHealth: HealthResult, related: RelatedHealth): HealthResult => {
	const {pods, warnings, job, claim} = related;
	if (claim !== null) {
		return explainUnboundPvc(baseHealth, claim, warnings);
	}

	if (job !== null) {
		return job.status === 'ready'
			? baseHealth
			: {
					status: job.status,
					podRejection: job.podRejection,
					...extendReason(baseHealth, `latest Job ${job.name}: ${job.reason ?? ''}`),
				};
	}

	// As in kstatus, a Job is ready as soon as it starts, even if it has no pods.
	const isJobWithoutPods =
		getStringField(object, 'kind') === 'Job' &&
		baseHealth.status === 'ready' &&
		findConditionWithStatus(object, 'Complete', 'True') === null &&
		(getIntegerField(getResourceStatus(object), 'active') ?? 0) === 0;
	const isRejected = findConditionWithStatus(object, 'ReplicaFailure', 'True') !== null;
	const isWaitingForPods = baseHealth.status === 'progressing' || isJobWithoutPods;
	const podRejection =
		isWaitingForPods || (isRejected && baseHealth.status === 'failed')
			? findPodRejection(object, related)
			: undefined;
	if (podRejection !== undefined) {
		const event = isRejected ? null : describePodRejection({reason: '', message: podRejection});
		const outlook = isWaitingForPods ? 'unlikely to become ready without intervention' : null;
		return {status: 'failed', ...extendReason(baseHealth, event, outlook), podRejection};
	}

	// Pod evaluation already takes warning events into account.
	if (getStringField(object, 'kind') === 'Pod') {
		return baseHealth;
	}

	const health = applyPodHealth(object, baseHealth, pods ?? []);
	return health.reason === baseHealth.reason
		? appendLatestWarning(
				baseHealth,
				warnings.filter(({message}) => normalizeStatusMessage(message) !== ''),
			)
		: health;
};

/** Resources and events read from one namespace, or from the cluster scope. */
export type NamespaceHealthInputs = {
	/** Null if pods could not be listed. */
	readonly pods: readonly ApiObject[] | null;
	/** The resources that link workloads to their pods. */
	readonly between: readonly ApiObject[];
	readonly warnings: readonly EventRecord[];
	/** StorageClasses, or null if they were not needed or could not be listed. */
	readonly classes: readonly ApiObject[] | null;
	/** Milliseconds since the epoch. */
	readonly now: number | null;
};

/** The health of a resource, with the pods and events it was derived from. */
export type EvaluatedResource = HealthResult & {
	/** Least healthy first, or null if pods could not be listed. */
	readonly pods: readonly EvaluatedPod[] | null;
	readonly events: readonly WarningEvent[];
};

const noDependents: WorkloadDependents = {pods: [], between: []};

const buildPvcContext = (pvc: ApiObject, {pods, classes}: NamespaceHealthInputs): PvcContext => {
	const className = getStringField(getSpec(pvc), 'storageClassName');
	const storageClass = classes?.find(candidate => getName(candidate) === className) ?? null;
	return {
		className,
		binding: storageClass === null ? null : (getStringField(storageClass, 'volumeBindingMode') ?? 'Immediate'),
		classesKnown: classes !== null,
		users: pods && listClaimUsers(pods, pvc).map(pod => getName(pod)),
	};
};

const evaluateLatestJob = (
	object: ApiObject,
	{between: intermediateOwners}: WorkloadDependents,
	evaluate: (job: ApiObject) => HealthResult,
): RelatedHealth['job'] => {
	const job = getStringField(object, 'kind') === 'CronJob' ? findDecisiveJob(object, intermediateOwners) : null;
	return job === null ? null : {...evaluate(job), name: getName(job)};
};

/**
 * Indexes a namespace once and returns a function that evaluates a resource together with its dependents and their
 * warning events.
 */
export const createHealthEvaluator = (inputs: NamespaceHealthInputs): ((value: JsonValue) => EvaluatedResource) => {
	const {pods, between: intermediateOwners, warnings, now} = inputs;
	const findDependents = createDependentsFinder(pods ?? [], intermediateOwners);
	const findWarnings = indexWarnings(warnings);

	const collectRelatedHealth = (
		object: ApiObject,
		dependents: WorkloadDependents,
	): RelatedHealth & {readonly events: readonly EventRecord[]} => {
		const isPod = getStringField(object, 'kind') === 'Pod';
		const own = [object, ...dependents.between].flatMap(other => findWarnings(toEventTarget(other)));
		const evaluatedPods = isPod
			? [evaluatePod(object, own, now)]
			: evaluatePods(object, dependents, findWarnings, now);
		return {
			pods: pods === null && !isPod ? null : evaluatedPods,
			warnings: own,
			events: [...own, ...(isPod ? [] : dependents.pods.flatMap(pod => findWarnings(toEventTarget(pod))))],
			job: evaluateLatestJob(object, dependents, job => evaluate(job)),
			claim: isPvcKind(getLiveObjectName(object)) ? buildPvcContext(object, inputs) : null,
		};
	};

	const evaluate = (object: ApiObject): EvaluatedResource => {
		const hasPods = mayHavePods(getLiveObjectName(object));
		const {events, ...related} = collectRelatedHealth(object, hasPods ? findDependents(object) : noDependents);
		const relatedHealth = hasPods ? related : {...related, pods: []};
		const own = evaluateResourceHealth(object as JsonValue, {now, warnings: related.warnings});
		return {
			...(isTerminating(object) ? own : combineHealth(object, own, relatedHealth)),
			pods: relatedHealth.pods,
			events: mergeWarnings(events),
		};
	};

	return value => (isApiObject(value) ? evaluate(value) : {...evaluateResourceHealth(value), pods: [], events: []});
};
