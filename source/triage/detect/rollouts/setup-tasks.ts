/** Relates an application's errors to the Job or hook that should have prepared its database or CRDs. */
import type {Cause} from '../../causes/types.ts';
import {missingSchemaPattern} from '../../facts/failure-kinds.ts';
import type {Facts} from '../../types.ts';

/** Errors about something that has not been set up, and the names of Jobs that would do it. */
const missingSetup: ReadonlyArray<readonly [error: RegExp, task: RegExp]> = [
	[/no matches for kind|could not find the requested resource|\bCRDs?\b/u, /crd/u],
	[missingSchemaPattern, /migrat|schema|init|setup|db/u],
];

export const isMissingSetup = (error: string, taskName: string): boolean =>
	missingSetup.some(([pattern, task]) => pattern.test(error) && task.test(taskName));

/** Pods do not wait for an ordinary Job, so they roll out even if the migration that they need has failed. */
export const dependsOnSetupJob = (_facts: Facts, {error, resource}: Cause, job: Cause): boolean =>
	job.resource.kind === 'Job' && resource.kind !== 'Job' && isMissingSetup(error?.text ?? '', job.resource.name);
