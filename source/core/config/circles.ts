/**
 * Finds cycles in a directed graph, each with its first node repeated at the end: `a, b, a`. Only one of several
 * overlapping cycles is reported. Edges to unknown nodes are ignored.
 * Nodes without outgoing edges are removed repeatedly, after which every remaining path leads to a cycle. This keeps
 * the running time linear.
 */
export const circles = (graph: ReadonlyMap<string, readonly string[]>): ReadonlyArray<readonly string[]> => {
	const before = new Map<string, string[]>(graph.keys().map(name => [name, []]));
	const open = new Map<string, number>();
	for (const [name, nexts] of graph) {
		const known = new Set(nexts.filter(next => graph.has(next)));
		open.set(name, known.size);
		for (const next of known) {
			before.get(next)!.push(name);
		}
	}

	const isFree = (name: string): boolean => open.get(name) === 0;
	const free = open.keys().filter(name => isFree(name)).toArray();
	for (let name = free.pop(); name !== undefined; name = free.pop()) {
		open.delete(name);
		const own = before.get(name)!;
		for (const earlier of own) {
			open.set(earlier, open.get(earlier)! - 1);
		}

		free.push(...own.filter(earlier => isFree(earlier)));
	}

	const seen = new Set<string>();
	const follow = (start: string): readonly string[] => {
		const way = new Set<string>();
		let name = start;
		while (!seen.has(name)) {
			seen.add(name);
			way.add(name);
			name = graph.get(name)!.find(next => open.has(next))!;
		}

		const names = [...way];
		return way.has(name) ? [...names.slice(names.indexOf(name)), name] : [];
	};

	return open.keys().map(start => follow(start)).filter(way => way.length > 0).toArray();
};

/** Longer cycles are abbreviated in the middle. */
const mostNames = 8;

/** Formats a cycle as `a inherits b, which inherits a`. */
export const circleInWords = (circle: readonly string[], verb: string): string => {
	const [first, ...rest] = circle.length > mostNames ? [...circle.slice(0, mostNames / 2), '…', ...circle.slice(-2)] : circle;
	return `${first!} ${verb} ${rest.join(`, which ${verb} `)}`;
};
