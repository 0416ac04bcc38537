import type {NamedPolicy} from './types.ts';

type Named = ReadonlyMap<string, Pick<NamedPolicy, 'inherits'>>;

/**
 * Expands the selected policies with those they inherit, without duplicates, in increasing order of precedence. A
 * policy always overrides its parents, even if a parent was selected after it. Undefined names are skipped, and cycles
 * are cut at the first repeat.
 */
export const inOrder = (chosen: readonly string[], named: Named): readonly string[] => {
	const order: string[] = [];
	const met = new Set<string>();
	// Use an explicit stack, because a long inheritance chain could overflow the call stack.
	const left = chosen.toReversed().map(name => ({name, isDone: false}));
	for (let next = left.pop(); next !== undefined; next = left.pop()) {
		const {name, isDone} = next;
		const policy = named.get(name);
		if (isDone) {
			order.push(name);
		} else if (policy !== undefined && !met.has(name)) {
			met.add(name);
			left.push({name, isDone: true}, ...policy.inherits.toReversed().map(parent => ({name: parent, isDone: false})));
		}
	}

	return order;
};
