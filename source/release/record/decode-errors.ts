import {Buffer} from 'node:buffer';
import type {DecodeError, DecodeErrorCode, EncodingLayer, HelmDecodeBehavior} from './types.ts';

type DecodeErrorTemplate = {
	readonly layer: EncodingLayer;
	/** Defaults to `skips`. */
	readonly helm?: HelmDecodeBehavior;
	/** A sentence without a final period, so that a detail can follow after a colon. */
	readonly what: string;
	/** Defaults to `undecodableRecordHint`. */
	readonly hint?: string;
};

/** Helm silently skips an undecodable record when it lists releases or revisions (verified on 3.22.0 and 4.3.1). */
const undecodableRecordHint =
	'`helm list`, `history` and `upgrade` ignore this revision; ' +
	'`helm get --revision` and `status --revision` fail (Helm 3 panics). ' +
	'Restore the record from a backup, or back it up and delete it to free its revision number.';

const missingPayloadHint =
	'If this came from a metadata list or a filtered export, fetch the full object: ' +
	'`kubectl get secret NAME -o yaml`. If the payload is also missing in the cluster, restore the record from ' +
	'a backup.';

const decodeErrorTemplates: Readonly<Record<DecodeErrorCode, DecodeErrorTemplate>> = {
	'bad-object': {
		layer: 'object',
		what: 'The document that contains the record is not valid YAML or JSON',
		hint:
			'Export the object again: `kubectl get secret NAME -o yaml`. ' +
			'Text copied from a terminal or chat is often truncated or loses its indentation.',
	},
	'no-payload': {
		layer: 'object',
		what: 'The object has no `release` key, so there is nothing to decode',
		hint: missingPayloadHint,
	},
	'empty-payload': {layer: 'object', what: 'The `release` key is empty', hint: missingPayloadHint},
	'bad-base64': {layer: 'base64', what: 'The payload is not standard base64'},
	'truncated-base64': {layer: 'base64', what: 'The base64 data is truncated in the middle of a four-character group'},
	'bad-gzip-header': {layer: 'gzip', what: 'The gzip header is damaged'},
	'bad-deflate': {layer: 'gzip', what: 'The gzip data cannot be decompressed'},
	'truncated-gzip': {layer: 'gzip', what: 'The gzip data is truncated'},
	'bad-checksum': {layer: 'gzip', what: 'The gzip checksum does not match, so the data is corrupted'},
	'bad-length': {layer: 'gzip', what: 'The decompressed size does not match the size in the gzip trailer'},
	'trailing-bytes': {layer: 'gzip', what: 'The gzip data is followed by extra bytes, which Helm rejects'},
	'too-big': {
		layer: 'gzip',
		helm: 'reads',
		what: 'The decompressed payload exceeds the size limit',
		hint: 'Helm has no such limit and decompresses the whole record. If you trust it, raise the limit with `--max-decoded`.',
	},
	'bad-json': {layer: 'json', what: 'The decoded payload is not valid JSON'},
	'too-deep': {
		layer: 'json',
		helm: 'reads',
		what: 'The JSON is nested too deeply to display in full',
		hint: 'Helm can decode it. Values and hooks below that depth are omitted here; the record itself is unchanged.',
	},
	'not-a-release': {layer: 'release', what: 'The payload is valid JSON but not a release object'},
	'no-info': {
		layer: 'release',
		helm: 'panics',
		what: 'The release has no `info` field and therefore no status',
		hint:
			'This record makes `helm history` panic, and `helm list` for the whole namespace. ' +
			'Back it up and delete it, or restore it from a backup.',
	},
	'bad-field': {layer: 'release', what: 'A release field has a value that Helm cannot decode'},
	'foreign-type': {
		layer: 'object',
		helm: 'reads',
		what: 'The Secret type is not `helm.sh/release.v1`, the only type Helm writes',
		hint: 'Helm selects records by label and ignores the type. Find out what created this Secret before you change the release.',
	},
	'foreign-name': {
		layer: 'object',
		helm: 'reads',
		what: 'The object name does not match `sh.helm.release.v1.RELEASE.vREVISION`, the only format Helm writes',
		hint: 'Helm lists records by label but fetches a single revision by name, so it lists this record but cannot fetch it by revision.',
	},
	helm2: {
		layer: 'release',
		what: 'This is a Helm 2 (Tiller) record, whose body format is not supported',
		hint: 'Helm 3 and Helm 4 ignore it. Its name, revision and status come from its labels.',
	},
};

export const decodeErrorCodes = Object.keys(decodeErrorTemplates) as readonly DecodeErrorCode[];

type DecodeErrorOverrides = {
	readonly offset?: number | null;
	/** Appended to the default message after a colon. */
	readonly detail?: string;
	/** The likely cause, placed before the hint. */
	readonly lead?: string | null;
	readonly layer?: EncodingLayer;
	readonly helm?: HelmDecodeBehavior;
	/** Replaces the default hint. */
	readonly hint?: string;
};

export const createDecodeError = (code: DecodeErrorCode, overrides: DecodeErrorOverrides = {}): DecodeError => {
	const template = decodeErrorTemplates[code];
	const hint = overrides.hint ?? template.hint ?? undecodableRecordHint;
	return {
		code,
		message: overrides.detail === undefined ? `${template.what}.` : `${template.what}: ${overrides.detail}.`,
		layer: overrides.layer ?? template.layer,
		offset: overrides.offset ?? null,
		helm: overrides.helm ?? template.helm ?? 'skips',
		hint: overrides.lead === undefined || overrides.lead === null ? hint : `${overrides.lead} ${hint}`,
	};
};

const formatSignatures: ReadonlyArray<readonly [readonly number[], string]> = [
	[[0x1f, 0x8b], 'It looks like gzip, but its first bytes are corrupted or the rest is missing.'],
	[[0x78, 0x01], 'It looks like zlib; Helm only supports gzip.'],
	[[0x78, 0x9c], 'It looks like zlib; Helm only supports gzip.'],
	[[0x78, 0xda], 'It looks like zlib; Helm only supports gzip.'],
	[[0x28, 0xb5, 0x2f, 0xfd], 'It looks like Zstandard; Helm only supports gzip.'],
	[[0xfd, 0x37, 0x7a, 0x58, 0x5a], 'It looks like xz; Helm only supports gzip.'],
	[[0x42, 0x5a, 0x68], 'It looks like bzip2; Helm only supports gzip.'],
	[[0x50, 0x4b, 0x03, 0x04], 'It looks like a zip archive; Helm only supports gzip.'],
	[[0xef, 0xbb, 0xbf], 'It begins with a byte order mark, which Helm does not skip.'],
];

const startsWithBytes = (bytes: Uint8Array, prefix: readonly number[]): boolean =>
	prefix.every((byte, index) => bytes[index] === byte);

/** A Tiller body is a protobuf message whose first field is the release's name. */
const isTillerBody = (bytes: Uint8Array): boolean => {
	const size = bytes[1] ?? 0;
	const name = Buffer.from(bytes.subarray(2, 2 + size)).toString('latin1');
	return bytes[0] === 0x0a && size > 0 && /^[0-9a-z]+(?:[-.][0-9a-z]+)*$/u.test(name) && name.length === size;
};

/** Helm treats data as gzip only if something follows the three magic bytes (`decodeRelease` in Helm 3 and 4). */
const isGzip = (bytes: Uint8Array): boolean => bytes.length > 3 && startsWithBytes(bytes, [0x1f, 0x8b, 0x08]);

/** Identifies data found where JSON was expected. Returns null if the format is not recognized. */
export const diagnoseInvalidJson = (bytes: Uint8Array): string | null => {
	if (isGzip(bytes)) {
		return 'It looks like gzip, so it was probably compressed twice.';
	}

	const signature = formatSignatures.find(([prefix]) => startsWithBytes(bytes, prefix));
	if (signature !== undefined) {
		return signature[1];
	}

	if (isTillerBody(bytes)) {
		return 'It looks like a Helm 2 (Tiller) record, which Helm 3 and 4 cannot read.';
	}

	const start = Buffer.from(bytes.subarray(0, 8)).toString('latin1');
	return /^(?:H4sI|SDRzS)/u.test(start)
		? 'It looks like base64-encoded gzip, so it probably has an extra base64 layer.'
		: null;
};

/**
 * Returns the likely cause of a base64 error, or null. `isOuter` selects the layer that the API adds to Secret data.
 */
export const diagnoseInvalidBase64 = (bytes: Uint8Array, offset: number, isOuter: boolean): string | null => {
	if (startsWithBytes(bytes, [0x1f, 0x8b])) {
		return isOuter
			? 'It is raw gzip with no base64 encoding.'
			: "It is raw gzip, so one base64 layer is missing. A Secret's payload is encoded twice: by Helm and by the Kubernetes API.";
	}

	if (bytes[0] === 0x7b) {
		return 'It is raw JSON with no base64 encoding.';
	}

	const byte = bytes[offset];
	if (byte === 0x2d || byte === 0x5f) {
		return 'It uses the URL-safe alphabet (- and _); Helm only accepts + and /.';
	}

	if (byte === 0x20 || byte === 0x09) {
		return 'It contains spaces or tabs, often added when copying from a terminal; Helm only ignores line breaks.';
	}

	return byte === 0x22 || byte === 0x27 ? 'It contains quotes.' : null;
};

/** Formats a byte as a quoted character if it is printable, otherwise in hexadecimal. */
export const describeByte = (byte: number): string =>
	byte > 0x20 && byte < 0x7f ? `'${String.fromCodePoint(byte)}'` : `0x${byte.toString(16).padStart(2, '0')}`;
