import type {ExitCode} from '../../../core/problem/problem.ts';
import type {Session} from '../../../ports/session.ts';
import type {Context} from '../../command.ts';
import type {Said} from './confirm.ts';
import {noTerminal} from './why-not.ts';

/**
 * Opens a session and runs the action, but fails early if neither flags nor a terminal can confirm it. `confirmValue`
 * is the `--confirm` value that the error suggests.
 */
export const openToAct = async (context: Context, said: Pick<Said, 'dryRun' | 'confirmation'>, typed: string, act: (session: Session) => Promise<ExitCode>): Promise<ExitCode> => {
	const unasked = noTerminal(context, said, typed);
	if (unasked !== null) {
		return context.output.problem(unasked);
	}

	const session = await context.open();
	return session.ok ? act(session.value) : context.output.problem(session.problem);
};
