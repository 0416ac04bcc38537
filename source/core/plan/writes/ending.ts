import type {History} from '../../ledger/types.ts';
import {pointerOf, valueAtPointer} from '../../object/json-patch.ts';
import {liveObjectOf} from '../../object/live-object.ts';
import {leavingOf} from '../../ownership/owner-of.ts';
import type {JsonValue} from '../../record/types.ts';
import {stateNow} from '../ending.ts';
import type {ObjectPatch, Plan, RecordPatch} from '../types.ts';
import {standingIn} from './object-patch.ts';
import type {WriteOutcome} from './outcome.ts';
import {recordAddress} from './record-address.ts';
import {changesIn} from './record-patch.ts';

const isRecordWritten = (patch: RecordPatch, history: History): boolean => {
	const found = history.revisions.find(({record}) => recordAddress(record.object) === patch.object);
	if (patch.operation === 'delete') {
		return found === undefined;
	}

	if (patch.operation === 'create') {
		return found !== undefined;
	}

	const release = found?.record.decoded?.release ?? null;
	const {body, labels} = changesIn(patch);
	const json = release === null ? null : JSON.parse(release.json) as JsonValue;
	return found !== undefined
		&& body.every(({path, value}) => (valueAtPointer(json, pointerOf(path))?.value ?? null) === value)
		&& Object.entries(labels).every(([key, value]) => found.record.object.labels[key] === value);
};

/**
 * A terminating resource counts as deleted, since only finalizers keep it. A missing resource counts as patched if the
 * patch removed finalizers, which can delete it immediately.
 */
const isObjectWritten = (patch: ObjectPatch, now: JsonValue): boolean => patch.operation === 'delete'
	? liveObjectOf(now)?.uid !== patch.target.uid || leavingOf(now) !== null
	: (now === null ? patch.changes.length > 0 && patch.changes.every(({pointer}) => pointer === '/metadata/finalizers') : standingIn(now, patch) === 'as-written');

/** Returns the addresses of records and resources that do not show the planned change when read back. */
export const missingWrites = ({plan, after, targetsAfter}: WriteOutcome): readonly string[] => {
	const patches = plan.steps.flatMap(({patch}) => patch === null ? [] : [patch]);
	// Only the last write to each resource is verified.
	const last = new Map(patches.map(patch => [patch.object, patch])).values().toArray();
	return last.filter(patch => patch.subject === 'record'
		? after !== null && !isRecordWritten(patch, after)
		: targetsAfter !== null && !isObjectWritten(patch, targetsAfter.get(patch.object) ?? null)).map(({object}) => object);
};

const subjectsOf = ({steps}: Plan): string => {
	const subjects = new Set(steps.flatMap(({patch}) => patch === null ? [] : [patch.subject]));
	return subjects.has('object') ? (subjects.has('record') ? 'release records and resources' : 'resources') : 'release records';
};

const writesRecords = ({steps}: Plan): boolean => steps.some(({patch}) => patch?.subject === 'record');

const waiting = ({plan, targetsAfter}: WriteOutcome): readonly string[] => plan.steps.flatMap(({patch}) => {
	const now = patch?.subject === 'object' && patch.operation === 'delete' ? targetsAfter?.get(patch.object) ?? null : null;
	const leaving = now === null ? null : leavingOf(now);
	return leaving === null ? [] : [`${patch!.object} is terminating${leaving.finalizers.length === 0 ? '' : ` and remains until ${leaving.finalizers.join(' and ')} ${leaving.finalizers.length === 1 ? 'is' : 'are'} removed`}.`];
});

export const writesDone = (outcome: WriteOutcome): readonly string[] => {
	const {plan, after, targetsAfter, strangers, backup, backupId} = outcome;
	return [
		...after === null ? ['The release records could not be read afterward.'] : (writesRecords(plan) ? stateNow(after) : []),
		...targetsAfter === null ? ['The resources could not be read afterward.'] : [],
		...waiting(outcome),
		...strangers.map(({what}) => what),
		...backup === null || backupId === null ? [] : [`The original ${subjectsOf(plan)} are backed up in ${backup}. \`helm-triage undo ${backupId}\` restores them unless the release has changed since.`],
	];
};

export const writesStopped = ({plan, written, backup, backupId, after}: WriteOutcome): readonly string[] => [
	written.length === 0 ? `No ${writesRecords(plan) ? 'release record' : 'resource'} was changed.` : `Completed steps: ${written.join('; ')}.`,
	...after === null || !writesRecords(plan) ? [] : stateNow(after),
	...backup === null || backupId === null || written.length === 0 ? [] : [`The original ${subjectsOf(plan)} are backed up in ${backup}. \`helm-triage undo ${backupId}\` reverts the completed steps.`],
];
