import {findClosingQuote} from './assignment-syntax.ts';
import {decodeBase64Text, isAlreadyMasked, isPrintableText} from './plain-values.ts';
import type {SecretSpan} from './types.ts';

/** How many characters before and after `data` are searched for the resource's kind. */
const kindSearchDistance = 8000;

const dataFieldStartPattern = /(?<slashes>\\{0,7})"(?<key>data|stringData)\\{0,7}"\s{0,20}:\s{0,20}\{/gu;

/**
 * Reads the quoted string at `start`, or returns null if there is none. `quote` includes the backslashes that escape
 * it.
 */
const readEscapedString = (
	text: string,
	start: number,
	quote: string,
): {readonly content: string; readonly from: number; readonly end: number} | null => {
	if (!text.startsWith(quote, start)) {
		return null;
	}

	const from = start + quote.length;
	const offset = findClosingQuote(text, from, quote);
	return offset === -1
		? {content: text.slice(from), from, end: text.length}
		: {content: text.slice(from, offset), from, end: offset + quote.length};
};

const jsonColonPattern = /\s{0,20}:\s{0,20}/uy;
const jsonNumberPattern = /-?\d[\d+\-.e]*/iuy;

const skipPattern = (pattern: RegExp, text: string, offset: number): number => {
	pattern.lastIndex = offset;
	return pattern.test(text) ? pattern.lastIndex : offset;
};

const getBracketDepthDelta = (character: string | undefined): number => {
	if (character === '{' || character === '[') {
		return 1;
	}

	return character === '}' || character === ']' ? -1 : 0;
};

/** The API allows no nesting inside `data`, so this limit only bounds the running time. */
const maxSecretDataDepth = 32;

/**
 * Finds the string and number values of a serialized map at any depth. `end` is the offset of its closing brace, or of
 * the point where it was truncated.
 */
const findSerializedMapValues = (
	text: string,
	start: number,
	quote: string,
): {readonly spans: readonly SecretSpan[]; readonly end: number} => {
	const spans: SecretSpan[] = [];
	let depth = 0;
	let offset = start;
	while (offset < text.length && depth <= maxSecretDataDepth) {
		const quoted = readEscapedString(text, offset, quote);
		const numberEnd = quoted === null ? skipPattern(jsonNumberPattern, text, offset) : offset;
		if (quoted !== null) {
			offset = skipPattern(jsonColonPattern, text, quoted.end);
			spans.push(
				...(offset === quoted.end
					? [{start: quoted.from, end: quoted.from + quoted.content.length, secret: quoted.content}]
					: []),
			);
			continue;
		}

		if (numberEnd > offset) {
			spans.push({start: offset, end: numberEnd, secret: text.slice(offset, numberEnd)});
			offset = numberEnd;
			continue;
		}

		depth += getBracketDepthDelta(text[offset]);
		if (depth < 0 || text[offset] === '"' || text[offset] === '\\') {
			// Either the map closes here, or a quote from another escaping level shows that it was truncated.
			break;
		}

		offset++;
	}

	return {spans, end: offset};
};

/** Finds a `kind` field that follows `data` in the same JSON object. */
const findKindAfterData = (text: string, start: number, quote: string): string | null => {
	let depth = 0;
	for (let offset = start; offset < Math.min(text.length, start + kindSearchDistance); offset++) {
		const character = text[offset];
		if (character === '{' || character === '[') {
			depth++;
		} else if (character === '}' || character === ']') {
			depth--;
			if (depth < -1) {
				return null;
			}
		} else {
			const quoted = readEscapedString(text, offset, quote);
			if (quoted !== null) {
				offset = quoted.end - 1;
				if (depth === -1 && quoted.content === 'kind') {
					return (
						readEscapedString(text, skipPattern(jsonColonPattern, text, quoted.end), quote)?.content ?? null
					);
				}
			}
		}
	}

	return null;
};

/**
 * Finds a `kind` field that precedes `data` in the same JSON object. Braces inside strings are counted too, so the kind
 * may be missed.
 */
const findKindBeforeData = (text: string, start: number, quote: string): string | null => {
	const key = `${quote}kind${quote}`;
	let depth = 0;
	for (let offset = start - 1; offset >= Math.max(0, start - kindSearchDistance); offset--) {
		const character = text[offset];
		if (character === '}' || character === ']') {
			depth++;
		} else if (character === '{' || character === '[') {
			depth--;
			if (depth < 0) {
				return null;
			}
		} else if (depth === 0 && text.startsWith(key, offset)) {
			return (
				readEscapedString(text, skipPattern(jsonColonPattern, text, offset + key.length), quote)?.content ??
				null
			);
		}
	}

	return null;
};

const kindMentionPattern =
	/\bkind:? \\?"?(?<after>\p{Uppercase_Letter}\w+)|Kind[:=] ?"?(?<set>\p{Uppercase_Letter}\w+)|\b(?<before>\p{Uppercase_Letter}\w+)(?:\.[\w.]+)? \\?"[^"]{0,253}" is invalid/gu;

/** Finds the last kind that the message mentions before the serialized resource. */
const findMentionedKind = (text: string, start: number): string | null => {
	let kind: string | null = null;
	for (const {groups} of text.slice(Math.max(0, start - 2000), start).matchAll(kindMentionPattern)) {
		kind = groups?.['after'] ?? groups?.['set'] ?? groups?.['before'] ?? kind;
	}

	return kind;
};

const isBase64Text = ({secret}: SecretSpan): boolean => {
	const text = decodeBase64Text(secret);
	return secret === '' || (secret.length % 4 === 0 && text !== null && isPrintableText(text));
};

/** Finds Secret data in a resource that an error or annotation embeds as JSON. The JSON may be escaped or truncated. */
export const findSerializedSecretData = (text: string): SecretSpan[] => {
	const found: SecretSpan[] = [];
	if (!text.includes('ata"') && !text.includes('ata\\')) {
		return found;
	}

	const isSecretMentioned = text.includes('Secret') || text.includes('stringData');
	for (const match of text.matchAll(dataFieldStartPattern)) {
		const quote = `${match.groups?.['slashes'] ?? ''}"`;
		const {spans, end} = findSerializedMapValues(text, match.index + match[0].length, quote);
		if (!isSecretMentioned && !spans.every(isBase64Text)) {
			continue;
		}

		const kind =
			findKindAfterData(text, end, quote) ??
			findKindBeforeData(text, match.index, quote) ??
			findMentionedKind(text, match.index);
		if (match.groups?.['key'] === 'stringData' || (kind === null ? spans.every(isBase64Text) : kind === 'Secret')) {
			found.push(
				...spans
					.filter(({secret}) => secret !== '' && !isAlreadyMasked(secret))
					.map(span => ({...span, secret: decodeBase64Text(span.secret) ?? span.secret})),
			);
		}
	}

	return found;
};
