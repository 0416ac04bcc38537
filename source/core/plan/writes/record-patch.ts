import type {Revision} from '../../ledger/types.ts';
import type {RecordChanges} from '../../record/rewrite-record.ts';
import type {JsonValue} from '../../record/types.ts';
import type {PlannedChange, RecordPatch} from '../types.ts';
import {recordAddress} from './record-address.ts';

const statusPath = 'info.status';
const descriptionPath = 'info.description';
export const labelPrefix = 'metadata.labels.';

/** Empty if the field already has the value. */
export const changed = (path: string, from: JsonValue, to: JsonValue): readonly PlannedChange[] => from === to ? [] : [{path, from, to}];

export const recordPatch = ({record}: Pick<Revision, 'record'>, changes: readonly PlannedChange[]): RecordPatch => ({
	subject: 'record',
	object: recordAddress(record.object),
	operation: 'patch',
	changes,
});

/** Changes the status in the payload and the label together. */
export const statusPatch = (revision: Revision, status: 'failed' | 'deployed' | 'superseded', description: string | null): RecordPatch => {
	const release = revision.record.decoded?.release ?? null;
	return recordPatch(revision, [
		...changed(statusPath, release?.status ?? null, status),
		...changed(descriptionPath, release?.description ?? null, description),
		...changed(`${labelPrefix}status`, revision.record.object.labels['status'] ?? null, status),
	]);
};

export const removalPatch = (revision: Revision): RecordPatch => ({
	subject: 'record',
	object: recordAddress(revision.record.object),
	operation: 'delete',
	changes: [],
});

/** Splits a patch into payload changes and label changes. */
export const changesIn = ({changes}: RecordPatch): RecordChanges => ({
	body: changes.filter(({path}) => !path.startsWith(labelPrefix)).map(({path, to}) => ({path: path.split('.'), value: to})),
	labels: Object.fromEntries(changes.filter(({path}) => path.startsWith(labelPrefix)).map(({path, to}) => [path.slice(labelPrefix.length), typeof to === 'string' ? to : JSON.stringify(to)])),
});
