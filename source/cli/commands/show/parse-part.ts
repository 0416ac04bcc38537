import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import {suggest} from '../../../core/text/suggest.ts';
import {parts, type Part} from '../../../use-cases/show-part.ts';
import type {Context} from '../../command.ts';

/** The parts that a user may pass on to Helm or kubectl. */
const appliable: ReadonlySet<Part> = new Set(['values', 'manifest', 'hooks', 'record']);

/** Validates the PART argument of `show` and `decode` together with `--all`, `--reveal` and `--redacted`. */
export const parsePart = (argument: string, {flags, output, format}: Pick<Context, 'flags' | 'output' | 'format'>, isPrinted = true): Result<Part> => {
	const part = parts.find(candidate => candidate === argument);
	if (part === undefined) {
		const suggestion = suggest(argument, parts);
		return fail('usage', `Unknown release record part "${argument}".`, suggestion === null ? `Valid parts: ${parts.join(', ')}.` : `Did you mean ${suggestion}?`);
	}

	if (flags.yes('all') && part !== 'values') {
		return fail('usage', `--all applies only to values, not to ${part}.`);
	}

	if (flags.yes('reveal') && flags.yes('redacted')) {
		return fail('usage', '--reveal and --redacted cannot be used together.', 'Remove one of the flags.');
	}

	const isExplicit = flags.yes('reveal') || flags.yes('redacted') || format === 'json';
	return isPrinted && !output.isTerminal && appliable.has(part) && !isExplicit
		? fail(
			'usage',
			`Redirected ${part} output would have its secrets redacted and could be applied by mistake.`,
			'Pass --reveal to include the secrets, or --redacted to replace them with fingerprints.',
		)
		: ok(part);
};
