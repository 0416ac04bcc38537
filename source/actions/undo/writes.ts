import {getRawManagedFields, getUid} from '../../kubernetes/fields.ts';
import {triageFieldManager, type StoredRecord} from '../../kubernetes/object-metadata.ts';
import {getPatchState, matchesManagerEntry, type ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {rewriteJson} from '../../release/record/edit-json.ts';
import type {RecordPatch} from '../../release/storage/types.ts';
import {isReversible, type Backup} from '../../session/backups.ts';
import {compact} from '../../shared/compact.ts';
import {type JsonValue, isJsonEqual, asMapping} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import type {PlanStep} from '../plan/types.ts';
import type {Blocker, BlockerCode} from '../plan/blocker.ts';
import {createWriteStep, getPatchRecordName, pinResource, splitRecordChanges} from '../plan/writes.ts';

/**
 * How to revert one write. The write is still in effect (`as-left`), not in effect (`as-before`), overwritten by
 * another client (`other`) or a permanent deletion (`gone`).
 */
export type WriteReversal = {
	readonly relation: 'as-left' | 'as-before' | 'other' | 'gone';
	/** Missing if reverting is unnecessary or impossible. */
	readonly steps?: readonly PlanStep[];
	/** Prevents the whole undo. */
	readonly blocker?: Blocker;
};

export const blockReversal = (
	object: string,
	message: string,
	code: BlockerCode = 'record-changed',
): WriteReversal => ({relation: 'other', blocker: {code, message, object}});

/** Swaps old and new values and restores the `managedFields` entries that the patch removed. */
const invertResourcePatch = (patch: ObjectPatch, saved: JsonValue, current: JsonValue): ObjectPatch => ({
	...patch,
	changes: patch.changes.map(({path, pointer, from, to}) => ({path, pointer, from: to, to: from})),
	target: pinResource(patch.target, current) ?? patch.target,
	disowned: compact([
		...patch.owned
			.map(entry => asMapping(entry))
			.flatMap(({manager, operation}) =>
				typeof manager === 'string' && typeof operation === 'string' ? [{manager, operation}] : [],
			),
		patch.disowned.some(({manager}) => manager !== triageFieldManager) && {
			manager: triageFieldManager,
			operation: 'Update',
		},
	]),
	owned: getRawManagedFields(saved).filter(entry =>
		patch.disowned.some(reference => matchesManagerEntry(entry, reference)),
	),
});

const buildResourceRestoreStep = (patch: ObjectPatch): PlanStep =>
	createWriteStep(patch, {
		title: `restore ${patch.object}`,
		effect: 'restores the old values of the changed fields; other fields do not change',
		precondition:
			'the resource has the same UID and those fields have not changed since; otherwise the API server rejects the write',
		reverse: 'run the original action again',
	});

export const createUnreadReversal = (object: string, {why}: {readonly why: string}): WriteReversal => {
	const cause = why === 'forbidden' ? 'You lack permission to read this resource' : 'The resource could not be read';
	return blockReversal(object, `${cause}, so its current state is unknown.`, 'may-not-read');
};

/**
 * Checks whether a patch is still in effect and plans its inverse. `saved` is the resource from the backup.
 * Deleted resources are not recreated: a copy would have a new UID and no status, so controllers would treat it as a
 * new resource.
 */
export const planResourceUndo = (
	patch: ObjectPatch,
	saved: JsonValue,
	current: MaybeKnown<JsonValue>,
): WriteReversal => {
	const {object, operation} = patch;
	if (!current.known) {
		return createUnreadReversal(object, current);
	}

	const uid = getUid(current.value);
	if (operation === 'delete') {
		return {relation: uid === patch.target.uid ? 'as-before' : 'gone'};
	}

	if (uid === null && !isReversible(patch)) {
		return {relation: 'gone'};
	}

	if (!isReversible(patch)) {
		return blockReversal(
			object,
			'Kubernetes does not allow adding a finalizer to a resource that is being deleted.',
		);
	}

	if (uid !== patch.target.uid) {
		return blockReversal(
			object,
			uid === null
				? 'The resource was deleted, so there is nothing to restore.'
				: 'The resource was deleted and recreated, so it no longer has the change to undo.',
		);
	}

	const state = getPatchState(current.value, patch);
	if (state === 'other') {
		return blockReversal(object, 'Another client modified the resource after helm-triage changed it.');
	}

	return state === 'as-written'
		? {relation: 'as-left', steps: [buildResourceRestoreStep(invertResourcePatch(patch, saved, current.value))]}
		: {relation: 'as-before'};
};

export type RecordUndoFacts = {
	readonly backup: Backup;
	readonly history: History;
	/** The payload JSON of each backed-up record, keyed by name. Undecodable records are omitted. */
	readonly bodies: ReadonlyMap<string, string>;
};

const findCurrentRecord = ({history}: RecordUndoFacts, name: string): Revision | null =>
	history.revisions.find(({record}) => record.object.name === name) ?? null;

/** A record that helm-triage created counts as unmodified if everything but its timestamps matches the plan. */
const getCreatedRecordState = (facts: RecordUndoFacts, patch: RecordPatch): WriteReversal['relation'] => {
	const current = findCurrentRecord(facts, getPatchRecordName(patch));
	if (current === null) {
		return 'as-before';
	}

	const from = patch.changes.find(({path}) => path === 'version')?.from;
	const source = facts.backup.records.find(({object}) =>
		facts.history.revisions.some(({revision, record}) => revision === from && record.object.name === object.name),
	);
	const body = source === undefined ? undefined : facts.bodies.get(source.object.name);
	const release = current.record.decoded?.release ?? null;
	if (source === undefined || body === undefined || release === null) {
		return 'other';
	}

	const {body: changes, labels} = splitRecordChanges(patch);
	const timestampLabels = Object.fromEntries(
		Object.entries(current.record.object.labels).filter(([key]) => key === 'createdAt' || key === 'modifiedAt'),
	);
	return release.json ===
		rewriteJson(body, [...changes, {path: ['info', 'last_deployed'], value: release.lastDeployed}]) &&
		isJsonEqual(current.record.object.labels, {
			...source.object.labels,
			owner: 'helm',
			...labels,
			...timestampLabels,
		})
		? 'as-left'
		: 'other';
};

const buildRecordDeletionStep = (patch: RecordPatch): PlanStep =>
	createWriteStep(
		{...patch, operation: 'delete', changes: []},
		{
			title: `delete ${getPatchRecordName(patch)}`,
			effect: 'removes the revision that helm-triage created; live resources do not change',
			precondition:
				'the record is unchanged since helm-triage wrote it; otherwise the API server rejects the write',
			reverse: 'run the original action again',
		},
	);

const getRecordWriteState = (
	facts: RecordUndoFacts,
	patch: RecordPatch,
	saved: StoredRecord,
): WriteReversal['relation'] => {
	const current = findCurrentRecord(facts, getPatchRecordName(patch));
	if (patch.operation === 'delete' && current === null) {
		return 'as-left';
	}

	const body = facts.bodies.get(saved.object.name);
	const json = current?.record.decoded?.release?.json;
	if (patch.operation === 'delete') {
		// A recreated record has a new UID, so compare its content. For an undecodable record, both payloads are
		// undefined.
		return json === body && isJsonEqual(current!.record.object.labels, saved.object.labels) ? 'as-before' : 'other';
	}

	if (
		current === null ||
		body === undefined ||
		json === undefined ||
		current.record.object.uid !== saved.object.uid
	) {
		return 'other';
	}

	const {labels} = current.record.object;
	const {body: changes, labels: changedLabels} = splitRecordChanges(patch);
	if (json === rewriteJson(body, changes) && isJsonEqual(labels, {...saved.object.labels, ...changedLabels})) {
		return 'as-left';
	}

	return json === body && isJsonEqual(labels, saved.object.labels) ? 'as-before' : 'other';
};

const invertRecordPatch = ({object, operation, changes}: RecordPatch): RecordPatch => ({
	subject: 'record',
	object,
	operation: operation === 'delete' ? 'create' : 'patch',
	changes: changes.map(({path, from, to}) => ({path, from: to, to: from})),
});

const buildRecordRestoreStep = (patch: RecordPatch): PlanStep =>
	createWriteStep(invertRecordPatch(patch), {
		title:
			patch.operation === 'delete'
				? `recreate ${getPatchRecordName(patch)}`
				: `restore ${getPatchRecordName(patch)}`,
		effect:
			patch.operation === 'delete'
				? 'restores the payload, labels and annotations from the backup; the UID and creation time are new'
				: 'restores the exact payload and labels from the backup',
		precondition:
			patch.operation === 'delete'
				? 'no record with that name exists; otherwise the API server rejects the write'
				: 'the record is unchanged since helm-triage wrote it; otherwise the API server rejects the write',
		reverse: 'run the original action again',
	});

/** Checks whether a write to a release record is still in effect and plans an exact restore from the backup. */
export function planRecordUndo(facts: RecordUndoFacts, patch: RecordPatch): WriteReversal {
	const name = getPatchRecordName(patch);
	const isNewRevision = patch.operation === 'create' && patch.changes.some(({path}) => path === 'version');
	const saved = facts.backup.records.find(({object}) => object.name === name);
	if (!isNewRevision && saved === undefined) {
		return blockReversal(name, `The backup does not contain release record ${name}.`, 'nothing-to-undo');
	}

	const relation = isNewRevision ? getCreatedRecordState(facts, patch) : getRecordWriteState(facts, patch, saved!);
	if (relation === 'other') {
		return blockReversal(name, 'Another client modified the release record after helm-triage changed it.');
	}

	const step = isNewRevision ? buildRecordDeletionStep(patch) : buildRecordRestoreStep(patch);
	return {relation, steps: relation === 'as-left' ? [step] : []};
}
