import {isCovered, valueAt, type About} from './assigned-value.ts';
import {isHidden} from './hide-value.ts';
import {isValue} from './is-value.ts';
import {keptField} from './kept-names.ts';
import {secretNames, type Name} from './names-in-text.ts';
import type {Span} from './spans.ts';
import {endOf, startsLine, valueStart, type ValueStart} from './value-start.ts';

const listItem = /[,\[]\s{0,40}\\{0,7}["'`]([^"'\\\]`]{1,4000})\\{0,7}["'`]/vy;

const spansOfList = (text: string, at: number): Span[] => {
	const spans: Span[] = [];
	listItem.lastIndex = at;
	for (let match = listItem.exec(text); match !== null; match = listItem.exec(text)) {
		const start = match.index + match[0].indexOf(match[1] ?? '');
		spans.push({start, end: start + (match[1] ?? '').length, secret: match[1] ?? ''});
	}

	return spans;
};

/** Whether the preceding text has an unclosed bracket. */
const isInBrackets = (before: string): boolean => (before.match(/[\[\{]/gv)?.length ?? 0) > (before.match(/[\]\}]/gv)?.length ?? 0);

const reach = 60;

/** Whether the name is in an inline collection, query string or flag, so that its value ends at the next delimiter. */
const isInFlow = (before: string): boolean => /[\u{26}?\[\{]\s*\\{0,7}["']?$|-[\-DPX]?$/v.test(before) || (/,\s*\\{0,7}["']?$/v.test(before) && isInBrackets(before));

const aboutOf = (text: string, name: Name, {at, isSure, isTag}: ValueStart): About => {
	const before = text.slice(Math.max(0, name.start - reach), name.start);
	const isFlow = isSure || text[name.start] === '-' || text[at - 1] === '=' || isInFlow(before);
	const quote = isTag || /["'`]/v.test(text.slice(name.end, at)) ? null : /\\{0,7}["'`]$/v.exec(before)?.[0] ?? null;
	return {name: name.start, isLineStart: !isSure && startsLine(text, name.start), isFlow, isTag, enclosing: quote};
};

/** Whether a list starts at this offset and the name suggests that its items are secrets. */
const isNamedList = (text: string, name: Name, at: number): boolean => /^\[\s{0,40}(?:\\{0,7}["'`]|\])/v.test(text.slice(at, at + 50))
	&& (name.found === 'secret' || name.found === 'ambiguous' || /s$/iv.test(text.slice(name.start, name.end)));

const commandSubstitution = /\\{0,7}"?(?:\$\( ?(?:<|[\-.\/0-9_a-z]{2,40} )[^\n]{1,300}\)|`cat [^\n`]{1,300}`)/vy;
const printedLiteral = /\\{0,7}"?\$\( ?(?:echo|printf) (?!(?:-n |["']?%s["']? )?\\{0,7}"?\$)/vy;

/** Shell code that fetches a secret, such as `"$(< "$FILE")"`. `$(echo "literal")` contains the secret instead. */
const isCommandSubstitution = (text: string, at: number): boolean => endOf(commandSubstitution, text, at) !== -1 && endOf(printedLiteral, text, at) === -1;

const spansOfName = (text: string, name: Name, isKept: (name: string) => boolean): Span[] => {
	const found = valueStart(text, name);
	if (found.at === -1 || isCommandSubstitution(text, found.at)) {
		return [];
	}

	if (isNamedList(text, name, found.at)) {
		return spansOfList(text, found.at).filter(({secret}) => isHidden(name.found, secret, isKept));
	}

	const value = valueAt(text, found.at, aboutOf(text, name, found));
	if (value === null || isCovered(text, value) || !isValue(text, name, value)) {
		return [];
	}

	const secret = text.slice(value.start, value.end);
	return isHidden(name.found, secret, isKept) && !isKept(keptField(text.slice(name.start, name.end), secret)) ? [{start: value.start, end: value.end, secret}] : [];
};

/**
 * Finds values assigned to secret-like names. Runs in linear time: each position is visited once, with bounded
 * lookaround.
 */
export function findAssignments(text: string, isKept: (name: string) => boolean): Span[] {
	const spans: Span[] = [];
	for (const name of secretNames(text)) {
		if (name.found !== 'none') {
			spans.push(...spansOfName(text, name, isKept));
		}
	}

	return spans;
}
