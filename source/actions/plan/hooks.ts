import type {Hook, Release} from '../../helm/types.ts';
import {compareText} from '../../shared/format.ts';

const compareHookOrder = (a: Hook, b: Hook): number =>
	a.weight === b.weight ? compareText(a.name, b.name) : a.weight - b.weight;

/** Returns the hooks for the given events in Helm's execution order: by event, then weight, then name. */
export const listHooksForEvents = (
	release: Release | null,
	events: readonly string[],
): ReadonlyArray<{readonly event: string; readonly hook: Hook}> =>
	events.flatMap(event =>
		(release?.hooks ?? [])
			.filter(hook => hook.events.includes(event))
			.toSorted(compareHookOrder)
			.map(hook => ({event, hook})),
	);

/** `before-hook-creation` is also Helm's default for a hook without a delete policy. */
export const isDeletedBeforeCreation = ({deletePolicies: policies}: Hook): boolean =>
	policies.length === 0 || policies.includes('before-hook-creation');

/** Example: `pre-rollback Job/migrate`. */
export const formatHookLabel = (event: string, {kind, name}: Hook): string => `${event} ${kind}/${name}`;

/** Jobs and Pods do a hook's work; its other resources only support them. */
export const sortJobsFirst = (labels: readonly string[]): readonly string[] => {
	const rank = (label: string): number => (/ (?:Job|Pod)\//u.test(label) ? 0 : 1);
	return labels.toSorted((a, b) => rank(a) - rank(b));
};
