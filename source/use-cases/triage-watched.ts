import {compareSamples} from '../core/lock/movement.ts';
import type {Sample, Samples} from '../core/lock/types.ts';
import {watching} from '../core/lock/words.ts';
import {known, type Known} from '../core/problem/known.ts';
import {fail, type Result} from '../core/problem/problem.ts';
import {actEnd, actsOf} from '../core/report/acts.ts';
import type {Session} from '../ports/session.ts';
import type {Step, Steps} from '../ports/step.ts';
import {takeSample} from './lock/take-sample.ts';
import {inside} from './progress.ts';
import {readOwnEntries} from './read-own-entries.ts';
import {triageRelease, type TriagedRelease, type TriageQuery} from './triage-release.ts';

/** `watchFor` is how many seconds to watch a pending release for client activity. Zero disables the watch. */
export type WatchedQuery = TriageQuery & {readonly watchFor: number};

const tick = 1;

async function * waitFor({clock}: Session, seconds: number, signal: AbortSignal): AsyncGenerator<Step<never>, void, void> {
	for (let passed = 0; passed < seconds && !signal.aborted; passed += tick) {
		yield {
			kind: 'progress', what: `${watching}, ${Math.ceil(seconds - passed)} s left`, done: passed, total: seconds,
		};
		await clock.sleep(Math.min(tick, seconds - passed) * 1000, signal);
	}
}

/** The result is unknown if either sample failed. */
const compared = (before: Result<Sample>, after: Result<Sample>, seconds: number): Known<Samples> => before.ok && after.ok
	? known(compareSamples(before.value, after.value, seconds))
	: {known: false, why: [before, after].some(sample => !sample.ok && sample.problem.code === 'forbidden') ? 'forbidden' : 'failed'};

/**
 * Runs `triageRelease`. If the latest revision is pending, samples records and resources twice and diagnoses again with
 * the activity observed in between. Dumps are not watched.
 * @yields Progress and the initial diagnosis, which remains valid if the watch is interrupted.
 */
export async function * triageWatched(session: Session, query: WatchedQuery, signal: AbortSignal): Steps<TriagedRelease> {
	const first = yield * inside(triageRelease(session, query, signal));
	// Reading the journal recovers the outcome of an action during which helm-triage died, even if the release no
	// longer exists.
	const entries = await readOwnEntries(session, first.ok ? first.value.history.release : query);
	const last = entries.ok ? actsOf(entries.value).at(-1) : undefined;
	if (!first.ok && first.problem.code === 'not-found' && last?.action === 'uninstall') {
		const release = `${query.namespace ?? session.place.namespace}/${query.name}`;
		return fail('not-found', first.problem.message, `An uninstall was started from this machine at ${last.began} (${actEnd(last)}). See \`helm-triage report ${release}\`.`);
	}

	const {watchFor} = query;
	if (!first.ok || watchFor <= 0 || session.world === 'folder' || first.value.triage.lock === null) {
		return first;
	}

	yield {kind: 'partial', value: first.value};
	const {history} = first.value;
	const before = yield * inside(takeSample(session, history, signal));
	yield * waitFor(session, watchFor, signal);
	const after = signal.aborted ? before : yield * inside(takeSample(session, history, signal));
	return signal.aborted ? fail('interrupted', `Watching ${query.name} was interrupted.`) : yield * inside(triageRelease(session, {...query, samples: compared(before, after, watchFor)}, signal));
}
