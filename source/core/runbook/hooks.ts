import {getRevisionByNumber} from '../ledger/believed.ts';
import type {History, Revision} from '../ledger/types.ts';
import type {Hook} from '../record/types.ts';
import {getRollbackTarget} from './rollback-target.ts';

const hasHookStarted = ({lastRun}: Hook): boolean => lastRun.startedAt !== null || lastRun.phase === 'Running';

/**
 * Returns the hooks for the given events that a revision started, according to its record.
 *
 * Helm stores the start time before it creates a hook, but the end time only with its next write. A hook without an end
 * time may have succeeded, failed or still be running. A rollback copies the hook runs of its target, so those are
 * ignored (verified on Helm 3 and 4).
 */
export const findStartedHooks = (history: History, revision: Revision, events: readonly string[]): readonly Hook[] => {
	const target = getRollbackTarget(revision);
	const copied = target === null ? [] : getRevisionByNumber(history, target)?.record.decoded?.release?.hooks ?? [];
	const isCopied = (hook: Hook): boolean => copied.some(({path, name, lastRun}) =>
		path === hook.path && name === hook.name && lastRun.startedAt === hook.lastRun.startedAt && lastRun.phase === hook.lastRun.phase);
	return (revision.record.decoded?.release?.hooks ?? []).filter(hook => hook.events.some(event => events.includes(event)) && hasHookStarted(hook) && !isCopied(hook));
};

/** Keeps the hooks with no recorded completion: failed, interrupted or still running. */
export const filterUnfinishedHooks = (hooks: readonly Hook[]): readonly Hook[] => hooks.filter(({lastRun}) => lastRun.completedAt === null || lastRun.phase === 'Running' || lastRun.phase === 'Unknown');

/** Example: `Job/migrate and Job/seed`. */
export const formatHookNames = (hooks: readonly Hook[]): string => hooks.map(({kind, name}) => `${kind}/${name}`).join(' and ');
