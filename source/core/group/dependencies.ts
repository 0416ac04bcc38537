/** Maps each `NAMESPACE/NAME` to the releases it depends on, as set in the config file. Contains no cycles. */
export type Dependencies = ReadonlyMap<string, readonly string[]>;

export const noDependencies: Dependencies = new Map();

/** The result excludes the starting release. */
const reached = (from: string, next: (release: string) => readonly string[]): ReadonlySet<string> => {
	const found = new Set<string>();
	const open = [...next(from)];
	for (let one = open.pop(); one !== undefined; one = open.pop()) {
		if (found.has(one)) {
			continue;
		}

		found.add(one);
		open.push(...next(one));
	}

	found.delete(from);
	return found;
};

/** Includes indirect dependencies, so that a release outside a group still affects the order of its members. */
export const needsOf = (release: string, dependencies: Dependencies): ReadonlySet<string> => reached(release, one => dependencies.get(one) ?? []);

const dependentsAlone = (release: string, dependencies: Dependencies): readonly string[] => dependencies.entries()
	.filter(([, needs]) => needs.includes(release))
	.map(([dependent]) => dependent)
	.toArray();

export const dependentsOf = (release: string, dependencies: Dependencies): ReadonlySet<string> => reached(release, one => dependentsAlone(one, dependencies));
