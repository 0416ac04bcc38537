import {isElsewhere} from '../../ledger/elsewhere.ts';
import type {History, Revision} from '../../ledger/types.ts';
import {joinAnd} from '../../ledger/words.ts';
import {parseRecordName} from '../../object/record-name.ts';
import {inTheWay} from '../../runbook/blocked.ts';
import {whyNotSetAside} from '../../runbook/set-aside.ts';
import type {Facts} from '../../runbook/types.ts';
import type {Stop} from '../stops/stop.ts';
import {removalPatch} from '../writes/record-patch.ts';
import {writeStep} from '../writes/write-step.ts';
import {isRead, recordsNamed} from './find-record.ts';
import {offerOf} from './offer.ts';
import type {Fix, RepairFacts, RepairOffer} from './types.ts';
import {recordWords, stop, unplanned} from './words.ts';

/**
 * A record that is undecodable (`unreadable`), duplicates a revision number (`copy`) or was moved or copied from
 * another location (`elsewhere`).
 */
type Useless = {readonly revision: Revision; readonly why: 'unreadable' | 'copy' | 'elsewhere'};

/**
 * Helm puts the revision number in the record name. If two records share a number, the one whose name does not match is
 * the duplicate.
 */
const isCopy = ({revisions}: History, one: Revision): boolean => revisions.some(other => other !== one && other.revision === one.revision && other.revision !== null && isRead(other)
	&& parseRecordName(other.record.object.name)?.revision === other.revision
	&& parseRecordName(one.record.object.name)?.revision !== one.revision);

/** The result is sorted newest first. */
export const uselessIn = (history: History): readonly Useless[] => history.revisions.flatMap((revision): readonly Useless[] => {
	const {decoded} = revision.record;
	if (decoded?.helm2 !== null) {
		return [];
	}

	if (!isRead(revision)) {
		return [{revision, why: 'unreadable'}];
	}

	return isCopy(history, revision) ? [{revision, why: 'copy'}] : (isElsewhere(revision) ? [{revision, why: 'elsewhere'}] : []);
});

const isAlone = ({revisions}: History, {revision}: Revision): boolean => revisions.filter(other => other.revision === revision).length === 1;

const sawOf = ({revision: {record, mismatches, fault, ...revision}, why}: Useless): string => {
	const {name} = record.object;
	switch (why) {
		case 'unreadable': {
			return `Helm cannot read ${name}: ${fault?.message ?? record.decoded?.fault?.message ?? 'its payload is not a release.'}`;
		}

		case 'copy': {
			return `${name} duplicates revision ${revision.revision}, which already has a correctly named record.`;
		}

		case 'elsewhere': {
			return `${name} was moved or copied: ${joinAnd(mismatches.filter(({field}) => field !== 'status').map(({field, body, object}) => `${field} is ${body ?? 'unset'} in the payload but ${object ?? 'unset'} in the metadata`))}.`;
		}
	}
};

const effects: Readonly<Record<Useless['why'], string>> = {
	unreadable: 'its revision number becomes free and Helm uses the remaining records; live resources do not change',
	copy: 'only one record remains for the revision; live resources do not change',
	elsewhere: 'Helm no longer finds the misplaced release here; live resources do not change',
};

const most = 10;

/**
 * Reports live resources that this release owns but no readable manifest lists. They include any that only the corrupt
 * revision created.
 */
const leftLive = ({drift}: Facts): readonly string[] => {
	if (!drift.known) {
		return ['Live resources were not read. Any that only this revision created will remain, untracked by Helm.'];
	}

	const unlisted = drift.value.report.objects.filter(({state}) => state === 'unlisted').map(({address}) => address);
	if (unlisted.length === 0) {
		return ['All live resources owned by this release are in the manifest that Helm will use.'];
	}

	const more = unlisted.length > most ? ` and ${unlisted.length - most} more` : '';
	return [`Owned by this release but not in the manifest that Helm will use: ${joinAnd(unlisted.slice(0, most))}${more}. They remain untracked until a chart includes them again.`];
};

/** Without `--record`, picks the record that blocks the next revision, or the only candidate. */
const meant = (facts: Facts, found: readonly Useless[]): Useless | null => {
	const blocking = inTheWay(facts.history);
	return found.find(({revision}) => revision === blocking) ?? (found.length === 1 ? found[0]! : null);
};

const chosen = ({facts, choice}: RepairFacts): Useless | Stop => {
	const found = uselessIn(facts.history);
	if (choice.record === null) {
		return meant(facts, found) ?? (found.length === 0
			? stop('nothing-to-repair', 'All release records are readable, and none is duplicated or misplaced.')
			: stop('name-one', `Several release records could be deleted: ${joinAnd(found.map(({revision}) => revision.record.object.name))}. Choose one with --record.`));
	}

	const named = recordsNamed(facts.history, choice.record);
	const useless = found.filter(({revision}) => named.includes(revision));
	const [first] = named;
	if (useless.length === 1) {
		return useless[0]!;
	}

	if (useless.length > 1) {
		return stop('name-one', `Several release records match ${choice.record}: ${joinAnd(useless.map(({revision}) => revision.record.object.name))}. Pass the full name to --record.`);
	}

	return first === undefined
		? stop('name-one', `Release record ${choice.record} was not found.`)
		: stop('not-repairable', whyNotSetAside(facts, first) ?? `${first.record.object.name} is a valid release record. To delete a pending revision that locks the release, use helm-triage unlock --to aside.`, first.record.object.name);
};

/** A misplaced record may be the last copy if the original is missing from its namespace. */
const onlyCopy = ({revision, why}: Useless, {originals}: Pick<RepairFacts, 'originals'>): readonly Stop[] => {
	const home = revision.record.decoded?.release?.namespace ?? null;
	return why !== 'elsewhere' || (home !== null && home !== revision.record.object.namespace && originals?.includes(home) === true)
		? []
		: [stop('only-copy', `The original of this release record may no longer exist${home === null ? '' : `: no record with this name was found in namespace ${home}`}. The backup would be the only copy.`, revision.record.object.name)];
};

const offerFor = (facts: Facts, useless: Useless): RepairOffer => offerOf(facts, {
	fix: 'aside',
	title: `Back up and delete ${recordWords(useless.revision, isAlone(facts.history, useless.revision))}`,
	risk: 'medium',
	evidence: [sawOf(useless), ...useless.why === 'unreadable' ? leftLive(facts) : []],
	effect: `The release record is backed up and deleted: ${effects[useless.why]}.`,
	needs: null,
	more: [`--record=${useless.revision.record.object.name}`],
});

/** Backs up and deletes a release record that Helm cannot use. */
export const aside: Fix = {
	code: 'aside',
	offers: facts => uselessIn(facts.history).map(useless => offerFor(facts, useless)),
	plan(repair) {
		const useless = chosen(repair);
		if ('code' in useless) {
			return unplanned(useless);
		}

		const {revision, why} = useless;
		const {facts} = repair;
		return {
			from: revision.revision,
			writes: [writeStep(removalPatch(revision), {title: `delete ${revision.record.object.name}`, effect: effects[why]})],
			stops: onlyCopy(useless, repair),
			notes: [sawOf(useless), ...why === 'unreadable' ? leftLive(facts) : []],
			check: `check that ${revision.record.object.name} is deleted`,
		};
	},
};
