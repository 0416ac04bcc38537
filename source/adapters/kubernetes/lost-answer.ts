import {fail, type Problem, type Result} from '../../core/problem/problem.ts';

type Failure = ReturnType<typeof fail>;

/** After these errors, the server may or may not have applied the write. */
export const isOpen = ({code}: Problem): boolean => ['unreachable', 'timed-out', 'server-error', 'interrupted'].includes(code);

/** Describes the target of a write and how to reread it. Rereading returns null if the resource does not exist. */
export type Sent<Now> = {
	readonly words: string;
	readonly readAgain: () => Promise<Result<Now | null>>;
	/** Whether the resource still matches the write's preconditions. */
	readonly isAsRead: (now: Now) => boolean;
	/** Builds the `moved` error for a concurrent write. */
	readonly moved: (now: Now | null) => Failure;
	/** The hint to show if the resource cannot be reread. */
	readonly unknown: string;
};

/**
 * Rereads a resource to determine the outcome of a write whose response was lost or ambiguous.
 *
 * `evaluate` returns the outcome if it recognizes the current state, or null. On null, this fails with the original
 * error if the resource is unchanged, and with `moved` otherwise.
 */
export const findOut = async <Now, T>({words, readAgain, isAsRead, moved, unknown}: Sent<Now>, lost: Problem, judge: (now: Now | null) => Result<T> | null): Promise<Result<T>> => {
	const now = await readAgain();
	if (!now.ok) {
		return fail(lost.code, `${lost.message} Cannot determine whether ${words} was written: ${now.problem.message}`, `${unknown} The previous state is in the backup.`);
	}

	return judge(now.value) ?? (now.value !== null && isAsRead(now.value)
		? fail(lost.code, `${lost.message} ${words} is unchanged, so nothing was written.`, lost.hint)
		: moved(now.value));
};
