import {Buffer, isUtf8} from 'node:buffer';

/** Tabs, line breaks, form feeds and ESC occur in text files; other control characters do not. */
const isBinaryControlByte = (byte: number): boolean => byte < 0x20 && (byte < 0x09 || byte > 0x0D) && byte !== 0x1B;

const decodeUtf16LittleEndian = (bytes: Uint8Array): string => Buffer.from(bytes).toString('utf16le');

const decodeUtf16BigEndian = (bytes: Uint8Array): string => Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2))).swap16().toString('utf16le');

/** Detects UTF-16 by its byte order mark or by two leading ASCII characters. Returns null for other encodings. */
const tryDecodeUtf16 = (bytes: Uint8Array): string | null => {
	const [first, second, third, fourth] = bytes;
	if (first === 0xFF && second === 0xFE) {
		return decodeUtf16LittleEndian(bytes.subarray(2));
	}

	if (first === 0xFE && second === 0xFF) {
		return decodeUtf16BigEndian(bytes.subarray(2));
	}

	if (first !== 0 && second === 0 && third !== 0 && fourth === 0) {
		return decodeUtf16LittleEndian(bytes);
	}

	return first === 0 && second !== 0 && third === 0 && fourth !== 0 ? decodeUtf16BigEndian(bytes) : null;
};

/** Logs pick up stray NULs, and runs of them when they are truncated in place. Binary formats have them throughout. */
const isBinary = (bytes: Uint8Array): boolean => {
	if (!bytes.includes(0)) {
		return !isUtf8(bytes) && bytes.some(isBinaryControlByte);
	}

	const sample = bytes.subarray(0, 65_536);
	const controlByteCount = sample.filter((byte, index) => isBinaryControlByte(byte) && (byte !== 0 || sample[index - 1] !== 0)).length;
	return controlByteCount * 40 > sample.filter(byte => byte !== 0).length;
};

/**
 * Decodes a file as text, or returns null if it is binary. UTF-16 is supported because `>` writes it in Windows
 * PowerShell. Invalid UTF-8 bytes are tolerated in a file that is otherwise text.
 */
export const decodeTextFile = (bytes: Uint8Array): string | null => {
	const utf16Text = tryDecodeUtf16(bytes);
	if (utf16Text !== null) {
		return utf16Text.includes('\0') ? null : utf16Text;
	}

	return isBinary(bytes) ? null : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString().replaceAll('\0', '').replace(/^\u{FEFF}/v, '');
};
