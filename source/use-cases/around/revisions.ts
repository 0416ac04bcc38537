import {deployedRevision, lastRevision, revisionByNumber} from '../../core/ledger/believed.ts';
import type {History, Revision} from '../../core/ledger/types.ts';
import type {ManifestObject} from '../../core/manifest/objects.ts';
import type {StoredApis} from '../../core/manifest/stored-apis.ts';
import {notAsked, type Known} from '../../core/problem/known.ts';
import type {Release} from '../../core/record/types.ts';
import {recommendRevision} from '../../core/runbook/recommend.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import {readStored} from '../drift/read-stored.ts';
import type {Look} from '../look.ts';

/** A revision that the next upgrade or rollback would start from or restore. */
type Candidate = {readonly revision: number; readonly release: Release};

const candidateOf = (found: Revision | null): readonly Candidate[] => {
	const {revision = null} = found ?? {};
	const release = found?.record.decoded?.release ?? null;
	return revision === null || release === null ? [] : [{revision, release}];
};

/**
 * Lists the latest revision, the deployed revision and the recommended rollback target, omitting duplicates and
 * undecoded records. With `apis`, also includes the target recommended once removed APIs are taken into account.
 */
export const candidatesOf = (history: History, apis: Known<StoredApis> = notAsked): readonly Candidate[] => {
	const targets = [recommendRevision(history).revision, recommendRevision(history, apis).revision].map(target => target === null ? null : revisionByNumber(history, target));
	const found = [lastRevision(history), deployedRevision(history), ...targets].flatMap(revision => candidateOf(revision));
	return new Map(found.map(candidate => [candidate.revision, candidate])).values().toArray();
};

/** Returns the manifest resources of the latest candidate revision, or an empty list if none was decoded. */
export const newestObjects = async (look: Pick<Look, 'documents' | 'place'>, history: History, served: readonly ServedKind[], signal: AbortSignal): Promise<readonly ManifestObject[]> => {
	const [newest] = candidatesOf(history);
	if (newest === undefined) {
		return [];
	}

	const {objects} = await readStored(look, newest.release, {namespace: history.release.namespace ?? look.place.namespace, served}, signal);
	return objects;
};
