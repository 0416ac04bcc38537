import {objectAt, timeAt} from '../kubernetes/fields.ts';
import {findConditionWithStatus} from '../kubernetes/object-fields.ts';
import {isJsonSuperset, type ApiObject, type JsonValue} from '../shared/json.ts';

export const isJobComplete = (job: ApiObject): boolean => findConditionWithStatus(job, 'Complete', 'True') !== null;

export const isJobFinished = (job: ApiObject): boolean =>
	isJobComplete(job) || findConditionWithStatus(job, 'Failed', 'True') !== null;

const getCreationTime = (job: ApiObject): number => timeAt(job, 'metadata.creationTimestamp') ?? 0;

export const findLatestJob = (objects: readonly ApiObject[]): ApiObject | null =>
	objects.filter(({kind}) => kind === 'Job').toSorted((a, b) => getCreationTime(b) - getCreationTime(a))[0] ?? null;

/** Admission controllers may add to a Job's template. */
export const usesCurrentTemplate = (job: ApiObject, cronJob: ApiObject): boolean =>
	isJsonSuperset(
		objectAt(job, 'spec.template.spec') as JsonValue,
		objectAt(cronJob, 'spec.jobTemplate.spec.template.spec') as JsonValue,
	);

/**
 * Picks the Job that a CronJob is judged by. That is the latest one, unless it is still running and the previous run
 * failed with the current template: starting again is not a recovery.
 */
export function findDecisiveJob(cronJob: ApiObject, objects: readonly ApiObject[]): ApiObject | null {
	const finished = findLatestJob(objects.filter(job => isJobFinished(job)));
	return finished !== null && !isJobComplete(finished) && usesCurrentTemplate(finished, cronJob)
		? finished
		: findLatestJob(objects);
}
