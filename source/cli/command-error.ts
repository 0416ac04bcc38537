import type {AppError, AppErrorCode, Result} from '../shared/result.ts';

/** Ends a command. The CLI prints the message and hint, and exits with the code of the error. */
export class CommandError extends Error implements AppError {
	override readonly name = 'CommandError';
	readonly code: AppErrorCode;
	readonly hint: string | null;

	constructor(code: AppErrorCode, message: string, hint: string | null = null) {
		super(message);
		this.code = code;
		this.hint = hint;
	}
}

/** Returns the value of a result that the command cannot continue without. */
export function unwrap<T>(result: Result<T>): T {
	if (!result.ok) {
		const {code, message, hint} = result.problem;
		throw new CommandError(code, message, hint);
	}

	return result.value;
}
