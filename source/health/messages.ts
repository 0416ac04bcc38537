import type {HealthResult} from './types.ts';

/** Formats `prefix: Reason: message`, omitting empty parts and a reason that the message already contains. */
export const formatStatusReason = (
	prefix: string,
	{reason, message}: {readonly reason: string; readonly message: string},
): string => [prefix, message.includes(reason) ? '' : reason, message].filter(part => part !== '').join(': ');

export const describePodRejection = (rejection: {readonly reason: string; readonly message: string}): string =>
	formatStatusReason('pods cannot be created', rejection);

export const joinReasons = (...parts: ReadonlyArray<string | null>): string =>
	parts.filter(part => part !== null && part !== '').join('; ');

export const reportReady = (reason: string | null = null, ...details: ReadonlyArray<string | null>): HealthResult => ({
	status: 'ready',
	...(reason === null ? {reason} : extendReason({reason}, ...details)),
});

export const reportProgressing = (reason: string): HealthResult => ({status: 'progressing', reason});

/** The resource is not expected to become ready without intervention. */
export const reportFailed = (reason: string): HealthResult => ({status: 'failed', reason});

export const reportUnknown = (reason: string): HealthResult => ({status: 'unknown', reason});

/** Appends clauses to a reason, which stays the headline. */
export const extendReason = (
	{reason, headline}: Pick<HealthResult, 'reason' | 'headline'>,
	...clauses: ReadonlyArray<string | null>
): Pick<HealthResult, 'headline'> & {readonly reason: string} => ({
	reason: joinReasons(reason, ...clauses),
	headline: headline ?? (clauses.some(Boolean) ? [reason, ...clauses].find(Boolean)! : undefined),
});
