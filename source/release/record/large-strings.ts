/**
 * Reads the strings that make up most of a record: chart files and the manifest. The revisions of a release repeat
 * nearly all of them, and comparing bytes is far cheaper than decoding them again.
 */
import {Buffer} from 'node:buffer';
import {LRUCache} from 'lru-cache';
import {jsonBytes, type JsonCursor} from '../../shared/go-json/reader.ts';
import {parseJson} from '../../shared/json.ts';
import {decodePlainBase64} from './base64.ts';

const minCachedBytes = 8 * 1024;
const cacheBytes = 8 * 1024 * 1024;

/** Large inputs rarely have the same length, so it serves as their key. */
const memoizeByContent = <T>(decode: (bytes: Buffer) => T): ((bytes: Buffer) => T) => {
	const cache = new LRUCache<number, {readonly bytes: Buffer; readonly result: T}>({maxSize: cacheBytes});
	return bytes => {
		const cached = cache.get(bytes.length);
		if (cached?.bytes.equals(bytes) === true) {
			return cached.result;
		}

		const result = decode(bytes);
		if (bytes.length >= minCachedBytes) {
			cache.set(bytes.length, {bytes: Buffer.from(bytes), result}, {size: bytes.length});
		}

		return result;
	};
};

export const toBuffer = ({buffer, byteOffset, length}: Uint8Array): Buffer => Buffer.from(buffer, byteOffset, length);

const isPlainBase64 = memoizeByContent(bytes => decodePlainBase64(bytes.toString('latin1')) !== null);

/** Skips a base64 string without escapes. Otherwise returns false without advancing. */
export const skipPlainBase64 = (cursor: JsonCursor): boolean => {
	const bytes = toBuffer(cursor.bytes);
	const end = bytes.indexOf(jsonBytes.quote, cursor.position + 1);
	const isPlain = end !== -1 && isPlainBase64(bytes.subarray(cursor.position + 1, end));
	cursor.position = isPlain ? end + 1 : cursor.position;
	return isPlain;
};

/** `JSON.parse` accepts the same strings as Go, so it validates and decodes in one pass. */
const parseStringContent = memoizeByContent(bytes => parseJson(`"${bytes.toString()}"`));

/** Returns -1 if the string is not terminated. */
const findClosingQuote = (bytes: Buffer, start: number): number => {
	let end = start;
	let backslashes: number;
	do {
		end = bytes.indexOf(jsonBytes.quote, end + 1);
		backslashes = 0;
		while (bytes[end - backslashes - 1] === jsonBytes.backslash) {
			backslashes++;
		}
	} while (backslashes % 2 === 1);

	return end;
};

/** How Helm starts each document, as written in JSON. Cutting before it never splits an escape or a character. */
const documentStart = String.raw`---\n# Source: `;

/**
 * Decodes a manifest in chunks that end at YAML document markers. Returns null without advancing if the string is
 * invalid.
 */
export const readManifestChunks = (cursor: JsonCursor): readonly string[] | null => {
	const bytes = toBuffer(cursor.bytes);
	const closingQuote = findClosingQuote(bytes, cursor.position);
	if (closingQuote === -1) {
		return null;
	}

	const chunks: string[] = [];
	for (let rest = bytes.subarray(cursor.position + 1, closingQuote); rest.length > 0;) {
		const next = rest.indexOf(documentStart, 1);
		const length = next === -1 ? rest.length : next;
		const text = parseStringContent(rest.subarray(0, length));
		if (typeof text !== 'string') {
			return null;
		}

		chunks.push(text);
		rest = rest.subarray(length);
	}

	cursor.position = closingQuote + 1;
	// A marker counts only at the start of a line.
	return chunks.slice(0, -1).every(chunk => chunk.endsWith('\n')) ? chunks : [chunks.join('')];
};
