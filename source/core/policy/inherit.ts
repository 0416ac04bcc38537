import type {NamedPolicy} from './types.ts';

type PolicyInheritanceMap = ReadonlyMap<string, Pick<NamedPolicy, 'inherits'>>;

/**
 * Expands the selected policies with those they inherit, without duplicates, in increasing order of precedence. A
 * policy always overrides its parents, even if a parent was selected after it. Undefined names are skipped, and cycles
 * are cut at the first repeat.
 */
export const resolveInheritanceOrder = (selected: readonly string[], policiesByName: PolicyInheritanceMap): readonly string[] => {
	const order: string[] = [];
	const visited = new Set<string>();
	// Use an explicit stack, because a long inheritance chain could overflow the call stack.
	const stack = selected.toReversed().map(name => ({name, isDone: false}));
	for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
		const {name, isDone} = next;
		const policy = policiesByName.get(name);
		if (isDone) {
			order.push(name);
		} else if (policy !== undefined && !visited.has(name)) {
			visited.add(name);
			stack.push({name, isDone: true}, ...policy.inherits.toReversed().map(parent => ({name: parent, isDone: false})));
		}
	}

	return order;
};
