import type {Name} from './names-in-text.ts';

/** Matches the separator in `name: value`, `"name": value`, `name = value` and `name => value`. */
const separator = /\\{0,7}["'`]?\]?[\t ]{0,8}(?::=|=>|=(?!=)|:(?![\/:=]|\\(?!\\*["'])))[\t ]*/vy;
/** Matches the verb in `your password is hunter2`. */
const sentence = /[\t ]+(?:is|was)(?:[\t ]*:|[\t ]+now)?[\t ]+(?=\S*\d)/vy;
/** Matches the space in a config directive such as `password "value"`. */
const directive = /[\t ]{1,20}(?=["']?[^\s"']{3,200}["']?;?[\t ]{0,20}(?:\r?\n|$))/vy;
const defaultSeparator = /:?[\-=]/vy;
/** Matches the gap in `"name": "DB_PASSWORD", "value": "…"`, including its YAML, XML attribute and Go struct forms. */
const pair = /\\{0,7}["'`]?[,;]?\s{0,40}\\{0,7}["'`]?[Vv]alue\\{0,7}["'`]?[\t ]*[:=][\t ]*/vy;
/** Matches the gap in `--name value`, also when they are separate list items. */
const flagGap = /[\t ]+(?!-)|\\{0,7}["'`],\s{0,40}(?=\\{0,7}(?:"[^"\-]|'[^'\-]|`[^\-`]))|["']?\n[\t ]*- +(?!["']?-)/vy;
const tagGap = /(?:\s[^\n<>]{0,200})?>/vy;
/** Matches the text between a field path and the rejected value in an API validation error. */
const fieldError = /\]?(?:\.value)?:? (?:(?:Invalid|Unsupported|Duplicate|Forbidden) value|Required value): (?=[\d"])/vy;
const applyError = /\\{0,7}["']?\]?(?:\.value)?:? expected \w+, got &?(?:value\.)?\w+\{Value:/vy;

/** Matches a sticky pattern at `offset` and returns the end of the match, or -1. */
export const endOf = (pattern: RegExp, text: string, at: number): number => {
	pattern.lastIndex = at;
	return pattern.test(text) ? pattern.lastIndex : -1;
};

/** Matches line prefixes that indicate a config file assignment rather than prose. */
const lineStart = /(?:^|\n)[\t ]*(?:(?:[#+\-;]|\/\/|export|set|ENV|ARG|declare -x)[\t ]+)*["']?$/v;

/** Whether only indentation, list markers or keywords such as `export` precede `start` on its line. */
export const startsLine = (text: string, start: number): boolean => {
	const before = text.slice(Math.max(0, start - 60), start);
	return lineStart.test(before.includes('\n') || start <= 60 ? before : `x${before}`);
};

/**
 * `at` is the value's offset, or -1. `isSure` means that the syntax is unambiguous, and `isTag` that the value is the
 * content of an XML element.
 */
export type ValueStart = {readonly at: number; readonly isSure: boolean; readonly isTag: boolean};

const sure = (at: number): ValueStart => ({at, isSure: true, isTag: false});
const likely = (at: number): ValueStart => ({at, isSure: false, isTag: false});

const firstEnd = (patterns: readonly RegExp[], text: string, at: number): number => {
	for (const pattern of patterns) {
		const end = endOf(pattern, text, at);
		if (end !== -1) {
			return end;
		}
	}

	return -1;
};

export const valueStart = (text: string, name: Name): ValueStart => {
	const before = text.slice(Math.max(0, name.start - 2), name.start);
	if (before === '${') {
		return sure(endOf(defaultSeparator, text, name.end));
	}

	const content = before.endsWith('<') ? endOf(tagGap, text, name.end) : -1;
	if (content !== -1) {
		return {at: content, isSure: true, isTag: true};
	}

	const told = firstEnd([applyError, fieldError, pair], text, name.end);
	if (told !== -1) {
		return sure(told);
	}

	const separated = firstEnd([separator, sentence], text, name.end);
	if (separated !== -1) {
		return likely(separated);
	}

	return text[name.start] === '-' ? sure(endOf(flagGap, text, name.end)) : likely(name.found === 'secret' && startsLine(text, name.start) ? endOf(directive, text, name.end) : -1);
};
