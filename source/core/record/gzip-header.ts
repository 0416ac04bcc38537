/* eslint-disable no-bitwise -- flags and little-endian numbers */
import {crc32} from 'node:zlib';

type GzipHeaderError = {readonly reason: 'header' | 'end'; readonly offset: number; readonly detail: string};

type GzipHeaderResult = {readonly ok: true; readonly end: number} | {readonly ok: false; readonly fault: GzipHeaderError};

const gzipFixedHeaderBytes = 10;
/** Go rejects a file name or comment that is not null-terminated within this many bytes. */
const maxGzipHeaderStringBytes = 512;
const gzipHeaderFlags = {checksum: 2, extra: 4, name: 8, comment: 16};

/** Checks for the gzip magic number and the deflate method byte, as Helm does. */
export const hasGzipMagic = (bytes: Uint8Array, position = 0): boolean => bytes[position] === 0x1F && bytes[position + 1] === 0x8B && bytes[position + 2] === 0x08;

const rejectGzipHeader = (reason: GzipHeaderError['reason'], offset: number, detail: string): GzipHeaderResult => ({ok: false, fault: {reason, offset, detail}});

const skipGzipHeaderString = (bytes: Uint8Array, start: number, fieldName: string): GzipHeaderResult => {
	const window = bytes.subarray(start, start + maxGzipHeaderStringBytes);
	const length = window.indexOf(0);
	if (length !== -1) {
		return {ok: true, end: start + length + 1};
	}

	return window.length < maxGzipHeaderStringBytes ? rejectGzipHeader('end', bytes.length, `it ends inside the ${fieldName}`) : rejectGzipHeader('header', start, `the ${fieldName} is not terminated within ${maxGzipHeaderStringBytes} bytes`);
};

/**
 * Reads a gzip member header (RFC 1952) and returns the offset of the compressed data. Like Go's `compress/gzip`, it
 * rejects methods other than deflate, an unterminated name or comment and a wrong header checksum, and ignores reserved
 * flags.
 */
export const readGzipHeader = (bytes: Uint8Array, start: number): GzipHeaderResult => {
	if (bytes.length - start < gzipFixedHeaderBytes) {
		return rejectGzipHeader('end', bytes.length, 'it ends inside the header');
	}

	if (!hasGzipMagic(bytes, start)) {
		return rejectGzipHeader('header', start, 'it does not begin with 1f 8b 08');
	}

	const flag = bytes[start + 3]!;
	let position = start + gzipFixedHeaderBytes;
	if ((flag & gzipHeaderFlags.extra) !== 0) {
		position += 2 + ((bytes[position] ?? 0) | ((bytes[position + 1] ?? 0) << 8));
		if (position > bytes.length) {
			return rejectGzipHeader('end', bytes.length, 'it ends inside the extra field');
		}
	}

	for (const [mask, fieldName] of [[gzipHeaderFlags.name, 'file name'], [gzipHeaderFlags.comment, 'comment']] as const) {
		if ((flag & mask) === 0) {
			continue;
		}

		const text = skipGzipHeaderString(bytes, position, fieldName);
		if (!text.ok) {
			return text;
		}

		position = text.end;
	}

	if ((flag & gzipHeaderFlags.checksum) !== 0) {
		if (position + 2 > bytes.length) {
			return rejectGzipHeader('end', bytes.length, 'it ends inside the header checksum');
		}

		const storedChecksum = bytes[position]! | (bytes[position + 1]! << 8);
		if (storedChecksum !== (crc32(bytes.subarray(start, position)) & 0xFF_FF)) {
			return rejectGzipHeader('header', position, 'the header checksum does not match');
		}

		position += 2;
	}

	return {ok: true, end: position};
};
