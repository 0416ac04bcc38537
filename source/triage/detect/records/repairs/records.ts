import {isMisplacedRecord} from '../../../../release/history/identity.ts';
import {
	getDeployedRevision,
	getLastRevision,
	getRevisionsVisibleToHelm,
	getRollbackTarget,
	isMarkedDeployed,
} from '../../../../release/history/revisions.ts';
import {recommendRevision} from '../../../../release/history/rollback-target.ts';
import type {History, Revision} from '../../../../release/history/types.ts';
import {parseRecordName} from '../../../../release/record/storage-object.ts';
import {formatCount, formatNumberRanges} from '../../../../shared/format.ts';
import {getMatchScore} from '../../live-state.ts';
import type {Facts} from '../../../types.ts';
import {
	createRepairSuggestion,
	findMatchingRecords,
	formatRepairRecordLabel,
	isDecodedRevision,
	type RepairOptions,
	type RepairSuggestion,
} from './offer.ts';

/** A new revision is enough if only the deployed revision is affected and it is also the latest. */
export const canMigrateInNewRevision = ({history}: Pick<Facts, 'history'>, records: readonly number[]): boolean => {
	const deployedNumber = getDeployedRevision(history)?.revision ?? null;
	return (
		deployedNumber !== null &&
		records.length === 1 &&
		records[0] === deployedNumber &&
		deployedNumber === history.helmView.last
	);
};

/**
 * A record that is undecodable (`unreadable`), duplicates a revision number (`copy`) or was moved or copied from
 * another location (`elsewhere`).
 */
export type UnusableRecord = {readonly revision: Revision; readonly why: 'unreadable' | 'copy' | 'elsewhere'};

/**
 * Helm puts the revision number in the record name. If two records share a number, the one whose name does not match is
 * the duplicate.
 */
const isDuplicateRecord = ({revisions}: History, candidate: Revision): boolean =>
	revisions.some(
		other =>
			other !== candidate &&
			other.revision === candidate.revision &&
			other.revision !== null &&
			isDecodedRevision(other) &&
			parseRecordName(other.record.object.name)?.revision === other.revision &&
			parseRecordName(candidate.record.object.name)?.revision !== candidate.revision,
	);

/** The result is sorted newest first. */
export const findUnusableRecords = (history: History): readonly UnusableRecord[] =>
	history.revisions.flatMap((revision): readonly UnusableRecord[] => {
		const {decoded} = revision.record;
		if (decoded?.helm2 !== null) {
			return [];
		}

		if (!isDecodedRevision(revision)) {
			return [{revision, why: 'unreadable'}];
		}

		return isDuplicateRecord(history, revision)
			? [{revision, why: 'copy'}]
			: isMisplacedRecord(revision)
				? [{revision, why: 'elsewhere'}]
				: [];
	});

/**
 * Returns records whose payload or label is `deployed`. Helm queries by label and supersedes only the highest revision.
 */
export const listDeployedRecords = ({history}: Facts): readonly Revision[] =>
	history.revisions.filter(
		revision => isDecodedRevision(revision) && !isMisplacedRecord(revision) && isMarkedDeployed(revision),
	);

/** Returns the revision given with `--record`, otherwise the latest one that completed, or null. */
export const selectRevisionToKeep = (facts: Facts, {record}: Pick<RepairOptions, 'record'>): Revision | null => {
	const deployedRecords = listDeployedRecords(facts);
	return record === null
		? (deployedRecords
				.filter(({completed, revision}) => completed === true && revision !== null)
				.toSorted((a, b) => b.revision! - a.revision!)[0] ?? null)
		: (findMatchingRecords(facts.history, record).find(named => deployedRecords.includes(named)) ?? null);
};

export const describeLiveMatch = (facts: Facts, {revision}: Revision): string => {
	const score = getMatchScore(facts, revision);
	return score === null
		? 'not compared with the live resources'
		: `${score.equal} of ${score.objects} live resources match it`;
};

export const deployedOffers = (facts: Facts): readonly RepairSuggestion[] => {
	const deployedRecords = listDeployedRecords(facts);
	const kept = selectRevisionToKeep(facts, {record: null});
	return deployedRecords.length < 2
		? []
		: [
				createRepairSuggestion(facts, {
					fix: 'deployed',
					title:
						kept === null
							? 'Keep only one revision deployed'
							: `Keep revision ${kept.revision} deployed and mark the others superseded`,
					risk: 'medium',
					evidence: deployedRecords.map(
						revision =>
							`${formatRepairRecordLabel(revision)} is marked deployed; ${describeLiveMatch(facts, revision)}`,
					),
					effect: 'Only one revision stays deployed. Live resources do not change.',
					needs:
						kept === null
							? 'the revision to keep deployed (--record), because none of them completed'
							: null,
				}),
			];
};

/** The default `--history-max` of Helm 3 and 4. */
export const defaultHistoryMax = 10;

/** Completed revisions that are always kept as rollback targets. */
export const minCompletedRevisions = 3;

type ProtectedRevision = {readonly revision: Revision; readonly why: string};

/** Returns the revisions that are kept regardless of the limit, each with a reason. */
export const findProtectedRevisions = (facts: Facts): readonly ProtectedRevision[] => {
	const {history, apis} = facts;
	const last = getLastRevision(history);
	const target = recommendRevision(history, apis).revision;
	const pendingRollbackTarget = last === null ? null : getRollbackTarget(last);
	const completed = new Set(
		getRevisionsVisibleToHelm(history)
			.filter(revision => revision.completed === true)
			.slice(0, minCompletedRevisions),
	);
	return getRevisionsVisibleToHelm(history).flatMap((revision): readonly ProtectedRevision[] => {
		const reasons = [
			...(revision === last ? ['it is the latest'] : []),
			...(revision === getDeployedRevision(history) || isMarkedDeployed(revision) ? ['it is deployed'] : []),
			...(revision.revision === target ? ['it is the recommended rollback target'] : []),
			...(revision.revision === pendingRollbackTarget && last?.status === 'pending-rollback'
				? ['it is the target of the pending rollback']
				: []),
			...(completed.has(revision) ? [`it is one of the last ${minCompletedRevisions} successful revisions`] : []),
			...(isMisplacedRecord(revision) ? ['its record was moved or copied'] : []),
		];
		return reasons.length === 0 ? [] : [{revision, why: reasons[0]!}];
	});
};

/** Like Helm's `removeLeastRecent`, considers only decodable records, ordered by the revision number in the payload. */
export const findPrunableRevisions = (facts: Facts, limit: number): readonly Revision[] => {
	const protectedRevisions = new Set(findProtectedRevisions(facts).map(({revision}) => revision));
	return getRevisionsVisibleToHelm(facts.history)
		.slice(limit)
		.filter(revision => !protectedRevisions.has(revision))
		.toReversed();
};

export const formatRevisionNumbers = (revisions: readonly Revision[]): string =>
	formatNumberRanges(revisions.flatMap(({revision}) => (revision === null ? [] : [revision])));

export const pruneOffers = (facts: Facts): readonly RepairSuggestion[] => {
	const prunable = findPrunableRevisions(facts, defaultHistoryMax);
	return prunable.length === 0
		? []
		: [
				createRepairSuggestion(facts, {
					fix: 'prune',
					title: `Delete ${formatCount(prunable.length, 'old revision')}`,
					risk: 'low',
					evidence: [
						`${getRevisionsVisibleToHelm(facts.history).length} revisions are stored; ` +
							`Helm keeps ${defaultHistoryMax} by default`,
					],
					effect:
						`Revisions ${formatRevisionNumbers(prunable)} are backed up and deleted, so you can no ` +
						'longer roll back to them. Live resources do not change.',
					needs: null,
					choice: {keep: defaultHistoryMax},
				}),
			];
};
