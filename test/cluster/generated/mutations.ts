/** The ways in which a field can change. The same mutations edit a live object and a manifest. */
import {isDeepStrictEqual} from 'node:util';
import {getAt, isFields, setAt, type Path, type Resource} from './objects.ts';
import type {Random} from './random.ts';

/** Changes the resource in place and describes the change, or returns null if it does not apply. */
export type Mutation = (resource: Resource, random: Random) => string | null;

/** A live value has defaults that the manifest lacks. */
const contains = (actual: unknown, wanted: unknown): boolean =>
	isFields(actual) && isFields(wanted)
		? Object.entries(wanted).every(([key, value]) => contains(actual[key], value))
		: isDeepStrictEqual(actual, wanted);

/** Sets a field to another of its alternatives. Undefined removes it. */
export const oneOf =
	(path: Path | string, ...alternatives: readonly unknown[]): Mutation =>
	(resource, random) => {
		const others = alternatives.filter(value => !contains(getAt(resource, path), value));
		if (others.length === 0) {
			return null;
		}

		const value = structuredClone(random.pick(others));
		setAt(resource, path, value);
		const name = typeof path === 'string' ? path : path.join('.');
		return value === undefined ? `remove ${name}` : `set ${name} to ${JSON.stringify(value)}`;
	};

/** Applies all of the mutations, for fields that are only valid together. */
export const together =
	(...mutations: readonly Mutation[]): Mutation =>
	(resource, random) =>
		mutations.flatMap(mutation => mutation(resource, random) ?? []).join(', ') || null;

export const when =
	(condition: (resource: Resource) => boolean, mutation: Mutation): Mutation =>
	(resource, random) =>
		condition(resource) ? mutation(resource, random) : null;

const isSameItem = (left: unknown, right: unknown): boolean =>
	isFields(left) && isFields(right) && 'name' in right ? left['name'] === right['name'] : contains(left, right);

/**
 * Inserts, removes, reorders and swaps the items of a list. Candidates with the same name are alternatives of one item.
 * The last item is never removed, nor one that other fields refer to by a name in `required`.
 */
export function listOf(
	path: string,
	candidates: readonly unknown[],
	required: readonly string[] = [],
): readonly Mutation[] {
	const edit =
		(change: (items: unknown[], random: Random) => string | null): Mutation =>
		(resource, random) => {
			const items = [...((getAt(resource, path) ?? []) as unknown[])];
			const description = change(items, random);
			if (description === null) {
				return null;
			}

			setAt(resource, path, structuredClone(items));
			return `${description} in ${path}`;
		};

	const insert = edit((items, random) => {
		const missing = candidates.filter(candidate => !items.some(item => isSameItem(item, candidate)));
		if (missing.length === 0) {
			return null;
		}

		const [index, item] = [random.below(items.length + 1), random.pick(missing)];
		items.splice(index, 0, item);
		return `insert ${JSON.stringify(item)} at ${index}`;
	});
	const remove = edit((items, random) => {
		const index = random.below(items.length);
		if (items.length < 2 || required.some(name => isSameItem(items[index], {name}))) {
			return null;
		}

		items.splice(index, 1);
		return `remove item ${index}`;
	});
	const reorder = edit((items, random) => {
		if (items.length < 2) {
			return null;
		}

		const index = 1 + random.below(items.length - 1);
		items.unshift(...items.splice(index, 1));
		return `move item ${index} to the front`;
	});
	const swap = edit((items, random) => {
		const alternatives = candidates.filter(candidate =>
			items.some(item => isSameItem(item, candidate) && !contains(item, candidate)),
		);
		if (alternatives.length === 0) {
			return null;
		}

		const alternative = random.pick(alternatives);
		items[items.findIndex(item => isSameItem(item, alternative))] = alternative;
		return `swap in ${JSON.stringify(alternative)}`;
	});
	return [insert, remove, reorder, swap];
}

/** Applies `count` of the mutations, or fewer if too few apply, and describes them. */
export function mutate(resource: Resource, mutations: readonly Mutation[], count: number, random: Random): string[] {
	const descriptions: string[] = [];
	for (let attempt = 0; attempt < count * 10 && descriptions.length < count; attempt++) {
		const description = random.pick(mutations)(resource, random);
		if (description !== null) {
			descriptions.push(description);
		}
	}

	return descriptions;
}
