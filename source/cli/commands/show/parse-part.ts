import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import {suggestClosestMatch} from '../../../core/text/suggest.ts';
import {releaseParts, type ReleasePart} from '../../../use-cases/show-part.ts';
import type {CommandContext} from '../../command.ts';

/** The parts that a user may pass on to Helm or kubectl. */
const deployableParts: ReadonlySet<ReleasePart> = new Set(['values', 'manifest', 'hooks', 'record']);

/** Validates the PART argument of `show` and `decode` together with `--all`, `--reveal` and `--redacted`. */
export const parseRecordPart = (argument: string, {flags, output, format}: Pick<CommandContext, 'flags' | 'output' | 'format'>, isPrinted = true): Result<ReleasePart> => {
	const part = releaseParts.find(candidate => candidate === argument);
	if (part === undefined) {
		const suggestion = suggestClosestMatch(argument, releaseParts);
		return fail('usage', `Unknown release record part "${argument}".`, suggestion === null ? `Valid parts: ${releaseParts.join(', ')}.` : `Did you mean ${suggestion}?`);
	}

	if (flags.isSet('all') && part !== 'values') {
		return fail('usage', `--all applies only to values, not to ${part}.`);
	}

	if (flags.isSet('reveal') && flags.isSet('redacted')) {
		return fail('usage', '--reveal and --redacted cannot be used together.', 'Remove one of the flags.');
	}

	const isExplicit = flags.isSet('reveal') || flags.isSet('redacted') || format === 'json';
	return isPrinted && !output.isTerminal && deployableParts.has(part) && !isExplicit
		? fail(
			'usage',
			`Redirected ${part} output would have its secrets redacted and could be applied by mistake.`,
			'Pass --reveal to include the secrets, or --redacted to replace them with fingerprints.',
		)
		: ok(part);
};
