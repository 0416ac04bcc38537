import {isCoverText} from './plain-values.ts';
import type {Span} from './spans.ts';

const opening = /-----BEGIN [ 0-9A-Z]{1,60}-----/gv;
const closing = /-----END [ 0-9A-Z]{1,60}-----/gv;

/** Matches literal or JSON-escaped whitespace between the PEM header and body. */
const padding = /(?:\s|\\{1,7}[nrt])+/vy;

/** Removes literal and escaped whitespace, so that a key has the same fingerprint in every encoding. */
const digitsOf = (body: string): string => body.replaceAll(/\\{1,7}[nrt]|\s/gv, '');

/**
 * Finds the bodies of PEM blocks. The BEGIN and END lines stay readable, and an unterminated block extends to the end
 * of the text.
 * Certificates are included: they are not secret, but a fingerprint is just as useful to a reader.
 */
export const findPemBlocks = (text: string): Span[] => {
	const spans: Span[] = [];
	if (!text.includes('-----BEGIN ')) {
		return spans;
	}

	opening.lastIndex = 0;
	for (let match = opening.exec(text); match !== null; match = opening.exec(text)) {
		padding.lastIndex = opening.lastIndex;
		const start = opening.lastIndex + (padding.exec(text)?.[0].length ?? 0);
		closing.lastIndex = start;
		const end = closing.exec(text)?.index ?? text.length;
		const body = text.slice(start, end).replace(/(?:\\{1,7}[nrt]|\s){1,20}$/v, '');
		opening.lastIndex = Math.max(end, start);
		if (body !== '' && !isCoverText(body)) {
			spans.push({start, end: start + body.length, secret: digitsOf(body)});
		}
	}

	return spans;
};
