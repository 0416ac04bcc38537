import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import {safeText, type SafeText} from '../../../core/text/shown.ts';
import type {CommandContext} from '../../command.ts';

/** `what` describes the expected input, `text` is its exact value, and `wrong` is the error message for a mismatch. */
export type ConfirmationPrompt = {readonly what: SafeText; readonly text: string; readonly inputError: string};

/**
 * Shows each prompt in turn. `deed` completes the sentence "type X to …". Errors: `declined` on a mismatch,
 * `interrupted`.
 */
export const runConfirmationPrompts = async ({ask, output, signal}: Pick<CommandContext, 'ask' | 'output' | 'signal'>, {where, activity: deed}: {readonly where: string; readonly activity: SafeText}, prompts: readonly ConfirmationPrompt[]): Promise<Result<null>> => {
	for (const {what: label, text, inputError: mismatchMessage} of prompts) {
		const typed = await ask(safeText`${output.command(where)}: type ${label} to ${deed}:`);
		if (signal.aborted) {
			return fail('interrupted', 'Interrupted. Nothing was run.');
		}

		if (typed?.trim() !== text) {
			return fail('declined', typed === null || typed.trim() === '' ? 'Not confirmed. Nothing was run.' : `${mismatchMessage} Nothing was run.`);
		}
	}

	return ok(null);
};
