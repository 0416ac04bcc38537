import {compareText} from '../ledger/compare.ts';
import type {Hook, Release} from '../record/types.ts';

const runsAtRollback = (event: string): boolean => event === 'pre-rollback' || event === 'post-rollback';

const inRunOrder = (a: Hook, b: Hook): number => a.weight === b.weight ? compareText(a.name, b.name) : a.weight - b.weight;

/** Returns the hooks for the given events in Helm's execution order: by event, then weight, then name. */
export const hooksOf = (release: Release | null, events: readonly string[]): ReadonlyArray<{readonly event: string; readonly hook: Hook}> => events.flatMap(event => (release?.hooks ?? [])
	.filter(hook => hook.events.includes(event))
	.toSorted(inRunOrder)
	.map(hook => ({event, hook})));

export const rollbackHooks = (target: Release | null): ReadonlyArray<{readonly event: string; readonly hook: Hook}> => hooksOf(target, ['pre-rollback', 'post-rollback']);

export const isRollbackHook = ({events}: Hook): boolean => events.some(event => runsAtRollback(event));

/** `before-hook-creation` is also Helm's default for a hook without a delete policy. */
export const isReplaced = ({deletePolicies: policies}: Hook): boolean => policies.length === 0 || policies.includes('before-hook-creation');

/** Example: `pre-rollback Job/migrate`. */
export const hookWords = (event: string, {kind, name}: Hook): string => `${event} ${kind}/${name}`;

const leftTraces = ({lastRun: {phase, startedAt}}: Hook): boolean => startedAt !== null || (phase !== '' && phase !== 'Unknown');

/**
 * Lists install and upgrade hooks that may have run. A rollback does not revert their effects, such as data migrations.
 * Helm stores a hook's success only with its next write, so any sign of a run counts.
 */
export const ranHooks = (release: Release | null): readonly string[] => (release?.hooks ?? [])
	.filter(hook => leftTraces(hook))
	.flatMap(hook => hook.events.filter(event => ['pre-upgrade', 'post-upgrade', 'pre-install', 'post-install'].includes(event)).map(event => hookWords(event, hook)));
