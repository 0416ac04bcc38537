import {getKeySensitivity, sensitiveKeyHintPattern, type KeySensitivity} from './secret-names.ts';

const isNameCharacter = (character: string | undefined): boolean =>
	character !== undefined &&
	((character >= 'a' && character <= 'z') ||
		(character >= 'A' && character <= 'Z') ||
		(character >= '0' && character <= '9') ||
		character === '_' ||
		character === '-' ||
		character === '.');

const keySearchDistance = 120;

/** The position of a key in text. `found` is its sensitivity. */
export type KeyMatch = {readonly start: number; readonly end: number; readonly found: KeySensitivity};

/** In annotations, `checksum/NAME` holds a digest and `DOMAIN/NAME-secret` holds the name of a Secret. */
const adjustAnnotationSensitivity = (text: string, start: number, sensitivity: KeySensitivity): KeySensitivity => {
	const before = text[start - 1] === '/' ? text.slice(Math.max(0, start - 80), start) : '';
	if (/checksums?\/$/u.test(before)) {
		return 'none';
	}

	return sensitivity === 'ambiguous' && /[\w-]\.[a-z]{2,}\/$/u.test(before) ? 'reference' : sensitivity;
};

const expandKeyMatch = (text: string, index: number, length: number): KeyMatch => {
	let start = index;
	while (index - start < keySearchDistance && isNameCharacter(text[start - 1])) {
		start--;
	}

	let end = index + length;
	while (end - index < keySearchDistance && isNameCharacter(text[end])) {
		end++;
	}

	const name = text.slice(start, end).replaceAll(/^[-.]{1,9}|[-.]{1,9}$/gu, '');
	return {start, end, found: adjustAnnotationSensitivity(text, start, getKeySensitivity(name))};
};

/** Finds each key that might be sensitive, once. Most turn out to have sensitivity `none`. */
export function* findCandidateKeys(text: string): Generator<KeyMatch> {
	let offset = 0;
	while (offset < text.length) {
		sensitiveKeyHintPattern.lastIndex = offset;
		const match = sensitiveKeyHintPattern.exec(text);
		if (match === null) {
			return;
		}

		const name = expandKeyMatch(text, match.index, match[0].length);
		offset = Math.max(name.end, match.index + 1);
		yield name;
	}
}

/** In UTF-16 code units. */
const maxQuotedLength = 65_536;

export const countPrecedingBackslashes = (text: string, offset: number): number => {
	let count = 0;
	while (text[offset - 1 - count] === '\\') {
		count++;
	}

	return count;
};

/**
 * Returns the offset of the closing quote, or -1. `opener` is the opening quote with its escaping backslashes.
 * Each level of nested JSON escapes quotes once more. A quote with more backslashes than `opener` is part of the value,
 * unless the value itself ends in a backslash. Inside single quotes, a doubled quote is an escape.
 */
export const findClosingQuote = (text: string, start: number, opener: string): number => {
	const escapedBackslashLength = 2 * opener.length;
	for (
		let offset = text.indexOf(opener, start);
		offset !== -1 && offset - start <= maxQuotedLength;
		offset = text.indexOf(opener, offset + 1)
	) {
		const isDoubled = opener === "'" && text[offset + 1] === "'";
		if (isDoubled) {
			offset++;
		} else if (opener.endsWith("'") || countPrecedingBackslashes(text, offset) % escapedBackslashLength === 0) {
			return offset;
		}
	}

	return -1;
};

/** Matches the separator in `name: value`, `"name": value`, `name = value` and `name => value`. */
const assignmentSeparatorPattern = /\\{0,7}["'`]?(?:\]|>>)?[\t ]{0,8}(?::=|=>|=(?!=)|:(?![/:=]|\\(?!\\*["'])))[\t ]*/uy;
/** Matches the verb in `your password is hunter2`. */
const proseSeparatorPattern = /[\t ]+(?:is|was)(?:[\t ]*:|[\t ]+now)?[\t ]+(?=\S*\d)/uy;
/** Matches the space in a config directive such as `password "value"`. */
const directiveSeparatorPattern = /[\t ]{1,20}(?=["']?[^\s"']{3,200}["']?;?[\t ]{0,20}(?:\r?\n|$))/uy;
/** Matches the comma in an Erlang or Elixir tuple, `{password, "value"}`, or in a Python pair. */
const tupleSeparatorPattern = /\\{0,7}["']?(?:>>)?, ?(?=(?:<<|b|~c)?\\{0,7}["'][^\n"']{1,500}["'](?:>>)? ?[)}])/uy;
const tupleStartPattern = /(?:\{|(?<![\w\])])\() ?(?::|(?:<<|b)?\\{0,7}["'])?$/u;
/**
 * Matches what languages print between a separator and a string: `Some(`, `<<`, `b` or `[]string{`. Calls such as
 * `getenv("NAME")` and `ENV["NAME"]` contain a name instead.
 */
const stringWrapperPattern =
	/(?:[A-Z][a-z]\w{0,30}\(|<<|\[\]\w{1,20}\{|string\(\d+\) |~c|[&@bu]){1,3}(?=\\{0,7}["'])|\[(?=(?:b|<<)["'])(?:b|<<)/uy;
const shellDefaultSeparatorPattern = /:?[-=]/uy;
/** Matches the gap in `"name": "DB_PASSWORD", "value": "…"`, including its YAML, XML attribute and Go struct forms. */
const nameValueSeparatorPattern = /\\{0,7}["'`]?[,;]?\s{0,40}\\{0,7}["'`]?[Vv]alue\\{0,7}["'`]?[\t ]*[:=][\t ]*/uy;
/** Matches the gap in `--name value`, also when they are separate list items. */
const flagSeparatorPattern =
	/[\t ]+(?!-)|\\{0,7}["'`],\s{0,40}(?=\\{0,7}(?:"[^"-]|'[^'-]|`[^\-`]))|["']?\n[\t ]*- +(?!["']?-)/uy;
const xmlTagEndPattern = /(?:\s[^\n<>]{0,200})?>/uy;
/** Matches the text between a field path and the rejected value in an API validation error. */
const fieldErrorSeparatorPattern =
	/\]?(?:\.value)?:? (?:(?:Invalid|Unsupported|Duplicate|Forbidden) value|Required value): (?=[\d"])/uy;
const applyErrorSeparatorPattern = /\\{0,7}["']?\]?(?:\.value)?:? expected \w+, got &?(?:value\.)?\w+\{Value:/uy;

/** Matches a sticky pattern at `offset` and returns the end of the match, or -1. */
export const findMatchEnd = (pattern: RegExp, text: string, offset: number): number => {
	pattern.lastIndex = offset;
	return pattern.test(text) ? pattern.lastIndex : -1;
};

/** Matches line prefixes that indicate a config file assignment rather than prose. */
const assignmentLinePrefixPattern = /(?:^|\n)[\t ]*(?:(?:[#+\-;]|\/\/|export|set|ENV|ARG|declare -x)[\t ]+)*["']?$/u;

/** Whether only indentation, list markers or keywords such as `export` precede `start` on its line. */
export const isAtLineStart = (text: string, start: number): boolean => {
	const before = text.slice(Math.max(0, start - 60), start);
	return assignmentLinePrefixPattern.test(before.includes('\n') || start <= 60 ? before : `x${before}`);
};

/**
 * `at` is the value's offset, or -1. `isSure` means that the syntax is unambiguous, and `isTag` that the value is the
 * content of an XML element.
 */
export type ValueStart = {readonly at: number; readonly isCertain: boolean; readonly isTag: boolean};

const createDefiniteValueStart = (offset: number): ValueStart => ({at: offset, isCertain: true, isTag: false});
const createLikelyValueStart = (offset: number): ValueStart => ({at: offset, isCertain: false, isTag: false});

const findFirstMatchEnd = (patterns: readonly RegExp[], text: string, offset: number): number => {
	for (const pattern of patterns) {
		const end = findMatchEnd(pattern, text, offset);
		if (end !== -1) {
			return end;
		}
	}

	return -1;
};

export const findValueStart = (text: string, name: KeyMatch): ValueStart => {
	const before = text.slice(Math.max(0, name.start - 2), name.start);
	if (before === '${') {
		return createDefiniteValueStart(findMatchEnd(shellDefaultSeparatorPattern, text, name.end));
	}

	const content = before.endsWith('<') ? findMatchEnd(xmlTagEndPattern, text, name.end) : -1;
	if (content !== -1) {
		return {at: content, isCertain: true, isTag: true};
	}

	const definiteStart = findFirstMatchEnd(
		[applyErrorSeparatorPattern, fieldErrorSeparatorPattern, nameValueSeparatorPattern],
		text,
		name.end,
	);
	if (definiteStart !== -1) {
		return createDefiniteValueStart(definiteStart);
	}

	const likelyStart = findFirstMatchEnd([assignmentSeparatorPattern, proseSeparatorPattern], text, name.end);
	const isTuple = tupleStartPattern.test(text.slice(Math.max(0, name.start - 12), name.start));
	const start = likelyStart === -1 && isTuple ? findMatchEnd(tupleSeparatorPattern, text, name.end) : likelyStart;
	if (start !== -1) {
		const unwrapped = findMatchEnd(stringWrapperPattern, text, start);
		return unwrapped === -1 ? createLikelyValueStart(start) : createDefiniteValueStart(unwrapped);
	}

	return text[name.start] === '-'
		? createDefiniteValueStart(findMatchEnd(flagSeparatorPattern, text, name.end))
		: createLikelyValueStart(
				name.found === 'secret' && isAtLineStart(text, name.start)
					? findMatchEnd(directiveSeparatorPattern, text, name.end)
					: -1,
			);
};
