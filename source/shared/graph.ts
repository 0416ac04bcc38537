/** Maps each node to the nodes that it depends on. Used for releases, policies, subcharts and resource groups. */
export type Graph = ReadonlyMap<string, readonly string[]>;

/** Maps each node to the nodes that depend on it. */
export const reverseGraph = (graph: Graph): Graph => {
	const dependents = new Map<string, string[]>();
	for (const [name, dependencies] of graph) {
		for (const dependency of new Set(dependencies)) {
			const names = dependents.get(dependency) ?? [];
			names.push(name);
			dependents.set(dependency, names);
		}
	}

	return dependents;
};

/** Follows edges transitively. A starting node is in the result only if an edge leads to it. */
export const findReachable = (graph: Graph, starts: readonly string[]): ReadonlySet<string> => {
	const reached = new Set(starts.flatMap(name => graph.get(name) ?? []));
	for (const name of reached) {
		for (const next of graph.get(name) ?? []) {
			reached.add(next);
		}
	}

	return reached;
};

type SortedGraph = {
	/** Each level is sorted by name and depends only on earlier levels. */
	readonly levels: ReadonlyArray<readonly string[]>;
	/** Each repeats its first node at the end: `a, b, a`. Only one of several overlapping cycles is reported. */
	readonly cycles: ReadonlyArray<readonly string[]>;
	/** The nodes that are in a cycle or depend on one. */
	readonly blocked: readonly string[];
};

/** Sorts a graph into levels with Kahn's algorithm. Edges to unknown nodes are ignored. */
export const sortGraph = (graph: Graph): SortedGraph => {
	const dependents = reverseGraph(graph);
	const unmet = new Map(
		graph.entries().map(([name, edges]) => [name, new Set(edges.filter(edge => graph.has(edge)))]),
	);
	const levels: string[][] = [];
	let level = [...graph.keys()].filter(name => unmet.get(name)!.size === 0);
	while (level.length > 0) {
		levels.push(level.toSorted());
		const next: string[] = [];
		for (const name of level) {
			unmet.delete(name);
			for (const dependent of dependents.get(name) ?? []) {
				const edges = unmet.get(dependent)!;
				edges.delete(name);
				if (edges.size === 0) {
					next.push(dependent);
				}
			}
		}

		level = next;
	}

	// Every path through the remaining nodes leads to a cycle.
	const seen = new Set<string>();
	const blocked = [...unmet.keys()];
	const cycles = blocked.flatMap(start => {
		const path: string[] = [];
		let name = start;
		while (!seen.has(name)) {
			seen.add(name);
			path.push(name);
			name = unmet.get(name)!.values().next().value!;
		}

		return path.includes(name) ? [[...path.slice(path.indexOf(name)), name]] : [];
	});
	return {levels, cycles, blocked};
};

export const findGraphCycles = (graph: Graph): SortedGraph['cycles'] => sortGraph(graph).cycles;

/** Longer cycles are abbreviated in the middle. */
const maxListedCycleNodes = 8;

/** Formats a cycle as `a inherits b, which inherits a`. */
export const formatGraphCycle = (cycle: readonly string[], verb: string): string => {
	const [first, ...rest] =
		cycle.length > maxListedCycleNodes
			? [...cycle.slice(0, maxListedCycleNodes / 2), '…', ...cycle.slice(-2)]
			: cycle;
	return `${first!} ${verb} ${rest.join(`, which ${verb} `)}`;
};
