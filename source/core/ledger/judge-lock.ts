import {getLastRevision} from './believed.ts';
import {estimateEffectiveTimeout, type EffectiveTimeout} from './effective-timeout.ts';
import {getAgeSeconds, defaultHelmTimeoutSeconds, exceedsStaleThreshold, getStaleThresholdSeconds} from './lock-clock.ts';
import type {LockInput} from './lock-input.ts';
import {emptyLockSignals, type LockSignals} from './lock-signs.ts';
import {listLockReasons} from './lock-words.ts';
import {isPending} from './status.ts';
import {findRevisionSupersededByPending} from './superseded-by-pending.ts';
import {parseTimestamp, formatApiTimestamp} from './times.ts';
import type {History, Lock, LockVerdict, Revision} from './types.ts';

const resolveLockTimeout = (history: Pick<History, 'revisions'>, {timeout, policyTimeout = null}: LockInput): EffectiveTimeout => timeout === undefined ? estimateEffectiveTimeout(history, policyTimeout) : {seconds: timeout, of: null, from: null};

/**
 * Whether Helm's last write is within its timeout, so that it may still be waiting. Null if only a lower bound on the
 * current time is known.
 */
const hasRecentHelmWrite = ({lastWrite}: LockSignals, {now, nowIsFloor}: LockInput, timeout: number): boolean | null => {
	const idleSeconds = getAgeSeconds(lastWrite?.at ?? null, now);
	return idleSeconds === null || idleSeconds >= timeout ? false : (nowIsFloor ? null : true);
};

/**
 * Direct evidence of a running client overrides `--client-dead`. The lock's age decides only if there is no other
 * evidence.
 */
const evaluateClientActivity = (createdAt: number | null, input: LockInput, timeout: number): LockVerdict => {
	const {signs: signals = emptyLockSignals, clientDead} = input;
	if (signals.moved?.byHelm === true || signals.alive !== null) {
		return 'held';
	}

	if (clientDead !== null) {
		return 'stale';
	}

	if (signals.moved !== null) {
		return 'held';
	}

	if (signals.ended !== null) {
		return 'stale';
	}

	const overdue = exceedsStaleThreshold(createdAt, input, timeout);
	if (overdue !== true) {
		return overdue === null ? 'cannot-tell' : 'held';
	}

	const recent = hasRecentHelmWrite(signals, input, timeout);
	return recent === null ? 'cannot-tell' : (recent ? 'held' : 'stale');
};

/**
 * Determines whether an abandoned operation completed everything except its final record update.
 * Unreadable live state is inconclusive only for an upgrade: a rollback can always be repeated, and a first install is
 * marked failed either way.
 */
const evaluateAbandonedOperation = (history: History, last: Revision, {live = null}: LockInput): LockVerdict => {
	if (last.status === 'pending-install') {
		return 'stale';
	}

	if (last.status === 'pending-rollback') {
		return live?.whole === 'yes' ? 'final-write-lost' : 'stale';
	}

	if (findRevisionSupersededByPending(history, last) !== null || live?.whole === 'yes') {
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
export const evaluateLock = (history: History, input: LockInput): Lock | null => {
	const last = getLastRevision(history);
	const revision = last?.revision ?? null;
	// A running Helm also holds the release before its first write, and during an uninstall.
	const isClientAlive = (input.signs ?? emptyLockSignals).alive !== null;
	if (last === null || revision === null || !(isClientAlive || isPending(last.status))) {
		return null;
	}

	const createdAt = parseTimestamp(last.record.object.createdAt);
	const timeout = resolveLockTimeout(history, input);
	const clientVerdict = evaluateClientActivity(createdAt, input, timeout.seconds);
	const verdict = clientVerdict === 'stale' ? evaluateAbandonedOperation(history, last, input) : clientVerdict;
	return {
		revision,
		verdict,
		since: formatApiTimestamp(createdAt),
		reasons: listLockReasons(history, last, {
			since: createdAt, byClient: clientVerdict, verdict, timeout,
		}, input),
	};
};

/**
 * Considers both the lock's age and Helm's last write. Returns zero if the lock is already stale, and null if its age
 * is unknown.
 */
export const getSecondsUntilStale = (lock: Lock, input: LockInput, history: Pick<History, 'revisions'> | null = null): number | null => {
	const timeout = history === null ? input.timeout ?? defaultHelmTimeoutSeconds : resolveLockTimeout(history, input).seconds;
	const age = getAgeSeconds(parseTimestamp(lock.since), input.now);
	const idleSeconds = getAgeSeconds(input.signs?.lastWrite?.at ?? null, input.now);
	return age === null ? null : Math.max(0, getStaleThresholdSeconds(input.staleAfter, timeout) - age, idleSeconds === null ? 0 : timeout - idleSeconds);
};
