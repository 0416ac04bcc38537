import {
	getNonEmptyStringField,
	getObjectField,
	getStringField,
	getStringMapField,
	isApiObject,
	type ApiObject,
} from '../shared/json.ts';
import {getObjectList} from './object-fields.ts';

/**
 * Returns a negative number if the first resourceVersion is older, a positive number if it is newer, and null if they
 * are not comparable.
 * They are decimal integers that can exceed a JavaScript number. Kubernetes 1.35 made ordering them official, and older
 * servers number them the same way.
 */
export const compareResourceVersions = (left: string | null, right: string | null): number | null => {
	if (left === null || right === null || !/^\d+$/u.test(left) || !/^\d+$/u.test(right)) {
		return null;
	}

	const difference = BigInt(left) - BigInt(right);
	return difference < 0n ? -1 : difference > 0n ? 1 : 0;
};

export type StorageDriver = 'secret' | 'configmap' | 'sql';

export const recordKindsByDriver = {secret: 'Secret', configmap: 'ConfigMap', sql: 'SQLRow'} as const;
const driversByRecordKind = {Secret: 'secret', ConfigMap: 'configmap', SQLRow: 'sql'} as const;

export type RecordKind = keyof typeof driversByRecordKind;

export const isRecordKind = (kind: string | null): kind is RecordKind => Object.hasOwn(driversByRecordKind, kind ?? '');

/** One entry of `metadata.managedFields`, without its field set. */
export type FieldManagerEntry = {
	readonly manager: string;
	readonly operation: string;
	readonly subresource: string | null;
	/** RFC 3339. Null for the `scale` subresource and for migrated objects (verified on Kubernetes 1.37.2). */
	readonly time: string | null;
};

/**
 * The metadata of the Secret, ConfigMap or SQL row that stores a release record. Its labels may disagree with the body.
 */
export type StoredObject = {
	readonly driver: StorageDriver;
	readonly kind: RecordKind;
	readonly namespace: string | null;
	readonly name: string;
	/** Null in files without server metadata, where `origin` identifies the object instead. */
	readonly uid: string | null;
	readonly resourceVersion: string | null;
	/** The Secret type. Null for ConfigMaps and metadata-only responses. */
	readonly type: string | null;
	readonly labels: Readonly<Record<string, string>>;
	/** Set for a payload that came without its Secret: the real labels are unknown, and `labels` repeats the body. */
	readonly hasInferredLabels?: true;
	readonly annotations: Readonly<Record<string, string>>;
	/** The `creationTimestamp`: RFC 3339 with one-second resolution, from the server's clock. */
	readonly createdAt: string | null;
	readonly writers: readonly FieldManagerEntry[];
	/** The file, document and list item it was read from. Null if it came from the API server. */
	readonly origin: string | null;
};

/** A storage object with its payload. */
export type StoredRecord = {
	readonly object: StoredObject;
	/**
	 * The `release` value as the API returns it, including a Secret's outer base64 layer. Null if the key is missing.
	 */
	readonly payload: string | null;
	/** The original object, byte for byte, for backups. */
	readonly raw: string;
};

/** Identifies one version of one object, for caching its decoded record. */
export const getRecordCacheKey = (object: StoredObject): string =>
	object.uid === null
		? `${object.origin ?? ''}#${object.kind}/${object.namespace ?? ''}/${object.name}`
		: `${object.uid}@${object.resourceVersion ?? ''}`;

export const parseFieldManagerEntries = (metadata: ApiObject): readonly FieldManagerEntry[] =>
	getObjectList(metadata, 'managedFields').map(entry => ({
		manager: getStringField(entry, 'manager') ?? '',
		operation: getStringField(entry, 'operation') ?? '',
		subresource: getNonEmptyStringField(entry, 'subresource'),
		time: getStringField(entry, 'time'),
	}));

/**
 * Reads the metadata of a Secret, a ConfigMap or their `PartialObjectMetadata`. Returns null if it has no name.
 * `kindHint` is the fallback for list items and metadata-only objects, which do not state their kind. `origin` is the
 * file and position for objects read from a file.
 */
export const parseStoredObject = (
	value: unknown,
	kindHint: RecordKind,
	origin: string | null = null,
): StoredObject | null => {
	const metadata = getObjectField(value, 'metadata');
	const name = getStringField(metadata, 'name');
	if (name === null) {
		return null;
	}

	const declaredKind = getStringField(value, 'kind');
	const kind = isRecordKind(declaredKind) ? declaredKind : kindHint;
	return {
		driver: driversByRecordKind[kind],
		kind,
		namespace: getNonEmptyStringField(metadata, 'namespace'),
		name,
		uid: getNonEmptyStringField(metadata, 'uid'),
		resourceVersion: getNonEmptyStringField(metadata, 'resourceVersion'),
		type: kind === 'ConfigMap' ? null : getNonEmptyStringField(value, 'type'),
		labels: getStringMapField(metadata, 'labels'),
		annotations: getStringMapField(metadata, 'annotations'),
		createdAt: getStringField(metadata, 'creationTimestamp'),
		writers: parseFieldManagerEntries(metadata),
		origin,
	};
};

export type LiveObjectMetadata = Pick<StoredObject, 'uid' | 'resourceVersion' | 'writers'>;

/** Returns null if the value has no `metadata`. */
export const parseLiveObjectMetadata = (value: unknown): LiveObjectMetadata | null => {
	if (!isApiObject(value) || !isApiObject(value['metadata'])) {
		return null;
	}

	const {metadata} = value;
	return {
		uid: getStringField(metadata, 'uid'),
		resourceVersion: getStringField(metadata, 'resourceVersion'),
		writers: parseFieldManagerEntries(metadata),
	};
};

/** Identifies helm-triage's writes in `managedFields` and in the release history. */
export const triageFieldManager = 'helm-triage';

/** Metadata that the API server overwrites, whatever a request contains. */
export const overwrittenMetadataKeys = ['creationTimestamp', 'generation', 'managedFields', 'selfLink'];

/** Metadata that every stored resource gets from the API server. */
export const assignedMetadataKeys = [...overwrittenMetadataKeys, 'uid', 'resourceVersion'];

/** All metadata that the API server sets itself, and rejects or ignores on create. */
export const serverMetadataKeys = [...assignedMetadataKeys, 'deletionTimestamp', 'deletionGracePeriodSeconds'];

export const describeStoredObject = ({kind, name, namespace}: StoredObject): string =>
	`${kind} ${name} in ${namespace ?? 'no namespace'}`;
