/** Reads and edits values by path. */
import type {Release} from '../helm/types.ts';
import {lookupField, lookupSegment} from '../shared/field-path.ts';
import {asMapping, isJsonEqual, isList, isMapping, parseJson, type JsonValue, type Mapping} from '../shared/json.ts';

export type ValuePath = ReadonlyArray<string | number>;

export type Assignment = {readonly path: ValuePath; readonly value: JsonValue};

/** Helm's own limit. */
const maxListIndex = 65_536;

export const removeEscapes = (text: string): string => text.replaceAll(/\\(?<character>.)/gsu, '$<character>');

/** Parses a key in the syntax of `--set`, such as `a.b[0].c`. */
export const parseValuePath = (key: string): ValuePath | null => {
	const matches = key.matchAll(/(?<name>(?:\\.|[^.[\\])+)(?<indexes>(?:\[\d+\])*)(?:\.(?!$)|$)/gsuy).toArray();
	const path = matches.flatMap(({groups}) => [
		removeEscapes(groups!['name']!),
		...(groups!['indexes']!.match(/\d+/gu) ?? []).map(Number),
	]);
	const isComplete = key !== '' && matches.map(([text]) => text).join('') === key;
	return isComplete && path.every(part => typeof part === 'string' || part <= maxListIndex) ? path : null;
};

export const formatValuePath = (path: ValuePath): string =>
	path
		.map(part => (typeof part === 'number' ? `[${part}]` : `.${part.replaceAll(/[,.=[\\]/gu, String.raw`\$&`)}`))
		.join('')
		.slice(1);

/** Returns a copy with the value replaced, or removed if it is undefined. */
export const replaceValue = (root: JsonValue, [key, ...rest]: ValuePath, value?: JsonValue): JsonValue => {
	const child = rest.length === 0 ? value : replaceValue(lookupSegment(root, key!)?.value ?? null, rest, value);
	if (typeof key === 'number') {
		const list = isList(root) ? root : [];
		const padded = Array.from({length: Math.max(list.length, key + 1)}, (_, index) => list[index] ?? null);
		return child === undefined ? list.toSpliced(key, 1) : padded.with(key, child);
	}

	const mapping = asMapping(root);
	// An emptied parent goes too, because templates treat an empty map differently from a missing one.
	return child === undefined || (value === undefined && isJsonEqual(child, {}))
		? Object.fromEntries(Object.entries(mapping).filter(([name]) => name !== key))
		: {...mapping, [key!]: child};
};

/** Merges as Helm merges values files: maps recursively, while lists and nulls replace. */
export const mergeValues = (base: Mapping, overrides: Mapping): Mapping => ({
	...base,
	...Object.fromEntries(
		Object.entries(overrides).map(([key, value]) => {
			const previous = lookupSegment(base, key)?.value;
			return [key, isMapping(previous) && isMapping(value) ? mergeValues(previous, value) : value];
		}),
	),
});

/** Empty maps count as leaves, and so do lists unless `entersLists` is set. */
export const listLeaves = (value: JsonValue, entersLists: boolean, path: ValuePath = []): readonly Assignment[] => {
	const children = isMapping(value)
		? Object.entries(value)
		: entersLists && isList(value)
			? [...value.entries()]
			: [];
	return children.length === 0 && path.length > 0
		? [{path, value}]
		: children.flatMap(([key, child]) => listLeaves(child, entersLists, [...path, key]));
};

/** As with `--set`, a stored integer that JavaScript would round becomes a string. */
export const readStoredValues = (release: Pick<Release, 'config' | 'json'> | null): Mapping => {
	const isLarge = (value: unknown): boolean => Number.isInteger(value) && !Number.isSafeInteger(value);
	if (release === null || !listLeaves(release.config, true).some(({value}) => isLarge(value))) {
		return release?.config ?? {};
	}

	const quoted = release.json.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[\d+\-.Ee]+/gu, token =>
		/^-?\d{16,}$/u.test(token) && String(Number(token)) !== token ? `"${token}"` : token,
	);
	const {config = release.config} = parseJson(quoted) as {config?: Mapping};
	return config;
};

/** Lists the leaves that were added, changed or removed. A list is one leaf. */
export const listChangedPaths = (before: Mapping, after: Mapping): readonly ValuePath[] =>
	[
		...listLeaves(after, false).filter(({path, value}) => !isJsonEqual(lookupField(before, path), {value})),
		...listLeaves(before, false).filter(({path}) => lookupField(after, path) === null),
	].map(({path}) => path);

/** Whether one path equals or contains the other. */
export const overlaps = (path: ValuePath, other: ValuePath): boolean =>
	path.slice(0, other.length).every((key, index) => key === other[index]);
