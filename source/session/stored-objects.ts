import type {Release} from '../helm/types.ts';
import {listKnownKinds, type KindScope} from '../manifest/address.ts';
import {
	listManifestKinds,
	readHookDocuments,
	resolveManifestObjects,
	scanManifestKinds,
	type ManifestObject,
} from '../manifest/objects.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import {getRevisionsVisibleToHelm} from '../release/history/revisions.ts';
import type {History} from '../release/history/types.ts';
import type {CachedSession} from './types.ts';

/** A revision's resources and hooks. `invalid` lists the documents that could not be parsed. */
type StoredManifest = {
	readonly objects: readonly ManifestObject[];
	readonly invalid: readonly ManifestDocument[];
	readonly hooks: readonly ManifestObject[];
};

export type ApiVersionKind = {readonly apiVersion: string; readonly kind: string};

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
export const listKindsInHistory = async (history: History): Promise<readonly ApiVersionKind[]> => {
	const kinds = new Map<string, ApiVersionKind>();
	const releases = getRevisionsVisibleToHelm(history)
		.map(({record}) => record.decoded?.release ?? null)
		.filter(release => release !== null);
	const scannedHooks = new Set<string>();
	for (const release of releases) {
		const hookKinds = release.hooks.flatMap(({manifest}) => {
			const isScanned = scannedHooks.has(manifest);
			scannedHooks.add(manifest);
			return isScanned ? [] : scanManifestKinds(manifest);
		});
		for (const kind of [...listManifestKinds(release), ...hookKinds]) {
			kinds.set(`${kind.apiVersion} ${kind.kind}`, kind);
		}
	}

	return kinds.values().toArray();
};
