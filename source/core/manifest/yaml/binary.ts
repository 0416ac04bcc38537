import {Buffer} from 'node:buffer';

const base64Pattern = /^(?:[\d+\/A-Za-z]{4})*(?:[\d+\/A-Za-z]{2}==|[\d+\/A-Za-z]{3}=)?$/v;

/** Returns the byte length of the UTF-8 character at the offset, or 0 if it is invalid. */
const getUtf8Length = (bytes: Buffer, offset: number): number => {
	const first = bytes[offset]!;
	const length = [0x80, 0xE0, 0xF0].filter(threshold => first >= threshold).length + 1;
	return bytes.toString('utf8', offset, offset + length).includes('\u{FFFD}') && !bytes.subarray(offset, offset + 3).equals(Buffer.from('\u{FFFD}')) ? 0 : length;
};

/** Like Go's JSON encoder, replaces each invalid UTF-8 byte with one U+FFFD. */
const decodeUtf8LikeGo = (bytes: Buffer): string => {
	const decoded = bytes.toString('utf8');
	if (!decoded.includes('\u{FFFD}')) {
		return decoded;
	}

	let text = '';
	for (let offset = 0; offset < bytes.length;) {
		const length = getUtf8Length(bytes, offset);
		text += length === 0 ? '\u{FFFD}' : bytes.toString('utf8', offset, offset + length);
		offset += Math.max(length, 1);
	}

	return text;
};

/** Decodes a `!!binary` scalar to a string, as Helm does. Line breaks are allowed. Returns null for invalid base64. */
export const decodeBinaryScalar = (text: string): string | null => {
	const joined = text.replaceAll(/[\n\r]/gv, '');
	return base64Pattern.test(joined) ? decodeUtf8LikeGo(Buffer.from(joined, 'base64')) : null;
};
