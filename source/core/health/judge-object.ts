import {getNonEmptyStringField, isApiObject, getObjectField, getStringField, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {PvcContext} from './claim-reason.ts';
import {combineHealth, type RelatedHealth} from './combine.ts';
import {indexWarnings, mergeWarnings, type EventRecord} from './events.ts';
import {createDependentsFinder, findLatestJob, type WorkloadDependents} from './family.ts';
import {evaluateResourceHealth} from './health-of.ts';
import {isPvcKind, mayHavePods} from './kinds-with-pods.ts';
import {evaluatePods, toEventTarget} from './pods.ts';
import {evaluatePod, type EvaluatedPod} from './pods/judge-pod.ts';
import {getObjectList, getSpec} from './read.ts';
import type {HealthResult, WarningEvent} from './types.ts';

/** Resources and events read from one namespace, or from the cluster scope. */
export type NamespaceHealthInputs = {
	/** Null if pods could not be listed. */
	readonly pods: readonly ApiObject[] | null;
	/** The ReplicaSets and Jobs that link workloads to their pods. */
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

const getMountedPvcNames = (pod: ApiObject): readonly string[] => getObjectList(getSpec(pod), 'volumes')
	.map(volume => getStringField(getObjectField(volume, 'persistentVolumeClaim'), 'claimName'))
	.filter(name => name !== null);

const buildPvcContext = (pvc: ApiObject, {pods, classes}: NamespaceHealthInputs): PvcContext => {
	const name = getStringField(getObjectField(pvc, 'metadata'), 'name') ?? '';
	const className = getStringField(getSpec(pvc), 'storageClassName');
	const storageClass = classes?.find(candidate => getStringField(getObjectField(candidate, 'metadata'), 'name') === className) ?? null;
	return {
		className,
		binding: storageClass === null ? null : getStringField(storageClass, 'volumeBindingMode') ?? 'Immediate',
		classesKnown: classes !== null,
		users: pods?.filter(pod => getMountedPvcNames(pod).includes(name)).map(pod => getStringField(getObjectField(pod, 'metadata'), 'name') ?? '') ?? null,
	};
};

const evaluateLatestJob = (object: ApiObject, {between: intermediateOwners}: WorkloadDependents, evaluate: (job: ApiObject) => HealthResult): RelatedHealth['job'] => {
	const job = getStringField(object, 'kind') === 'CronJob' ? findLatestJob(intermediateOwners) : null;
	return job === null ? null : {...evaluate(job), name: getStringField(getObjectField(job, 'metadata'), 'name') ?? ''};
};

/**
 * Indexes a namespace once and returns a function that evaluates a resource together with its dependents and their
 * warning events.
 */
export const createHealthEvaluator = (inputs: NamespaceHealthInputs): ((value: JsonValue) => EvaluatedResource) => {
	const {pods, between: intermediateOwners, warnings, now} = inputs;
	const findDependents = createDependentsFinder(pods ?? [], intermediateOwners);
	const findWarnings = indexWarnings(warnings);

	const collectRelatedHealth = (object: ApiObject, dependents: WorkloadDependents): RelatedHealth & {readonly events: readonly EventRecord[]} => {
		const isPod = getStringField(object, 'kind') === 'Pod';
		const own = [object, ...dependents.between].flatMap(other => findWarnings(toEventTarget(other)));
		const evaluatedPods = isPod ? [evaluatePod(object, own, now)] : evaluatePods(object, dependents, findWarnings, now);
		return {
			pods: pods === null && !isPod ? null : evaluatedPods,
			warnings: own,
			events: [...own, ...isPod ? [] : dependents.pods.flatMap(pod => findWarnings(toEventTarget(pod)))],
			job: evaluateLatestJob(object, dependents, job => evaluate(job)),
			claim: isPvcKind({apiVersion: getStringField(object, 'apiVersion') ?? '', kind: getStringField(object, 'kind') ?? ''}) ? buildPvcContext(object, inputs) : null,
		};
	};

	const evaluate = (object: ApiObject): EvaluatedResource => {
		const hasPods = mayHavePods({apiVersion: getStringField(object, 'apiVersion') ?? '', kind: getStringField(object, 'kind') ?? ''});
		const {events, ...related} = collectRelatedHealth(object, hasPods ? findDependents(object) : noDependents);
		const relatedHealth = hasPods ? related : {...related, pods: []};
		const own = evaluateResourceHealth(object as JsonValue, {now, warnings: related.warnings});
		const isTerminating = getNonEmptyStringField(getObjectField(object, 'metadata'), 'deletionTimestamp') !== null;
		return {...isTerminating ? own : combineHealth(object, own, relatedHealth), pods: relatedHealth.pods, events: mergeWarnings(events)};
	};

	return value => isApiObject(value) ? evaluate(value) : {...evaluateResourceHealth(value), pods: [], events: []};
};
