import {createCachedSession} from '../../session/cache.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {forwardProgress, type ProgressStep} from '../../shared/progress.ts';
import {ok, type Result} from '../../shared/result.ts';
import {collectReleaseFacts, type ReleaseFacts} from '../../triage/pipeline.ts';

/** Triage plans its options from the facts and the cache that it already has. */
export type DiagnosedSession = CachedSession & {readonly diagnosed: ReleaseFacts};

export const isDiagnosed = (session: Session): session is DiagnosedSession => 'diagnosed' in session;

/** Shares reads, so that the diagnosis and the plan see the same cluster state. */
export const openPlanningSession = (session: Session): CachedSession =>
	isDiagnosed(session) ? session : createCachedSession(session);

export async function* collectFactsForPlan(
	session: CachedSession,
	query: ReleaseQuery & {readonly sampleLogs?: boolean},
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<ReleaseFacts>, void> {
	return isDiagnosed(session)
		? ok(session.diagnosed)
		: yield* forwardProgress(collectReleaseFacts(session, {...query, live: true}, signal, session));
}
