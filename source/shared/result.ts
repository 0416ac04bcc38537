/**
 * The CLI exit codes, which scripts rely on:
 * - 0: success
 * - 1: internal error
 * - 2: usage error
 * - 3: a finding, a difference or a blocked plan
 * - 4: not found
 * - 5: not permitted
 * - 6: cluster unreachable
 * - 7: stale plan
 * - 8: invalid release record
 * - 9: the action ran and failed
 * - 130: interrupted or declined
 */
export type ExitCode = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 130;

export const exitCodesByError = {
	bug: 1,
	usage: 2,
	'no-terminal': 2,
	'driver-unsupported': 2,
	'kubeconfig-invalid': 2,
	'config-invalid': 2,
	'helm-missing': 2,
	'helm-unsupported': 2,
	'input-unreadable': 2,
	'plan-stopped': 3,
	'not-found': 4,
	'no-records': 4,
	forbidden: 5,
	unauthorized: 5,
	'read-only': 5,
	unreachable: 6,
	'timed-out': 6,
	'server-error': 6,
	moved: 7,
	'record-fault': 8,
	'action-failed': 9,
	'state-unwritable': 9,
	interrupted: 130,
	declined: 130,
} as const satisfies Record<string, ExitCode>;

export type AppErrorCode = keyof typeof exitCodesByError;

/**
 * An expected failure, such as a failed request, an unreadable file or an invalid flag. Errors in the inspected data,
 * such as an undecodable record, are returned as part of that data instead.
 */
export type AppError = {
	readonly code: AppErrorCode;
	readonly message: string;
	/** The suggested next step, if there is one. */
	readonly hint: string | null;
	/** The cause alone, if `message` goes on to describe the state that was left. */
	readonly summary?: string;
	/** The unredacted error of Helm, if `message` quotes one. */
	readonly helmError?: string;
	/** Set if an input exceeds its size limit. */
	readonly isTooLarge?: true;
};

/** Expected failures are returned as values. Exceptions are reserved for bugs. */
export type Result<T> = {readonly ok: true; readonly value: T} | {readonly ok: false; readonly problem: AppError};

export const ok = <T>(value: T): Result<T> => ({ok: true, value});

export const fail = (
	code: AppErrorCode,
	message: string,
	hint: string | null = null,
): {readonly ok: false; readonly problem: AppError} => ({ok: false, problem: {code, message, hint}});

export const getErrorExitCode = (error: AppError): ExitCode => exitCodesByError[error.code];

/**
 * A value, or the reason it is unknown, so that a failed read is never mistaken for an empty result. `verb` names the
 * missing RBAC permission, such as `list pods`.
 */
export type MaybeKnown<T> =
	| {readonly known: true; readonly value: T}
	| {readonly known: false; readonly why: 'not-asked' | 'forbidden' | 'failed'; readonly verb?: string};

export const toKnown = <T>(value: T): MaybeKnown<T> => ({known: true, value});

/** `verb` is the permission that the read requires. It is included only if the request was forbidden. */
export const toUnknown = ({code}: AppError, verb: string | null = null): MaybeKnown<never> =>
	code === 'forbidden'
		? {known: false, why: 'forbidden', ...(verb !== null && {verb})}
		: {known: false, why: 'failed'};

export const notRequested: MaybeKnown<never> = {known: false, why: 'not-asked'};
