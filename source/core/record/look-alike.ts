import {Buffer} from 'node:buffer';

const formatSignatures: ReadonlyArray<readonly [readonly number[], string]> = [
	[[0x1F, 0x8B], 'It looks like gzip, but its first bytes are corrupted or the rest is missing.'],
	[[0x78, 0x01], 'It looks like zlib; Helm only supports gzip.'],
	[[0x78, 0x9C], 'It looks like zlib; Helm only supports gzip.'],
	[[0x78, 0xDA], 'It looks like zlib; Helm only supports gzip.'],
	[[0x28, 0xB5, 0x2F, 0xFD], 'It looks like Zstandard; Helm only supports gzip.'],
	[[0xFD, 0x37, 0x7A, 0x58, 0x5A], 'It looks like xz; Helm only supports gzip.'],
	[[0x42, 0x5A, 0x68], 'It looks like bzip2; Helm only supports gzip.'],
	[[0x50, 0x4B, 0x03, 0x04], 'It looks like a zip archive; Helm only supports gzip.'],
	[[0xEF, 0xBB, 0xBF], 'It begins with a byte order mark, which Helm does not skip.'],
];

const startsWithBytes = (bytes: Uint8Array, prefix: readonly number[]): boolean => prefix.every((byte, index) => bytes[index] === byte);

/** A Tiller body is a protobuf message whose first field is the release's name. */
const isTillerBody = (bytes: Uint8Array): boolean => {
	const size = bytes[1] ?? 0;
	const name = Buffer.from(bytes.subarray(2, 2 + size)).toString('latin1');
	return bytes[0] === 0x0A && size > 0 && /^[0-9a-z]+(?:[\-.][0-9a-z]+)*$/v.test(name) && name.length === size;
};

/** Helm treats data as gzip only if something follows the three magic bytes (`decodeRelease` in Helm 3 and 4). */
const isGzip = (bytes: Uint8Array): boolean => bytes.length > 3 && startsWithBytes(bytes, [0x1F, 0x8B, 0x08]);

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
	return /^(?:H4sI|SDRzS)/v.test(start) ? 'It looks like base64-encoded gzip, so it probably has an extra base64 layer.' : null;
};

/**
 * Returns the likely cause of a base64 error, or null. `isOuter` selects the layer that the API adds to Secret data.
 */
export const diagnoseInvalidBase64 = (bytes: Uint8Array, offset: number, isOuter: boolean): string | null => {
	if (startsWithBytes(bytes, [0x1F, 0x8B])) {
		return isOuter
			? 'It is raw gzip with no base64 encoding.'
			: 'It is raw gzip, so one base64 layer is missing. A Secret\'s payload is encoded twice: by Helm and by the Kubernetes API.';
	}

	if (bytes[0] === 0x7B) {
		return 'It is raw JSON with no base64 encoding.';
	}

	const byte = bytes[offset];
	if (byte === 0x2D || byte === 0x5F) {
		return 'It uses the URL-safe alphabet (- and _); Helm only accepts + and /.';
	}

	if (byte === 0x20 || byte === 0x09) {
		return 'It contains spaces or tabs, often added when copying from a terminal; Helm only ignores line breaks.';
	}

	return byte === 0x22 || byte === 0x27 ? 'It contains quotes.' : null;
};

/** Formats a byte as a quoted character if it is printable, otherwise in hexadecimal. */
export const describeByte = (byte: number): string => byte > 0x20 && byte < 0x7F ? `'${String.fromCodePoint(byte)}'` : `0x${byte.toString(16).padStart(2, '0')}`;
