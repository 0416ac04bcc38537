import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Command} from '../command.ts';

/** Returns a `usage` error if there are too few or too many positional arguments. */
export const expectWords = (words: readonly string[], least: number, most: number, {name, usage}: Pick<Command, 'name' | 'usage'>): Result<readonly string[]> => {
	if (words.length >= least && words.length <= most) {
		return ok(words);
	}

	const hint = `Usage: ${usage.map(line => `\`helm-triage ${line}\``).join(' or ')}.`;
	return words.length < least
		? fail('usage', least === 1 || words.length === 0 ? `${name} is missing a required argument.` : `${name} requires another argument.`, hint)
		: fail('usage', `Unexpected argument "${words[most]!}" for ${name}.`, hint);
};
