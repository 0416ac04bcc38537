import {isMap, isScalar, isSeq, type Node} from 'yaml';
import {joinAnd} from '../ledger/words.ts';
import {suggest} from '../text/suggest.ts';
import {homesOf, shapes, type KeyOf, type Shape} from './shapes.ts';
import {inWordsOf, isSilent, type Source, type Spot} from './source.ts';

/** Reads one config field. If it is invalid, records the error in `source` and returns null. */
export type Reader<T> = (spot: Spot, source: Source) => T | null;

type Entry = {readonly key: string; readonly keyAt: number; readonly value: Spot};

const nameOf = ({name}: Spot): string => name === '' ? 'the file' : name;

export const wrongKind = (spot: Spot, node: Node | null, wanted: string, {fault}: Source): null => fault(
	spot.at,
	node === null || (isScalar(node) && node.value === null)
		? `${nameOf(spot)} has no value; set it to ${wanted}, or remove the key`
		: `${nameOf(spot)} is ${inWordsOf(node)}; expected ${wanted}`,
);

/** An empty value has no position of its own, so the fallback (the offset of its key) is used. */
const startOf = (node: Node | null, otherwise: number): number => isSilent(node) ? otherwise : node?.range?.[0] ?? otherwise;

/** Reports and skips duplicate and non-string keys. Returns null if the node is not a mapping. */
export const readEntries = (spot: Spot, source: Source): readonly Entry[] | null => {
	const node = source.resolved(spot.node);
	if (!isMap<Node, Node | null>(node)) {
		return wrongKind(spot, node, 'a mapping', source);
	}

	const entries = new Map<string, Entry>();
	for (const {key: keyNode, value} of node.items) {
		const keyAt = startOf(keyNode, spot.at);
		const key = isScalar(keyNode) ? keyNode.value : null;
		if (typeof key !== 'string') {
			source.fault(keyAt, `a key in ${nameOf(spot)} is ${inWordsOf(keyNode)}; keys must be strings`);
			continue;
		}

		const first = entries.get(key);
		if (first === undefined) {
			entries.set(key, {key, keyAt, value: {node: value, at: startOf(value, keyAt), name: spot.name === '' ? key : `${spot.name}.${key}`}});
		} else {
			source.fault(keyAt, `duplicate key ${key} in ${nameOf(spot)}; first defined on line ${source.lineAt(first.keyAt)}`);
		}
	}

	return entries.values().toArray();
};

/** The documentation writes keys such as `wait.jobs`, which must be nested mappings in the file. */
const nested = (key: string, allowed: readonly string[]): string | null => {
	const [first, ...rest] = key.split('.');
	return rest.length > 0 && !rest.includes('') && allowed.includes(first!) ? `${first!}: ${rest.map(part => `{${part}: `).join('')}…${'}'.repeat(rest.length)}` : null;
};

const unknownKey = (key: string, spot: Spot, allowed: readonly string[]): string => {
	const said = `unknown key ${JSON.stringify(key)} in ${nameOf(spot)}; allowed keys: ${joinAnd(allowed)}`;
	const mapping = nested(key, allowed);
	if (mapping !== null) {
		return `${said}. Write it as ${mapping}`;
	}

	const homes = homesOf(key, spot.name);
	const meant = suggest(key, allowed);
	const hints = [
		...meant === null ? [] : [`Did you mean ${meant}?`],
		...homes.length === 0 ? [] : [`${meant === null ? 'It' : key} is valid in ${joinAnd(homes)}`],
	];
	return hints.length === 0 ? said : `${said}. ${hints.join(' ')}`;
};

type Read<T extends Readonly<Record<string, Reader<unknown>>>> = {readonly [K in keyof T]: ReturnType<T[K]> | null};

/**
 * Reads a mapping with one reader per key. Missing and invalid keys are null. Returns null if the node is not a
 * mapping.
 */
export const readShape = <S extends Shape, T extends Readonly<Record<KeyOf<S>, Reader<unknown>>>>(spot: Spot, source: Source, shape: S, readers: T): Read<T> | null => {
	const entries = readEntries(spot, source);
	if (entries === null) {
		return null;
	}

	const allowed: readonly string[] = shapes[shape];
	for (const {key, keyAt} of entries) {
		if (!allowed.includes(key)) {
			source.fault(keyAt, unknownKey(key, spot, allowed));
		}
	}

	return Object.fromEntries(allowed.map(name => {
		const entry = entries.find(({key}) => key === name);
		return [name, entry === undefined ? null : readers[name as KeyOf<S>](entry.value, source)];
	})) as Read<T>;
};

/** Invalid items are reported and omitted from the result. */
export const listOf = <T>(read: Reader<T>): Reader<readonly T[]> => (spot, source) => {
	const node = source.resolved(spot.node);
	return isSeq<Node | null>(node)
		? node.items.map((item, index) => read({node: item, at: startOf(item, spot.at), name: `${spot.name}[${index}]`}, source)).filter(item => item !== null)
		: wrongKind(spot, node, 'a list', source);
};

/** Accepts any string, even an empty one. Rejects unquoted values that YAML parses as a number, boolean or null. */
export const readText: Reader<string> = (spot, source) => {
	const node = source.resolved(spot.node);
	const value: unknown = isScalar(node) ? node.value : null;
	if (typeof value === 'string') {
		return value;
	}

	return typeof value === 'number' || typeof value === 'boolean'
		? source.fault(spot.at, `${nameOf(spot)} is ${inWordsOf(node)}; expected a string, so put it in quotes`)
		: wrongKind(spot, node, 'a string', source);
};

export const readFilled: Reader<string> = (spot, source) => {
	const text = readText(spot, source);
	return text?.trim() === '' ? source.fault(spot.at, `${nameOf(spot)} is empty`) : text?.trim() ?? null;
};

export const readLine: Reader<string> = (spot, source) => {
	const text = readFilled(spot, source);
	return text !== null && /[\n\r]/v.test(text) ? source.fault(spot.at, `${nameOf(spot)} must be a single line`) : text;
};
