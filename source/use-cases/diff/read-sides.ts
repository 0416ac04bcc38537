import {pairDocuments, resolveDocumentAddresses, type DocumentPair, type RevisionDocuments} from '../../core/diff/pair-documents.ts';
import {listKnownKinds} from '../../core/manifest/declared-kinds.ts';
import type {ManifestDocument} from '../../core/manifest/types.ts';
import type {Release} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';
import {readManifestDocuments, readHookDocuments} from '../read-documents.ts';
import type {DiffRevisions} from './choose-sides.ts';

/**
 * Parses and pairs the documents of two revisions, including hooks.
 *
 * Whether a kind is namespaced is determined from API discovery, the CRDs in both manifests, or the built-in kinds.
 */
export const readDocumentPairs = async ({cluster, location}: Pick<Session, 'cluster' | 'location'>, {before, after}: DiffRevisions, signal: AbortSignal): Promise<readonly DocumentPair[]> => {
	const readRevision = async (release: Release, manifest: readonly ManifestDocument[]): Promise<RevisionDocuments> => ({
		manifest, hooks: await readHookDocuments(release.hooks, signal), namespace: release.namespace ?? location.namespace,
	});
	const oldDocuments = await readRevision(before.release, await readManifestDocuments(before.release.manifest, signal));
	const isSameManifest = before.release.manifest === after.release.manifest;
	const newDocuments = await readRevision(after.release, isSameManifest ? oldDocuments.manifest : await readManifestDocuments(after.release.manifest, signal));
	const discovery = cluster === null ? null : await cluster.discover(signal);
	const served = listKnownKinds([...oldDocuments.manifest, ...newDocuments.manifest], discovery?.ok ? discovery.value.kinds : null);
	const addressed = resolveDocumentAddresses(oldDocuments, served);
	return pairDocuments(addressed, resolveDocumentAddresses(newDocuments, served));
};
