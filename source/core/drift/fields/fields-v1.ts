import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {FieldPath, Segment} from '../path.ts';
import {identityOf, keysIn, namesOf, type Keys} from './item-keys.ts';
import {isSameStep, stepInto} from './steps.ts';

/** A node in a parsed `fieldsV1` tree. */
type FieldNode = {
	/** Whether the field itself is owned, which means it has a `.` entry or no children. */
	readonly held: boolean;
	readonly fields: ReadonlyMap<string, FieldNode>;
	readonly items: ReadonlyArray<readonly [step: Exclude<Segment, string>, node: FieldNode]>;
	/** List items indexed by serialized merge keys, for constant-time lookup. */
	readonly named: ReadonlyMap<string, FieldNode>;
	/** One example of each distinct set of merge key names. */
	readonly samples: ReadonlyMap<string, Keys>;
};

export const noFields: FieldNode = {
	held: false, fields: new Map(), items: [], named: new Map(), samples: new Map(),
};

export const isBranch = ({fields, items}: FieldNode): boolean => fields.size > 0 || items.length > 0;

// Deeper than any real API. The limit prevents a stack overflow on crafted input.
const deepest = 200;

const parsed = (text: string): JsonValue | undefined => {
	try {
		return JSON.parse(text) as JsonValue;
	} catch {
		return undefined;
	}
};

const stepOf = (key: string): Segment | null => {
	const rest = key.slice(2);
	switch (key.slice(0, 2)) {
		case 'f:': {
			return rest;
		}

		case 'k:': {
			const keys = parsed(rest);
			return keys !== undefined && isMapping(keys) && Object.keys(keys).length > 0 ? {keys: Object.entries(keys)} : null;
		}

		case 'v:': {
			const value = parsed(rest);
			return value === undefined ? null : {value};
		}

		case 'i:': {
			return /^\d{1,9}$/v.test(rest) ? Number(rest) : null;
		}

		default: {
			return null;
		}
	}
};

/**
 * Parses a `fieldsV1` set. `f:` is a field name, `k:` a list item by merge keys, `v:` an item by value, `i:` an item by
 * index and `.` the field itself (see `fieldpath` in sigs.k8s.io/structured-merge-diff).
 *
 * Unrecognized keys are skipped along with their children, so that a future format is not misread.
 */
export const readFieldsV1 = (fields: JsonValue, levels = deepest): FieldNode => {
	if (!isMapping(fields) || levels === 0) {
		return noFields;
	}

	const names = Object.keys(fields);
	const below = new Map<string, FieldNode>();
	const items: Array<readonly [Exclude<Segment, string>, FieldNode]> = [];
	for (const name of names) {
		const step = stepOf(name);
		if (typeof step === 'string') {
			below.set(step, readFieldsV1(fields[name]!, levels - 1));
		} else if (step !== null) {
			items.push([step, readFieldsV1(fields[name]!, levels - 1)]);
		}
	}

	const keyed = items.flatMap(([step, node]) => typeof step === 'object' && 'keys' in step ? [{keys: step.keys, node}] : []);
	return {
		held: names.length === 0 || names.includes('.'),
		fields: below,
		items,
		named: new Map(keyed.map(({keys, node}) => [identityOf(keys), node])),
		samples: new Map(keyed.map(({keys}) => [namesOf(keys), keys])),
	};
};

/** Finds the node for a live list item by trying each set of merge keys in use. */
const nodeOfItem = ({named, samples}: FieldNode, item: JsonValue | undefined): FieldNode | undefined => item === undefined || !isMapping(item)
	? undefined
	: samples.values().map(keys => named.get(identityOf(keysIn(item, keys)))).find(node => node !== undefined);

const nodeAt = (node: FieldNode, asked: Segment, around: JsonValue): FieldNode | undefined => {
	if (typeof asked === 'string') {
		return node.fields.get(asked);
	}

	const found = typeof asked === 'object'
		? ('keys' in asked ? node.named.get(identityOf(asked.keys)) : undefined)
		: nodeOfItem(node, isList(around) ? around[asked] : undefined);
	const isSettled = typeof asked === 'object' && 'keys' in asked && node.samples.size === 1 && node.samples.has(namesOf(asked.keys));
	return found ?? (isSettled ? undefined : node.items.find(([step]) => isSameStep(step, asked, around))?.[1]);
};

/**
 * Returns the nodes along a path, starting at the root and stopping where the tree ends.
 *
 * If merge keys match several items, such as a Service port without its protocol, the first match is followed.
 */
export const nodesAlong = (root: FieldNode, path: FieldPath, live: JsonValue): readonly FieldNode[] => {
	const nodes = [root];
	let around: JsonValue = live;
	for (const asked of path) {
		const next = nodeAt(nodes.at(-1)!, asked, around);
		if (next === undefined) {
			break;
		}

		nodes.push(next);
		around = stepInto(around, asked)?.value ?? null;
	}

	return nodes;
};

export const heldPaths = (node: FieldNode, path: FieldPath = []): readonly FieldPath[] => [
	...node.held && path.length > 0 ? [path] : [],
	...[...node.fields, ...node.items].flatMap(([step, inner]) => heldPaths(inner, [...path, step])),
];
