import {getDeployedRevision, getLastRevision} from '../../../ledger/believed.ts';
import type {Revision} from '../../../ledger/types.ts';
import type {Blocker} from '../../stops/stop.ts';
import type {PlanStep, RecordPatch} from '../../types.ts';
import {formatRecordAddress, getPatchRecordName} from '../../writes/record-address.ts';
import {diffRecordField, labelPathPrefix, buildStatusPatch} from '../../writes/record-patch.ts';
import {createRecordSizeBlocker} from '../../writes/too-large.ts';
import {createWriteStep} from '../../writes/write-step.ts';
import {listDeployedRecords} from '../deployed.ts';
import type {PlannedRepair, RepairFacts} from '../types.ts';
import {formatRepairRecordLabel, createBlocker, createBlockedRepair} from '../words.ts';
import {migrateRecordApis, type MigratedRecord} from './map-record.ts';
import {buildRevisionRecord} from './new-record.ts';
import {buildMigrationNotes, findMigrationBlockers} from './stops.ts';

/** Uses the same prefix as helm-mapkubeapis so that the revision is recognized as an API migration. */
const formatMigrationDescription = (source: Revision): string => `Kubernetes deprecated API upgrade by helm-triage, of revision ${source.revision}`;

/** The patch lists only the differences from the source revision. */
const buildNewRevisionPatch = ({revision: source, changes}: MigratedRecord, newRevision: number): RecordPatch => {
	const {object, decoded} = source.record;
	return {
		subject: 'record',
		object: formatRecordAddress({...object, name: `sh.helm.release.v1.${decoded?.release?.name ?? ''}.v${newRevision}`}),
		operation: 'create',
		changes: [
			...diffRecordField('version', source.revision, newRevision),
			...diffRecordField('info.status', decoded?.release?.status ?? null, 'deployed'),
			...diffRecordField('info.description', decoded?.release?.description ?? null, formatMigrationDescription(source)),
			...changes,
			...diffRecordField(`${labelPathPrefix}status`, object.labels['status'] ?? null, 'deployed'),
			...diffRecordField(`${labelPathPrefix}version`, object.labels['version'] ?? null, String(newRevision)),
		],
	};
};

const checkRevisionNumberFree = ({history}: RepairFacts, {object}: RecordPatch): readonly Blocker[] => history.revisions
	.filter(({record}) => formatRecordAddress(record.object) === object)
	.map(({record}) => createBlocker('not-repairable', `The next revision number is used by ${record.object.name}, which Helm cannot read. Back it up and delete it first with --fix aside.`, record.object.name));

/** Estimates the record's size using a placeholder timestamp. */
const checkNewRecordSize = ({revision}: MigratedRecord, patch: RecordPatch): readonly Blocker[] => {
	const result = buildRevisionRecord(revision.record, patch, 0);
	return result.ok ? [] : [createRecordSizeBlocker(getPatchRecordName(patch), result.bytes)];
};

const buildSupersedeStep = (old: Revision, newRevision: number): PlanStep => createWriteStep(
	buildStatusPatch(old, 'superseded', old.record.decoded?.release?.description ?? null),
	{title: `mark ${formatRepairRecordLabel(old)} superseded (payload and label)`, effect: `revision ${newRevision} becomes the only deployed revision; live resources do not change`},
);

/**
 * Creates a migrated copy of the deployed revision, then marks the original superseded. This order ensures that a
 * deployed revision always exists.
 */
export const planNewRevisionMigration = (repair: RepairFacts): PlannedRepair => {
	const {facts, history, served} = repair;
	const source = getDeployedRevision(history);
	const last = getLastRevision(history)?.revision ?? null;
	if (source === null || last === null || served === null) {
		return createBlockedRepair(createBlocker('not-repairable', 'There is no deployed revision to copy. Use --in-place to migrate the existing records.'));
	}

	const mapped = migrateRecordApis(source, served);
	if (mapped === null || (mapped.moves.length === 0 && mapped.unsure === null)) {
		return createBlockedRepair(createBlocker('nothing-to-repair', `The cluster serves all API versions used in deployed revision ${source.revision}. To migrate another revision, use --in-place --record REVISION.`));
	}

	const newRevision = last + 1;
	const patch = buildNewRevisionPatch(mapped, newRevision);
	return {
		from: source.revision,
		writes: mapped.unsure === null
			? [
				createWriteStep(patch, {
					title: `create revision ${newRevision} from revision ${source.revision} with supported API versions`,
					effect: `the next upgrade starts from revision ${newRevision}; live resources do not change`,
					precondition: 'the revision number is unused; otherwise the API server rejects the write',
					reverse: 'helm-triage undo deletes it unless the release has changed since',
				}),
				...listDeployedRecords(facts).map(old => buildSupersedeStep(old, newRevision)),
			]
			: [],
		blockers: [...checkRevisionNumberFree(repair, patch), ...findMigrationBlockers(mapped), ...checkNewRecordSize(mapped, patch)],
		notes: buildMigrationNotes(mapped),
		check: `check that only revision ${newRevision} is deployed`,
	};
};
