import {tidy} from '../core/health/words.ts';
import type {Problem} from '../core/problem/problem.ts';

/** `what` describes the failed read. `verb` is the missing RBAC permission, if that was the cause. */
export type Unread = {readonly what: string; readonly verb: string | null};

/** Names the missing permission for a `forbidden` error, and quotes the error message otherwise. */
export const unreadBecause = (what: string, verb: string, {code, message}: Problem): Unread => code === 'forbidden'
	? {what: `${what}: no permission to ${verb}`, verb}
	: {what: `${what}: ${tidy(message)}`, verb: null};

/** Like `toReadFailure`, but always quotes the error message. */
export const unreadFor = (what: string, verb: string, {code, message}: Problem): Unread => ({what: `${what}: ${message}`, verb: code === 'forbidden' ? verb : null});
