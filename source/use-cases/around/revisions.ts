import {getDeployedRevision, getLastRevision, getRevisionByNumber} from '../../core/ledger/believed.ts';
import type {History, Revision} from '../../core/ledger/types.ts';
import type {ManifestObject} from '../../core/manifest/objects.ts';
import type {StoredApis} from '../../core/manifest/stored-apis.ts';
import {notRequested, type MaybeKnown} from '../../core/problem/known.ts';
import type {Release} from '../../core/record/types.ts';
import {recommendRevision} from '../../core/runbook/recommend.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import {readStoredManifest} from '../drift/read-stored.ts';
import type {CachedSession} from '../look.ts';

/** A revision that the next upgrade or rollback would start from or restore. */
type CandidateRevision = {readonly revision: number; readonly release: Release};

const toCandidateRevision = (found: Revision | null): readonly CandidateRevision[] => {
	const {revision = null} = found ?? {};
	const release = found?.record.decoded?.release ?? null;
	return revision === null || release === null ? [] : [{revision, release}];
};

/**
 * Lists the latest revision, the deployed revision and the recommended rollback target, omitting duplicates and
 * undecoded records. With `apis`, also includes the target recommended once removed APIs are taken into account.
 */
export const listCandidateRevisions = (history: History, apis: MaybeKnown<StoredApis> = notRequested): readonly CandidateRevision[] => {
	const targets = [recommendRevision(history).revision, recommendRevision(history, apis).revision].map(target => target === null ? null : getRevisionByNumber(history, target));
	const found = [getLastRevision(history), getDeployedRevision(history), ...targets].flatMap(revision => toCandidateRevision(revision));
	return new Map(found.map(candidate => [candidate.revision, candidate])).values().toArray();
};

/** Returns the manifest resources of the latest candidate revision, or an empty list if none was decoded. */
export const readLatestManifestResources = async (session: Pick<CachedSession, 'documents' | 'location'>, history: History, served: readonly ServedKind[], signal: AbortSignal): Promise<readonly ManifestObject[]> => {
	const [newest] = listCandidateRevisions(history);
	if (newest === undefined) {
		return [];
	}

	const {objects} = await readStoredManifest(session, newest.release, {namespace: history.release.namespace ?? session.location.namespace, served}, signal);
	return objects;
};
