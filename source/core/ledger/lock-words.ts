import {formatAge, formatShortDuration} from '../text/times.ts';
import type {EffectiveTimeout} from './effective-timeout.ts';
import {getAgeSeconds, getStaleThresholdSeconds} from './lock-clock.ts';
import type {LockInput} from './lock-input.ts';
import {emptyLockSignals} from './lock-signs.ts';
import type {History, LockVerdict, Revision} from './types.ts';
import {capitalize} from './words.ts';

/**
 * `since` is the record's creation time in epoch milliseconds. `byClient` is the verdict before considering live
 * resources.
 */
type LockEvaluation = {readonly since: number | null; readonly byClient: LockVerdict; readonly verdict: LockVerdict; readonly timeout: EffectiveTimeout};

const describeOperationProgress = (verdict: LockVerdict, {live = null}: LockInput, {status}: Revision): readonly string[] => {
	if (verdict === 'final-write-lost') {
		return [live?.whole === 'yes' ? 'All of its resources are applied and ready; only the final status update is missing.' : 'It superseded the previous revision, which an upgrade does just before its final status update.'];
	}

	return (verdict === 'cannot-tell' || status === 'pending-rollback') && live?.why !== null && live?.why !== undefined ? [live.why] : [];
};

const describeLockAge = (createdAt: number | null, {now, nowIsFloor}: LockInput): string => {
	if (createdAt === null) {
		return 'The release record has no creationTimestamp, so its age is unknown.';
	}

	const age = getAgeSeconds(createdAt, now);
	if (age === null) {
		return 'The server time is unavailable, so the record\'s age is unknown.';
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

	return timedOutRevision === null ? `the timeout of ${time}` : `the ${time} that revision ${timedOutRevision} waited before timing out`;
};

const describeStaleThreshold = ({staleAfter}: LockInput, timeout: EffectiveTimeout): string => {
	const threshold = getStaleThresholdSeconds(staleAfter, timeout.seconds);
	const from = `A lock is considered stale after ${formatShortDuration(threshold, 'sentence')}`;
	return threshold === staleAfter
		? `${from} (--stale-after).`
		: `${from} (three times ${describeEffectiveTimeout(timeout)}).`;
};

/** Describes only the client activity that supports the verdict. */
const describeLockSignals = ({signs: signals = emptyLockSignals, now}: LockInput, {since: createdAt, byClient: verdict, timeout: {seconds: timeout}}: LockEvaluation): readonly string[] => {
	const {moved: activity, alive, ended, lastWrite} = signals;
	const toSentence = (text: string): string => `${capitalize(text)}.`;
	const evidence = verdict === 'held' ? [activity?.label, alive] : [ended];
	const idleSeconds = getAgeSeconds(lastWrite?.at ?? null, now);
	return [
		...evidence.filter(text => text !== undefined && text !== null).map(text => toSentence(text)),
		...(verdict === 'held' && lastWrite !== null && lastWrite.at > (createdAt ?? lastWrite.at) && idleSeconds !== null && now !== null && idleSeconds < timeout && activity === null && alive === null
			? [`Helm last wrote ${lastWrite.what} ${formatAge(lastWrite.at, now, 'sentence')}, and may wait for ${formatShortDuration(timeout, 'sentence')} after each write.`]
			: []),
	];
};

/** Explains how to resolve an inconclusive verdict. The runbook matches the start of these messages. */
const describeUnknownLockAge = ({now}: LockInput, createdAt: number | null): string => createdAt === null || now === null
	? 'The lock\'s age is unknown without its creation time. Connect to the cluster, or pass --client-dead REASON if the Helm client has stopped.'
	: 'The lock\'s age is unknown without the current server time. Connect to the cluster, or pass --client-dead REASON if the Helm client has stopped.';

const describeSkippedNewerRecord = (history: History, last: Revision): readonly string[] => {
	const [newest] = history.revisions;
	return newest === undefined || newest === last || newest.revision === null || last.revision === null || newest.revision <= last.revision
		? []
		: [`Helm does not read the record of revision ${newest.revision}, so revision ${last.revision} counts as the latest and locks the release.`];
};

const listIndirectLockReasons = (history: History, last: Revision, evaluation: LockEvaluation, input: LockInput): readonly string[] => [
	...(input.clientDead === null ? [] : [`You stated that the Helm client has stopped: ${input.clientDead}.`]),
	...describeLockSignals(input, evaluation),
	describeLockAge(evaluation.since, input),
	...(input.clientDead === null ? [describeStaleThreshold(input, evaluation.timeout)] : []),
	...describeSkippedNewerRecord(history, last),
	...(evaluation.byClient === 'stale' ? describeOperationProgress(evaluation.verdict, input, last) : []),
	...(evaluation.byClient === 'cannot-tell' ? [describeUnknownLockAge(input, evaluation.since)] : []),
	...(last.statusSource === 'label' ? ['The status comes from the record\'s label; its body was not read.'] : []),
];

/** The evidence for the verdict on a lock, one sentence each, strongest first. */
export const listLockReasons = (history: History, last: Revision, evaluation: LockEvaluation, input: LockInput): readonly string[] => {
	const {alive, moved: activity} = input.signs ?? emptyLockSignals;
	return alive !== null || activity?.byHelm === true
		? [...describeLockSignals(input, evaluation), 'Wait for that client to finish, or stop it first; --client-dead cannot override a running client.']
		: listIndirectLockReasons(history, last, evaluation, input);
};
