import {deployedRevision, lastRevision, readByHelm, saysDeployed} from '../../ledger/believed.ts';
import {isElsewhere} from '../../ledger/elsewhere.ts';
import type {Revision} from '../../ledger/types.ts';
import {listNumbers} from '../../ledger/words.ts';
import {recommendRevision} from '../../runbook/recommend.ts';
import {rollbackTarget} from '../../runbook/rollback-target.ts';
import type {Facts} from '../../runbook/types.ts';
import {counted} from '../../text/plural.ts';
import {removalPatch} from '../writes/record-patch.ts';
import {writeStep} from '../writes/write-step.ts';
import {offerOf} from './offer.ts';
import type {Fix, RepairOffer} from './types.ts';
import {recordWords, stop, unplanned} from './words.ts';

/** The default `--history-max` of Helm 3 and 4. */
const byDefault = 10;

/** Completed revisions that are always kept as rollback targets. */
const completedKept = 3;

type Spared = {readonly revision: Revision; readonly why: string};

/** Returns the revisions that are kept regardless of the limit, each with a reason. */
const sparedOf = (facts: Facts): readonly Spared[] => {
	const {history, apis} = facts;
	const last = lastRevision(history);
	const target = recommendRevision(history, apis).revision;
	const pendingTo = last === null ? null : rollbackTarget(last);
	const completed = new Set(readByHelm(history).filter(revision => revision.completed === true).slice(0, completedKept));
	return readByHelm(history).flatMap((revision): readonly Spared[] => {
		const reasons = [
			...revision === last ? ['it is the latest'] : [],
			...revision === deployedRevision(history) || saysDeployed(revision) ? ['it is deployed'] : [],
			...revision.revision === target ? ['it is the recommended rollback target'] : [],
			...revision.revision === pendingTo && last?.status === 'pending-rollback' ? ['it is the target of the pending rollback'] : [],
			...completed.has(revision) ? [`it is one of the last ${completedKept} successful revisions`] : [],
			...isElsewhere(revision) ? ['its record was moved or copied'] : [],
		];
		return reasons.length === 0 ? [] : [{revision, why: reasons[0]!}];
	});
};

/** Like Helm's `removeLeastRecent`, considers only decodable records, ordered by the revision number in the payload. */
const goingOf = (facts: Facts, limit: number): readonly Revision[] => {
	const spared = new Set(sparedOf(facts).map(({revision}) => revision));
	return readByHelm(facts.history).slice(limit).filter(revision => !spared.has(revision)).toReversed();
};

const numbers = (revisions: readonly Revision[]): string => listNumbers(revisions.flatMap(({revision}) => revision === null ? [] : [revision]));

export const prune: Fix = {
	code: 'prune',
	offers: pruneOffers,
	plan({facts, choice}) {
		if (choice.limit === null) {
			return unplanned(stop('name-one', 'Specify how many revisions to keep with --keep N.'));
		}

		const going = goingOf(facts, choice.limit);
		const beyond = new Set(readByHelm(facts.history).slice(choice.limit));
		const spared = sparedOf(facts).filter(({revision}) => beyond.has(revision));
		return going.length === 0
			? unplanned(stop('nothing-to-repair', `The release has ${counted(readByHelm(facts.history).length, 'revision')}, and none can be pruned with a limit of ${choice.limit}.${spared.length === 0 ? '' : ` Always kept: ${spared.map(({revision, why}) => `revision ${revision.revision} (${why})`).join(', ')}.`}`))
			: {
				from: facts.history.believed.last,
				writes: going.map(revision => writeStep(removalPatch(revision), {title: `delete ${recordWords(revision)}`, effect: `you can no longer roll back to this revision (${revision.status ?? 'no status'}); live resources do not change`})),
				stops: [],
				notes: spared.map(({revision, why}) => `Revision ${revision.revision} is kept: ${why}.`),
				check: `check that ${going.length === 1 ? 'revision' : 'revisions'} ${numbers(going)} ${going.length === 1 ? 'is' : 'are'} deleted`,
			};
	},
};

export const pruneOffers = (facts: Facts): readonly RepairOffer[] => {
		const going = goingOf(facts, byDefault);
		return going.length === 0
			? []
			: [offerOf(facts, {
				fix: 'prune',
				title: `Delete ${counted(going.length, 'old revision')}`,
				risk: 'low',
				evidence: [`${readByHelm(facts.history).length} revisions are stored; Helm keeps ${byDefault} by default`],
				effect: `Revisions ${numbers(going)} are backed up and deleted, so you can no longer roll back to them. Live resources do not change.`,
				needs: null,
				more: [`--keep=${byDefault}`],
			})];
	};
