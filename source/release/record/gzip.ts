/* eslint-disable no-bitwise -- flags and little-endian numbers */
/**
 * Decompresses gzip as Go's `compress/gzip` does for Helm: every member is verified, and nothing may follow the last.
 *
 * Inflation uses node:zlib because fflate accepts deflate data that Helm rejects (a stored block whose two length
 * fields disagree) and does not report where a stream ends, which is needed to find the checksum and trailing bytes.
 */
import {Buffer, constants} from 'node:buffer';
import {crc32, inflateRawSync, type InflateRaw} from 'node:zlib';
import type {DecodeErrorCode} from './types.ts';

/** The offset at which reading continues, or an error. */
type GzipHeaderResult = number | GunzipError;

const gzipFixedHeaderBytes = 10;
/** Go rejects a file name or comment that is not null-terminated within this many bytes. */
const maxGzipHeaderStringBytes = 512;
const gzipHeaderFlags = {checksum: 2, extra: 4, name: 8, comment: 16};

/** Checks for the gzip magic number and the deflate method byte, as Helm does. */
export const hasGzipMagic = (bytes: Uint8Array, position = 0): boolean =>
	bytes[position] === 0x1f && bytes[position + 1] === 0x8b && bytes[position + 2] === 0x08;

const skipGzipHeaderString = (bytes: Uint8Array, start: number, fieldName: string): GzipHeaderResult => {
	const window = bytes.subarray(start, start + maxGzipHeaderStringBytes);
	const length = window.indexOf(0);
	if (length !== -1) {
		return start + length + 1;
	}

	return window.length < maxGzipHeaderStringBytes
		? {code: 'truncated-gzip', offset: bytes.length, detail: `it ends inside the ${fieldName}`}
		: {
				code: 'bad-gzip-header',
				offset: start,
				detail: `the ${fieldName} is not terminated within ${maxGzipHeaderStringBytes} bytes`,
			};
};

/**
 * Reads a gzip member header (RFC 1952) and returns the offset of the compressed data. Like Go's `compress/gzip`, it
 * rejects methods other than deflate, an unterminated name or comment and a wrong header checksum, and ignores reserved
 * flags.
 */
const readGzipHeader = (bytes: Uint8Array, start: number): GzipHeaderResult => {
	if (bytes.length - start < gzipFixedHeaderBytes) {
		return {code: 'truncated-gzip', offset: bytes.length, detail: 'it ends inside the header'};
	}

	if (!hasGzipMagic(bytes, start)) {
		return {code: 'bad-gzip-header', offset: start, detail: 'it does not begin with 1f 8b 08'};
	}

	const flag = bytes[start + 3]!;
	let position = start + gzipFixedHeaderBytes;
	if ((flag & gzipHeaderFlags.extra) !== 0) {
		position += 2 + ((bytes[position] ?? 0) | ((bytes[position + 1] ?? 0) << 8));
		if (position > bytes.length) {
			return {code: 'truncated-gzip', offset: bytes.length, detail: 'it ends inside the extra field'};
		}
	}

	for (const [mask, fieldName] of [
		[gzipHeaderFlags.name, 'file name'],
		[gzipHeaderFlags.comment, 'comment'],
	] as const) {
		if ((flag & mask) === 0) {
			continue;
		}

		const text = skipGzipHeaderString(bytes, position, fieldName);
		if (typeof text !== 'number') {
			return text;
		}

		position = text;
	}

	if ((flag & gzipHeaderFlags.checksum) !== 0) {
		if (position + 2 > bytes.length) {
			return {code: 'truncated-gzip', offset: bytes.length, detail: 'it ends inside the header checksum'};
		}

		const storedChecksum = bytes[position]! | (bytes[position + 1]! << 8);
		if (storedChecksum !== (crc32(bytes.subarray(start, position)) & 0xff_ff)) {
			return {code: 'bad-gzip-header', offset: position, detail: 'the header checksum does not match'};
		}

		position += 2;
	}

	return position;
};

type GunzipError = {
	readonly code: DecodeErrorCode;
	/** Null inside deflate data, where zlib reports no position. */
	readonly offset: number | null;
	readonly detail: string | null;
};

type GunzipResult = {readonly ok: true; readonly bytes: Uint8Array} | {readonly ok: false; readonly error: GunzipError};

type GzipMember = {readonly bytes: Uint8Array; readonly end: number};

const gzipTrailerBytes = 8;
const outputTooLargeError: GunzipError = {code: 'too-big', offset: null, detail: null};

const inflateGzipMember = (
	input: Buffer,
	start: number,
	maxBytes: number,
	isFirst: boolean,
): GzipMember | GunzipError => {
	try {
		// The trailer states the size, so the output usually fits one chunk and is not copied. Small chunks after the
		// first member keep a stream of many tiny members cheap.
		const statedSize = Math.min(input.readUInt32LE(input.length - 4), input.length * 128, maxBytes);
		const options = {
			info: true,
			chunkSize: 256 + (isFirst ? statedSize : 0),
			maxOutputLength: Math.min(maxBytes + 1, constants.MAX_LENGTH),
		};
		// Node's type definitions do not model the result of `info: true`.
		const {buffer, engine} = inflateRawSync(input.subarray(start), options) as unknown as {
			buffer: Buffer;
			engine: InflateRaw;
		};
		return buffer.length > maxBytes ? outputTooLargeError : {bytes: buffer, end: start + engine.bytesWritten};
	} catch (error) {
		const {code, message} = error as NodeJS.ErrnoException;
		if (code === 'ERR_BUFFER_TOO_LARGE') {
			return outputTooLargeError;
		}

		return code === 'Z_BUF_ERROR'
			? {code: 'truncated-gzip', offset: input.length, detail: 'it ends inside the compressed data'}
			: {code: 'bad-deflate', offset: null, detail: message};
	}
};

const readGzipMember = (input: Buffer, start: number, maxBytes: number): GzipMember | GunzipError => {
	const header = readGzipHeader(input, start);
	if (typeof header !== 'number') {
		return header;
	}

	const inflated = inflateGzipMember(input, header, maxBytes, start === 0);
	if ('code' in inflated) {
		return inflated;
	}

	const {bytes, end} = inflated;
	if (end + gzipTrailerBytes > input.length) {
		return {code: 'truncated-gzip', offset: input.length, detail: 'it ends before the checksum and the length'};
	}

	if (input.readUInt32LE(end) !== crc32(bytes)) {
		return {code: 'bad-checksum', offset: end, detail: null};
	}

	return input.readUInt32LE(end + 4) === bytes.length
		? {bytes, end: end + gzipTrailerBytes}
		: {code: 'bad-length', offset: end + 4, detail: null};
};

/** Decompresses and joins all members, and stops as soon as the output exceeds `maxBytes`. */
export const gunzip = (bytes: Uint8Array, maxBytes: number): GunzipResult => {
	const input = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
	const members: Uint8Array[] = [];
	let remaining = maxBytes;
	let position = 0;
	do {
		const member = readGzipMember(input, position, remaining);
		if ('code' in member) {
			return {ok: false, error: member};
		}

		members.push(member.bytes);
		remaining -= member.bytes.length;
		position = member.end;
	} while (hasGzipMagic(input, position));

	return position < input.length
		? {ok: false, error: {code: 'trailing-bytes', offset: position, detail: `${input.length - position} bytes`}}
		: {ok: true, bytes: members.length === 1 ? members[0]! : Buffer.concat(members)};
};
