/** Maps each `NAMESPACE/NAME` to the releases it depends on, as set in the config file. Contains no cycles. */
export type Dependencies = ReadonlyMap<string, readonly string[]>;

export const noDependencies: Dependencies = new Map();

/** The result excludes the starting release. */
const findReachableReleases = (from: string, getNeighbors: (release: string) => readonly string[]): ReadonlySet<string> => {
	const visited = new Set<string>();
	const stack = [...getNeighbors(from)];
	for (let current = stack.pop(); current !== undefined; current = stack.pop()) {
		if (visited.has(current)) {
			continue;
		}

		visited.add(current);
		stack.push(...getNeighbors(current));
	}

	visited.delete(from);
	return visited;
};

/** Includes indirect dependencies, so that a release outside a group still affects the order of its members. */
export const findTransitiveDependencies = (release: string, dependencies: Dependencies): ReadonlySet<string> => findReachableReleases(release, current => dependencies.get(current) ?? []);

const findDirectDependents = (release: string, dependencies: Dependencies): readonly string[] => dependencies.entries()
	.filter(([, needs]) => needs.includes(release))
	.map(([dependent]) => dependent)
	.toArray();

export const findTransitiveDependents = (release: string, dependencies: Dependencies): ReadonlySet<string> => findReachableReleases(release, current => findDirectDependents(current, dependencies));
