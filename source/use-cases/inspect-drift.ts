import type {DriftReport} from '../core/drift/types.ts';
import {fail, ok} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {selectDriftRevision} from './drift/choose-revision.ts';
import {compareRelease} from './drift/compare-release.ts';
import type {ReleaseQuery} from './find-release.ts';
import {loadHistory, type LoadedHistory} from './load-history.ts';
import {createCachedSession} from './look-once.ts';
import type {CachedSession} from './look.ts';
import {forwardProgress} from './progress.ts';

type DriftQuery = ReleaseQuery & {
	/** Null selects the deployed revision, or the latest if none is deployed. */
	readonly revision: number | null;
	/** Uses a server-side dry run instead of a local comparison. */
	readonly server: boolean;
};

/**
 * Compares a stored manifest with live resources. Reports the differences, their field managers, the effect of the next
 * upgrade or rollback, and resource health.
 * Errors: `record-fault` or `not-found` for the revision, `usage` without live resources or an API server, `forbidden`
 * if `--server` lacks the patch permission, and read errors.
 */
export async function * inspectDrift(session: Session, query: DriftQuery, signal: AbortSignal): AsyncTask<DriftReport> {
	const loaded = yield * forwardProgress(loadHistory(session, query, signal));
	return loaded.ok ? yield * inspectDriftFromHistory(createCachedSession(session), loaded.value, query, signal) : loaded;
}

/** Like `inspectDrift`, for a history that is already loaded. */
export async function * inspectDriftFromHistory(session: CachedSession, {history}: Pick<LoadedHistory, 'history'>, {revision, server}: Pick<DriftQuery, 'revision' | 'server'>, signal: AbortSignal): AsyncTask<DriftReport> {
	if (session.cluster === null) {
		return fail('usage', 'Cannot check drift: the input has no live resources.', 'Connect to a cluster, or use a directory with both the release records and the resources from kubectl get -o yaml.');
	}

	const chosen = selectDriftRevision(history, revision);
	if (!chosen.ok) {
		return chosen;
	}

	const report = yield * compareRelease({...session, cluster: session.cluster}, {history, chosen: chosen.value, server}, signal);
	return signal.aborted ? fail('interrupted', 'The drift check was interrupted.') : (report.ok ? ok(report.value) : report);
}
