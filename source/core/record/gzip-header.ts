/* eslint-disable no-bitwise -- flags and little-endian numbers */
import {crc32} from 'node:zlib';

type GzipHeaderFault = {readonly reason: 'header' | 'end'; readonly offset: number; readonly detail: string};

type GzipHeaderResult = {readonly ok: true; readonly end: number} | {readonly ok: false; readonly fault: GzipHeaderFault};

const fixedSize = 10;
/** Go rejects a file name or comment that is not null-terminated within this many bytes. */
const longestText = 512;
const flags = {checksum: 2, extra: 4, name: 8, comment: 16};

/** Checks for the gzip magic number and the deflate method byte, as Helm does. */
export const hasGzipMagic = (bytes: Uint8Array, position = 0): boolean => bytes[position] === 0x1F && bytes[position + 1] === 0x8B && bytes[position + 2] === 0x08;

const refuse = (reason: GzipHeaderFault['reason'], offset: number, detail: string): GzipHeaderResult => ({ok: false, fault: {reason, offset, detail}});

const skipText = (bytes: Uint8Array, start: number, what: string): GzipHeaderResult => {
	const window = bytes.subarray(start, start + longestText);
	const length = window.indexOf(0);
	if (length !== -1) {
		return {ok: true, end: start + length + 1};
	}

	return window.length < longestText ? refuse('end', bytes.length, `it ends inside the ${what}`) : refuse('header', start, `the ${what} is not terminated within ${longestText} bytes`);
};

/**
 * Reads a gzip member header (RFC 1952) and returns the offset of the compressed data. Like Go's `compress/gzip`, it
 * rejects methods other than deflate, an unterminated name or comment and a wrong header checksum, and ignores reserved
 * flags.
 */
export const readGzipHeader = (bytes: Uint8Array, start: number): GzipHeaderResult => {
	if (bytes.length - start < fixedSize) {
		return refuse('end', bytes.length, 'it ends inside the header');
	}

	if (!hasGzipMagic(bytes, start)) {
		return refuse('header', start, 'it does not begin with 1f 8b 08');
	}

	const flag = bytes[start + 3]!;
	let position = start + fixedSize;
	if ((flag & flags.extra) !== 0) {
		position += 2 + ((bytes[position] ?? 0) | ((bytes[position + 1] ?? 0) << 8));
		if (position > bytes.length) {
			return refuse('end', bytes.length, 'it ends inside the extra field');
		}
	}

	for (const [mask, what] of [[flags.name, 'file name'], [flags.comment, 'comment']] as const) {
		if ((flag & mask) === 0) {
			continue;
		}

		const text = skipText(bytes, position, what);
		if (!text.ok) {
			return text;
		}

		position = text.end;
	}

	if ((flag & flags.checksum) !== 0) {
		if (position + 2 > bytes.length) {
			return refuse('end', bytes.length, 'it ends inside the header checksum');
		}

		const stored = bytes[position]! | (bytes[position + 1]! << 8);
		if (stored !== (crc32(bytes.subarray(start, position)) & 0xFF_FF)) {
			return refuse('header', position, 'the header checksum does not match');
		}

		position += 2;
	}

	return {ok: true, end: position};
};
