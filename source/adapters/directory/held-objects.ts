import {groupOf, isNamespaced, type ObjectName} from '../../core/manifest/address.ts';
import {isApiObject, objectAt, textAt} from '../../core/object/api-value.ts';
import {compareVersions} from '../../core/object/compare-versions.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {cutDeep} from '../../core/record/nesting.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {FolderIndex, OtherName} from './folder-index.ts';
import type {FoundFile} from './walk.ts';

/** A resource's index entry and the file that contains it. */
export type HeldObject = {readonly name: OtherName; readonly file: FoundFile};

/** Lists the resources in a dump, excluding release records. Errors: `interrupted`. */
export const heldObjects = async (index: FolderIndex, signal: AbortSignal): Promise<Result<readonly HeldObject[]>> => {
	const held: HeldObject[] = [];
	for await (const batch of index.walk(signal)) {
		held.push(...batch.flatMap(each => 'code' in each ? [] : each.others.map(name => ({name, file: each.file}))));
	}

	return signal.aborted ? fail('interrupted', `Reading ${index.label} was interrupted.`) : ok(held);
};

type Kind = Pick<ObjectName, 'apiVersion' | 'kind'>;

/** Matches group and kind in any version. A resource without an apiVersion is matched by kind alone. */
const isOfKind = ({name}: HeldObject, {apiVersion, kind}: Kind): boolean => name.kind === kind && name.name !== null && (name.apiVersion === null || groupOf(name.apiVersion) === groupOf(apiVersion));

/**
 * Selects the resources of a kind in a namespace, or in all namespaces if it is null.
 * A resource without a namespace matches every namespace, because the scope of custom resources is unknown without
 * discovery and users often strip namespaces from dumps.
 */
export const ofKind = (held: readonly HeldObject[], kind: Kind, namespace: string | null): readonly HeldObject[] => {
	const within = isNamespaced(kind.apiVersion, kind.kind, null) ? namespace : null;
	return held.filter(object => isOfKind(object, kind) && (within === null || object.name.namespace === null || object.name.namespace === within));
};

/**
 * Chooses among duplicates by matching namespace, then matching API version, then highest resourceVersion, then last
 * position.
 */
export const bestCopy = (copies: readonly HeldObject[], {apiVersion, namespace}: ObjectName): HeldObject | null => copies
	.map((copy, position) => ({copy, position}))
	.toSorted((one, other) => {
		const [a, b] = [one.copy.name, other.copy.name];
		const ranks = [
			Number(b.namespace === namespace) - Number(a.namespace === namespace),
			Number(b.apiVersion === apiVersion) - Number(a.apiVersion === apiVersion),
			compareVersions(b.resourceVersion, a.resourceVersion) ?? 0,
		];
		return ranks.find(rank => rank !== 0) ?? (other.position - one.position);
	})[0]?.copy ?? null;

/**
 * Reads a full resource and fills in a missing apiVersion, kind or namespace. Returns null if the file no longer
 * contains it, and an error if the file cannot be read.
 */
export const contentOf = async (index: FolderIndex, {name, file}: HeldObject, kind: Kind & Pick<ObjectName, 'namespace'>, signal: AbortSignal): Promise<Result<JsonValue>> => {
	const parsed = await index.parse(file, signal);
	if (!parsed.ok) {
		return parsed;
	}

	const other = parsed.value.others[name.position];
	if (other?.name !== name.name || !isApiObject(other.value)) {
		return ok(null);
	}

	const apiVersion = textAt(other.value, 'apiVersion') ?? name.apiVersion ?? kind.apiVersion;
	const isPlaced = name.namespace !== null || kind.namespace === null || !isNamespaced(apiVersion, kind.kind, null);
	return ok(cutDeep({
		...other.value, apiVersion, kind: kind.kind, ...!isPlaced && {metadata: {...objectAt(other.value, 'metadata'), namespace: kind.namespace}},
	}));
};
