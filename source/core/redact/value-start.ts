import type {KeyMatch} from './names-in-text.ts';

/** Matches the separator in `name: value`, `"name": value`, `name = value` and `name => value`. */
const assignmentSeparatorPattern = /\\{0,7}["'`]?\]?[\t ]{0,8}(?::=|=>|=(?!=)|:(?![\/:=]|\\(?!\\*["'])))[\t ]*/vy;
/** Matches the verb in `your password is hunter2`. */
const proseSeparatorPattern = /[\t ]+(?:is|was)(?:[\t ]*:|[\t ]+now)?[\t ]+(?=\S*\d)/vy;
/** Matches the space in a config directive such as `password "value"`. */
const directiveSeparatorPattern = /[\t ]{1,20}(?=["']?[^\s"']{3,200}["']?;?[\t ]{0,20}(?:\r?\n|$))/vy;
const shellDefaultSeparatorPattern = /:?[\-=]/vy;
/** Matches the gap in `"name": "DB_PASSWORD", "value": "…"`, including its YAML, XML attribute and Go struct forms. */
const nameValueSeparatorPattern = /\\{0,7}["'`]?[,;]?\s{0,40}\\{0,7}["'`]?[Vv]alue\\{0,7}["'`]?[\t ]*[:=][\t ]*/vy;
/** Matches the gap in `--name value`, also when they are separate list items. */
const flagSeparatorPattern = /[\t ]+(?!-)|\\{0,7}["'`],\s{0,40}(?=\\{0,7}(?:"[^"\-]|'[^'\-]|`[^\-`]))|["']?\n[\t ]*- +(?!["']?-)/vy;
const xmlTagEndPattern = /(?:\s[^\n<>]{0,200})?>/vy;
/** Matches the text between a field path and the rejected value in an API validation error. */
const fieldErrorSeparatorPattern = /\]?(?:\.value)?:? (?:(?:Invalid|Unsupported|Duplicate|Forbidden) value|Required value): (?=[\d"])/vy;
const applyErrorSeparatorPattern = /\\{0,7}["']?\]?(?:\.value)?:? expected \w+, got &?(?:value\.)?\w+\{Value:/vy;

/** Matches a sticky pattern at `offset` and returns the end of the match, or -1. */
export const findMatchEnd = (pattern: RegExp, text: string, offset: number): number => {
	pattern.lastIndex = offset;
	return pattern.test(text) ? pattern.lastIndex : -1;
};

/** Matches line prefixes that indicate a config file assignment rather than prose. */
const assignmentLinePrefixPattern = /(?:^|\n)[\t ]*(?:(?:[#+\-;]|\/\/|export|set|ENV|ARG|declare -x)[\t ]+)*["']?$/v;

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

	const definiteStart = findFirstMatchEnd([applyErrorSeparatorPattern, fieldErrorSeparatorPattern, nameValueSeparatorPattern], text, name.end);
	if (definiteStart !== -1) {
		return createDefiniteValueStart(definiteStart);
	}

	const likelyStart = findFirstMatchEnd([assignmentSeparatorPattern, proseSeparatorPattern], text, name.end);
	if (likelyStart !== -1) {
		return createLikelyValueStart(likelyStart);
	}

	return text[name.start] === '-' ? createDefiniteValueStart(findMatchEnd(flagSeparatorPattern, text, name.end)) : createLikelyValueStart(name.found === 'secret' && isAtLineStart(text, name.start) ? findMatchEnd(directiveSeparatorPattern, text, name.end) : -1);
};
