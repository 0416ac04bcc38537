import {ago, span} from '../text/times.ts';
import type {EffectiveTimeout} from './effective-timeout.ts';
import {ageOf, staleThreshold} from './lock-clock.ts';
import type {LockInput} from './lock-input.ts';
import {noSigns} from './lock-signs.ts';
import type {History, LockVerdict, Revision} from './types.ts';
import {capital} from './words.ts';

/**
 * `since` is the record's creation time in epoch milliseconds. `byClient` is the verdict before considering live
 * resources.
 */
type Judged = {readonly since: number | null; readonly byClient: LockVerdict; readonly verdict: LockVerdict; readonly timeout: EffectiveTimeout};

const workInWords = (verdict: LockVerdict, {live = null}: LockInput, {status}: Revision): readonly string[] => {
	if (verdict === 'final-write-lost') {
		return [live?.whole === 'yes' ? 'All of its resources are applied and ready; only the final status update is missing.' : 'It superseded the previous revision, which an upgrade does just before its final status update.'];
	}

	return (verdict === 'cannot-tell' || status === 'pending-rollback') && live?.why !== null && live?.why !== undefined ? [live.why] : [];
};

const ageInWords = (since: number | null, {now, nowIsFloor}: LockInput): string => {
	if (since === null) {
		return 'The release record has no creationTimestamp, so its age is unknown.';
	}

	const age = ageOf(since, now);
	if (age === null) {
		return 'The server time is unavailable, so the record\'s age is unknown.';
	}

	return nowIsFloor
		? `The record was at least ${span(age, 'sentence')} old when it was exported.`
		: `The record was created ${span(age, 'sentence')} ago (server time).`;
};

const timeoutInWords = ({seconds, of, from}: EffectiveTimeout): string => {
	const time = span(seconds, 'sentence');
	if (from !== null) {
		return `the policy timeout of ${time}: ${from}`;
	}

	return of === null ? `the timeout of ${time}` : `the ${time} that revision ${of} waited before timing out`;
};

const thresholdInWords = ({staleAfter}: LockInput, timeout: EffectiveTimeout): string => {
	const threshold = staleThreshold(staleAfter, timeout.seconds);
	const from = `A lock is considered stale after ${span(threshold, 'sentence')}`;
	return threshold === staleAfter
		? `${from} (--stale-after).`
		: `${from} (three times ${timeoutInWords(timeout)}).`;
};

/** Describes only the client activity that supports the verdict. */
const signsInWords = ({signs = noSigns, now}: LockInput, {since, byClient: verdict, timeout: {seconds: timeout}}: Judged): readonly string[] => {
	const {moved, alive, ended, lastWork} = signs;
	const sentence = (words: string): string => `${capital(words)}.`;
	const rests = verdict === 'held' ? [moved?.words, alive] : [ended];
	const quiet = ageOf(lastWork?.at ?? null, now);
	return [
		...rests.filter(words => words !== undefined && words !== null).map(words => sentence(words)),
		...(verdict === 'held' && lastWork !== null && lastWork.at > (since ?? lastWork.at) && quiet !== null && now !== null && quiet < timeout && moved === null && alive === null
			? [`Helm last wrote ${lastWork.what} ${ago(lastWork.at, now, 'sentence')}, and may wait for ${span(timeout, 'sentence')} after each write.`]
			: []),
	];
};

/** Explains how to resolve an inconclusive verdict. The runbook matches the start of these messages. */
const settledBy = ({now}: LockInput, since: number | null): string => since === null || now === null
	? 'The lock\'s age is unknown without its creation time. Connect to the cluster, or pass --client-dead REASON if the Helm client has stopped.'
	: 'The lock\'s age is unknown without the current server time. Connect to the cluster, or pass --client-dead REASON if the Helm client has stopped.';

const skipped = (history: History, last: Revision): readonly string[] => {
	const [newest] = history.revisions;
	return newest === undefined || newest === last || newest.revision === null || last.revision === null || newest.revision <= last.revision
		? []
		: [`Helm does not read the record of revision ${newest.revision}, so revision ${last.revision} counts as the latest and locks the release.`];
};

const inferredReasons = (history: History, last: Revision, judged: Judged, input: LockInput): readonly string[] => [
	...(input.clientDead === null ? [] : [`You stated that the Helm client has stopped: ${input.clientDead}.`]),
	...signsInWords(input, judged),
	ageInWords(judged.since, input),
	...(input.clientDead === null ? [thresholdInWords(input, judged.timeout)] : []),
	...skipped(history, last),
	...(judged.byClient === 'stale' ? workInWords(judged.verdict, input, last) : []),
	...(judged.byClient === 'cannot-tell' ? [settledBy(input, judged.since)] : []),
	...(last.statusSource === 'label' ? ['The status comes from the record\'s label; its body was not read.'] : []),
];

/** The evidence for the verdict on a lock, one sentence each, strongest first. */
export const lockReasons = (history: History, last: Revision, judged: Judged, input: LockInput): readonly string[] => {
	const {alive, moved} = input.signs ?? noSigns;
	return alive !== null || moved?.byHelm === true
		? [...signsInWords(input, judged), 'Wait for that client to finish, or stop it first; --client-dead cannot override a running client.']
		: inferredReasons(history, last, judged, input);
};
