import type {Release} from '../helm/types.ts';
import type {KindVersion} from '../kubernetes/resource-name.ts';
import {listKnownKinds, type KindScope} from '../manifest/address.ts';
import {
	listManifestKinds,
	readHookDocuments,
	resolveManifestObjects,
	scanManifestKinds,
	type ManifestObject,
} from '../manifest/objects.ts';
import {formatKindVersionKey} from '../manifest/removed-apis.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import {getRevisionsVisibleToHelm} from '../release/history/revisions.ts';
import type {History} from '../release/history/types.ts';
import {uniqueBy} from '../shared/compact.ts';
import type {CachedSession} from './types.ts';

/** A revision's resources and hooks. `invalid` lists the documents that could not be parsed. */
type StoredManifest = {
	readonly objects: readonly ManifestObject[];
	readonly invalid: readonly ManifestDocument[];
	readonly hooks: readonly ManifestObject[];
};

/** `served` lists the kinds from API discovery, or is null if discovery is unavailable. */
export type ManifestScope = {readonly namespace: string; readonly served: readonly KindScope[] | null};

export const readStoredManifest = async (
	{documents: read}: Pick<CachedSession, 'documents'>,
	release: Release,
	{namespace, served}: ManifestScope,
	signal: AbortSignal,
): Promise<StoredManifest> => {
	const documents = await read(release.manifest, signal);
	const hooks = await readHookDocuments(release.hooks, signal, read);
	return {
		objects: resolveManifestObjects(documents, namespace, served),
		invalid: documents.filter(({content}) => content === 'invalid'),
		hooks: resolveManifestObjects(hooks, namespace, listKnownKinds(documents, served)),
	};
};

/**
 * Lists the top-level kinds in all readable revisions and their hooks, to search for resources that a failed revision
 * left behind.
 *
 * Fully parsing a long history takes seconds, so only the `apiVersion` and `kind` lines are read.
 */
export const listKindsInHistory = async (history: History): Promise<readonly KindVersion[]> => {
	const releases = getRevisionsVisibleToHelm(history)
		.map(({record}) => record.decoded?.release ?? null)
		.filter(release => release !== null);
	const scannedHooks = new Set<string>();
	const kinds = releases.flatMap(release => [
		...listManifestKinds(release),
		...release.hooks.flatMap(({manifest}) => {
			const isScanned = scannedHooks.has(manifest);
			scannedHooks.add(manifest);
			return isScanned ? [] : scanManifestKinds(manifest);
		}),
	]);
	return uniqueBy(kinds, formatKindVersionKey);
};
