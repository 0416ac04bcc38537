/** Finds the resources that a manifest removes and adds again under another name. */
import {isList, isMapping, type JsonValue} from '../shared/json.ts';
import type {ManifestDocument} from './types.ts';

type Resource = {readonly document: Pick<ManifestDocument, 'kind' | 'name' | 'value'>};

export type Rename<T> = {readonly before: T; readonly after: T};

type Candidate<T> = {readonly resource: T; readonly name: string; readonly fields: ReadonlySet<string>};

/** The share of fields that must be equal, depending on whether the names are alike. */
const minSimilarity = {relatedName: 0.4, otherName: 0.75};

/** With more pairs of one kind than this, only resources with related names are compared. */
const maxComparisons = 10_000;

const identityKeys: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

/** Matches the hash or version in `web-config-5f7c` and `web-v1.2`, but not the ordinal in `shard-1`. */
const generatedSuffixPattern = /-(?:v\d+(?:[-.]\d+)*|\d+(?:[-.]\d+)+|(?=[a-z]*\d)[\da-z]{4,})$/u;

const getStem = (name: string): string => name.replace(generatedSuffixPattern, '');

const getPrefix = (name: string): string => name.replace(/-[^-]+$/u, '');

function* walkFields(value: JsonValue, path: string): Generator<string> {
	if (!isList(value) && !isMapping(value)) {
		yield `${path}=${String(value)}`;
		return;
	}

	for (const [key, child] of Object.entries(value)) {
		if (path !== '' || !identityKeys.has(key)) {
			yield* walkFields(child, `${path}/${isList(value) ? '' : key}`);
		}
	}
}

/** Selectors and references often repeat the name, and change with it. */
function toCandidate<T extends Resource>(resource: T): Candidate<T> {
	const name = resource.document.name ?? '';
	const fields = walkFields(resource.document.value, '').map(field =>
		field.endsWith(`=${name}`) ? field.slice(0, -name.length) : field,
	);
	return {resource, name, fields: new Set(fields)};
}

/** Returns 0 for different resources. A higher score is a better match. */
function scoreRename<T>(before: Candidate<T>, after: Candidate<T>, comparesAll: boolean): number {
	const hasSameStem = getStem(before.name) === getStem(after.name);
	const isRelated =
		before.name.includes(after.name) ||
		after.name.includes(before.name) ||
		getPrefix(before.name) === getPrefix(after.name);
	if (!hasSameStem && !isRelated && !comparesAll) {
		return 0;
	}

	const shared = before.fields.intersection(after.fields).size;
	const size = Math.max(before.fields.size, after.fields.size);
	// Two empty resources, such as ServiceAccounts, have only their names to go by.
	const similarity = size === 0 ? minSimilarity.relatedName : shared / size;
	if (hasSameStem) {
		return 2 + similarity;
	}

	return similarity >= minSimilarity[isRelated ? 'relatedName' : 'otherName']
		? similarity + Number(isRelated) / 2
		: 0;
}

function pairOneKind<T extends Resource>(removed: readonly T[], added: readonly T[]): ReadonlyArray<Rename<T>> {
	const comparesAll = removed.length * added.length <= maxComparisons;
	const targets = added.map(resource => toCandidate(resource));
	const matches = removed
		.map(resource => toCandidate(resource))
		.flatMap(before =>
			targets
				.map(after => ({
					before: before.resource,
					after: after.resource,
					score: scoreRename(before, after, comparesAll),
				}))
				.filter(({score}) => score > 0),
		);
	const paired = new Set<T>();
	const renames: Array<Rename<T>> = [];
	for (const {before, after} of matches.toSorted((a, b) => b.score - a.score)) {
		if (!paired.has(before) && !paired.has(after)) {
			paired.add(before).add(after);
			renames.push({before, after});
		}
	}

	return renames;
}

/**
 * Pairs removed with added resources of the same kind that have a similar name or content, best match first. Each
 * resource is in at most one pair. Helm still deletes the old resource, so its data does not move to the new one.
 */
export function findRenames<T extends Resource>(removed: readonly T[], added: readonly T[]): ReadonlyArray<Rename<T>> {
	const groupByKind = (resources: readonly T[]): ReadonlyMap<string | null, readonly T[]> =>
		Map.groupBy(
			resources.filter(({document: {name, value}}) => name !== null && value !== null),
			({document}) => document.kind,
		);
	const addedByKind = groupByKind(added);
	return [...groupByKind(removed)].flatMap(([kind, resources]) =>
		addedByKind.has(kind) ? pairOneKind(resources, addedByKind.get(kind)!) : [],
	);
}
