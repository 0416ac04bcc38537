import {Buffer} from 'node:buffer';

const base64 = /^(?:[\d+\/A-Za-z]{4})*(?:[\d+\/A-Za-z]{2}==|[\d+\/A-Za-z]{3}=)?$/v;

/** Returns the byte length of the UTF-8 character at the offset, or 0 if it is invalid. */
const lengthAt = (bytes: Buffer, at: number): number => {
	const first = bytes[at]!;
	const length = [0x80, 0xE0, 0xF0].filter(least => first >= least).length + 1;
	return bytes.toString('utf8', at, at + length).includes('\u{FFFD}') && !bytes.subarray(at, at + 3).equals(Buffer.from('\u{FFFD}')) ? 0 : length;
};

/** Like Go's JSON encoder, replaces each invalid UTF-8 byte with one U+FFFD. */
const textOf = (bytes: Buffer): string => {
	const whole = bytes.toString('utf8');
	if (!whole.includes('\u{FFFD}')) {
		return whole;
	}

	let text = '';
	for (let at = 0; at < bytes.length;) {
		const length = lengthAt(bytes, at);
		text += length === 0 ? '\u{FFFD}' : bytes.toString('utf8', at, at + length);
		at += Math.max(length, 1);
	}

	return text;
};

/** Decodes a `!!binary` scalar to a string, as Helm does. Line breaks are allowed. Returns null for invalid base64. */
export const readBinary = (text: string): string | null => {
	const joined = text.replaceAll(/[\n\r]/gv, '');
	return base64.test(joined) ? textOf(Buffer.from(joined, 'base64')) : null;
};
