import {listKnownKinds} from '../core/manifest/declared-kinds.ts';
import {getDocumentAddress} from '../core/manifest/objects.ts';
import type {ManifestError} from '../core/manifest/types.ts';
import type {Release} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {TaskUpdate} from '../ports/step.ts';
import {readManifestDocuments} from './read-documents.ts';

/** A resource in a stored manifest, or a document that Helm cannot build. */
type ManifestContentsEntry = {
	/** For example `Deployment.apps/NAMESPACE/NAME`. Null if the document has no name or uses `generateName`. */
	readonly address: string | null;
	/** The template path from the `# Source:` comment, if present. */
	readonly source: string | null;
	/** One-based line in the manifest. */
	readonly line: number;
	readonly faults: readonly ManifestError[];
};

export type ManifestContents = {
	readonly objects: readonly ManifestContentsEntry[];
	/** The number of blank documents, comment-only documents and empty lists. */
	readonly emptyDocuments: number;
};

/**
 * Lists a manifest's resources in order, expanding lists as Helm does. Whether a kind is namespaced comes from API
 * discovery if available, otherwise from the manifest's CRDs and the built-in kinds.
 */
export async function * listManifestContents({cluster, location}: Session, release: Release, signal: AbortSignal): AsyncGenerator<TaskUpdate<never>, ManifestContents> {
	yield {
		kind: 'progress', what: 'reading the manifest', done: 0, total: null,
	};
	const documents = await readManifestDocuments(release.manifest, signal);
	const discovery = cluster === null ? null : await cluster.discover(signal);
	const served = listKnownKinds(documents, discovery?.ok ? discovery.value.kinds : null);
	const nonEmpty = documents.filter(({content}) => content !== 'empty');
	return {
		objects: nonEmpty.map(document => ({
			address: getDocumentAddress(document, release.namespace ?? location.namespace, served),
			source: document.source,
			line: document.line,
			faults: document.faults,
		})),
		emptyDocuments: documents.length - nonEmpty.length,
	};
}
