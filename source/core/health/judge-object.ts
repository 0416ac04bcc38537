import {filledTextAt, isApiObject, objectAt, textAt, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {ClaimContext} from './claim-reason.ts';
import {combine, type Surroundings} from './combine.ts';
import {indexWarnings, mergeWarnings, type EventRecord} from './events.ts';
import {findFamilies, newestJob, type Family} from './family.ts';
import {healthOf} from './health-of.ts';
import {isClaim, mayHavePods} from './kinds-with-pods.ts';
import {judgePods, targetOf} from './pods.ts';
import {judgePod, type JudgedPod} from './pods/judge-pod.ts';
import {objectsAt, specOf} from './read.ts';
import type {Judgement, WarningEvent} from './types.ts';

/** Resources and events read from one namespace, or from the cluster scope. */
export type Neighbours = {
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
export type JudgedObject = Judgement & {
	/** Least healthy first, or null if pods could not be listed. */
	readonly pods: readonly JudgedPod[] | null;
	readonly events: readonly WarningEvent[];
};

const nobody: Family = {pods: [], between: []};

const claimsOf = (pod: ApiObject): readonly string[] => objectsAt(specOf(pod), 'volumes')
	.map(volume => textAt(objectAt(volume, 'persistentVolumeClaim'), 'claimName'))
	.filter(name => name !== null);

const claimContext = (claim: ApiObject, {pods, classes}: Neighbours): ClaimContext => {
	const name = textAt(objectAt(claim, 'metadata'), 'name') ?? '';
	const className = textAt(specOf(claim), 'storageClassName');
	const found = classes?.find(candidate => textAt(objectAt(candidate, 'metadata'), 'name') === className) ?? null;
	return {
		className,
		binding: found === null ? null : textAt(found, 'volumeBindingMode') ?? 'Immediate',
		classesKnown: classes !== null,
		users: pods?.filter(pod => claimsOf(pod).includes(name)).map(pod => textAt(objectAt(pod, 'metadata'), 'name') ?? '') ?? null,
	};
};

const jobOf = (object: ApiObject, {between}: Family, judge: (job: ApiObject) => Judgement): Surroundings['job'] => {
	const job = textAt(object, 'kind') === 'CronJob' ? newestJob(between) : null;
	return job === null ? null : {...judge(job), name: textAt(objectAt(job, 'metadata'), 'name') ?? ''};
};

/**
 * Indexes a namespace once and returns a function that evaluates a resource together with its dependents and their
 * warning events.
 */
export const prepareJudging = (neighbours: Neighbours): ((value: JsonValue) => JudgedObject) => {
	const {pods, between, warnings, now} = neighbours;
	const familyOf = findFamilies(pods ?? [], between);
	const warningsAbout = indexWarnings(warnings);

	const surroundingsOf = (object: ApiObject, family: Family): Surroundings & {readonly events: readonly EventRecord[]} => {
		const isPod = textAt(object, 'kind') === 'Pod';
		const own = [object, ...family.between].flatMap(other => warningsAbout(targetOf(other)));
		const judged = isPod ? [judgePod(object, own, now)] : judgePods(object, family, warningsAbout, now);
		return {
			pods: pods === null && !isPod ? null : judged,
			warnings: own,
			events: [...own, ...isPod ? [] : family.pods.flatMap(pod => warningsAbout(targetOf(pod)))],
			job: jobOf(object, family, job => judge(job)),
			claim: isClaim({apiVersion: textAt(object, 'apiVersion') ?? '', kind: textAt(object, 'kind') ?? ''}) ? claimContext(object, neighbours) : null,
		};
	};

	const judge = (object: ApiObject): JudgedObject => {
		const hasPods = mayHavePods({apiVersion: textAt(object, 'apiVersion') ?? '', kind: textAt(object, 'kind') ?? ''});
		const {events, ...surroundings} = surroundingsOf(object, hasPods ? familyOf(object) : nobody);
		const known = hasPods ? surroundings : {...surroundings, pods: []};
		const own = healthOf(object as JsonValue, {now, warnings: surroundings.warnings});
		const isGoing = filledTextAt(objectAt(object, 'metadata'), 'deletionTimestamp') !== null;
		return {...isGoing ? own : combine(object, own, known), pods: known.pods, events: mergeWarnings(events)};
	};

	return value => isApiObject(value) ? judge(value) : {...healthOf(value), pods: [], events: []};
};
