import type {History, Revision} from '../../ledger/types.ts';
import type {StoredRecord} from '../../object/stored-object.ts';
import {rewriteJson} from '../../record/rewrite-json.ts';
import type {Blocker} from '../stops/stop.ts';
import type {PlanStep, RecordPatch} from '../types.ts';
import {getPatchRecordName} from '../writes/record-address.ts';
import {splitRecordChanges} from '../writes/record-patch.ts';
import {createWriteStep} from '../writes/write-step.ts';
import type {Backup} from './saved-records.ts';
import type {WriteReversal} from './undone-write.ts';

type RecordUndoFacts = {readonly backup: Backup; readonly history: History; readonly bodies: ReadonlyMap<string, string>};

const findCurrentRecord = ({history}: RecordUndoFacts, name: string): Revision | null => history.revisions.find(({record}) => record.object.name === name) ?? null;

const areLabelsEqual = (left: Readonly<Record<string, string>>, right: Readonly<Record<string, string>>): boolean => Object.keys({...left, ...right}).every(key => left[key] === right[key]);

/** A record that helm-triage created counts as unmodified if everything but its timestamps matches the plan. */
const getCreatedRecordState = (facts: RecordUndoFacts, patch: RecordPatch): WriteReversal['relation'] => {
	const current = findCurrentRecord(facts, getPatchRecordName(patch));
	if (current === null) {
		return 'as-before';
	}

	const from = patch.changes.find(({path}) => path === 'version')?.from;
	const source = facts.backup.records.find(({object}) => facts.history.revisions.some(({revision, record}) => revision === from && record.object.name === object.name));
	const body = source === undefined ? undefined : facts.bodies.get(source.object.name);
	const release = current.record.decoded?.release ?? null;
	if (source === undefined || body === undefined || release === null) {
		return 'other';
	}

	const {body: changes, labels} = splitRecordChanges(patch);
	const timestampLabels = Object.fromEntries(Object.entries(current.record.object.labels).filter(([key]) => key === 'createdAt' || key === 'modifiedAt'));
	return release.json === rewriteJson(body, [...changes, {path: ['info', 'last_deployed'], value: release.lastDeployed}]) && areLabelsEqual(current.record.object.labels, {...source.object.labels, owner: 'helm', ...labels, ...timestampLabels})
		? 'as-left'
		: 'other';
};

const buildRecordDeletionStep = (patch: RecordPatch): PlanStep => createWriteStep({...patch, operation: 'delete', changes: []}, {
	title: `delete ${getPatchRecordName(patch)}`,
	effect: 'removes the revision that helm-triage created; live resources do not change',
	precondition: 'the record is unchanged since helm-triage wrote it; otherwise the API server rejects the write',
	reverse: 'run the original action again',
});

const getRecordWriteState = (facts: RecordUndoFacts, patch: RecordPatch, saved: StoredRecord): WriteReversal['relation'] => {
	const current = findCurrentRecord(facts, getPatchRecordName(patch));
	if (patch.operation === 'delete' && current === null) {
		return 'as-left';
	}

	const body = facts.bodies.get(saved.object.name);
	const json = current?.record.decoded?.release?.json;
	if (patch.operation === 'delete') {
		// A recreated record has a new UID, so compare its content. For an undecodable record, both payloads are
		// undefined.
		return json === body && areLabelsEqual(current!.record.object.labels, saved.object.labels) ? 'as-before' : 'other';
	}

	if (current === null || body === undefined || json === undefined || current.record.object.uid !== saved.object.uid) {
		return 'other';
	}

	const {labels} = current.record.object;
	const {body: changes, labels: changedLabels} = splitRecordChanges(patch);
	if (json === rewriteJson(body, changes) && areLabelsEqual(labels, {...saved.object.labels, ...changedLabels})) {
		return 'as-left';
	}

	return json === body && areLabelsEqual(labels, saved.object.labels) ? 'as-before' : 'other';
};

const invertRecordPatch = ({object, operation, changes}: RecordPatch): RecordPatch => ({
	subject: 'record',
	object,
	operation: operation === 'delete' ? 'create' : 'patch',
	changes: changes.map(({path, from, to}) => ({path, from: to, to: from})),
});

const buildRecordRestoreStep = (patch: RecordPatch): PlanStep => createWriteStep(invertRecordPatch(patch), {
	title: patch.operation === 'delete' ? `recreate ${getPatchRecordName(patch)}` : `restore ${getPatchRecordName(patch)}`,
	effect: patch.operation === 'delete' ? 'restores the payload, labels and annotations from the backup; the UID and creation time are new' : 'restores the exact payload and labels from the backup',
	precondition: patch.operation === 'delete' ? 'no record with that name exists; otherwise the API server rejects the write' : 'the record is unchanged since helm-triage wrote it; otherwise the API server rejects the write',
	reverse: 'run the original action again',
});

const createRecordChangedBlocker = (name: string): Blocker => ({code: 'record-changed', message: 'Another client modified the release record after helm-triage changed it.', object: name});

/** Checks whether a write to a release record is still in effect and plans an exact restore from the backup. */
export const planRecordUndo = (facts: RecordUndoFacts, patch: RecordPatch): WriteReversal => {
	const name = getPatchRecordName(patch);
	if (patch.operation === 'create' && patch.changes.some(({path}) => path === 'version')) {
		const state = getCreatedRecordState(facts, patch);
		return {relation: state, step: state === 'as-left' ? buildRecordDeletionStep(patch) : null, stop: state === 'other' ? createRecordChangedBlocker(name) : null};
	}

	const saved = facts.backup.records.find(({object}) => object.name === name) ?? null;
	if (saved === null) {
		return {relation: 'other', step: null, stop: {code: 'nothing-to-undo', message: `The backup does not contain release record ${name}.`, object: name}};
	}

	const state = getRecordWriteState(facts, patch, saved);
	return {
		relation: state,
		step: state === 'as-left' ? buildRecordRestoreStep(patch) : null,
		stop: state === 'other' ? createRecordChangedBlocker(name) : null,
	};
};
