import {isElsewhere} from '../../../ledger/elsewhere.ts';
import type {Revision} from '../../../ledger/types.ts';
import {joinAnd} from '../../../ledger/words.ts';
import type {PlanStep} from '../../types.ts';
import {recordPatch} from '../../writes/record-patch.ts';
import {writeStep} from '../../writes/write-step.ts';
import {isRead, recordsNamed} from '../find-record.ts';
import type {PlannedRepair, RepairFacts} from '../types.ts';
import {recordWords, stop, unplanned} from '../words.ts';
import {builtNext} from './built-next.ts';
import {mapRecord, type MappedRecord} from './map-record.ts';
import {mappingNotes, mappingStops} from './stops.ts';

/** Returns the revision given with `--record`, or those that Helm's next operation loads. */
const meant = ({history, choice}: RepairFacts): readonly Revision[] => choice.record === null
	? builtNext(history)
	: recordsNamed(history, choice.record).filter(revision => isRead(revision) && !isElsewhere(revision));

const stepOf = ({revision, changes}: MappedRecord): PlanStep => writeStep(
	recordPatch(revision, changes),
	{title: `migrate the API versions in ${recordWords(revision)}`, effect: 'Helm can load the stored manifest again; live resources do not change'},
);

/** Keeps each record's status, revision number and description. */
export const mapInPlace = (repair: RepairFacts): PlannedRepair => {
	const {served, choice} = repair;
	const mapped = served === null ? [] : meant(repair).map(revision => mapRecord(revision, served)).filter(record => record !== null).filter(({moves, unsure}) => moves.length > 0 || unsure !== null);
	if (mapped.length === 0) {
		return unplanned(stop('nothing-to-repair', `The cluster serves all API versions used in ${choice.record === null ? 'the latest and deployed revisions' : `record ${choice.record}`}.`));
	}

	const writes = mapped.filter(({unsure}) => unsure === null);
	return {
		from: mapped.length === 1 ? mapped[0]!.revision.revision : null,
		writes: writes.map(record => stepOf(record)),
		stops: mapped.flatMap(record => mappingStops(record)),
		notes: mapped.flatMap(record => mappingNotes(record)),
		check: `check that ${joinAnd(mapped.map(({revision}) => recordWords(revision)))} ${mapped.length === 1 ? 'uses' : 'use'} only supported API versions`,
	};
};
