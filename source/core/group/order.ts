import {getGroupSupport} from '../../actions/registry.ts';
import {dependentsOf, needsOf, type Dependencies} from './dependencies.ts';
import type {GroupAction} from './types.ts';

/** `after` lists the group members that must run before this release. */
type Ordered = {readonly release: string; readonly after: readonly string[]};

/**
 * Sorts releases into execution order: dependencies first for a rollback, dependents first for an uninstall. Unrelated
 * releases keep their given order.
 */
export const orderOf = (releases: readonly string[], dependencies: Dependencies, action: GroupAction): readonly Ordered[] => {
	const before = getGroupSupport(action).removesRelease ? dependentsOf : needsOf;
	const waiting = new Map(releases.map(release => {
		const first = before(release, dependencies);
		return [release, releases.filter(other => first.has(other))] as const;
	}));
	const done = new Set<string>();
	const ordered: Ordered[] = [];
	while (ordered.length < waiting.size) {
		// The dependencies have no cycles, so at least one release is always ready.
		const [release, after] = waiting.entries().find(([one, first]) => !done.has(one) && first.every(other => done.has(other)))!;
		done.add(release);
		ordered.push({release, after});
	}

	return ordered;
};
