import {normalizeStatusMessage} from '../shared/format.ts';
import type {AppError} from '../shared/result.ts';

/** `what` describes the failed read. `verb` is the missing RBAC permission, if that was the cause. */
export type ReadFailure = {readonly what: string; readonly verb: string | null};

/** Names the missing permission for a `forbidden` error, and quotes the error message otherwise. */
export const toReadFailure = (subject: string, verb: string, {code, message}: AppError): ReadFailure =>
	code === 'forbidden'
		? {what: `${subject}: no permission to ${verb}`, verb}
		: {what: `${subject}: ${normalizeStatusMessage(message)}`, verb: null};

/** Like `toReadFailure`, but always quotes the error message. */
export const toVerbatimReadFailure = (subject: string, verb: string, {code, message}: AppError): ReadFailure => ({
	what: `${subject}: ${message}`,
	verb: code === 'forbidden' ? verb : null,
});
