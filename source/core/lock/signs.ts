import type {LockSigns} from '../ledger/lock-signs.ts';
import {millisecondsOf} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {lastHelmWrite} from '../ledger/writers.ts';
import type {Known} from '../problem/known.ts';
import {isYounger} from './find-runners.ts';
import type {LastWork, WorkSeen} from './last-work.ts';
import {describeRunningHelm, type OwnRun} from './own-run.ts';
import type {Runner, Runners, Samples} from './types.ts';
import {movementInWords, runnerInWords} from './words.ts';

/** Facts collected about a lock, other than its age. */
type LockFacts = {
	readonly samples: Known<Samples>;
	readonly runners: Known<Runners>;
	readonly ownRun: Known<OwnRun | null>;
	readonly work: Known<WorkSeen>;
	/** Creation times of live hook resources, in epoch milliseconds. */
	readonly hooksMade: ReadonlyArray<{readonly what: string; readonly at: number}>;
};

const movedSign = ({samples}: LockFacts, now: number | null): LockSigns['moved'] => {
	const [first] = samples.known ? samples.value.moved : [];
	return first === undefined ? null : {words: `${movementInWords(first, now)}, during the activity check`, byHelm: first.byHelm};
};

/**
 * A job pod that names the release is its client. A controller that restarted after creating the record has abandoned
 * the operation.
 */
const runnerSigns = ({runners, ownRun}: LockFacts, made: number | null, now: number | null): Pick<LockSigns, 'alive' | 'ended'> => {
	const found: readonly Runner[] = runners.known ? runners.value.found : [];
	const own = found.filter(({tie}) => tie === 'release');
	const local = describeRunningHelm(ownRun);
	if (local !== null) {
		return {alive: local, ended: null};
	}

	const alive = own.find(({state}) => state === 'running');
	if (alive !== undefined) {
		return {alive: runnerInWords(alive, now), ended: null};
	}

	const gone = own.find(({state}) => state === 'ended');
	const writers = found.filter(({tie}) => tie === 'writer');
	const restarted = made !== null && writers.length > 0 && writers.every(runner => isYounger(runner, made)) ? writers[0]! : null;
	const lost = restarted === null ? null : `${runnerInWords(restarted, now)}, so it restarted after the record was created and the operation is no longer running`;
	return {alive: null, ended: gone === undefined ? lost : runnerInWords(gone, now)};
};

const newest = (...works: ReadonlyArray<Omit<LastWork, 'manager'> | null>): LockSigns['lastWork'] => works.filter(work => work !== null).toSorted((a, b) => b.at - a.at)[0] ?? null;

/**
 * Gathers evidence of whether the client of a pending revision is still running. Its progress shows in writes to the
 * release record (updated before each hook), manifest resources and hook resources.
 */
export const lockSigns = (pending: Revision, facts: LockFacts, now: number | null): LockSigns => {
	const {object} = pending.record;
	const made = millisecondsOf(object.createdAt);
	const written = lastHelmWrite(object);
	const isLater = ({at}: {readonly at: number}): boolean => made !== null && at >= made;
	return {
		moved: movedSign(facts, now),
		...runnerSigns(facts, made, now),
		lastWork: newest(
			...[written === null ? null : {what: `the record of revision ${pending.revision}`, at: written}, facts.work.known ? facts.work.value.newest : null, ...facts.hooksMade].filter(work => work !== null).filter(work => isLater(work)),
		),
	};
};
