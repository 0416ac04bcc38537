import {saysDeployed} from '../../ledger/believed.ts';
import {isElsewhere} from '../../ledger/elsewhere.ts';
import type {Revision} from '../../ledger/types.ts';
import {listNumbers} from '../../ledger/words.ts';
import {scoreOf} from '../../runbook/live-whole.ts';
import type {Facts} from '../../runbook/types.ts';
import type {Stop} from '../stops/stop.ts';
import {replacedBy} from '../unlock/patches.ts';
import {statusPatch} from '../writes/record-patch.ts';
import {writeStep} from '../writes/write-step.ts';
import {isRead, recordsNamed} from './find-record.ts';
import {offerOf} from './offer.ts';
import type {Fix, RepairChoice, RepairOffer} from './types.ts';
import {recordWords, stop, unplanned} from './words.ts';

/**
 * Returns records whose payload or label is `deployed`. Helm queries by label and supersedes only the highest revision.
 */
export const deployedOf = ({history}: Facts): readonly Revision[] => history.revisions.filter(revision => isRead(revision) && !isElsewhere(revision) && saysDeployed(revision));

const textOf = ({record}: Revision): string | null => record.decoded?.release?.description ?? null;

/** Returns the revision given with `--record`, otherwise the latest one that completed, or null. */
const stays = (facts: Facts, {record}: Pick<RepairChoice, 'record'>): Revision | null => {
	const found = deployedOf(facts);
	return record === null
		? found.filter(({completed, revision}) => completed === true && revision !== null).toSorted((a, b) => b.revision! - a.revision!)[0] ?? null
		: recordsNamed(facts.history, record).find(named => found.includes(named)) ?? null;
};

/** Blocks the repair if the live resources fully match a different deployed revision. */
const liveIsAnother = (facts: Facts, kept: Revision): readonly Stop[] => {
	const whole = deployedOf(facts).filter(({revision}) => scoreOf(facts, revision)?.whole === 'yes');
	return whole.length === 0 || whole.includes(kept)
		? []
		: [stop('live-is-another', `The live resources are ready and match revision ${listNumbers(whole.flatMap(({revision}) => revision === null ? [] : [revision]))}, not revision ${kept.revision}. Select the running revision with --record, or acknowledge this blocker.`, kept.record.object.name)];
};

const liveWords = (facts: Facts, {revision}: Revision): string => {
	const score = scoreOf(facts, revision);
	return score === null ? 'not compared with the live resources' : `${score.equal} of ${score.objects} live resources match it`;
};

/** Marks all but one of the deployed revisions superseded. */
export const deployed: Fix = {
	code: 'deployed',
	offers: deployedOffers,
	plan({facts, choice}) {
		const found = deployedOf(facts);
		if (found.length < 2) {
			return unplanned(stop('nothing-to-repair', found.length === 0 ? 'No revision is deployed.' : `Only ${recordWords(found[0]!)} is deployed.`));
		}

		const kept = stays(facts, choice);
		if (kept === null) {
			return unplanned(stop('name-one', choice.record === null ? 'None of the deployed revisions completed. Choose the one to keep with --record.' : `--record ${choice.record} does not match a deployed revision.`));
		}

		const own = statusPatch(kept, 'deployed', textOf(kept));
		return {
			from: kept.revision,
			writes: [
				...own.changes.length === 0 ? [] : [writeStep(own, {title: `mark ${recordWords(kept)} deployed (payload and label)`, effect: `Helm treats ${recordWords(kept)} as the current revision; live resources do not change`})],
				...replacedBy(facts.history, kept).map(old => writeStep(statusPatch(old, 'superseded', textOf(old)), {title: `mark ${recordWords(old)} superseded (payload and label)`, effect: `${recordWords(kept)} becomes the only deployed revision; live resources do not change`})),
			],
			stops: liveIsAnother(facts, kept),
			notes: found.map(revision => `${recordWords(revision)}: ${liveWords(facts, revision)}.`),
			check: `check that only ${recordWords(kept)} is deployed`,
		};
	},
};

export const deployedOffers = (facts: Facts): readonly RepairOffer[] => {
		const found = deployedOf(facts);
		const kept = stays(facts, {record: null});
		return found.length < 2
			? []
			: [offerOf(facts, {
				fix: 'deployed',
				title: kept === null ? 'Keep only one revision deployed' : `Keep revision ${kept.revision} deployed and mark the others superseded`,
				risk: 'medium',
				evidence: found.map(revision => `${recordWords(revision)} is marked deployed; ${liveWords(facts, revision)}`),
				effect: 'Only one revision stays deployed. Live resources do not change.',
				needs: kept === null ? 'the revision to keep deployed (--record), because none of them completed' : null,
			})];
	};
