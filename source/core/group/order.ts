import {getGroupSupport} from '../../actions/registry.ts';
import {findTransitiveDependents, findTransitiveDependencies, type Dependencies} from './dependencies.ts';
import type {GroupAction} from './types.ts';

/** `after` lists the group members that must run before this release. */
type OrderedRelease = {readonly release: string; readonly after: readonly string[]};

/**
 * Sorts releases into execution order: dependencies first for a rollback, dependents first for an uninstall. Unrelated
 * releases keep their given order.
 */
export const sortReleasesByDependencies = (releases: readonly string[], dependencies: Dependencies, action: GroupAction): readonly OrderedRelease[] => {
	const findPrerequisites = getGroupSupport(action).removesRelease ? findTransitiveDependents : findTransitiveDependencies;
	const waiting = new Map(releases.map(release => {
		const prerequisites = findPrerequisites(release, dependencies);
		return [release, releases.filter(other => prerequisites.has(other))] as const;
	}));
	const done = new Set<string>();
	const ordered: OrderedRelease[] = [];
	while (ordered.length < waiting.size) {
		// The dependencies have no cycles, so at least one release is always ready.
		const [release, after] = waiting.entries().find(([candidate, prerequisites]) => !done.has(candidate) && prerequisites.every(other => done.has(other)))!;
		done.add(release);
		ordered.push({release, after});
	}

	return ordered;
};
