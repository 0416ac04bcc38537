import type {Judgement} from './types.ts';

/**
 * Joins a controller message into one line and drops the final period. It is never truncated, because the redactor
 * would miss a partial secret.
 */
export const tidy = (text: string | null): string => (text ?? '').split('\n').map(line => line.trim()).filter(line => line !== '').join(' ').replace(/(?<!\.)\.$/v, '');

/** Formats `prefix: Reason: message`, omitting empty parts and a reason that the message already contains. */
export const saying = (before: string, {reason, message}: {readonly reason: string; readonly message: string}): string =>
	[before, message.includes(reason) ? '' : reason, message].filter(part => part !== '').join(': ');

/** Precedes the controller's error message. Runbook rules split on it to recover that message. */
export const podsRefused = 'pods cannot be created';

export const joined = (...parts: ReadonlyArray<string | null>): string => parts.filter(part => part !== null && part !== '').join('; ');

export const ready = (reason: string | null = null): Judgement => ({status: 'ready', reason});

export const progressing = (reason: string): Judgement => ({status: 'progressing', reason});

/** The resource is not expected to become ready without intervention. */
export const failed = (reason: string): Judgement => ({status: 'failed', reason});

export const unknown = (reason: string): Judgement => ({status: 'unknown', reason});
