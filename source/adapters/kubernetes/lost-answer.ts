import {fail, type AppError, type Result} from '../../core/problem/problem.ts';

type WriteFailure = ReturnType<typeof fail>;

/** After these errors, the server may or may not have applied the write. */
export const isWriteOutcomeUnknown = ({code}: AppError): boolean => ['unreachable', 'timed-out', 'server-error', 'interrupted'].includes(code);

/** Describes the target of a write and how to reread it. Rereading returns null if the resource does not exist. */
export type WriteVerifier<State> = {
	readonly label: string;
	readonly readAgain: () => Promise<Result<State | null>>;
	/** Whether the resource still matches the write's preconditions. */
	readonly isAsRead: (current: State) => boolean;
	/** Builds the `moved` error for a concurrent write. */
	readonly moved: (current: State | null) => WriteFailure;
	/** The hint to show if the resource cannot be reread. */
	readonly unknown: string;
};

/**
 * Rereads a resource to determine the outcome of a write whose response was lost or ambiguous.
 *
 * `evaluate` returns the outcome if it recognizes the current state, or null. On null, this fails with the original
 * error if the resource is unchanged, and with `moved` otherwise.
 */
export const resolveWriteOutcome = async <State, T>({label, readAgain, isAsRead, moved, unknown}: WriteVerifier<State>, writeError: AppError, evaluate: (current: State | null) => Result<T> | null): Promise<Result<T>> => {
	const current = await readAgain();
	if (!current.ok) {
		return fail(writeError.code, `${writeError.message} Cannot determine whether ${label} was written: ${current.problem.message}`, `${unknown} The previous state is in the backup.`);
	}

	return evaluate(current.value) ?? (current.value !== null && isAsRead(current.value)
		? fail(writeError.code, `${writeError.message} ${label} is unchanged, so nothing was written.`, writeError.hint)
		: moved(current.value));
};
