/**
 * Decodes base64 as strictly as Go's `base64.StdEncoding`, which Helm uses. Node's decoder accepts URL-safe characters,
 * invalid characters and missing padding, all of which Helm rejects.
 */
/* eslint-disable no-bitwise -- base64 decoding requires bit operations */
import {Buffer} from 'node:buffer';

/** `character` means an invalid byte and `end` means truncated input. The offset matches the one Go reports. */
type Base64Error = {readonly reason: 'character' | 'end'; readonly offset: number};

type Base64Result = {readonly ok: true; readonly bytes: Uint8Array} | {readonly ok: false; readonly error: Base64Error};

const base64Alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const invalidBase64Digit = 0xff;
const base64PaddingByte = 0x3d;

/** Maps each base64 character to its 6-bit value, and every other byte to 0xFF. */
const base64Digits: Uint8Array = (() => {
	const digits = new Uint8Array(256).fill(invalidBase64Digit);
	for (let index = 0; index < base64Alphabet.length; index++) {
		digits[base64Alphabet.codePointAt(index)!] = index;
	}

	return digits;
})();

const isLineBreak = (byte: number | undefined): boolean => byte === 0x0a || byte === 0x0d;

const skipLineBreaks = (source: Uint8Array, position: number): number => {
	while (isLineBreak(source[position])) {
		position++;
	}

	return position;
};

const rejectBase64 = (reason: Base64Error['reason'], offset: number): Base64Result => ({
	ok: false,
	error: {reason, offset},
});

/** Validates the input after the first `=` of a group that has `digits` characters. */
const validateBase64Padding = (source: Uint8Array, position: number, digits: number): Base64Error | null => {
	if (digits < 2) {
		return {reason: 'character', offset: position - 1};
	}

	if (digits === 2) {
		position = skipLineBreaks(source, position);
		if (position === source.length) {
			return {reason: 'end', offset: position};
		}

		if (source[position] !== base64PaddingByte) {
			return {reason: 'character', offset: position - 1};
		}

		position++;
	}

	position = skipLineBreaks(source, position);
	return position < source.length ? {reason: 'character', offset: position} : null;
};

/** Follows Go's decoder byte by byte. Used for input that has line breaks or is invalid. */
const decodeBase64Bytewise = (source: Uint8Array): Base64Result => {
	const bytes = new Uint8Array(Math.ceil(source.length / 4) * 3);
	let length = 0;
	let bits = 0;
	let digits = 0;
	for (let position = 0; position < source.length; position++) {
		const byte = source[position]!;
		const digit = base64Digits[byte]!;
		if (digit !== invalidBase64Digit) {
			bits = (bits << 6) | digit;
			digits++;
			if (digits === 4) {
				bytes[length++] = bits >> 16;
				bytes[length++] = bits >> 8;
				bytes[length++] = bits;
				bits = 0;
				digits = 0;
			}

			continue;
		}

		if (isLineBreak(byte)) {
			continue;
		}

		if (byte !== base64PaddingByte) {
			return rejectBase64('character', position);
		}

		const error = validateBase64Padding(source, position + 1, digits);
		if (error !== null) {
			return {ok: false, error};
		}

		bytes[length++] = bits >> (digits === 2 ? 4 : 10);
		if (digits === 3) {
			bytes[length++] = bits >> 2;
		}

		return {ok: true, bytes: bytes.subarray(0, length)};
	}

	return digits === 0 ? {ok: true, bytes: bytes.subarray(0, length)} : rejectBase64('end', source.length - digits);
};

/** Assumes valid base64 without line breaks. */
const getDecodedBase64Length = (text: string): number => {
	const paddingLength = text.endsWith('==') ? 2 : Number(text.endsWith('='));
	return (text.length / 4) * 3 - paddingLength;
};

/**
 * Returns null unless the Latin-1 text is valid base64 without line breaks. Node's decoder drops invalid characters, so
 * a short result reveals them; only URL-safe characters need a separate check.
 */
export const decodePlainBase64 = (text: string): Uint8Array | null => {
	const bytes =
		text.length % 4 === 0 && !text.includes('-') && !text.includes('_') ? Buffer.from(text, 'base64') : null;
	return bytes?.length === getDecodedBase64Length(text) ? bytes : null;
};

/**
 * Decodes standard padded base64, ignoring only CR, LF and the unused bits of the last character. The input is converted
 * to bytes first because Node reads only the low byte of characters above U+00FF.
 */
export const decodeBase64 = (input: string | Uint8Array): Base64Result => {
	const source =
		typeof input === 'string' ? Buffer.from(input) : Buffer.from(input.buffer, input.byteOffset, input.byteLength);
	const bytes = decodePlainBase64(source.toString('latin1'));
	return bytes === null ? decodeBase64Bytewise(source) : {ok: true, bytes};
};
