/** Finds the value in a call that takes a name and then its value, such as `define('DB_PASSWORD', 'value')`. */
import {countPrecedingBackslashes, findClosingQuote, findMatchEnd, type KeyMatch} from './assignment-syntax.ts';
import type {SecretSpan} from './types.ts';

/** Includes line breaks that are escaped inside a JSON or YAML string. */
const gap = String.raw`(?:\s|\\{1,7}[nrt]){0,200}`;
const quote = String.raw`\\{0,7}["'\u{60}]`;

/** Matches `'` in `define('NAME'`, `"db:` in `set("db:password"` and the colon of a Ruby symbol. */
const nameOpenerPattern = new RegExp(String.raw`(?:[bu]?${quote}(?:[\w.-]{1,60}[/:]){0,5}|:)$`, 'u');

/** Matches `', ` in `define('NAME', 'value')`, but not before a keyword argument such as `help=`. */
const argumentSeparatorPattern = new RegExp(
	String.raw`(?:${quote})?${gap},${gap}(?!\s|\\{1,7}[nrt]|(?!default|value)\w{1,40} ?[:=] ?[^:=])`,
	'uy',
);

/** Matches the last `config.set('section', ` of a text, with the function and the earlier arguments. */
const callStartPattern = /(?<callee>\w{1,60})(?<space> {0,8})\((?<earlier>[^()]*)$/u;
const blankPattern = new RegExp(`^${gap}$`, 'u');
const argumentEndPattern = new RegExp(`,${gap}$`, 'u');

/** Matches `define`, `putenv`, `ini_set` and `setProperty`. */
const setterPattern = /(?:^n?|_)(?:define|set|put)|(?:^|[a-z])(?:Define|Set|Put)/u;

const lookbehindLength = 300;

/** Other functions than setters count only if the name comes first, as in `getenv('NAME', 'default')`. */
function classifyCall(text: string, name: KeyMatch): 'setter' | 'other' | null {
	const before = text.slice(Math.max(0, name.start - lookbehindLength), name.start);
	const opener = nameOpenerPattern.exec(before);
	const call = opener === null ? undefined : callStartPattern.exec(before.slice(0, opener.index))?.groups;
	if (call === undefined) {
		return null;
	}

	const {callee = '', space = '', earlier = ''} = call;
	const isFirst = blankPattern.test(earlier);
	if (setterPattern.test(callee)) {
		return isFirst || argumentEndPattern.test(earlier) ? 'setter' : null;
	}

	return isFirst && space === '' ? 'other' : null;
}

/** Unlike YAML and shells, programming languages escape a single quote with a backslash. */
function findLiteralEnd(text: string, start: number, opener: string): number {
	let end = findClosingQuote(text, start, opener);
	while (text[end] === "'" && countPrecedingBackslashes(text, end) % 2 === 1) {
		end = findClosingQuote(text, end + 1, opener);
	}

	return end;
}

/** Matches the next quote, bracket or terminator, with the code before it. */
const tokenPattern = /(?<code>[^"'(),;[\]`{}]{0,200}?)(?<token>\\{0,7}["'`]|[(),;[\]{}])/uy;

/** Matches the code before a bracket whose strings are values: an array or `base64_decode(`, but not `getenv(`. */
const valueWrapperPattern = /(?:^|\W|\\[nrt]|\barray|decode\w{0,20})$/iu;

const maxTokens = 40;

/** Lists the strings that make up one argument, as in `getenv('NAME') ?: 'first' . 'second'`. */
function listArgumentLiterals(text: string, start: number): SecretSpan[] {
	const literals: SecretSpan[] = [];
	const holdsValues: boolean[] = [];
	let offset = start;
	for (let count = 0; count < maxTokens; count++) {
		tokenPattern.lastIndex = offset;
		const {code = '', token} = tokenPattern.exec(text)?.groups ?? {};
		if (token === undefined || (holdsValues.length === 0 && '),;]}'.includes(token))) {
			break;
		}

		offset = tokenPattern.lastIndex;
		if ('([{'.includes(token)) {
			holdsValues.push(token !== '{' && valueWrapperPattern.test(code));
		} else if (')]}'.includes(token)) {
			holdsValues.pop();
		} else if (!',;'.includes(token)) {
			// A log may cut the line before the closing quote.
			const closing = findLiteralEnd(text, offset, token);
			const end = closing === -1 ? findMatchEnd(/[^\n]{0,4000}/uy, text, offset) : closing;
			if (end > offset && holdsValues.every(Boolean)) {
				literals.push({start: offset, end, secret: text.slice(offset, end)});
			}

			offset = end + token.length;
		}
	}

	return literals;
}

export type CallValue = {readonly isSetter: boolean; readonly literals: readonly SecretSpan[]};

/** Returns null unless the name is an argument of a call and another argument follows. */
export function findCallValue(text: string, name: KeyMatch): CallValue | null {
	// What follows a flag in `add_argument('--password', '-p')` is not its value.
	const start = text[name.start] === '-' ? -1 : findMatchEnd(argumentSeparatorPattern, text, name.end);
	const call = start === -1 ? null : classifyCall(text, name);
	return call === null ? null : {isSetter: call === 'setter', literals: listArgumentLiterals(text, start)};
}
