import {parseTimestamp} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {startedAfterRecord} from '../lock/find-runners.ts';
import {describeUnfinishedHelmRun} from '../lock/own-run.ts';
import {describeObservedChange, describeInactivity, describeRunnerPod} from '../lock/words.ts';
import {formatAge, formatShortDuration} from '../text/times.ts';
import {createUncheckedEvidence, createEvidence} from './evidence.ts';
import {getLastHelmWrite} from './lock-facts.ts';
import type {Evidence, Facts} from './types.ts';

/** Limits both the observed changes and the client pods that are listed. */
const maxListedClientEvidence = 3;

const buildLockWatchEvidence = ({samples, now}: Facts): readonly Evidence[] => {
	if (!samples.known) {
		return [];
	}

	const {moved: changes} = samples.value;
	return changes.length === 0
		? [createEvidence(describeInactivity(samples.value), 'lock watch')]
		: [
			...changes.slice(0, maxListedClientEvidence).map(change => createEvidence(describeObservedChange(change, now), 'lock watch')),
			...(changes.length > maxListedClientEvidence ? [createEvidence(`${changes.length - maxListedClientEvidence} more changed`, 'lock watch')] : []),
		];
};

const buildClientPodEvidence = ({runners, now}: Facts, createdAtMs: number | null): readonly Evidence[] => {
	if (!runners.known) {
		return [];
	}

	const {found, searched: searchedNamespaces} = runners.value;
	return [
		...found.slice(0, maxListedClientEvidence).map(runner => createEvidence(`${describeRunnerPod(runner, now)}${runner.tie === 'writer' && createdAtMs !== null && startedAfterRecord(runner, createdAtMs) ? ', after the record was created' : ''}`, 'pods')),
		...(found.length > maxListedClientEvidence ? [createEvidence(`${found.length - maxListedClientEvidence} more pods were running when the record was created`, 'pods')] : []),
		...(found.length === 0 && searchedNamespaces.length > 0 ? [createEvidence(`no Helm client pod found in ${searchedNamespaces.length === 1 ? `namespace ${searchedNamespaces[0]!}` : `${searchedNamespaces.length} namespaces, including ${searchedNamespaces[0]!}`}; the client may be running outside the cluster`, 'pods')] : []),
	];
};

const buildLocalRunEvidence = ({localRun: ownRun}: Facts): readonly Evidence[] => ownRun.known && ownRun.value !== null ? [createEvidence(describeUnfinishedHelmRun(ownRun.value), 'local journal')] : [];

/** Helm's latest write to a live resource shows how far the operation got. */
const buildLastWriteEvidence = (facts: Facts, createdAtMs: number | null): readonly Evidence[] => {
	const lastWrite = getLastHelmWrite(facts);
	if (!lastWrite.known || createdAtMs === null || lastWrite.value.objects === 0) {
		return [];
	}

	const {newest} = lastWrite.value;
	if (newest === null || newest.at < createdAtMs) {
		return [createEvidence('Helm has not changed any resources since the record was created', 'live resources')];
	}

	const elapsedSeconds = Math.floor((newest.at - createdAtMs) / 1000);
	return [createEvidence(`${newest.manager} last updated a resource ${elapsedSeconds === 0 ? 'right after the record was created' : `${formatShortDuration(elapsedSeconds, 'sentence')} after the record was created`}${facts.now === null ? '' : `, ${formatAge(newest.at, facts.now, 'sentence')}`}`, newest.what)];
};

/**
 * Collects evidence of whether a pending revision's Helm client is still running: observed changes, its latest write,
 * and candidate pods. Unreadable pods are reported separately as not checked.
 */
export const buildClientEvidence = (facts: Facts, pending: Revision): readonly Evidence[] => {
	const createdAtMs = parseTimestamp(pending.record.object.createdAt);
	return [
		...buildLockWatchEvidence(facts),
		...buildLastWriteEvidence(facts, createdAtMs),
		...buildLocalRunEvidence(facts),
		...buildClientPodEvidence(facts, createdAtMs),
		...(facts.drift.known ? [] : [createUncheckedEvidence('live resources and hook Jobs', 'not read')]),
	];
};
