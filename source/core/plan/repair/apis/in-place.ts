import {isMisplacedRecord} from '../../../ledger/elsewhere.ts';
import type {Revision} from '../../../ledger/types.ts';
import {joinWithAnd} from '../../../ledger/words.ts';
import type {PlanStep} from '../../types.ts';
import {buildRecordPatch} from '../../writes/record-patch.ts';
import {createWriteStep} from '../../writes/write-step.ts';
import {isDecodedRevision, findMatchingRecords} from '../find-record.ts';
import type {PlannedRepair, RepairFacts} from '../types.ts';
import {formatRepairRecordLabel, createBlocker, createBlockedRepair} from '../words.ts';
import {listRevisionsHelmLoads} from './built-next.ts';
import {migrateRecordApis, type MigratedRecord} from './map-record.ts';
import {buildMigrationNotes, findMigrationBlockers} from './stops.ts';

/** Returns the revision given with `--record`, or those that Helm's next operation loads. */
const selectRevisionsToMigrate = ({history, choice}: RepairFacts): readonly Revision[] => choice.record === null
	? listRevisionsHelmLoads(history)
	: findMatchingRecords(history, choice.record).filter(revision => isDecodedRevision(revision) && !isMisplacedRecord(revision));

const buildMigrationStep = ({revision, changes}: MigratedRecord): PlanStep => createWriteStep(
	buildRecordPatch(revision, changes),
	{title: `migrate the API versions in ${formatRepairRecordLabel(revision)}`, effect: 'Helm can load the stored manifest again; live resources do not change'},
);

/** Keeps each record's status, revision number and description. */
export const planInPlaceMigration = (repair: RepairFacts): PlannedRepair => {
	const {served, choice} = repair;
	const mapped = served === null ? [] : selectRevisionsToMigrate(repair).map(revision => migrateRecordApis(revision, served)).filter(record => record !== null).filter(({moves: migrations, unsure: uneditableLocation}) => migrations.length > 0 || uneditableLocation !== null);
	if (mapped.length === 0) {
		return createBlockedRepair(createBlocker('nothing-to-repair', `The cluster serves all API versions used in ${choice.record === null ? 'the latest and deployed revisions' : `record ${choice.record}`}.`));
	}

	const writes = mapped.filter(({unsure: uneditableLocation}) => uneditableLocation === null);
	return {
		from: mapped.length === 1 ? mapped[0]!.revision.revision : null,
		writes: writes.map(record => buildMigrationStep(record)),
		blockers: mapped.flatMap(record => findMigrationBlockers(record)),
		notes: mapped.flatMap(record => buildMigrationNotes(record)),
		check: `check that ${joinWithAnd(mapped.map(({revision}) => formatRepairRecordLabel(revision)))} ${mapped.length === 1 ? 'uses' : 'use'} only supported API versions`,
	};
};
