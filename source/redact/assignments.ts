import {
	findCandidateKeys,
	findClosingQuote,
	findMatchEnd,
	findValueStart,
	isAtLineStart,
	type KeyMatch,
	type ValueStart,
} from './assignment-syntax.ts';
import {findCallValue} from './calls.ts';
import {formatAllowlistField, hasOnlyPlainWords, isAlreadyMasked} from './plain-values.ts';
import {shouldMaskValue} from './redact-yaml.ts';
import {parseWordSet} from './secret-names.ts';
import type {SecretSpan} from './types.ts';

/** The position and syntax of the value in an assignment. */
type AssignedValue = {
	readonly start: number;
	readonly end: number;
	/** `quoted` and `rest` (the rest of a config line) are certainly values; `word` may be prose. */
	readonly syntax: 'quoted' | 'rest' | 'word';
};

const proseWords = parseWordSet(`
	a an and are as at be by can cannot does error expected failed field for from got has have if in invalid is it missing must no not of on or required should that the this to unknown use using
	value was will with you your
`);

/** Whether the text reads as a sentence rather than a value. */
const isProse = (line: string): boolean =>
	/\s/u.test(line) &&
	line
		.toLowerCase()
		.split(/\s+/u)
		.some(bareWord => proseWords.has(bareWord.replace(/^\(|[),.:;]{1,3}$/u, '')));

const findValueLineEnd = (text: string, start: number): number => {
	const end = text.indexOf('\n', start);
	return end === -1 ? text.length : end;
};

const openingQuotePattern = /\\{0,7}["'`]/uy;
const blockIndicatorPattern = /[>|][+-]?\d?[\t ]*(?:#[^\n]*)?\n/uy;
const xmlContentPattern = /[^<>]{0,4000}/uy;

// Nothing follows the repeated group, so the pattern cannot backtrack into it.

const bareWord = /(?:\$\([^\n)]{0,300}\)|\$?\{[^\n}]{0,300}\}{1,2}|<[^\n<>]{0,300}>|[^\s"\u{26}'),;<>\\\]`}])+/uy;

/** Reads a YAML block scalar: the lines indented deeper than its key. */
const readAssignedBlock = (text: string, name: number, start: number): AssignedValue | null => {
	const lineStart = text.lastIndexOf('\n', name - 1) + 1;
	const indentation = /^[\t ]*(?:- +)*/u.exec(text.slice(lineStart, lineStart + 200))?.[0].length ?? 0;
	let end = start;
	for (let offset = start; offset < text.length;) {
		const lineEnd = findValueLineEnd(text, offset);
		const line = text.slice(offset, lineEnd);
		if (line.trim() !== '' && (/^\s*/u.exec(line)?.[0].length ?? 0) <= indentation) {
			break;
		}

		if (line.trim() !== '') {
			end = lineEnd;
		}

		offset = lineEnd + 1;
	}

	const from = start + (/^\s*/u.exec(text.slice(start, end))?.[0].length ?? 0);
	return end > from ? {start: from, end, syntax: 'rest'} : null;
};

/** Reads an unquoted value to the end of the line, unless the line is prose or contains more assignments. */
const readRestOfLine = (text: string, start: number): AssignedValue | null => {
	const line = text
		.slice(start, findValueLineEnd(text, start))
		.replace(/\s#[^\n]*$/u, '')
		.trimEnd();
	bareWord.lastIndex = start;
	const first = bareWord.exec(text)?.[0] ?? '';
	const remainder = line.slice(first.length);
	if (first !== '' && remainder !== '' && isProse(line)) {
		return {start, end: start + first.length, syntax: 'word'};
	}

	const hasTrailingSyntax = /^[\u{26}),;\]}]+$|^[\u{26},;][\w\-.]{1,80}=|\s[\w\-.]{1,80}[:=]/u.test(remainder);
	const token = first === '' ? (/^\S*/u.exec(line)?.[0] ?? '') : first;
	const {length} = hasTrailingSyntax ? token : line;
	return length === 0 ? null : {start, end: start + length, syntax: 'rest'};
};

const afterClosingQuotePattern = /[\s#\u{26}),:;<>\\\]|}]|$/uy;

/** If text directly follows the closing quote, the quotes are part of a value that fills the line. */
const readAssignedQuotedValue = (
	text: string,
	start: number,
	quote: string,
	isLineStart: boolean,
): AssignedValue | null => {
	const from = start + quote.length;
	const closingIndex = findClosingQuote(text, from, quote);
	const end = closingIndex === -1 ? findValueLineEnd(text, from) : closingIndex;
	afterClosingQuotePattern.lastIndex = closingIndex + quote.length;
	if (isLineStart && closingIndex !== -1 && !afterClosingQuotePattern.test(text)) {
		return {start, end: findValueLineEnd(text, start), syntax: 'rest'};
	}

	return end > from ? {start: from, end, syntax: 'quoted'} : null;
};

/** Reads a value that shares its quotes with the name: `"--password=value"`. */
const readEnclosedValue = (text: string, start: number, quote: string): AssignedValue | null => {
	const end = findClosingQuote(text, start, quote);
	const inside = end === -1 ? '\n' : text.slice(start, end);
	return inside === '' || inside.includes('\n') || /[\s\u{26},;][\w\-.]{1,80}[:=]/u.test(inside)
		? null
		: {start, end, syntax: 'rest'};
};

/** Matches the start of a list or map in any notation. */
const collectionStartPattern = /[[{](?:[\s"'[\\\]{}]|[\w\-.]+\s*[,:=]|$)|\[[^\n\]]*\]/uy;

/** A stricter version for use directly after `=`, where a scalar may start with a bracket. */
const strictCollectionStartPattern = /[[{](?:[\s"'\\]|$)|\[[\w ,\-.]*\]/uy;

/** Matches a single unquoted value in brackets, as in Go's `map[Key:[value]]` and Java's `Optional[value]`. */
const bracketedValuePattern =
	/(?<open>(?:Some|Optional(?:\.of)?)[([]|\[)(?<value>[^\s"'()[\]{},\\][^\n"'()[\]{},]{0,500})[)\]](?![^\s"'),.;\\\]}])/uy;

const readBracketedValue = (text: string, start: number): AssignedValue | null => {
	bracketedValuePattern.lastIndex = start;
	const {open = '', value} = bracketedValuePattern.exec(text)?.groups ?? {};
	const from = start + open.length;
	return value === undefined ||
		isProse(value) ||
		value.includes(': ') ||
		credentialStatusWords.has(value.toLowerCase())
		? null
		: {start: from, end: from + value.length, syntax: 'quoted'};
};

type AssignmentContext = {
	/** The offset of the name. */
	readonly name: number;
	/** Whether only indentation precedes the name. */
	readonly isLineStart: boolean;
	/** Whether the name is in an inline collection, so that the value ends at the next delimiter. */
	readonly isFlow: boolean;
	/** Whether the value is the content of an XML element. */
	readonly isTag: boolean;
	/** The quote that encloses both the name and the value, if any. */
	readonly enclosing: string | null;
};

/** Reads the value at `start`, which is the offset after the name and its separator. */
const readAssignedValue = (
	text: string,
	start: number,
	{name, isLineStart, isFlow, isTag, enclosing}: AssignmentContext,
): AssignedValue | null => {
	if (isTag) {
		xmlContentPattern.lastIndex = start;
		const length = xmlContentPattern.exec(text)?.[0].trimEnd().length ?? 0;
		return length === 0 ? null : {start, end: start + length, syntax: 'quoted'};
	}

	const enclosed = enclosing === null ? null : readEnclosedValue(text, start, enclosing);
	if (enclosed !== null) {
		return enclosed;
	}

	blockIndicatorPattern.lastIndex = start;
	if (isLineStart && blockIndicatorPattern.test(text)) {
		return readAssignedBlock(text, name, blockIndicatorPattern.lastIndex);
	}

	openingQuotePattern.lastIndex = start;
	const quote = openingQuotePattern.exec(text)?.[0];
	if (quote !== undefined) {
		return readAssignedQuotedValue(text, start, quote, isLineStart);
	}

	const bracketed = readBracketedValue(text, start);
	if (bracketed !== null) {
		return bracketed;
	}

	const collectionPattern = text[start - 1] === '=' ? strictCollectionStartPattern : collectionStartPattern;
	collectionPattern.lastIndex = start;
	if (collectionPattern.test(text) && !/^\{[.{]/u.test(text.slice(start, start + 2))) {
		return null;
	}

	if (isLineStart) {
		return readRestOfLine(text, start);
	}

	bareWord.lastIndex = start;
	const found = bareWord.exec(text)?.[0].replace(/[\u{21}.:?]{1,3}$/u, '') ?? '';
	return found === '' ? null : {start, end: start + found.length, syntax: isFlow ? 'rest' : 'word'};
};

const isValueAlreadyRedacted = (text: string, value: AssignedValue): boolean =>
	isAlreadyMasked(text.slice(value.start, value.end));

/** Words that describe a credential in messages, as in "password: expired". */
const credentialStatusWords = parseWordSet(`
	absent accepted bad blank changed denied disabled empty enabled error expired failed failure incorrect invalid mismatch missing none null ok optional rejected required reset set short unauthorized
	unknown unset valid weak wrong
`);

const clauseEndPattern = /[\t ]*(?:[),;]|\r?\n|$)/uy;

/** Whether a word in the middle of a line is an assigned value rather than part of a sentence. */
const isInlineValue = (text: string, {found: sensitivity}: KeyMatch, {start, end}: AssignedValue): boolean => {
	const word = text.slice(start, end);
	if (/^\d{1,5}$/u.test(word)) {
		return false;
	}

	return /[\W\d_]/u.test(word)
		? sensitivity === 'secret' || !hasOnlyPlainWords(word)
		: sensitivity === 'secret' &&
				findMatchEnd(clauseEndPattern, text, end) !== -1 &&
				!credentialStatusWords.has(word.toLowerCase());
};

/** Rejects false matches: words of a sentence, and numbers in a list of counts. */
const isPlausibleSecretValue = (text: string, name: KeyMatch, value: AssignedValue): boolean => {
	if (value.syntax === 'word') {
		return isInlineValue(text, name, value);
	}

	const isCount =
		value.syntax === 'rest' &&
		/^\d{1,5}$/u.test(text.slice(value.start, value.end)) &&
		text.slice(name.end, value.start) === ': ';
	return !isCount || isAtLineStart(text, name.start);
};

const quotedListItemPattern = /[,[]\s{0,40}\\{0,7}["'`]([^"'\\\]`]{1,4000})\\{0,7}["'`]/uy;

const findListItemSpans = (text: string, offset: number): SecretSpan[] => {
	const spans: SecretSpan[] = [];
	quotedListItemPattern.lastIndex = offset;
	for (let match = quotedListItemPattern.exec(text); match !== null; match = quotedListItemPattern.exec(text)) {
		const start = match.index + match[0].indexOf(match[1] ?? '');
		spans.push({start, end: start + (match[1] ?? '').length, secret: match[1] ?? ''});
	}

	return spans;
};

/** Whether the preceding text has an unclosed bracket. */
const isInBrackets = (before: string): boolean =>
	(before.match(/[[{]/gu)?.length ?? 0) > (before.match(/[\]}]/gu)?.length ?? 0);

const assignmentLookbehindLength = 60;

/** Whether the name is in an inline collection, query string or flag, so that its value ends at the next delimiter. */
const isInlineAssignment = (before: string): boolean =>
	/[\u{26}?[{]\s*\\{0,7}["']?$|-[-DPX]?$/u.test(before) ||
	(/,\s*\\{0,7}["']?$/u.test(before) && isInBrackets(before));

const getAssignmentContext = (
	text: string,
	name: KeyMatch,
	{at: offset, isCertain: isSure, isTag}: ValueStart,
): AssignmentContext => {
	const before = text.slice(Math.max(0, name.start - assignmentLookbehindLength), name.start);
	const isFlow = isSure || text[name.start] === '-' || text[offset - 1] === '=' || isInlineAssignment(before);
	const quote =
		isTag || /["'`]/u.test(text.slice(name.end, offset)) ? null : (/\\{0,7}["'`]$/u.exec(before)?.[0] ?? null);
	return {name: name.start, isLineStart: !isSure && isAtLineStart(text, name.start), isFlow, isTag, enclosing: quote};
};

/** Whether a list starts at this offset and the name suggests that its items are secrets. */
const isSecretList = (text: string, name: KeyMatch, offset: number): boolean =>
	/^\[\s{0,40}(?:\\{0,7}["'`]|\])/u.test(text.slice(offset, offset + 50)) &&
	(name.found === 'secret' || name.found === 'ambiguous' || /s$/iu.test(text.slice(name.start, name.end)));

const commandSubstitutionPattern = /\\{0,7}"?(?:\$\( ?(?:<|[-./0-9_a-z]{2,40} )[^\n]{1,300}\)|`cat [^\n`]{1,300}`)/uy;
const echoedLiteralPattern = /\\{0,7}"?\$\( ?(?:echo|printf) (?!(?:-n |["']?%s["']? )?\\{0,7}"?\$)/uy;

/** Shell code that fetches a secret, such as `"$(< "$FILE")"`. `$(echo "literal")` contains the secret instead. */
const isCommandSubstitution = (text: string, offset: number): boolean =>
	findMatchEnd(commandSubstitutionPattern, text, offset) !== -1 &&
	findMatchEnd(echoedLiteralPattern, text, offset) === -1;

/** These are further fields in a call such as `read("password", "username")`. */
const fieldNames = parseWordSet('email host id login name port url user username');

/** A sentence is a message, as in `ValidationError('password', 'is too short')`, unless the function stores it. */
const findCallSecretSpans = (text: string, name: KeyMatch, isKept: (name: string) => boolean): SecretSpan[] => {
	const {isSetter = false, literals = []} = findCallValue(text, name) ?? {};
	return literals.filter(
		({secret}) =>
			(isSetter || !(isProse(secret) || fieldNames.has(secret))) &&
			!isAlreadyMasked(secret) &&
			shouldMaskValue(name.found, secret, isKept) &&
			!isKept(formatAllowlistField(text.slice(name.start, name.end), secret)),
	);
};

const findAssignedSecretSpans = (text: string, name: KeyMatch, isKept: (name: string) => boolean): SecretSpan[] => {
	const found = findValueStart(text, name);
	if (found.at === -1 || isCommandSubstitution(text, found.at)) {
		return [];
	}

	if (isSecretList(text, name, found.at)) {
		return findListItemSpans(text, found.at).filter(({secret}) => shouldMaskValue(name.found, secret, isKept));
	}

	const value = readAssignedValue(text, found.at, getAssignmentContext(text, name, found));
	if (value === null || isValueAlreadyRedacted(text, value) || !isPlausibleSecretValue(text, name, value)) {
		return [];
	}

	const secret = text.slice(value.start, value.end);
	return shouldMaskValue(name.found, secret, isKept) &&
		!isKept(formatAllowlistField(text.slice(name.start, name.end), secret))
		? [{start: value.start, end: value.end, secret}]
		: [];
};

/**
 * Finds values assigned to secret-like names. Runs in linear time: each position is visited once, with bounded
 * lookaround.
 */
export function findSecretAssignments(text: string, isKept: (name: string) => boolean): SecretSpan[] {
	const spans: SecretSpan[] = [];
	for (const name of findCandidateKeys(text)) {
		if (name.found !== 'none') {
			spans.push(...findAssignedSecretSpans(text, name, isKept), ...findCallSecretSpans(text, name, isKept));
		}
	}

	return spans;
}
