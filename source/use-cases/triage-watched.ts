import {compareSamples} from '../core/lock/movement.ts';
import type {ActivitySample, SampleComparison} from '../core/lock/types.ts';
import {lockWatchProgressPrefix} from '../core/lock/words.ts';
import {toKnown, type MaybeKnown} from '../core/problem/known.ts';
import {fail, type Result} from '../core/problem/problem.ts';
import {formatAuditResult, buildAuditEntries} from '../core/report/acts.ts';
import type {Session} from '../ports/session.ts';
import type {TaskUpdate, AsyncTask} from '../ports/step.ts';
import {sampleReleaseActivity} from './lock/take-sample.ts';
import {forwardProgress} from './progress.ts';
import {readReleaseJournal} from './read-own-entries.ts';
import {triageRelease, type TriagedRelease, type TriageQuery} from './triage-release.ts';

/** `watchFor` is how many seconds to watch a pending release for client activity. Zero disables the watch. */
export type TriageWatchQuery = TriageQuery & {readonly watchFor: number};

const countdownIntervalSeconds = 1;

async function * waitWithCountdown({clock}: Session, seconds: number, signal: AbortSignal): AsyncGenerator<TaskUpdate<never>, void, void> {
	for (let elapsedSeconds = 0; elapsedSeconds < seconds && !signal.aborted; elapsedSeconds += countdownIntervalSeconds) {
		yield {
			kind: 'progress', what: `${lockWatchProgressPrefix}, ${Math.ceil(seconds - elapsedSeconds)} s left`, done: elapsedSeconds, total: seconds,
		};
		await clock.sleep(Math.min(countdownIntervalSeconds, seconds - elapsedSeconds) * 1000, signal);
	}
}

/** The result is unknown if either sample failed. */
const compareSampleResults = (before: Result<ActivitySample>, after: Result<ActivitySample>, seconds: number): MaybeKnown<SampleComparison> => before.ok && after.ok
	? toKnown(compareSamples(before.value, after.value, seconds))
	: {known: false, why: [before, after].some(sample => !sample.ok && sample.problem.code === 'forbidden') ? 'forbidden' : 'failed'};

/**
 * Runs `triageRelease`. If the latest revision is pending, samples records and resources twice and diagnoses again with
 * the activity observed in between. Dumps are not watched.
 * @yields Progress and the initial diagnosis, which remains valid if the watch is interrupted.
 */
export async function * triageAndWatchLock(session: Session, query: TriageWatchQuery, signal: AbortSignal): AsyncTask<TriagedRelease> {
	const initial = yield * forwardProgress(triageRelease(session, query, signal));
	// Reading the journal recovers the outcome of an action during which helm-triage died, even if the release no
	// longer exists.
	const entries = await readReleaseJournal(session, initial.ok ? initial.value.history.release : query);
	const last = entries.ok ? buildAuditEntries(entries.value).at(-1) : undefined;
	if (!initial.ok && initial.problem.code === 'not-found' && last?.action === 'uninstall') {
		const release = `${query.namespace ?? session.location.namespace}/${query.name}`;
		return fail('not-found', initial.problem.message, `An uninstall was started from this machine at ${last.began} (${formatAuditResult(last)}). See \`helm-triage report ${release}\`.`);
	}

	const {watchFor} = query;
	if (!initial.ok || watchFor <= 0 || session.backend === 'folder' || initial.value.triage.lock === null) {
		return initial;
	}

	yield {kind: 'partial', value: initial.value};
	const {history} = initial.value;
	const before = yield * forwardProgress(sampleReleaseActivity(session, history, signal));
	yield * waitWithCountdown(session, watchFor, signal);
	const after = signal.aborted ? before : yield * forwardProgress(sampleReleaseActivity(session, history, signal));
	return signal.aborted ? fail('interrupted', `Watching ${query.name} was interrupted.`) : yield * forwardProgress(triageRelease(session, {...query, samples: compareSampleResults(before, after, watchFor)}, signal));
}
