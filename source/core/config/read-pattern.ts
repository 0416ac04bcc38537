import {createGlob, type Glob} from '../text/glob.ts';
import {readConfigString, type ConfigReader} from './read.ts';

/** Flux uses regular expressions for these fields. As a glob, one would silently match nothing. */
const regexSyntaxPattern = /[$\(\)\[\\\]^\{\|\}]|\.[*+]/v;

export const readConfigGlob: ConfigReader<Glob> = (field, source) => {
	const text = readConfigString(field, source);
	return text !== null && regexSyntaxPattern.test(text)
		? source.fault(field.at, `${field.name} looks like a regular expression; use a glob, where * matches any characters and ? matches one`)
		: (text === null ? null : createGlob(text));
};

/** For fields that are never empty, such as a resource's kind, where an empty glob could not match. */
export const createNonEmptyGlobReader = (noun: string): ConfigReader<Glob> => (field, source) => {
	const pattern = readConfigGlob(field, source);
	return pattern?.text === '' ? source.fault(field.at, `${field.name} is empty and matches no ${noun}; omit the key to match any ${noun}`) : pattern;
};
