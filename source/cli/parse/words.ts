import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Command} from '../command.ts';

/** Returns a `usage` error if there are too few or too many positional arguments. */
export const checkArgumentCount = (positionals: readonly string[], minCount: number, maxCount: number, {name, usage}: Pick<Command, 'name' | 'usage'>): Result<readonly string[]> => {
	if (positionals.length >= minCount && positionals.length <= maxCount) {
		return ok(positionals);
	}

	const hint = `Usage: ${usage.map(line => `\`helm-triage ${line}\``).join(' or ')}.`;
	return positionals.length < minCount
		? fail('usage', minCount === 1 || positionals.length === 0 ? `${name} is missing a required argument.` : `${name} requires another argument.`, hint)
		: fail('usage', `Unexpected argument "${positionals[maxCount]!}" for ${name}.`, hint);
};
