import type {ExitCode} from '../../../core/problem/problem.ts';
import type {Session} from '../../../ports/session.ts';
import type {CommandContext} from '../../command.ts';
import type {ConfirmationOptions} from './confirm.ts';
import {findMissingTerminalError} from './why-not.ts';

/**
 * Opens a session and runs the action, but fails early if neither flags nor a terminal can confirm it. `confirmValue`
 * is the `--confirm` value that the error suggests.
 */
export const withActionSession = async (context: CommandContext, options: Pick<ConfirmationOptions, 'dryRun' | 'confirmation'>, confirmValue: string, runAction: (session: Session) => Promise<ExitCode>): Promise<ExitCode> => {
	const terminalError = findMissingTerminalError(context, options, confirmValue);
	if (terminalError !== null) {
		return context.output.problem(terminalError);
	}

	const session = await context.open();
	return session.ok ? runAction(session.value) : context.output.problem(session.problem);
};
