import {splitManifest} from '../core/manifest/split.ts';
import type {ManifestDocument} from '../core/manifest/types.ts';
import type {Hook} from '../core/record/types.ts';

/** Returns no documents if the signal is already aborted. */
export const readManifestDocuments = async (manifest: string, signal: AbortSignal): Promise<readonly ManifestDocument[]> => signal.aborted ? [] : splitManifest(manifest);

/** Parses the manifests of hooks in order. Pass `read` to use a caching parser. */
export const readHookDocuments = async (hooks: readonly Hook[], signal: AbortSignal, read: typeof readManifestDocuments = readManifestDocuments): Promise<readonly ManifestDocument[]> => {
	const documents: ManifestDocument[] = [];
	for (const {manifest} of hooks) {
		documents.push(...await read(manifest, signal));
	}

	return documents;
};
