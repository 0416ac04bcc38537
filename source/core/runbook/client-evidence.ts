import {millisecondsOf} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {isYounger} from '../lock/find-runners.ts';
import {ownRunInWords} from '../lock/own-run.ts';
import {movementInWords, quietInWords, runnerInWords} from '../lock/words.ts';
import {ago, span} from '../text/times.ts';
import {notSeen, seenAt} from './evidence.ts';
import {workOf} from './lock-facts.ts';
import type {Evidence, Facts} from './types.ts';

/** Limits both the observed changes and the client pods that are listed. */
const most = 3;

const ofSamples = ({samples, now}: Facts): readonly Evidence[] => {
	if (!samples.known) {
		return [];
	}

	const {moved} = samples.value;
	return moved.length === 0
		? [seenAt(quietInWords(samples.value), 'lock watch')]
		: [
			...moved.slice(0, most).map(movement => seenAt(movementInWords(movement, now), 'lock watch')),
			...(moved.length > most ? [seenAt(`${moved.length - most} more changed`, 'lock watch')] : []),
		];
};

const ofRunners = ({runners, now}: Facts, made: number | null): readonly Evidence[] => {
	if (!runners.known) {
		return [];
	}

	const {found, looked} = runners.value;
	return [
		...found.slice(0, most).map(runner => seenAt(`${runnerInWords(runner, now)}${runner.tie === 'writer' && made !== null && isYounger(runner, made) ? ', after the record was created' : ''}`, 'pods')),
		...(found.length > most ? [seenAt(`${found.length - most} more pods were running when the record was created`, 'pods')] : []),
		...(found.length === 0 && looked.length > 0 ? [seenAt(`no Helm client pod found in ${looked.length === 1 ? `namespace ${looked[0]!}` : `${looked.length} namespaces, including ${looked[0]!}`}; the client may be running outside the cluster`, 'pods')] : []),
	];
};

const ofOwnRun = ({ownRun}: Facts): readonly Evidence[] => ownRun.known && ownRun.value !== null ? [seenAt(ownRunInWords(ownRun.value), 'local journal')] : [];

/** Helm's latest write to a live resource shows how far the operation got. */
const ofWork = (facts: Facts, made: number | null): readonly Evidence[] => {
	const work = workOf(facts);
	if (!work.known || made === null || work.value.objects === 0) {
		return [];
	}

	const {newest} = work.value;
	if (newest === null || newest.at < made) {
		return [seenAt('Helm has not changed any resources since the record was created', 'live resources')];
	}

	const after = Math.floor((newest.at - made) / 1000);
	return [seenAt(`${newest.manager} last updated a resource ${after === 0 ? 'right after the record was created' : `${span(after, 'sentence')} after the record was created`}${facts.now === null ? '' : `, ${ago(newest.at, facts.now, 'sentence')}`}`, newest.what)];
};

/**
 * Collects evidence of whether a pending revision's Helm client is still running: observed changes, its latest write,
 * and candidate pods. Unreadable pods are reported separately as not checked.
 */
export const clientEvidence = (facts: Facts, pending: Revision): readonly Evidence[] => {
	const made = millisecondsOf(pending.record.object.createdAt);
	return [
		...ofSamples(facts),
		...ofWork(facts, made),
		...ofOwnRun(facts),
		...ofRunners(facts, made),
		...(facts.drift.known ? [] : [notSeen('live resources and hook Jobs', 'not read')]),
	];
};
