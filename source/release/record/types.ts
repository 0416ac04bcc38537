import type {Release} from '../../helm/types.ts';
import type {RecordKind, StorageDriver} from '../../kubernetes/object-metadata.ts';

/** The encoding layers of a stored release record, outermost first. */
export type EncodingLayer = 'object' | 'outer-base64' | 'base64' | 'gzip' | 'json' | 'release';

export type DecodeErrorCode =
	| 'bad-object' // The document names a record but is not valid YAML or JSON
	| 'no-payload' // The `release` key is missing
	| 'empty-payload'
	| 'bad-base64'
	| 'truncated-base64'
	| 'bad-gzip-header'
	| 'bad-deflate'
	| 'truncated-gzip'
	| 'bad-checksum'
	| 'bad-length'
	| 'trailing-bytes'
	| 'too-big' // Decompresses to more than the limit
	| 'bad-json'
	| 'too-deep' // Too deeply nested to display; Helm accepts 10,000 levels
	| 'not-a-release'
	| 'no-info'
	| 'helm2' // Only reported when a caller needs the body of a Tiller record
	| 'foreign-type'
	| 'foreign-name'
	| 'bad-field'; // A release field has a type that Go's decoder rejects

/** What Helm does when it encounters the record. */
export type HelmDecodeBehavior = 'skips' | 'panics' | 'refuses' | 'reads';

export type DecodeError = {
	readonly code: DecodeErrorCode;
	readonly message: string;
	readonly layer: EncodingLayer;
	/** The byte offset in the layer's input, or null if the error has no single position. */
	readonly offset: number | null;
	readonly helm: HelmDecodeBehavior;
	readonly hint: string;
};

/** The result of decoding one layer. `bytes` is the decoded size, or null if decoding failed. */
export type LayerReport = {readonly layer: EncodingLayer; readonly ok: boolean; readonly bytes: number | null};

/** All sizes are in bytes. */
export type RecordSizes = {
	/** The size of base64(gzip), which counts against the API server's limit of 1,048,576 bytes. */
	readonly payload: number | null;
	readonly json: number | null;
	/** The JSON size of the manifest, hooks, values, chart templates, chart files, chart values, schema and notes. */
	readonly parts: Readonly<Record<string, number>>;
};

/** A field that differs between a record's body, its labels and its object metadata. */
export type RecordMismatch = {
	readonly field: 'name' | 'namespace' | 'status' | 'version';
	readonly body: string | null;
	readonly label: string | null;
	/** The object's namespace, or the release name or revision parsed from the object's name. */
	readonly object: string | null;
};

/** Read from the labels and object name of a Helm 2 (Tiller) record. The protobuf body is not decoded. */
export type Helm2Metadata = {
	readonly name: string | null;
	readonly version: number | null;
	readonly status: string | null;
};

/** Everything that could be decoded from a record. */
export type DecodedRecord = {
	readonly object: {
		readonly kind: RecordKind | null;
		readonly namespace: string | null;
		readonly name: string | null;
	};
	readonly driver: StorageDriver | null;
	/**
	 * Whether Helm can decode the record. Can be true despite an error, such as missing `info` (`helm list` panics).
	 */
	readonly ok: boolean;
	readonly release: Release | null;
	readonly layers: readonly LayerReport[];
	readonly sizes: RecordSizes;
	readonly mismatches: readonly RecordMismatch[];
	readonly decodeError: DecodeError | null;
	/** Set for a Helm 2 record, which is not treated as an error. */
	readonly helm2: Helm2Metadata | null;
};
