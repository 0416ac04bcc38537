import {lastRevision} from './believed.ts';
import {effectiveTimeout, type EffectiveTimeout} from './effective-timeout.ts';
import {ageOf, defaultTimeout, isOverdue, staleThreshold} from './lock-clock.ts';
import type {LockInput} from './lock-input.ts';
import {noSigns, type LockSigns} from './lock-signs.ts';
import {lockReasons} from './lock-words.ts';
import {isPending} from './status.ts';
import {supersededByPending} from './superseded-by-pending.ts';
import {millisecondsOf, utcOf} from './times.ts';
import type {History, Lock, LockVerdict, Revision} from './types.ts';

const timeoutOf = (history: Pick<History, 'revisions'>, {timeout, policyTimeout = null}: LockInput): EffectiveTimeout => timeout === undefined ? effectiveTimeout(history, policyTimeout) : {seconds: timeout, of: null, from: null};

/**
 * Whether Helm's last write is within its timeout, so that it may still be waiting. Null if only a lower bound on the
 * current time is known.
 */
const isRecent = ({lastWork}: LockSigns, {now, nowIsFloor}: LockInput, timeout: number): boolean | null => {
	const quiet = ageOf(lastWork?.at ?? null, now);
	return quiet === null || quiet >= timeout ? false : (nowIsFloor ? null : true);
};

/**
 * Direct evidence of a running client overrides `--client-dead`. The lock's age decides only if there is no other
 * evidence.
 */
const verdictByClient = (since: number | null, input: LockInput, timeout: number): LockVerdict => {
	const {signs = noSigns, clientDead} = input;
	if (signs.moved?.byHelm === true || signs.alive !== null) {
		return 'held';
	}

	if (clientDead !== null) {
		return 'stale';
	}

	if (signs.moved !== null) {
		return 'held';
	}

	if (signs.ended !== null) {
		return 'stale';
	}

	const overdue = isOverdue(since, input, timeout);
	if (overdue !== true) {
		return overdue === null ? 'cannot-tell' : 'held';
	}

	const recent = isRecent(signs, input, timeout);
	return recent === null ? 'cannot-tell' : (recent ? 'held' : 'stale');
};

/**
 * Determines whether an abandoned operation completed everything except its final record update.
 * Unreadable live state is inconclusive only for an upgrade: a rollback can always be repeated, and a first install is
 * marked failed either way.
 */
const verdictByWork = (history: History, last: Revision, {live = null}: LockInput): LockVerdict => {
	if (last.status === 'pending-install') {
		return 'stale';
	}

	if (last.status === 'pending-rollback') {
		return live?.whole === 'yes' ? 'final-write-lost' : 'stale';
	}

	if (supersededByPending(history, last) !== null || live?.whole === 'yes') {
		return 'final-write-lost';
	}

	return live?.whole === 'unknown' ? 'cannot-tell' : 'stale';
};

/**
 * Evaluates whether a release is locked and whether a client still holds the lock. Returns null if there is no lock.
 * Helm 3 and 4 reject an upgrade whenever the last record is `pending-*`, regardless of age or owner. A waiting client
 * writes nothing, so the lock counts as held until the stale threshold. Age comes from the server's clock, and is only
 * a lower bound for a dump.
 * `--client-dead` or a terminated client pod makes the lock stale sooner. Observed activity, a running client or a Helm
 * write within the timeout keeps it held at any age.
 * If an abandoned revision is fully applied and ready, only its final write was lost. If that cannot be checked for an
 * upgrade, the verdict is inconclusive, since a rollback might undo a working release.
 */
export const judgeLock = (history: History, input: LockInput): Lock | null => {
	const last = lastRevision(history);
	const revision = last?.revision ?? null;
	// A running Helm also holds the release before its first write, and during an uninstall.
	const isClientAlive = (input.signs ?? noSigns).alive !== null;
	if (last === null || revision === null || !(isClientAlive || isPending(last.status))) {
		return null;
	}

	const since = millisecondsOf(last.record.object.createdAt);
	const timeout = timeoutOf(history, input);
	const byClient = verdictByClient(since, input, timeout.seconds);
	const verdict = byClient === 'stale' ? verdictByWork(history, last, input) : byClient;
	return {
		revision,
		verdict,
		since: utcOf(since),
		reasons: lockReasons(history, last, {
			since, byClient, verdict, timeout,
		}, input),
	};
};

/**
 * Considers both the lock's age and Helm's last write. Returns zero if the lock is already stale, and null if its age
 * is unknown.
 */
export const secondsToStale = (lock: Lock, input: LockInput, history: Pick<History, 'revisions'> | null = null): number | null => {
	const timeout = history === null ? input.timeout ?? defaultTimeout : timeoutOf(history, input).seconds;
	const age = ageOf(millisecondsOf(lock.since), input.now);
	const quiet = ageOf(input.signs?.lastWork?.at ?? null, input.now);
	return age === null ? null : Math.max(0, staleThreshold(input.staleAfter, timeout) - age, quiet === null ? 0 : timeout - quiet);
};
