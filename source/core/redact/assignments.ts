import {isValueAlreadyRedacted, readAssignedValue, type AssignmentContext} from './assigned-value.ts';
import {shouldMaskValue} from './hide-value.ts';
import {isPlausibleSecretValue} from './is-value.ts';
import {formatAllowlistField} from './kept-names.ts';
import {findCandidateKeys, type KeyMatch} from './names-in-text.ts';
import type {SecretSpan} from './spans.ts';
import {findMatchEnd, isAtLineStart, findValueStart, type ValueStart} from './value-start.ts';

const quotedListItemPattern = /[,\[]\s{0,40}\\{0,7}["'`]([^"'\\\]`]{1,4000})\\{0,7}["'`]/vy;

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
const isInBrackets = (before: string): boolean => (before.match(/[\[\{]/gv)?.length ?? 0) > (before.match(/[\]\}]/gv)?.length ?? 0);

const assignmentLookbehindLength = 60;

/** Whether the name is in an inline collection, query string or flag, so that its value ends at the next delimiter. */
const isInlineAssignment = (before: string): boolean => /[\u{26}?\[\{]\s*\\{0,7}["']?$|-[\-DPX]?$/v.test(before) || (/,\s*\\{0,7}["']?$/v.test(before) && isInBrackets(before));

const getAssignmentContext = (text: string, name: KeyMatch, {at: offset, isCertain: isSure, isTag}: ValueStart): AssignmentContext => {
	const before = text.slice(Math.max(0, name.start - assignmentLookbehindLength), name.start);
	const isFlow = isSure || text[name.start] === '-' || text[offset - 1] === '=' || isInlineAssignment(before);
	const quote = isTag || /["'`]/v.test(text.slice(name.end, offset)) ? null : /\\{0,7}["'`]$/v.exec(before)?.[0] ?? null;
	return {name: name.start, isLineStart: !isSure && isAtLineStart(text, name.start), isFlow, isTag, enclosing: quote};
};

/** Whether a list starts at this offset and the name suggests that its items are secrets. */
const isSecretList = (text: string, name: KeyMatch, offset: number): boolean => /^\[\s{0,40}(?:\\{0,7}["'`]|\])/v.test(text.slice(offset, offset + 50))
	&& (name.found === 'secret' || name.found === 'ambiguous' || /s$/iv.test(text.slice(name.start, name.end)));

const commandSubstitutionPattern = /\\{0,7}"?(?:\$\( ?(?:<|[\-.\/0-9_a-z]{2,40} )[^\n]{1,300}\)|`cat [^\n`]{1,300}`)/vy;
const echoedLiteralPattern = /\\{0,7}"?\$\( ?(?:echo|printf) (?!(?:-n |["']?%s["']? )?\\{0,7}"?\$)/vy;

/** Shell code that fetches a secret, such as `"$(< "$FILE")"`. `$(echo "literal")` contains the secret instead. */
const isCommandSubstitution = (text: string, offset: number): boolean => findMatchEnd(commandSubstitutionPattern, text, offset) !== -1 && findMatchEnd(echoedLiteralPattern, text, offset) === -1;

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
	return shouldMaskValue(name.found, secret, isKept) && !isKept(formatAllowlistField(text.slice(name.start, name.end), secret)) ? [{start: value.start, end: value.end, secret}] : [];
};

/**
 * Finds values assigned to secret-like names. Runs in linear time: each position is visited once, with bounded
 * lookaround.
 */
export function findSecretAssignments(text: string, isKept: (name: string) => boolean): SecretSpan[] {
	const spans: SecretSpan[] = [];
	for (const name of findCandidateKeys(text)) {
		if (name.found !== 'none') {
			spans.push(...findAssignedSecretSpans(text, name, isKept));
		}
	}

	return spans;
}
