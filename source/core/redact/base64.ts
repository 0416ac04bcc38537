import {Buffer} from 'node:buffer';

export const stripBase64Padding = (digits: string): string => {
	let end = digits.length;
	while (digits[end - 1] === '=') {
		end--;
	}

	return digits.slice(0, end);
};

const standardBase64Pattern = /^[\s+\/0-9A-Za-z]*(?:={1,2}\s*)?$/v;
const urlSafeBase64Pattern = /^[\w\-]*={0,2}$/v;

const strictUtf8Decoder = new TextDecoder('utf-8', {fatal: true});

/** Returns null unless the input is base64-encoded UTF-8. Line breaks are allowed, as in YAML. */
export const decodeBase64Text = (encoded: string): string | null => {
	const compact = encoded.replaceAll(/\s/gv, '');
	const digits = stripBase64Padding(compact);
	if (digits === '' || digits.length % 4 === 1 || !(standardBase64Pattern.test(encoded) || urlSafeBase64Pattern.test(compact)) || (compact.length !== digits.length && compact.length % 4 !== 0)) {
		return null;
	}

	try {
		return strictUtf8Decoder.decode(Buffer.from(compact, 'base64'));
	} catch {
		return null;
	}
};

/** Tabs and line breaks are the only control characters allowed. */
export const isPrintableText = (text: string): boolean => !/[[\p{Control}\p{Private_Use}\p{Unassigned}]--[\t\n\r]]/v.test(text);

export const encodeUnpaddedBase64 = (text: string): string => stripBase64Padding(Buffer.from(text, 'utf8').toString('base64'));
