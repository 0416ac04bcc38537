import type {AssignedValue} from './assigned-value.ts';
import type {KeyMatch} from './names-in-text.ts';
import {hasOnlyPlainWords} from './plain-values.ts';
import {findMatchEnd, isAtLineStart} from './value-start.ts';
import {parseWordSet} from './word-list.ts';

/** Words that describe a credential in messages, as in "password: expired". */
const credentialStatusWords = parseWordSet(`
	absent accepted bad blank changed denied disabled empty enabled error expired failed failure incorrect invalid mismatch missing none null ok optional rejected required reset set short unauthorized
	unknown unset valid weak wrong
`);

const clauseEndPattern = /[\t ]*(?:[\),;]|\r?\n|$)/vy;

/** Whether a word in the middle of a line is an assigned value rather than part of a sentence. */
const isInlineValue = (text: string, {found: sensitivity}: KeyMatch, {start, end}: AssignedValue): boolean => {
	const word = text.slice(start, end);
	if (/^\d{1,5}$/v.test(word)) {
		return false;
	}

	return /[\W\d_]/v.test(word) ? sensitivity === 'secret' || !hasOnlyPlainWords(word) : sensitivity === 'secret' && findMatchEnd(clauseEndPattern, text, end) !== -1 && !credentialStatusWords.has(word.toLowerCase());
};

/** Rejects false matches: words of a sentence, and numbers in a list of counts. */
export const isPlausibleSecretValue = (text: string, name: KeyMatch, value: AssignedValue): boolean => {
	if (value.syntax === 'word') {
		return isInlineValue(text, name, value);
	}

	const isCount = value.syntax === 'rest' && /^\d{1,5}$/v.test(text.slice(value.start, value.end)) && text.slice(name.end, value.start) === ': ';
	return !isCount || isAtLineStart(text, name.start);
};
