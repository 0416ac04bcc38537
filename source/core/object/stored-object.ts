export type StorageDriver = 'secret' | 'configmap' | 'sql';

/** One entry of `metadata.managedFields`, without its field set. */
export type FieldManagerEntry = {
	readonly manager: string;
	readonly operation: string;
	readonly subresource: string | null;
	/** RFC 3339. Null for the `scale` subresource and for migrated objects (verified on Kubernetes 1.37.2). */
	readonly time: string | null;
};

/**
 * The metadata of the Secret or ConfigMap that stores a release record. Its labels may disagree with the record body.
 */
export type StoredObject = {
	readonly driver: StorageDriver;
	readonly kind: 'Secret' | 'ConfigMap';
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
export const getRecordCacheKey = (object: StoredObject): string => object.uid === null
	? `${object.origin ?? ''}#${object.kind}/${object.namespace ?? ''}/${object.name}`
	: `${object.uid}@${object.resourceVersion ?? ''}`;
