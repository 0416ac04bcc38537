import type {DriftReport} from '../core/drift/types.ts';
import {fail, ok} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {chooseRevision} from './drift/choose-revision.ts';
import {compareRelease} from './drift/compare-release.ts';
import type {ReleaseQuery} from './find-release.ts';
import {loadHistory, type LoadedHistory} from './load-history.ts';
import {lookOnce} from './look-once.ts';
import type {Look} from './look.ts';
import {inside} from './progress.ts';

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
export async function * inspectDrift(session: Session, query: DriftQuery, signal: AbortSignal): Steps<DriftReport> {
	const loaded = yield * inside(loadHistory(session, query, signal));
	return loaded.ok ? yield * driftOfHistory(lookOnce(session), loaded.value, query, signal) : loaded;
}

/** Like `inspectDrift`, for a history that is already loaded. */
export async function * driftOfHistory(look: Look, {history}: Pick<LoadedHistory, 'history'>, {revision, server}: Pick<DriftQuery, 'revision' | 'server'>, signal: AbortSignal): Steps<DriftReport> {
	if (look.cluster === null) {
		return fail('usage', 'Cannot check drift: the input has no live resources.', 'Connect to a cluster, or use a directory with both the release records and the resources from kubectl get -o yaml.');
	}

	const chosen = chooseRevision(history, revision);
	if (!chosen.ok) {
		return chosen;
	}

	const report = yield * compareRelease({...look, cluster: look.cluster}, {history, chosen: chosen.value, server}, signal);
	return signal.aborted ? fail('interrupted', 'The drift check was interrupted.') : (report.ok ? ok(report.value) : report);
}
