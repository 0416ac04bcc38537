import {createCachedSession} from '../../session/cache.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {forwardProgress, type ProgressStep} from '../../shared/progress.ts';
import {ok, type Result} from '../../shared/result.ts';
import {collectReleaseFacts, type ReleaseFacts} from '../../triage/pipeline.ts';
import type {Triage} from '../../triage/types.ts';

/** Triage plans its options from the facts and the cache that it already has. */
export type DiagnosedSession = CachedSession & {
	readonly diagnosed: ReleaseFacts;
	/** The diagnosis before any option was planned, which saves evaluating it again. */
	readonly unplanned?: Triage;
};

/** Lets the caller of an action use the facts that the action collects. */
export type FactListener = {readonly onFacts?: (read: Result<ReleaseFacts>) => void};

export const isDiagnosed = (session: Session): session is DiagnosedSession => 'diagnosed' in session;

/** Shares reads, so that the diagnosis and the plan see the same cluster state. */
export const openPlanningSession = (session: Session): CachedSession =>
	isDiagnosed(session) ? session : createCachedSession(session);

export async function* collectFactsForPlan(
	session: CachedSession & FactListener,
	query: ReleaseQuery & {readonly sampleLogs?: boolean},
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<ReleaseFacts>, void> {
	const read = isDiagnosed(session)
		? ok(session.diagnosed)
		: yield* forwardProgress(collectReleaseFacts(session, {...query, live: true}, signal, session));
	session.onFacts?.(read);
	return read;
}
