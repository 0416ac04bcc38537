/** Guesses the key that an ignored one was meant to be. */
import {lookupField} from '../shared/field-path.ts';
import {chainComparisons} from '../shared/format.ts';
import {isMapping, type Mapping} from '../shared/json.ts';
import {getEditDistance} from '../shared/suggest.ts';
import {listLeaves, type ValuePath} from './paths.ts';
import {anyKey, getUsage, type UsageNode} from './usage.ts';

type KnownKeys = {readonly defaults: Mapping; readonly usage: UsageNode};

export type IntendedKey = {
	readonly path: ValuePath;
	readonly mistake: 'misspelled' | 'wrong-level' | 'missing-subchart-prefix' | 'renamed';
};

function listChildKeys({defaults, usage}: KnownKeys, path: ValuePath): readonly string[] {
	let node: UsageNode | undefined = usage;
	for (const key of path) {
		node = node?.children.get(String(key)) ?? node?.children.get(anyKey);
	}

	const documented = lookupField(defaults, path)?.value;
	const keys = new Set([...(isMapping(documented) ? Object.keys(documented) : []), ...(node?.children.keys() ?? [])]);
	return [...keys].filter(key => key !== anyKey);
}

/** Lists the keys in the defaults and the templates, at every depth outside lists. */
export function listKnownPaths(known: KnownKeys, path: ValuePath = []): readonly ValuePath[] {
	return listChildKeys(known, path).flatMap(key => [[...path, key], ...listKnownPaths(known, [...path, key])]);
}

/** Whether the defaults have the key, or leave its content to the user, as `podAnnotations: {}` does. */
export function isDocumented(defaults: Mapping, path: ValuePath): boolean {
	const depth = path.findIndex((_, index) => lookupField(defaults, path.slice(0, index + 1)) === null);
	const parent = lookupField(defaults, path.slice(0, depth))?.value;
	return depth === -1 || (depth > 0 && (!isMapping(parent) || Object.keys(parent).length === 0));
}

function isAccepted({defaults, usage}: KnownKeys, path: ValuePath): boolean {
	const {verdict} = getUsage(usage, path);
	return verdict === 'read' || (verdict === 'unknown' && isDocumented(defaults, path));
}

/** Whether the defaults or a template spell out the key, as opposed to accepting any key in one of its parents. */
export const isNamed = (known: KnownKeys, path: ValuePath): boolean =>
	path.every((key, index) => typeof key === 'number' || listChildKeys(known, path.slice(0, index)).includes(key));

/** A map that accepts any key is a poor guess if the chart has a setting of that name on the way there. */
const bypassesSetting = (known: KnownKeys, path: ValuePath, guess: ValuePath): boolean =>
	!isNamed(known, guess) &&
	guess.slice(1, -1).some((_, index) => isNamed(known, [...guess.slice(0, index + 1), path.at(-1)!]));

const normalize = (key: string): string => key.toLowerCase().replaceAll(/[_-]|(?:s|count)$/gu, '');

function findSimilarKey(key: string, candidates: readonly string[]): string | undefined {
	const maxEdits = Math.min(2, Math.floor((key.length + 3) / 6));
	return candidates
		.map(candidate => ({
			candidate,
			edits:
				normalize(candidate) === normalize(key)
					? 0
					: getEditDistance(key.toLowerCase(), candidate.toLowerCase()),
		}))
		.filter(({edits}) => edits <= maxEdits)
		.toSorted((a, b) => a.edits - b.edits)[0]?.candidate;
}

/** Also splits a key such as `image.tag`, which is one key in a values file. */
function correctSpelling(known: KnownKeys, [key, ...rest]: ValuePath, parent: ValuePath = []): ValuePath {
	if (key === undefined) {
		return parent;
	}

	const siblings = listChildKeys(known, parent);
	if (typeof key === 'number' || siblings.includes(key)) {
		return correctSpelling(known, rest, [...parent, key]);
	}

	const parts = key.split('.');
	return siblings.includes(parts[0]!)
		? correctSpelling(known, [...parts, ...rest], parent)
		: correctSpelling(known, rest, [...parent, findSimilarKey(key, siblings) ?? key]);
}

const maxMisplacedLevels = 2;

/** These mean something else under another parent. */
const genericKeys = new Set<unknown>(['enabled', 'create', 'name', 'type']);

/** Lists the paths that result from removing or inserting adjacent levels. */
function listMovedPaths(known: KnownKeys, path: ValuePath): readonly ValuePath[] {
	return path.flatMap((key, index) => {
		const [head, tail] = [path.slice(0, index), path.slice(index)];
		const moved: ValuePath[] = [];
		let parents = [head];
		for (let levels = 1; levels <= maxMisplacedLevels; levels++) {
			parents = parents.flatMap(parent => listChildKeys(known, parent).map(child => [...parent, child]));
			moved.push(
				...parents
					.filter(parent => listChildKeys(known, parent).includes(String(key)))
					.map(parent => [...parent, ...tail]),
			);
			if (listChildKeys(known, head).includes(String(tail[levels]))) {
				moved.push([...head, ...tail.slice(levels)]);
			}
		}

		return moved.filter(other => !genericKeys.has(path.at(-1)) || other.at(-2) === path.at(-2));
	});
}

export const isUnderDisabledFeature = (values: Mapping, path: ValuePath): boolean =>
	path.some(
		(key, index) =>
			index > 0 &&
			key !== 'enabled' &&
			lookupField(values, [...path.slice(0, index), 'enabled'])?.value === false,
	);

/** Among several levels, prefers an enabled feature, then the nearest level, then the chart's largest component. */
export function findIntendedKey(
	known: KnownKeys,
	computed: Mapping,
	subcharts: readonly string[],
	path: ValuePath,
): IntendedKey | null {
	const respelled = correctSpelling(known, path);
	if (respelled.some((key, index) => key !== path[index]) && isAccepted(known, respelled)) {
		return {path: respelled, mistake: 'misspelled'};
	}

	const countSettings = (other: ValuePath): number =>
		listLeaves(
			lookupField(known.defaults, other.slice(0, other.findIndex((key, index) => key !== path[index]) + 1))
				?.value ?? null,
			false,
		).length;
	const [moved] = listMovedPaths(known, path)
		.filter(other => isAccepted(known, other) && !bypassesSetting(known, path, other))
		.toSorted((a, b) =>
			chainComparisons(
				Number(isUnderDisabledFeature(computed, a)) - Number(isUnderDisabledFeature(computed, b)),
				Math.abs(a.length - path.length) - Math.abs(b.length - path.length),
				countSettings(b) - countSettings(a),
			),
		);
	if (moved === undefined) {
		return null;
	}

	const lacksPrefix = moved[0] !== path[0] && moved.length > path.length && subcharts.includes(String(moved[0]));
	return {path: moved, mistake: lacksPrefix ? 'missing-subchart-prefix' : 'wrong-level'};
}
