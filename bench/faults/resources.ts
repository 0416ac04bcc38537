/** Reads and edits manifests by position. */
import {isList, isMapping, type JsonValue} from '../../source/shared/json.ts';

export type Resource = Readonly<Record<string, JsonValue>> & {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: {readonly name: string};
};

export type Path = ReadonlyArray<string | number>;

/** Sets a field of the resource at an index of the manifest, or one line of it. Without `value`, removes it. */
export type Edit = {readonly resource: number; readonly path: Path; readonly line?: number; readonly value?: JsonValue};

export type Field = {readonly resource: number; readonly path: Path; readonly value: JsonValue};

function listDescendants(field: Field): readonly Field[] {
	const {value, path} = field;
	const children = isList(value) ? [...value.entries()] : isMapping(value) ? Object.entries(value) : [];
	return [
		field,
		...children.flatMap(([key, child]) => listDescendants({...field, path: [...path, key], value: child})),
	];
}

/** Lists every field and list item, apart from those that identify a resource. */
export const listFields = (manifest: readonly Resource[]): readonly Field[] =>
	manifest
		.flatMap((value, resource) => listDescendants({resource, path: [], value}))
		.filter(({path}) => !['', 'apiVersion', 'kind', 'metadata', 'metadata.name'].includes(path.join('.')));

type Update = (current: JsonValue | undefined) => JsonValue | undefined;

function updateAt(parent: JsonValue | undefined, [key, ...rest]: Path, update: Update): JsonValue | undefined {
	if (key === undefined) {
		return update(parent);
	}

	if (typeof key === 'number') {
		const list = (parent ?? []) as readonly JsonValue[];
		const item = updateAt(list[key], rest, update);
		return list.toSpliced(key, 1, ...(item === undefined ? [] : [item]));
	}

	const mapping = (parent ?? {}) as Readonly<Record<string, JsonValue>>;
	const entries = Object.entries({...mapping, [key]: updateAt(mapping[key], rest, update)});
	return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as JsonValue;
}

export const setAt = (resource: Resource, path: Path, value: JsonValue): Resource =>
	updateAt(resource, path, () => value) as Resource;

export function applyEdits(manifest: readonly Resource[], edits: readonly Edit[]): readonly Resource[] {
	let result: JsonValue | undefined = manifest;
	for (const {resource, path, line, value} of edits) {
		result = updateAt(result, [resource, ...path], current =>
			line === undefined
				? value
				: (updateAt((current as string).split('\n'), [line], () => value) as string[]).join('\n'),
		);
	}

	return result as readonly Resource[];
}

/** Whether one edit is inside the other. Different lines of a file are independent. */
export const overlaps = (a: Edit, b: Edit): boolean =>
	a.resource === b.resource &&
	a.path.every((key, index) => index >= b.path.length || key === b.path[index]) &&
	(a.line === undefined || b.line === undefined || a.line === b.line);
