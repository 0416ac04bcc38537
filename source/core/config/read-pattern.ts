import {glob, type Glob} from '../text/glob.ts';
import {readText, type Reader} from './read.ts';

/** Flux uses regular expressions for these fields. As a glob, one would silently match nothing. */
const looksLikeExpression = /[$\(\)\[\\\]^\{\|\}]|\.[*+]/v;

export const readPattern: Reader<Glob> = (spot, source) => {
	const text = readText(spot, source);
	return text !== null && looksLikeExpression.test(text)
		? source.fault(spot.at, `${spot.name} looks like a regular expression; use a glob, where * matches any characters and ? matches one`)
		: (text === null ? null : glob(text));
};

/** For fields that are never empty, such as a resource's kind, where an empty glob could not match. */
export const filledPattern = (noun: string): Reader<Glob> => (spot, source) => {
	const found = readPattern(spot, source);
	return found?.text === '' ? source.fault(spot.at, `${spot.name} is empty and matches no ${noun}; omit the key to match any ${noun}`) : found;
};
