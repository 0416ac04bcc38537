import {parseRecordName, parseTillerName} from '../object/record-name.ts';
import type {StoredObject} from '../object/stored-object.ts';
import type {RecordMismatch, Release} from './types.ts';

type RecordFieldValues = Omit<RecordMismatch, 'field'>;

const hasConflictingValues = ({body, label, object}: RecordFieldValues): boolean => new Set([body, label, object].filter(value => value !== null)).size > 1;

const stringifyOptionalNumber = (value: number | null | undefined): string | null => value === undefined || value === null ? null : String(value);

/**
 * Compares a record's name, namespace, status and version across its body, labels and object metadata. Missing values
 * are ignored.
 * Values are compared as strings because label selectors are: `007` does not match revision 7. Helm takes the version
 * from the body. It uses the status label to find the deployed record, and the body's status everywhere else.
 */
export const findRecordMismatches = (object: StoredObject, release: Release | null): readonly RecordMismatch[] => {
	const {labels} = object;
	const isTiller = labels['OWNER'] === 'TILLER';
	const parsed = isTiller ? parseTillerName(object.name) : parseRecordName(object.name);
	const label = (key: string): string | null => labels[isTiller ? key.toUpperCase() : key] ?? null;
	const fields: readonly RecordMismatch[] = [
		{field: 'name', body: release?.name ?? null, label: label('name'), object: parsed?.release ?? null},
		// Tiller stores records in its own namespace; only the body has the release's namespace.
		{field: 'namespace', body: release?.namespace ?? null, label: null, object: isTiller ? null : object.namespace},
		{field: 'status', body: release?.status ?? null, label: label('status'), object: null},
		{field: 'version', body: stringifyOptionalNumber(release?.version), label: label('version'), object: stringifyOptionalNumber(parsed?.revision)},
	];
	return fields.filter(hasConflictingValues);
};
