import {findBlockingRecord} from '../../release/history/revisions.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {findRecordRemovalBlocker} from '../../triage/queries.ts';
import {
	createRepairSuggestion,
	findMatchingRecords,
	findUnusableRecords,
	formatRepairRecordLabel,
	type RepairSuggestion,
	type UnusableRecord,
} from '../../triage/repairs.ts';
import type {Facts} from '../../triage/types.ts';
import {type Blocker, createBlocker} from '../plan/blocker.ts';
import {buildRecordDeletion, createWriteStep} from '../plan/writes.ts';
import {createBlockedRepair, type Fix, type RepairFacts} from './types.ts';

const hasUniqueNumber = ({revisions}: History, {revision}: Revision): boolean =>
	revisions.filter(other => other.revision === revision).length === 1;

const describeUnusableRecord = ({
	revision: {record, mismatches, decodeError, ...revision},
	why: reason,
}: UnusableRecord): string => {
	const {name} = record.object;
	switch (reason) {
		case 'unreadable': {
			return `Helm cannot read ${name}: ${decodeError?.message ?? record.decoded?.decodeError?.message ?? 'its payload is not a release.'}`;
		}

		case 'copy': {
			return `${name} duplicates revision ${revision.revision}, which already has a correctly named record.`;
		}

		case 'elsewhere': {
			return (
				`${name} was moved or copied: ` +
				`${joinWithAnd(mismatches.filter(({field}) => field !== 'status').map(({field, body, object}) => `${field} is ${body ?? 'unset'} in the payload but ${object ?? 'unset'} in the metadata`))}.`
			);
		}
	}
};

const recordRemovalEffects: Readonly<Record<UnusableRecord['why'], string>> = {
	unreadable: 'its revision number becomes free and Helm uses the remaining records; live resources do not change',
	copy: 'only one record remains for the revision; live resources do not change',
	elsewhere: 'Helm no longer finds the misplaced release here; live resources do not change',
};

const maxListedUntrackedResources = 10;

/**
 * Reports live resources that this release owns but no readable manifest lists. They include any that only the corrupt
 * revision created.
 */
const describeUntrackedResources = ({drift}: Facts): readonly string[] => {
	if (!drift.known) {
		return ['Live resources were not read. Any that only this revision created will remain, untracked by Helm.'];
	}

	const unlisted = drift.value.report.objects.filter(({state}) => state === 'unlisted').map(({address}) => address);
	if (unlisted.length === 0) {
		return ['All live resources owned by this release are in the manifest that Helm will use.'];
	}

	return [
		'Owned by this release but not in the manifest that Helm will use: ' +
			`${joinWithAnd(unlisted, maxListedUntrackedResources)}. ` +
			'They remain untracked until a chart includes them again.',
	];
};

/** Without `--record`, picks the record that blocks the next revision, or the only candidate. */
const pickDefaultRecord = (facts: Facts, found: readonly UnusableRecord[]): UnusableRecord | null => {
	const blocking = findBlockingRecord(facts.history);
	return found.find(({revision}) => revision === blocking) ?? (found.length === 1 ? found[0]! : null);
};

const selectRecordToRemove = ({facts, choice}: RepairFacts): UnusableRecord | Blocker => {
	const found = findUnusableRecords(facts.history);
	if (choice.record === null) {
		return (
			pickDefaultRecord(facts, found) ??
			(found.length === 0
				? createBlocker(
						'nothing-to-repair',
						'All release records are readable, and none is duplicated or misplaced.',
					)
				: createBlocker(
						'name-one',
						'Several release records could be deleted: ' +
							`${joinWithAnd(found.map(({revision}) => revision.record.object.name))}. ` +
							'Choose one with --record.',
					))
		);
	}

	const named = findMatchingRecords(facts.history, choice.record);
	const unusable = found.filter(({revision}) => named.includes(revision));
	const [first] = named;
	if (unusable.length === 1) {
		return unusable[0]!;
	}

	if (unusable.length > 1) {
		return createBlocker(
			'name-one',
			`Several release records match ${choice.record}: ` +
				`${joinWithAnd(unusable.map(({revision}) => revision.record.object.name))}. ` +
				'Pass the full name to --record.',
		);
	}

	return first === undefined
		? createBlocker('name-one', `Release record ${choice.record} was not found.`)
		: createBlocker(
				'not-repairable',
				findRecordRemovalBlocker(facts, first) ??
					`${first.record.object.name} is a valid release record. ` +
						'To delete a pending revision that locks the release, use helm-triage unlock --to aside.',
				first.record.object.name,
			);
};

/** A misplaced record may be the last copy if the original is missing from its namespace. */
const checkOriginalExists = (
	{revision, why: reason}: UnusableRecord,
	{originals}: Pick<RepairFacts, 'originals'>,
): readonly Blocker[] => {
	const originalNamespace = revision.record.decoded?.release?.namespace ?? null;
	return reason !== 'elsewhere' ||
		(originalNamespace !== null &&
			originalNamespace !== revision.record.object.namespace &&
			originals?.includes(originalNamespace) === true)
		? []
		: [
				createBlocker(
					'only-copy',
					'The original of this release record may no longer ' +
						`exist${originalNamespace === null ? '' : `: no record with this name was found in namespace ${originalNamespace}`}. ` +
						'The backup would be the only copy.',
					revision.record.object.name,
				),
			];
};

const suggestRecordRemoval = (facts: Facts, unusable: UnusableRecord): RepairSuggestion =>
	createRepairSuggestion(facts, {
		fix: 'aside',
		title: `Back up and delete ${formatRepairRecordLabel(unusable.revision, hasUniqueNumber(facts.history, unusable.revision))}`,
		risk: 'medium',
		evidence: [
			describeUnusableRecord(unusable),
			...(unusable.why === 'unreadable' ? describeUntrackedResources(facts) : []),
		],
		effect: `The release record is backed up and deleted: ${recordRemovalEffects[unusable.why]}.`,
		needs: null,
		choice: {record: unusable.revision.record.object.name},
	});

/** Backs up and deletes a release record that Helm cannot use. */
export const removeRecordFix: Fix = {
	offers: facts => findUnusableRecords(facts.history).map(unusable => suggestRecordRemoval(facts, unusable)),
	plan(repair) {
		const unusable = selectRecordToRemove(repair);
		if ('code' in unusable) {
			return createBlockedRepair(unusable);
		}

		const {revision, why: reason} = unusable;
		const {facts} = repair;
		return {
			from: revision.revision,
			writes: [
				createWriteStep(buildRecordDeletion(revision), {
					title: `delete ${revision.record.object.name}`,
					effect: recordRemovalEffects[reason],
				}),
			],
			blockers: checkOriginalExists(unusable, repair),
			notes: [
				describeUnusableRecord(unusable),
				...(reason === 'unreadable' ? describeUntrackedResources(facts) : []),
			],
			check: `check that ${revision.record.object.name} is deleted`,
		};
	},
};
