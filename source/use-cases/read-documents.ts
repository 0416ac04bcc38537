import {splitManifest} from '../core/manifest/split.ts';
import type {ManifestDocument} from '../core/manifest/types.ts';
import type {Hook} from '../core/record/types.ts';

/** Reads all documents of a manifest; none once the signal is aborted. */
export const readDocuments = async (manifest: string, signal: AbortSignal): Promise<readonly ManifestDocument[]> => signal.aborted ? [] : splitManifest(manifest);

/** The same for the manifests of hooks, one after the other; `read` is another way to them where they are remembered. */
export const readHookDocuments = async (hooks: readonly Hook[], signal: AbortSignal, read: typeof readDocuments = readDocuments): Promise<readonly ManifestDocument[]> => {
	const documents: ManifestDocument[] = [];
	for (const {manifest} of hooks) {
		documents.push(...await read(manifest, signal));
	}

	return documents;
};
