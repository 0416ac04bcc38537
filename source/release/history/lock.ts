import {capitalize} from '../../shared/format.ts';
import {formatAge, formatApiTimestamp, formatShortDuration, parseTimestamp} from '../../shared/time.ts';
import {findRevisionSupersededByPending, getLastRevision} from './revisions.ts';
import {isPending} from './status.ts';
import {
	defaultHelmTimeoutSeconds,
	estimateEffectiveTimeout,
	exceedsStaleThreshold,
	getAgeSeconds,
	getStaleThresholdSeconds,
	type EffectiveTimeout,
	type LockClock,
	type PolicyTimeout,
} from './timeout.ts';
import type {History, Lock, LockVerdict, Revision} from './types.ts';

/** Evidence, other than a lock's age, of whether its Helm client is still running. */
export type LockSignals = {
	/** A change observed between two samples. `byHelm` means that a Helm client made it. */
	readonly activity: {readonly label: string; readonly byHelm: boolean} | null;
	/** Describes a pod or local Helm process that is still working on this release. */
	readonly alive: string | null;
	/** Describes the terminated pod that created the release record. */
	readonly ended: string | null;
	/**
	 * Helm's latest write since the record was created. The client may wait a full timeout after it. `at` is in epoch
	 * milliseconds.
	 */
	readonly lastWrite: {readonly what: string; readonly at: number} | null;
};

export const emptyLockSignals: LockSignals = {activity: null, alive: null, ended: null, lastWrite: null};

/** The inputs for evaluating a lock, in addition to the release history. */
export type LockInput = LockClock & {
	/** The user's reason for declaring the Helm client dead. Overrides the stale threshold. */
	readonly clientDead: string | null;
	/** The operation's `--timeout` in seconds. Estimated from the history if omitted. */
	readonly timeout?: number;
	/** The timeout set in the config file, if any. */
	readonly policyTimeout?: PolicyTimeout | null;
	/** Whether the pending revision is fully rolled out. Null or omitted if not checked. */
	readonly live?: RolloutCompleteness | null;
	/** Evidence about the Helm client's activity. Omitted if not checked. */
	readonly signals?: LockSignals;
};

/**
 * `whole` is `yes` if all resources match the revision and are ready, and its post hooks have finished. `why` explains
 * an unknown result.
 */
export type RolloutCompleteness = {readonly whole: 'yes' | 'no' | 'unknown'; readonly why: string | null};

/**
 * `since` is the record's creation time in epoch milliseconds. `byClient` is the verdict before considering live
 * resources.
 */
type LockEvaluation = {
	readonly since: number | null;
	readonly byClient: LockVerdict;
	readonly verdict: LockVerdict;
	readonly timeout: EffectiveTimeout;
};

export type EvaluatedLock = Lock & {
	/** The reasons that qualify the verdict. */
	readonly caveats: readonly string[];
	/** The verdict before live resources were considered. */
	readonly byClient: LockVerdict;
};

const describeOperationProgress = (
	verdict: LockVerdict,
	{live = null}: LockInput,
	{status}: Revision,
): readonly string[] => {
	if (verdict === 'final-write-lost') {
		return [
			live?.whole === 'yes'
				? 'All of its resources are applied and ready; only the final status update is missing.'
				: 'It superseded the previous revision, which an upgrade does just before its final status update.',
		];
	}

	return (verdict === 'cannot-tell' || status === 'pending-rollback') && live?.why !== null && live?.why !== undefined
		? [live.why]
		: [];
};

const describeLockAge = (createdAt: number | null, {now, nowIsFloor}: LockInput): string => {
	if (createdAt === null) {
		return 'The release record has no creationTimestamp, so its age is unknown.';
	}

	const age = getAgeSeconds(createdAt, now);
	if (age === null) {
		return "The server time is unavailable, so the record's age is unknown.";
	}

	return nowIsFloor
		? `The record was at least ${formatShortDuration(age, 'sentence')} old when it was exported.`
		: `The record was created ${formatShortDuration(age, 'sentence')} ago (server time).`;
};

const describeEffectiveTimeout = ({seconds, of: timedOutRevision, from}: EffectiveTimeout): string => {
	const time = formatShortDuration(seconds, 'sentence');
	if (from !== null) {
		return `the policy timeout of ${time}: ${from}`;
	}

	return timedOutRevision === null
		? `the timeout of ${time}`
		: `the ${time} that revision ${timedOutRevision} waited before timing out`;
};

const describeStaleThreshold = ({staleAfter}: LockInput, timeout: EffectiveTimeout): string => {
	const threshold = getStaleThresholdSeconds(staleAfter, timeout.seconds);
	const from = `A lock is considered stale after ${formatShortDuration(threshold, 'sentence')}`;
	return threshold === staleAfter
		? `${from} (--stale-after).`
		: `${from} (three times ${describeEffectiveTimeout(timeout)}).`;
};

/** Describes only the client activity that supports the verdict. */
const describeLockSignals = (
	{signals = emptyLockSignals, now}: LockInput,
	{since: createdAt, byClient: verdict, timeout: {seconds: timeout}}: LockEvaluation,
): readonly string[] => {
	const {activity, alive, ended, lastWrite} = signals;
	const toSentence = (text: string): string => `${capitalize(text)}.`;
	const evidence = verdict === 'held' ? [activity?.label, alive] : [ended];
	const idleSeconds = getAgeSeconds(lastWrite?.at ?? null, now);
	return [
		...evidence.filter(text => text !== undefined && text !== null).map(text => toSentence(text)),
		...(verdict === 'held' &&
		lastWrite !== null &&
		lastWrite.at > (createdAt ?? lastWrite.at) &&
		idleSeconds !== null &&
		now !== null &&
		idleSeconds < timeout &&
		activity === null &&
		alive === null
			? [
					`Helm last wrote ${lastWrite.what} ${formatAge(lastWrite.at, now, 'sentence')}, and may ` +
						`wait for ${formatShortDuration(timeout, 'sentence')} after each write.`,
				]
			: []),
	];
};

/** Explains how to resolve an inconclusive verdict. */
const describeUnknownLockAge = ({now}: LockInput, createdAt: number | null): string =>
	`The lock's age is unknown without ${createdAt === null || now === null ? 'its creation' : 'the current server'} time. ` +
	'Connect to the cluster, or declare the Helm client dead.';

const describeSkippedNewerRecord = (history: History, last: Revision): readonly string[] => {
	const newest = history.revisions[0]?.revision ?? 0;
	return newest <= (last.revision ?? Infinity)
		? []
		: [
				`Helm does not read the record of revision ${newest}, so revision ${last.revision} ` +
					'counts as the latest and locks the release.',
			];
};

const listIndirectLockReasons = (
	history: History,
	last: Revision,
	evaluation: LockEvaluation,
	input: LockInput,
): readonly string[] => [
	...(input.clientDead === null ? [] : [`You stated that the Helm client has stopped: ${input.clientDead}.`]),
	...describeLockSignals(input, evaluation),
	describeLockAge(evaluation.since, input),
	...(input.clientDead === null ? [describeStaleThreshold(input, evaluation.timeout)] : []),
	...describeSkippedNewerRecord(history, last),
	...(evaluation.byClient === 'stale' ? describeOperationProgress(evaluation.verdict, input, last) : []),
	...(evaluation.byClient === 'cannot-tell' ? [describeUnknownLockAge(input, evaluation.since)] : []),
	...(last.statusSource === 'label' ? ["The status comes from the record's label; its body was not read."] : []),
];

const wasClientSeenRunning = ({signals = emptyLockSignals}: LockInput): boolean =>
	signals.alive !== null || signals.activity?.byHelm === true;

/** The evidence for the verdict on a lock, one sentence each, strongest first. */
const listLockReasons = (
	history: History,
	last: Revision,
	evaluation: LockEvaluation,
	input: LockInput,
): readonly string[] =>
	wasClientSeenRunning(input)
		? [
				...describeLockSignals(input, evaluation),
				'Wait for that client to finish, or stop it first: a running client cannot be declared dead.',
			]
		: listIndirectLockReasons(history, last, evaluation, input);

const resolveLockTimeout = (
	history: Pick<History, 'revisions'>,
	{timeout, policyTimeout = null}: LockInput,
): EffectiveTimeout =>
	timeout === undefined ? estimateEffectiveTimeout(history, policyTimeout) : {seconds: timeout, of: null, from: null};

/**
 * Whether Helm's last write is within its timeout, so that it may still be waiting. Null if only a lower bound on the
 * current time is known.
 */
const hasRecentHelmWrite = (
	{lastWrite}: LockSignals,
	{now, nowIsFloor}: LockInput,
	timeout: number,
): boolean | null => {
	const idleSeconds = getAgeSeconds(lastWrite?.at ?? null, now);
	return idleSeconds === null || idleSeconds >= timeout ? false : nowIsFloor ? null : true;
};

/**
 * Direct evidence of a running client overrides `--client-dead`. The lock's age decides only if there is no other
 * evidence.
 */
const evaluateClientActivity = (createdAt: number | null, input: LockInput, timeout: number): LockVerdict => {
	const {signals = emptyLockSignals, clientDead} = input;
	if (wasClientSeenRunning(input)) {
		return 'held';
	}

	if (clientDead !== null) {
		return 'stale';
	}

	if (signals.activity !== null) {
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
	return recent === null ? 'cannot-tell' : recent ? 'held' : 'stale';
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
export const evaluateLock = (history: History, input: LockInput): EvaluatedLock | null => {
	const last = getLastRevision(history);
	const revision = last?.revision ?? null;
	// A running Helm also holds the release before its first write, and during an uninstall.
	const isClientAlive = (input.signals ?? emptyLockSignals).alive !== null;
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
		reasons: listLockReasons(history, last, {since: createdAt, byClient: clientVerdict, verdict, timeout}, input),
		caveats: [
			...describeSkippedNewerRecord(history, last),
			...(clientVerdict === 'stale' && verdict !== 'final-write-lost'
				? describeOperationProgress(verdict, input, last)
				: []),
			...(clientVerdict === 'cannot-tell' ? [describeUnknownLockAge(input, createdAt)] : []),
		],
		byClient: clientVerdict,
		explainsOverride: wasClientSeenRunning(input),
	};
};

/**
 * Considers both the lock's age and Helm's last write. Returns zero if the lock is already stale, and null if its age
 * is unknown.
 */
export const getSecondsUntilStale = (
	lock: Lock,
	input: LockInput,
	history: Pick<History, 'revisions'> | null = null,
): number | null => {
	const timeout =
		history === null ? (input.timeout ?? defaultHelmTimeoutSeconds) : resolveLockTimeout(history, input).seconds;
	const age = getAgeSeconds(parseTimestamp(lock.since), input.now);
	const idleSeconds = getAgeSeconds(input.signals?.lastWrite?.at ?? null, input.now);
	return age === null
		? null
		: Math.max(
				0,
				getStaleThresholdSeconds(input.staleAfter, timeout) - age,
				idleSeconds === null ? 0 : timeout - idleSeconds,
			);
};
