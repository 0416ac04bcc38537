import {getListItemLocation, getFieldLocation, getMappingLocation, type NodeLocation} from './place.ts';
import type {ScalarNode, DocumentNode} from './tree.ts';

type LocatedNode = readonly [tree: DocumentNode, place: NodeLocation];

function * iterateChildNodes(tree: Exclude<DocumentNode, ScalarNode>, location: NodeLocation): Generator<LocatedNode, void> {
	if (tree.type === 'list') {
		for (const [index, item] of tree.items.entries()) {
			yield [item, getListItemLocation(location, tree.items[index - 1])];
		}

		return;
	}

	const mappingLocation = getMappingLocation(tree, location);
	for (const [key, value] of tree.entries) {
		yield [value, getFieldLocation(tree, mappingLocation, key)];
	}
}

/** Yields every scalar with its location, in document order. */
export function * walkScalars(tree: DocumentNode, location: NodeLocation): Generator<readonly [leaf: ScalarNode, place: NodeLocation], void> {
	const stack = [[[tree, location] as LocatedNode].values()] as Array<Iterator<LocatedNode, unknown>>;
	for (let last = stack.at(-1); last !== undefined; last = stack.at(-1)) {
		const step = last.next();
		if (step.done === true) {
			stack.pop();
			continue;
		}

		const [node, nodeLocation] = step.value;
		if (node.type === 'leaf') {
			yield [node, nodeLocation];
		} else {
			stack.push(iterateChildNodes(node, nodeLocation));
		}
	}
}
