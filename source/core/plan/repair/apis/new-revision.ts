import {deployedRevision, lastRevision} from '../../../ledger/believed.ts';
import type {Revision} from '../../../ledger/types.ts';
import type {Stop} from '../../stops/stop.ts';
import type {PlanStep, RecordPatch} from '../../types.ts';
import {recordAddress, recordNameIn} from '../../writes/record-address.ts';
import {changed, labelPrefix, statusPatch} from '../../writes/record-patch.ts';
import {tooLargeStop} from '../../writes/too-large.ts';
import {writeStep} from '../../writes/write-step.ts';
import {deployedOf} from '../deployed.ts';
import type {PlannedRepair, RepairFacts} from '../types.ts';
import {recordWords, stop, unplanned} from '../words.ts';
import {mapRecord, type MappedRecord} from './map-record.ts';
import {newRecord} from './new-record.ts';
import {mappingNotes, mappingStops} from './stops.ts';

/** Uses the same prefix as helm-mapkubeapis so that the revision is recognized as an API migration. */
const description = (source: Revision): string => `Kubernetes deprecated API upgrade by helm-triage, of revision ${source.revision}`;

/** The patch lists only the differences from the source revision. */
const creation = ({revision: source, changes}: MappedRecord, number: number): RecordPatch => {
	const {object, decoded} = source.record;
	return {
		subject: 'record',
		object: recordAddress({...object, name: `sh.helm.release.v1.${decoded?.release?.name ?? ''}.v${number}`}),
		operation: 'create',
		changes: [
			...changed('version', source.revision, number),
			...changed('info.status', decoded?.release?.status ?? null, 'deployed'),
			...changed('info.description', decoded?.release?.description ?? null, description(source)),
			...changes,
			...changed(`${labelPrefix}status`, object.labels['status'] ?? null, 'deployed'),
			...changed(`${labelPrefix}version`, object.labels['version'] ?? null, String(number)),
		],
	};
};

const inTheWayOf = ({history}: RepairFacts, {object}: RecordPatch): readonly Stop[] => history.revisions
	.filter(({record}) => recordAddress(record.object) === object)
	.map(({record}) => stop('not-repairable', `The next revision number is used by ${record.object.name}, which Helm cannot read. Back it up and delete it first with --fix aside.`, record.object.name));

/** Estimates the record's size using a placeholder timestamp. */
const sizeStops = ({revision}: MappedRecord, patch: RecordPatch): readonly Stop[] => {
	const made = newRecord(revision.record, patch, 0);
	return made.ok ? [] : [tooLargeStop(recordNameIn(patch), made.bytes)];
};

const supersede = (old: Revision, number: number): PlanStep => writeStep(
	statusPatch(old, 'superseded', old.record.decoded?.release?.description ?? null),
	{title: `mark ${recordWords(old)} superseded (payload and label)`, effect: `revision ${number} becomes the only deployed revision; live resources do not change`},
);

/**
 * Creates a migrated copy of the deployed revision, then marks the original superseded. This order ensures that a
 * deployed revision always exists.
 */
export const mapInNewRevision = (repair: RepairFacts): PlannedRepair => {
	const {facts, history, served} = repair;
	const source = deployedRevision(history);
	const last = lastRevision(history)?.revision ?? null;
	if (source === null || last === null || served === null) {
		return unplanned(stop('not-repairable', 'There is no deployed revision to copy. Use --in-place to migrate the existing records.'));
	}

	const mapped = mapRecord(source, served);
	if (mapped === null || (mapped.moves.length === 0 && mapped.unsure === null)) {
		return unplanned(stop('nothing-to-repair', `The cluster serves all API versions used in deployed revision ${source.revision}. To migrate another revision, use --in-place --record REVISION.`));
	}

	const number = last + 1;
	const patch = creation(mapped, number);
	return {
		from: source.revision,
		writes: mapped.unsure === null
			? [
				writeStep(patch, {
					title: `create revision ${number} from revision ${source.revision} with supported API versions`,
					effect: `the next upgrade starts from revision ${number}; live resources do not change`,
					precondition: 'the revision number is unused; otherwise the API server rejects the write',
					reverse: 'helm-triage undo deletes it unless the release has changed since',
				}),
				...deployedOf(facts).map(old => supersede(old, number)),
			]
			: [],
		stops: [...inTheWayOf(repair, patch), ...mappingStops(mapped), ...sizeStops(mapped, patch)],
		notes: mappingNotes(mapped),
		check: `check that only revision ${number} is deployed`,
	};
};
