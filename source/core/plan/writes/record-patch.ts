import type {Revision} from '../../ledger/types.ts';
import type {RecordChanges} from '../../record/rewrite-record.ts';
import type {JsonValue} from '../../record/types.ts';
import type {PlannedChange, RecordPatch} from '../types.ts';
import {formatRecordAddress} from './record-address.ts';

const statusPath = 'info.status';
const descriptionPath = 'info.description';
export const labelPathPrefix = 'metadata.labels.';

/** Empty if the field already has the value. */
export const diffRecordField = (path: string, from: JsonValue, to: JsonValue): readonly PlannedChange[] => from === to ? [] : [{path, from, to}];

export const buildRecordPatch = ({record}: Pick<Revision, 'record'>, changes: readonly PlannedChange[]): RecordPatch => ({
	subject: 'record',
	object: formatRecordAddress(record.object),
	operation: 'patch',
	changes,
});

/** Changes the status in the payload and the label together. */
export const buildStatusPatch = (revision: Revision, status: 'failed' | 'deployed' | 'superseded', description: string | null): RecordPatch => {
	const release = revision.record.decoded?.release ?? null;
	return buildRecordPatch(revision, [
		...diffRecordField(statusPath, release?.status ?? null, status),
		...diffRecordField(descriptionPath, release?.description ?? null, description),
		...diffRecordField(`${labelPathPrefix}status`, revision.record.object.labels['status'] ?? null, status),
	]);
};

export const buildRecordDeletion = (revision: Revision): RecordPatch => ({
	subject: 'record',
	object: formatRecordAddress(revision.record.object),
	operation: 'delete',
	changes: [],
});

/** Splits a patch into payload changes and label changes. */
export const splitRecordChanges = ({changes}: RecordPatch): RecordChanges => ({
	body: changes.filter(({path}) => !path.startsWith(labelPathPrefix)).map(({path, to}) => ({path: path.split('.'), value: to})),
	labels: Object.fromEntries(changes.filter(({path}) => path.startsWith(labelPathPrefix)).map(({path, to}) => [path.slice(labelPathPrefix.length), typeof to === 'string' ? to : JSON.stringify(to)])),
});
