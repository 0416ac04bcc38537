/**
 * Finds cycles in a directed graph, each with its first node repeated at the end: `a, b, a`. Only one of several
 * overlapping cycles is reported. Edges to unknown nodes are ignored.
 * Nodes without outgoing edges are removed repeatedly, after which every remaining path leads to a cycle. This keeps
 * the running time linear.
 */
export const findGraphCycles = (graph: ReadonlyMap<string, readonly string[]>): ReadonlyArray<readonly string[]> => {
	const predecessors = new Map<string, string[]>(graph.keys().map(name => [name, []]));
	const outDegrees = new Map<string, number>();
	for (const [name, successors] of graph) {
		const knownSuccessors = new Set(successors.filter(next => graph.has(next)));
		outDegrees.set(name, knownSuccessors.size);
		for (const next of knownSuccessors) {
			predecessors.get(next)!.push(name);
		}
	}

	const isLeaf = (name: string): boolean => outDegrees.get(name) === 0;
	const leaves = outDegrees.keys().filter(name => isLeaf(name)).toArray();
	for (let name = leaves.pop(); name !== undefined; name = leaves.pop()) {
		outDegrees.delete(name);
		const leafPredecessors = predecessors.get(name)!;
		for (const predecessor of leafPredecessors) {
			outDegrees.set(predecessor, outDegrees.get(predecessor)! - 1);
		}

		leaves.push(...leafPredecessors.filter(predecessor => isLeaf(predecessor)));
	}

	const seen = new Set<string>();
	const findCycleFrom = (start: string): readonly string[] => {
		const path = new Set<string>();
		let name = start;
		while (!seen.has(name)) {
			seen.add(name);
			path.add(name);
			name = graph.get(name)!.find(next => outDegrees.has(next))!;
		}

		const names = [...path];
		return path.has(name) ? [...names.slice(names.indexOf(name)), name] : [];
	};

	return outDegrees.keys().map(start => findCycleFrom(start)).filter(path => path.length > 0).toArray();
};

/** Longer cycles are abbreviated in the middle. */
const maxListedCycleNodes = 8;

/** Formats a cycle as `a inherits b, which inherits a`. */
export const formatGraphCycle = (cycle: readonly string[], verb: string): string => {
	const [first, ...rest] = cycle.length > maxListedCycleNodes ? [...cycle.slice(0, maxListedCycleNodes / 2), '…', ...cycle.slice(-2)] : cycle;
	return `${first!} ${verb} ${rest.join(`, which ${verb} `)}`;
};
