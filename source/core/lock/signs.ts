import type {LockSignals} from '../ledger/lock-signs.ts';
import {parseTimestamp} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {getLastHelmWriteTime} from '../ledger/writers.ts';
import type {MaybeKnown} from '../problem/known.ts';
import {startedAfterRecord} from './find-runners.ts';
import type {HelmResourceWrite, HelmWriteSummary} from './last-work.ts';
import {describeRunningHelm, type UnfinishedHelmRun} from './own-run.ts';
import type {RunnerPod, RunnerSearchResult, SampleComparison} from './types.ts';
import {describeObservedChange, describeRunnerPod} from './words.ts';

/** Facts collected about a lock, other than its age. */
type LockFacts = {
	readonly samples: MaybeKnown<SampleComparison>;
	readonly runners: MaybeKnown<RunnerSearchResult>;
	readonly localRun: MaybeKnown<UnfinishedHelmRun | null>;
	readonly work: MaybeKnown<HelmWriteSummary>;
	/** Creation times of live hook resources, in epoch milliseconds. */
	readonly hookCreations: ReadonlyArray<{readonly what: string; readonly at: number}>;
};

const getActivitySignal = ({samples}: LockFacts, now: number | null): LockSignals['moved'] => {
	const [first] = samples.known ? samples.value.moved : [];
	return first === undefined ? null : {label: `${describeObservedChange(first, now)}, during the activity check`, byHelm: first.byHelm};
};

/**
 * A job pod that names the release is its client. A controller that restarted after creating the record has abandoned
 * the operation.
 */
const getRunnerSignals = ({runners, localRun: unfinishedRun}: LockFacts, createdAt: number | null, now: number | null): Pick<LockSignals, 'alive' | 'ended'> => {
	const found: readonly RunnerPod[] = runners.known ? runners.value.found : [];
	const releaseRunners = found.filter(({tie: matchReason}) => matchReason === 'release');
	const local = describeRunningHelm(unfinishedRun);
	if (local !== null) {
		return {alive: local, ended: null};
	}

	const alive = releaseRunners.find(({state}) => state === 'running');
	if (alive !== undefined) {
		return {alive: describeRunnerPod(alive, now), ended: null};
	}

	const terminated = releaseRunners.find(({state}) => state === 'ended');
	const writers = found.filter(({tie: matchReason}) => matchReason === 'writer');
	const restarted = createdAt !== null && writers.length > 0 && writers.every(runner => startedAfterRecord(runner, createdAt)) ? writers[0]! : null;
	const restartMessage = restarted === null ? null : `${describeRunnerPod(restarted, now)}, so it restarted after the record was created and the operation is no longer running`;
	return {alive: null, ended: terminated === undefined ? restartMessage : describeRunnerPod(terminated, now)};
};

const pickLatestWrite = (...writes: ReadonlyArray<Omit<HelmResourceWrite, 'manager'> | null>): LockSignals['lastWrite'] => writes.filter(write => write !== null).toSorted((a, b) => b.at - a.at)[0] ?? null;

/**
 * Gathers evidence of whether the client of a pending revision is still running. Its progress shows in writes to the
 * release record (updated before each hook), manifest resources and hook resources.
 */
export const buildLockSignals = (pending: Revision, facts: LockFacts, now: number | null): LockSignals => {
	const {object} = pending.record;
	const createdAt = parseTimestamp(object.createdAt);
	const writtenAt = getLastHelmWriteTime(object);
	const isLater = ({at}: {readonly at: number}): boolean => createdAt !== null && at >= createdAt;
	return {
		moved: getActivitySignal(facts, now),
		...getRunnerSignals(facts, createdAt, now),
		lastWrite: pickLatestWrite(
			...[writtenAt === null ? null : {what: `the record of revision ${pending.revision}`, at: writtenAt}, facts.work.known ? facts.work.value.newest : null, ...facts.hookCreations].filter(write => write !== null).filter(write => isLater(write)),
		),
	};
};
