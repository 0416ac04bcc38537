import {isMarkedDeployed} from '../../ledger/believed.ts';
import {isMisplacedRecord} from '../../ledger/elsewhere.ts';
import type {Revision} from '../../ledger/types.ts';
import {formatNumberRanges} from '../../ledger/words.ts';
import {getMatchScore} from '../../runbook/live-whole.ts';
import type {Facts} from '../../runbook/types.ts';
import type {Blocker} from '../stops/stop.ts';
import {findRevisionsToSupersede} from '../unlock/patches.ts';
import {buildStatusPatch} from '../writes/record-patch.ts';
import {createWriteStep} from '../writes/write-step.ts';
import {isDecodedRevision, findMatchingRecords} from './find-record.ts';
import {createRepairSuggestion} from './offer.ts';
import type {Fix, RepairOptions, RepairSuggestion} from './types.ts';
import {formatRepairRecordLabel, createBlocker, createBlockedRepair} from './words.ts';

/**
 * Returns records whose payload or label is `deployed`. Helm queries by label and supersedes only the highest revision.
 */
export const listDeployedRecords = ({history}: Facts): readonly Revision[] => history.revisions.filter(revision => isDecodedRevision(revision) && !isMisplacedRecord(revision) && isMarkedDeployed(revision));

const getStoredDescription = ({record}: Revision): string | null => record.decoded?.release?.description ?? null;

/** Returns the revision given with `--record`, otherwise the latest one that completed, or null. */
const selectRevisionToKeep = (facts: Facts, {record}: Pick<RepairOptions, 'record'>): Revision | null => {
	const deployedRecords = listDeployedRecords(facts);
	return record === null
		? deployedRecords.filter(({completed, revision}) => completed === true && revision !== null).toSorted((a, b) => b.revision! - a.revision!)[0] ?? null
		: findMatchingRecords(facts.history, record).find(named => deployedRecords.includes(named)) ?? null;
};

/** Blocks the repair if the live resources fully match a different deployed revision. */
const checkLiveRevision = (facts: Facts, kept: Revision): readonly Blocker[] => {
	const fullMatches = listDeployedRecords(facts).filter(({revision}) => getMatchScore(facts, revision)?.whole === 'yes');
	return fullMatches.length === 0 || fullMatches.includes(kept)
		? []
		: [createBlocker('live-is-another', `The live resources are ready and match revision ${formatNumberRanges(fullMatches.flatMap(({revision}) => revision === null ? [] : [revision]))}, not revision ${kept.revision}. Select the running revision with --record, or acknowledge this blocker.`, kept.record.object.name)];
};

const describeLiveMatch = (facts: Facts, {revision}: Revision): string => {
	const score = getMatchScore(facts, revision);
	return score === null ? 'not compared with the live resources' : `${score.equal} of ${score.objects} live resources match it`;
};

/** Marks all but one of the deployed revisions superseded. */
export const multipleDeployedFix: Fix = {
	code: 'deployed',
	offers: deployedOffers,
	plan({facts, choice}) {
		const deployedRecords = listDeployedRecords(facts);
		if (deployedRecords.length < 2) {
			return createBlockedRepair(createBlocker('nothing-to-repair', deployedRecords.length === 0 ? 'No revision is deployed.' : `Only ${formatRepairRecordLabel(deployedRecords[0]!)} is deployed.`));
		}

		const kept = selectRevisionToKeep(facts, choice);
		if (kept === null) {
			return createBlockedRepair(createBlocker('name-one', choice.record === null ? 'None of the deployed revisions completed. Choose the one to keep with --record.' : `--record ${choice.record} does not match a deployed revision.`));
		}

		const deployedPatch = buildStatusPatch(kept, 'deployed', getStoredDescription(kept));
		return {
			from: kept.revision,
			writes: [
				...deployedPatch.changes.length === 0 ? [] : [createWriteStep(deployedPatch, {title: `mark ${formatRepairRecordLabel(kept)} deployed (payload and label)`, effect: `Helm treats ${formatRepairRecordLabel(kept)} as the current revision; live resources do not change`})],
				...findRevisionsToSupersede(facts.history, kept).map(old => createWriteStep(buildStatusPatch(old, 'superseded', getStoredDescription(old)), {title: `mark ${formatRepairRecordLabel(old)} superseded (payload and label)`, effect: `${formatRepairRecordLabel(kept)} becomes the only deployed revision; live resources do not change`})),
			],
			blockers: checkLiveRevision(facts, kept),
			notes: deployedRecords.map(revision => `${formatRepairRecordLabel(revision)}: ${describeLiveMatch(facts, revision)}.`),
			check: `check that only ${formatRepairRecordLabel(kept)} is deployed`,
		};
	},
};

export const deployedOffers = (facts: Facts): readonly RepairSuggestion[] => {
		const deployedRecords = listDeployedRecords(facts);
		const kept = selectRevisionToKeep(facts, {record: null});
		return deployedRecords.length < 2
			? []
			: [createRepairSuggestion(facts, {
				fix: 'deployed',
				title: kept === null ? 'Keep only one revision deployed' : `Keep revision ${kept.revision} deployed and mark the others superseded`,
				risk: 'medium',
				evidence: deployedRecords.map(revision => `${formatRepairRecordLabel(revision)} is marked deployed; ${describeLiveMatch(facts, revision)}`),
				effect: 'Only one revision stays deployed. Live resources do not change.',
				needs: kept === null ? 'the revision to keep deployed (--record), because none of them completed' : null,
			})];
	};
