import {getDeployedRevision, getLastRevision, getRevisionsVisibleToHelm, isMarkedDeployed} from '../../ledger/believed.ts';
import {isMisplacedRecord} from '../../ledger/elsewhere.ts';
import type {Revision} from '../../ledger/types.ts';
import {formatNumberRanges} from '../../ledger/words.ts';
import {recommendRevision} from '../../runbook/recommend.ts';
import {getRollbackTarget} from '../../runbook/rollback-target.ts';
import type {Facts} from '../../runbook/types.ts';
import {formatCount} from '../../text/plural.ts';
import {buildRecordDeletion} from '../writes/record-patch.ts';
import {createWriteStep} from '../writes/write-step.ts';
import {createRepairSuggestion} from './offer.ts';
import type {Fix, RepairSuggestion} from './types.ts';
import {formatRepairRecordLabel, createBlocker, createBlockedRepair} from './words.ts';

/** The default `--history-max` of Helm 3 and 4. */
const defaultHistoryMax = 10;

/** Completed revisions that are always kept as rollback targets. */
const minCompletedRevisions = 3;

type ProtectedRevision = {readonly revision: Revision; readonly why: string};

/** Returns the revisions that are kept regardless of the limit, each with a reason. */
const findProtectedRevisions = (facts: Facts): readonly ProtectedRevision[] => {
	const {history, apis} = facts;
	const last = getLastRevision(history);
	const target = recommendRevision(history, apis).revision;
	const pendingRollbackTarget = last === null ? null : getRollbackTarget(last);
	const completed = new Set(getRevisionsVisibleToHelm(history).filter(revision => revision.completed === true).slice(0, minCompletedRevisions));
	return getRevisionsVisibleToHelm(history).flatMap((revision): readonly ProtectedRevision[] => {
		const reasons = [
			...revision === last ? ['it is the latest'] : [],
			...revision === getDeployedRevision(history) || isMarkedDeployed(revision) ? ['it is deployed'] : [],
			...revision.revision === target ? ['it is the recommended rollback target'] : [],
			...revision.revision === pendingRollbackTarget && last?.status === 'pending-rollback' ? ['it is the target of the pending rollback'] : [],
			...completed.has(revision) ? [`it is one of the last ${minCompletedRevisions} successful revisions`] : [],
			...isMisplacedRecord(revision) ? ['its record was moved or copied'] : [],
		];
		return reasons.length === 0 ? [] : [{revision, why: reasons[0]!}];
	});
};

/** Like Helm's `removeLeastRecent`, considers only decodable records, ordered by the revision number in the payload. */
const findPrunableRevisions = (facts: Facts, limit: number): readonly Revision[] => {
	const protectedRevisions = new Set(findProtectedRevisions(facts).map(({revision}) => revision));
	return getRevisionsVisibleToHelm(facts.history).slice(limit).filter(revision => !protectedRevisions.has(revision)).toReversed();
};

const formatRevisionNumbers = (revisions: readonly Revision[]): string => formatNumberRanges(revisions.flatMap(({revision}) => revision === null ? [] : [revision]));

export const pruneHistoryFix: Fix = {
	code: 'prune',
	offers: pruneOffers,
	plan({facts, choice}) {
		if (choice.limit === null) {
			return createBlockedRepair(createBlocker('name-one', 'Specify how many revisions to keep with --keep N.'));
		}

		const prunable = findPrunableRevisions(facts, choice.limit);
		const overLimit = new Set(getRevisionsVisibleToHelm(facts.history).slice(choice.limit));
		const protectedRevisions = findProtectedRevisions(facts).filter(({revision}) => overLimit.has(revision));
		return prunable.length === 0
			? createBlockedRepair(createBlocker('nothing-to-repair', `The release has ${formatCount(getRevisionsVisibleToHelm(facts.history).length, 'revision')}, and none can be pruned with a limit of ${choice.limit}.${protectedRevisions.length === 0 ? '' : ` Always kept: ${protectedRevisions.map(({revision, why}) => `revision ${revision.revision} (${why})`).join(', ')}.`}`))
			: {
				from: facts.history.believed.last,
				writes: prunable.map(revision => createWriteStep(buildRecordDeletion(revision), {title: `delete ${formatRepairRecordLabel(revision)}`, effect: `you can no longer roll back to this revision (${revision.status ?? 'no status'}); live resources do not change`})),
				blockers: [],
				notes: protectedRevisions.map(({revision, why}) => `Revision ${revision.revision} is kept: ${why}.`),
				check: `check that ${prunable.length === 1 ? 'revision' : 'revisions'} ${formatRevisionNumbers(prunable)} ${prunable.length === 1 ? 'is' : 'are'} deleted`,
			};
	},
};

export const pruneOffers = (facts: Facts): readonly RepairSuggestion[] => {
		const prunable = findPrunableRevisions(facts, defaultHistoryMax);
		return prunable.length === 0
			? []
			: [createRepairSuggestion(facts, {
				fix: 'prune',
				title: `Delete ${formatCount(prunable.length, 'old revision')}`,
				risk: 'low',
				evidence: [`${getRevisionsVisibleToHelm(facts.history).length} revisions are stored; Helm keeps ${defaultHistoryMax} by default`],
				effect: `Revisions ${formatRevisionNumbers(prunable)} are backed up and deleted, so you can no longer roll back to them. Live resources do not change.`,
				needs: null,
				more: [`--keep=${defaultHistoryMax}`],
			})];
	};
