import {isAlreadyMasked} from './plain-values.ts';
import type {SecretSpan} from './spans.ts';

const pemHeaderPattern = /-----BEGIN [ 0-9A-Z]{1,60}-----/gv;
const pemFooterPattern = /-----END [ 0-9A-Z]{1,60}-----/gv;

/** Matches literal or JSON-escaped whitespace between the PEM header and body. */
const pemWhitespacePattern = /(?:\s|\\{1,7}[nrt])+/vy;

/** Removes literal and escaped whitespace, so that a key has the same fingerprint in every encoding. */
const normalizePemBody = (body: string): string => body.replaceAll(/\\{1,7}[nrt]|\s/gv, '');

/**
 * Finds the bodies of PEM blocks. The BEGIN and END lines stay readable, and an unterminated block extends to the end
 * of the text.
 * Certificates are included: they are not secret, but a fingerprint is just as useful to a reader.
 */
export const findPemBlocks = (text: string): SecretSpan[] => {
	const spans: SecretSpan[] = [];
	if (!text.includes('-----BEGIN ')) {
		return spans;
	}

	pemHeaderPattern.lastIndex = 0;
	for (let match = pemHeaderPattern.exec(text); match !== null; match = pemHeaderPattern.exec(text)) {
		pemWhitespacePattern.lastIndex = pemHeaderPattern.lastIndex;
		const start = pemHeaderPattern.lastIndex + (pemWhitespacePattern.exec(text)?.[0].length ?? 0);
		pemFooterPattern.lastIndex = start;
		const end = pemFooterPattern.exec(text)?.index ?? text.length;
		const body = text.slice(start, end).replace(/(?:\\{1,7}[nrt]|\s){1,20}$/v, '');
		pemHeaderPattern.lastIndex = Math.max(end, start);
		if (body !== '' && !isAlreadyMasked(body)) {
			spans.push({start, end: start + body.length, secret: normalizePemBody(body)});
		}
	}

	return spans;
};
