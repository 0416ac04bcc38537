import {resolveManifestObjects} from '../manifest/objects.ts';
import {splitManifest} from '../manifest/split.ts';
import {getLastRevision, getRevisionByNumber} from '../release/history/revisions.ts';
import type {History} from '../release/history/types.ts';

/** Not a valid name, so no manifest contains it. */
const defaultNamespace = '<default>';

/**
 * The Helm CLI has one namespace for records and resources. If Flux keeps them apart, a rollback is safe only if every
 * resource and rollback hook of both revisions states its namespace.
 */
export function wouldRollbackMisplaceResources(history: History, to: number): boolean {
	return (
		history.release.targetNamespace !== undefined &&
		[getLastRevision(history), getRevisionByNumber(history, to)].some(revision => {
			const release = revision?.record.decoded?.release ?? null;
			if (release === null) {
				return true;
			}

			const hooks = release.hooks.filter(({events}) => events.some(event => event.endsWith('-rollback')));
			const documents = [release, ...hooks].flatMap(({manifest}) => splitManifest(manifest));
			return resolveManifestObjects(documents, defaultNamespace, null).some(
				({namespace}) => namespace === defaultNamespace,
			);
		})
	);
}
