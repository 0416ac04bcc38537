import {getApiGroup, isNamespaced, type ObjectName} from '../../core/manifest/address.ts';
import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import {compareResourceVersions} from '../../core/object/compare-versions.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {truncateToDisplayDepth} from '../../core/record/nesting.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {FolderIndex, ResourceIndexEntry} from './folder-index.ts';
import type {DumpFile} from './walk.ts';

/** A resource's index entry and the file that contains it. */
export type DumpedResource = {readonly name: ResourceIndexEntry; readonly file: DumpFile};

/** Lists the resources in a dump, excluding release records. Errors: `interrupted`. */
export const listDumpedResources = async (index: FolderIndex, signal: AbortSignal): Promise<Result<readonly DumpedResource[]>> => {
	const resources: DumpedResource[] = [];
	for await (const batch of index.walk(signal)) {
		resources.push(...batch.flatMap(entry => 'code' in entry ? [] : entry.others.map(name => ({name, file: entry.file}))));
	}

	return signal.aborted ? fail('interrupted', `Reading ${index.label} was interrupted.`) : ok(resources);
};

type VersionedKind = Pick<ObjectName, 'apiVersion' | 'kind'>;

/** Matches group and kind in any version. A resource without an apiVersion is matched by kind alone. */
const matchesGroupKind = ({name}: DumpedResource, {apiVersion, kind}: VersionedKind): boolean => name.kind === kind && name.name !== null && (name.apiVersion === null || getApiGroup(name.apiVersion) === getApiGroup(apiVersion));

/**
 * Selects the resources of a kind in a namespace, or in all namespaces if it is null.
 * A resource without a namespace matches every namespace, because the scope of custom resources is unknown without
 * discovery and users often strip namespaces from dumps.
 */
export const filterDumpedResources = (resources: readonly DumpedResource[], kind: VersionedKind, namespace: string | null): readonly DumpedResource[] => {
	const scope = isNamespaced(kind.apiVersion, kind.kind, null) ? namespace : null;
	return resources.filter(object => matchesGroupKind(object, kind) && (scope === null || object.name.namespace === null || object.name.namespace === scope));
};

/**
 * Chooses among duplicates by matching namespace, then matching API version, then highest resourceVersion, then last
 * position.
 */
export const selectBestCopy = (copies: readonly DumpedResource[], {apiVersion, namespace}: ObjectName): DumpedResource | null => copies
	.map((copy, position) => ({copy, position}))
	.toSorted((first, other) => {
		const [a, b] = [first.copy.name, other.copy.name];
		const ranks = [
			Number(b.namespace === namespace) - Number(a.namespace === namespace),
			Number(b.apiVersion === apiVersion) - Number(a.apiVersion === apiVersion),
			compareResourceVersions(b.resourceVersion, a.resourceVersion) ?? 0,
		];
		return ranks.find(rank => rank !== 0) ?? (other.position - first.position);
	})[0]?.copy ?? null;

/**
 * Reads a full resource and fills in a missing apiVersion, kind or namespace. Returns null if the file no longer
 * contains it, and an error if the file cannot be read.
 */
export const readDumpedResource = async (index: FolderIndex, {name, file}: DumpedResource, kind: VersionedKind & Pick<ObjectName, 'namespace'>, signal: AbortSignal): Promise<Result<JsonValue>> => {
	const parsed = await index.parse(file, signal);
	if (!parsed.ok) {
		return parsed;
	}

	const other = parsed.value.others[name.position];
	if (other?.name !== name.name || !isApiObject(other.value)) {
		return ok(null);
	}

	const apiVersion = getStringField(other.value, 'apiVersion') ?? name.apiVersion ?? kind.apiVersion;
	const isNamespaceResolved = name.namespace !== null || kind.namespace === null || !isNamespaced(apiVersion, kind.kind, null);
	return ok(truncateToDisplayDepth({
		...other.value, apiVersion, kind: kind.kind, ...!isNamespaceResolved && {metadata: {...getObjectField(other.value, 'metadata'), namespace: kind.namespace}},
	}));
};
