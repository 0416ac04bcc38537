import type {Hook, Release} from '../../helm/types.ts';
import {compareText, chainComparisons} from '../../shared/format.ts';

export type HookRun = {readonly event: string; readonly hook: Hook};

/** Returns the hooks for the given events in Helm's execution order: by event, then weight, then name. */
export const listHooksForEvents = (release: Release | null, events: readonly string[]): readonly HookRun[] =>
	events.flatMap(event =>
		(release?.hooks ?? [])
			.filter(hook => hook.events.includes(event))
			.toSorted((a, b) => chainComparisons(a.weight - b.weight, compareText(a.name, b.name)))
			.map(hook => ({event, hook})),
	);

/** `before-hook-creation` is also Helm's default for a hook without a delete policy. */
export const isDeletedBeforeCreation = ({deletePolicies: policies}: Hook): boolean =>
	policies.length === 0 || policies.includes('before-hook-creation');

/** Example: `pre-rollback Job/migrate`. */
export const formatHookLabel = ({event, hook: {kind, name}}: HookRun): string => `${event} ${kind}/${name}`;

/** Jobs and Pods do a hook's work, and Helm waits for them. Other kinds succeed as soon as they exist. */
export const isAwaitedHook = ({kind}: Pick<Hook, 'kind'>): boolean => kind === 'Job' || kind === 'Pod';
