/** Finds the resources, keys and values that a revision removes and adds again under another name. */
import {getPodTemplate, listAt, objectAt} from '../kubernetes/fields.ts';
import {splitKeyIntoWords} from '../redact/secret-names.ts';
import {asMapping, isJsonEqual, isList, isMapping, type JsonValue} from '../shared/json.ts';
import type {ManifestDocument} from './types.ts';

type Resource = {readonly document: Pick<ManifestDocument, 'kind' | 'name' | 'value'>};

export type Rename<T> = {readonly before: T; readonly after: T};

type Candidate<T> = {
	readonly resource: T;
	readonly name: string;
	readonly fields: ReadonlySet<string>;
	/** Null unless it is a workload. */
	readonly pods: string | null;
	/** The keys of a ConfigMap or Secret. */
	readonly settings: readonly Setting[];
};

/** The share of fields that must be equal, depending on whether the names are alike. */
const minSimilarity = {relatedName: 0.4, otherName: 0.75};

/** With more pairs of one kind than this, only resources with related names are compared. */
const maxComparisons = 10_000;

const identityKeys: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

/** A chart may run the same pods under another of these controllers. */
const controllerKinds: ReadonlySet<string | null> = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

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

/** The selector and the containers' names identify a workload's pods, however much their template changes. */
function identifyPods({kind, value}: Resource['document']): string | null {
	const workload = asMapping(value);
	const selector = [...walkFields(objectAt(workload, 'spec.selector') as JsonValue, '')].toSorted();
	const containers = listAt(getPodTemplate(workload), 'spec.containers').map(({name}) => name);
	return controllerKinds.has(kind) && selector.length > 0 ? JSON.stringify([selector, containers]) : null;
}

/** Selectors and references often repeat the name, and change with it. */
function toCandidate<T extends Resource>(resource: T): Candidate<T> {
	const name = resource.document.name ?? '';
	const fields = walkFields(resource.document.value, '').map(field =>
		field.endsWith(`=${name}`) ? field.slice(0, -name.length) : field,
	);
	const settings = Object.entries(asMapping(asMapping(resource.document.value)['data'])).map(([key, value]) => ({
		name: key,
		value,
	}));
	return {resource, name, settings, fields: new Set(fields), pods: identifyPods(resource.document)};
}

/** A key of a ConfigMap or Secret, an environment variable or a Helm value. */
export type Setting = {readonly name: string; readonly value: JsonValue};

/** Switches, small numbers and empty values are equal by chance. */
const isCommonValue = (value: JsonValue): boolean =>
	/^"?(?:true|false|yes|no|on|off|null|\d{0,2}|\{\}|\[\])"?$/iu.test(JSON.stringify(value));

function scoreRenamedSetting(before: Setting, after: Setting): number {
	if (!isJsonEqual(before.value, after.value)) {
		return 0;
	}

	const [oldWords, newWords] = [new Set(splitKeyIntoWords(before.name)), new Set(splitKeyIntoWords(after.name))];
	const similarity = oldWords.intersection(newWords).size / oldWords.union(newWords).size;
	// `APP_TLS_ENABLED` is not `APP_CACHE_ENABLED`: one name must contain the other, except for a prefix.
	const keepsWords = (words: ReadonlySet<string>, other: ReadonlySet<string>): boolean =>
		[...words].slice(words.size > 2 ? 1 : 0).every(word => other.has(word));
	return !isCommonValue(before.value) || keepsWords(oldWords, newWords) || keepsWords(newWords, oldWords)
		? similarity
		: 0;
}

/** The new resource may have more keys, and the old ones may be renamed too. */
const keepsAllSettings = (before: readonly Setting[], after: readonly Setting[]): boolean =>
	before.length > 0 && before.every(setting => after.some(other => scoreRenamedSetting(setting, other) > 0));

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
	if (hasSameStem || (before.pods !== null && before.pods === after.pods)) {
		return 2 + similarity;
	}

	if (isRelated && keepsAllSettings(before.settings, after.settings)) {
		return 1 + similarity;
	}

	return similarity >= minSimilarity[isRelated ? 'relatedName' : 'otherName']
		? similarity + Number(isRelated) / 2
		: 0;
}

/** Each item is in at most one pair, best match first. A score of zero rules a pair out. */
function pairByScore<T>(
	removed: readonly T[],
	added: readonly T[],
	getScore: (before: T, after: T) => number,
): ReadonlyArray<Rename<T>> {
	const matches = removed.flatMap(before =>
		added.map(after => ({before, after, score: getScore(before, after)})).filter(({score}) => score > 0),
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

/** No other kind of workload takes over the claim templates of a StatefulSet. */
const dropsClaims = ({document: before}: Resource, {document: after}: Resource): boolean =>
	before.kind !== after.kind && listAt(before.value, 'spec.volumeClaimTemplates').length > 0;

function pairOneKind<T extends Resource>(removed: readonly T[], added: readonly T[]): ReadonlyArray<Rename<T>> {
	const comparesAll = removed.length * added.length <= maxComparisons;
	return pairByScore(
		removed.map(resource => toCandidate(resource)),
		added.map(resource => toCandidate(resource)),
		(before, after) => (dropsClaims(before.resource, after.resource) ? 0 : scoreRename(before, after, comparesAll)),
	).map(({before, after}) => ({before: before.resource, after: after.resource}));
}

/**
 * Pairs removed with added resources of the same kind, or workloads of any kind, that have a similar name or content.
 * Helm still deletes the old resource, so its data does not move to the new one.
 */
export function findRenames<T extends Resource>(removed: readonly T[], added: readonly T[]): ReadonlyArray<Rename<T>> {
	const groupByKind = (resources: readonly T[]): ReadonlyMap<string | null, readonly T[]> =>
		Map.groupBy(
			resources.filter(({document: {name, value}}) => name !== null && value !== null),
			({document}) => (controllerKinds.has(document.kind) ? 'Deployment' : document.kind),
		);
	const addedByKind = groupByKind(added);
	return [...groupByKind(removed)].flatMap(([kind, resources]) =>
		addedByKind.has(kind) ? pairOneKind(resources, addedByKind.get(kind)!) : [],
	);
}

/** Pairs the settings that only one side has, if their values are equal and their names have words in common. */
export function findRenamedSettings<T extends Setting>(
	before: readonly T[],
	after: readonly T[],
): ReadonlyArray<Rename<T>> {
	const listOwn = (settings: readonly T[], others: readonly T[]): readonly T[] => {
		const names = new Set(others.map(({name}) => name));
		return settings.filter(({name}) => !names.has(name));
	};

	const [removed, added] = [listOwn(before, after), listOwn(after, before)];
	return removed.length * added.length > maxComparisons ? [] : pairByScore(removed, added, scoreRenamedSetting);
}
