import {revisionByNumber} from '../ledger/believed.ts';
import type {History, Revision} from '../ledger/types.ts';
import type {Hook} from '../record/types.ts';
import {rollbackTarget} from './rollback-target.ts';

const started = ({lastRun}: Hook): boolean => lastRun.startedAt !== null || lastRun.phase === 'Running';

/**
 * Returns the hooks for the given events that a revision started, according to its record.
 *
 * Helm stores the start time before it creates a hook, but the end time only with its next write. A hook without an end
 * time may have succeeded, failed or still be running. A rollback copies the hook runs of its target, so those are
 * ignored (verified on Helm 3 and 4).
 */
export const startedHooks = (history: History, revision: Revision, events: readonly string[]): readonly Hook[] => {
	const target = rollbackTarget(revision);
	const copied = target === null ? [] : revisionByNumber(history, target)?.record.decoded?.release?.hooks ?? [];
	const isCopied = (hook: Hook): boolean => copied.some(({path, name, lastRun}) =>
		path === hook.path && name === hook.name && lastRun.startedAt === hook.lastRun.startedAt && lastRun.phase === hook.lastRun.phase);
	return (revision.record.decoded?.release?.hooks ?? []).filter(hook => hook.events.some(event => events.includes(event)) && started(hook) && !isCopied(hook));
};

/** Keeps the hooks with no recorded completion: failed, interrupted or still running. */
export const openHooks = (hooks: readonly Hook[]): readonly Hook[] => hooks.filter(({lastRun}) => lastRun.completedAt === null || lastRun.phase === 'Running' || lastRun.phase === 'Unknown');

/** Example: `Job/migrate and Job/seed`. */
export const hookNames = (hooks: readonly Hook[]): string => hooks.map(({kind, name}) => `${kind}/${name}`).join(' and ');
