import type {StoredObject} from '../../core/object/stored-object.ts';

/** The `fieldsV1` set that the API server records for a release record's field manager. */
const buildRecordFieldsV1 = (object: StoredObject): unknown => ({
	'f:data': {'.': {}, 'f:release': {}},
	'f:metadata': {'f:labels': {'.': {}, ...Object.fromEntries(Object.keys(object.labels).map(label => [`f:${label}`, {}]))}},
	...(object.kind === 'Secret' && {'f:type': {}}),
});

/** Serializes a release record as the API server does, on one line of JSON. Backups store this text. */
export const serializeStoredRecord = (object: StoredObject, payload: string): string => JSON.stringify({
	kind: object.kind,
	apiVersion: 'v1',
	metadata: {
		name: object.name,
		namespace: object.namespace,
		uid: object.uid,
		resourceVersion: object.resourceVersion,
		creationTimestamp: object.createdAt,
		labels: object.labels,
		managedFields: object.writers.map(({manager, operation, time}) => ({
			manager,
			operation,
			apiVersion: 'v1',
			time,
			fieldsType: 'FieldsV1',
			fieldsV1: buildRecordFieldsV1(object),
		})),
	},
	data: {release: payload},
	...(object.kind === 'Secret' && {type: object.type}),
});
