import {isAlreadyMasked} from './plain-values.ts';
import {findClosingQuote} from './quoted.ts';
import {parseWordSet} from './word-list.ts';

/** The position and syntax of the value in an assignment. */
export type AssignedValue = {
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
const isProse = (line: string): boolean => /\s/v.test(line) && line.toLowerCase().split(/\s+/v).some(bareWord => proseWords.has(bareWord.replace(/^\(|[\),.:;]{1,3}$/v, '')));

const findValueLineEnd = (text: string, start: number): number => {
	const end = text.indexOf('\n', start);
	return end === -1 ? text.length : end;
};

const openingQuotePattern = /\\{0,7}["'`]/vy;
const blockIndicatorPattern = /[>\|][+\-]?\d?[\t ]*(?:#[^\n]*)?\n/vy;
const xmlContentPattern = /[^<>]{0,4000}/vy;

// Nothing follows the repeated group, so the pattern cannot backtrack into it.

const bareWord = /(?:\$\([^\n\)]{0,300}\)|\$?\{[^\n\}]{0,300}\}{1,2}|<[^\n<>]{0,300}>|[^\s"\u{26}'\),;<>\\\]`\}])+/vy;

/** Reads a YAML block scalar: the lines indented deeper than its key. */
const readAssignedBlock = (text: string, name: number, start: number): AssignedValue | null => {
	const lineStart = text.lastIndexOf('\n', name - 1) + 1;
	const indentation = /^[\t ]*(?:- +)*/v.exec(text.slice(lineStart, lineStart + 200))?.[0].length ?? 0;
	let end = start;
	for (let offset = start; offset < text.length;) {
		const lineEnd = findValueLineEnd(text, offset);
		const line = text.slice(offset, lineEnd);
		if (line.trim() !== '' && (/^\s*/v.exec(line)?.[0].length ?? 0) <= indentation) {
			break;
		}

		if (line.trim() !== '') {
			end = lineEnd;
		}

		offset = lineEnd + 1;
	}

	const from = start + (/^\s*/v.exec(text.slice(start, end))?.[0].length ?? 0);
	return end > from ? {start: from, end, syntax: 'rest'} : null;
};

/** Reads an unquoted value to the end of the line, unless the line is prose or contains more assignments. */
const readRestOfLine = (text: string, start: number): AssignedValue | null => {
	const line = text.slice(start, findValueLineEnd(text, start)).replace(/\s#[^\n]*$/v, '').trimEnd();
	bareWord.lastIndex = start;
	const first = bareWord.exec(text)?.[0] ?? '';
	const remainder = line.slice(first.length);
	if (first !== '' && remainder !== '' && isProse(line)) {
		return {start, end: start + first.length, syntax: 'word'};
	}

	const hasTrailingSyntax = /^[\u{26}\),;\]\}]+$|^[\u{26},;][\w\-.]{1,80}=|\s[\w\-.]{1,80}[:=]/v.test(remainder);
	const token = first === '' ? /^\S*/v.exec(line)?.[0] ?? '' : first;
	const {length} = hasTrailingSyntax ? token : line;
	return length === 0 ? null : {start, end: start + length, syntax: 'rest'};
};

const afterClosingQuotePattern = /[\s#\u{26}\),:;<>\\\]\|\}]|$/vy;

/** If text directly follows the closing quote, the quotes are part of a value that fills the line. */
const readAssignedQuotedValue = (text: string, start: number, quote: string, isLineStart: boolean): AssignedValue | null => {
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
	return inside === '' || inside.includes('\n') || /[\s\u{26},;][\w\-.]{1,80}[:=]/v.test(inside) ? null : {start, end, syntax: 'rest'};
};

/** Matches the start of a list or map in any notation. */
const collectionStartPattern = /[\[\{](?:[\s"'\[\\\]\{\}]|[\w\-.]+\s*[,:=]|$)|\[[^\n\]]*\]/vy;

/** A stricter version for use directly after `=`, where a scalar may start with a bracket. */
const strictCollectionStartPattern = /[\[\{](?:[\s"'\\]|$)|\[[\w ,\-.]*\]/vy;

export type AssignmentContext = {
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
export const readAssignedValue = (text: string, start: number, {name, isLineStart, isFlow, isTag, enclosing}: AssignmentContext): AssignedValue | null => {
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

	const collectionPattern = text[start - 1] === '=' ? strictCollectionStartPattern : collectionStartPattern;
	collectionPattern.lastIndex = start;
	if (collectionPattern.test(text) && !/^\{[.\{]/v.test(text.slice(start, start + 2))) {
		return null;
	}

	if (isLineStart) {
		return readRestOfLine(text, start);
	}

	bareWord.lastIndex = start;
	const found = bareWord.exec(text)?.[0].replace(/[\u{21}.:?]{1,3}$/v, '') ?? '';
	return found === '' ? null : {start, end: start + found.length, syntax: isFlow ? 'rest' : 'word'};
};

export const isValueAlreadyRedacted = (text: string, value: AssignedValue): boolean => isAlreadyMasked(text.slice(value.start, value.end));
