import type {AppError} from './problem.ts';

/**
 * A value, or the reason it is unknown, so that a failed read is never mistaken for an empty result. `verb` names the
 * missing RBAC permission, such as `list pods`.
 */
export type MaybeKnown<T> = {readonly known: true; readonly value: T} | {readonly known: false; readonly why: 'not-asked' | 'forbidden' | 'failed'; readonly verb?: string};

export const toKnown = <T>(value: T): MaybeKnown<T> => ({known: true, value});

/** `verb` is the permission that the read requires. It is included only if the request was forbidden. */
export const toUnknown = ({code}: AppError, verb: string | null = null): MaybeKnown<never> => code === 'forbidden'
	? {known: false, why: 'forbidden', ...verb !== null && {verb}}
	: {known: false, why: 'failed'};

export const notRequested: MaybeKnown<never> = {known: false, why: 'not-asked'};
