import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import {shown, type Shown} from '../../../core/text/shown.ts';
import type {Context} from '../../command.ts';

/** `what` describes the expected input, `text` is its exact value, and `wrong` is the error message for a mismatch. */
export type Wanted = {readonly what: Shown; readonly text: string; readonly wrong: string};

/**
 * Shows each prompt in turn. `deed` completes the sentence "type X to …". Errors: `declined` on a mismatch,
 * `interrupted`.
 */
export const typeToConfirm = async ({ask, output, signal}: Pick<Context, 'ask' | 'output' | 'signal'>, {where, deed}: {readonly where: string; readonly deed: Shown}, wanted: readonly Wanted[]): Promise<Result<null>> => {
	for (const {what, text, wrong} of wanted) {
		const typed = await ask(shown`${output.command(where)}: type ${what} to ${deed}:`);
		if (signal.aborted) {
			return fail('interrupted', 'Interrupted. Nothing was run.');
		}

		if (typed?.trim() !== text) {
			return fail('declined', typed === null || typed.trim() === '' ? 'Not confirmed. Nothing was run.' : `${wrong} Nothing was run.`);
		}
	}

	return ok(null);
};
