/** Triage for the front ends: an action is recommended only after its own preflight. */
import {createCachedSession} from '../session/cache.ts';
import type {CachedSession, Session} from '../session/types.ts';
import {forwardProgress, mapPartials, type AsyncTask} from '../shared/progress.ts';
import {fail, ok} from '../shared/result.ts';
import {
	collectReleaseFacts,
	refineFacts,
	type ReleaseFacts,
	type TriagedRelease,
	type TriageQuery,
} from '../triage/pipeline.ts';
import {triage} from '../triage/evaluate.ts';
import {getRequestKey, type Preflight} from '../triage/recommend/preflight.ts';
import type {Option, Triage} from '../triage/types.ts';
import type {DiagnosedSession} from './plan/facts.ts';
import {rememberDiagnosis} from './recovery/remember.ts';

/** Each blocked option makes way for another, and planning an upgrade takes seconds. */
const maxPlannedOptions = 3;

/** An option that waits for the user is expected to be blocked, and triage fetches no chart dependencies. */
const canPlan = ({backend}: Session, {request, command, needs, id}: Option): boolean =>
	request !== undefined &&
	request.release === undefined &&
	(request.action === 'rollback' ||
		(backend !== 'folder' &&
			command !== null &&
			(needs === null || id !== 'upgrade') &&
			!request.arguments.includes('--dependency-update')));

/** Plans the recommended option. If the result changes the recommendation, plans the new one too. */
async function checkOptions(
	session: DiagnosedSession,
	planned: Preflight,
	isWanted: (option: Option) => boolean,
	signal: AbortSignal,
): Promise<{readonly diagnosis: Triage; readonly preflight: Preflight}> {
	const diagnosis = triage(session.diagnosed.facts, planned);
	const option = diagnosis.recommended;
	const key = option && canPlan(session, option) && isWanted(option) ? getRequestKey(option.request!) : null;
	if (key === null || planned.has(key) || planned.size === maxPlannedOptions) {
		return {diagnosis, preflight: planned};
	}

	const {planOption} = await import('./preflight/options.ts');
	const plan = await planOption(session, option!, signal);
	return plan === null
		? {diagnosis, preflight: planned}
		: checkOptions(session, new Map([...planned, [key, plan]]), isWanted, signal);
}

/**
 * Evaluates collected facts, then again with the preflight and the renders that the first result calls for.
 * @yields The diagnosis before anything that runs Helm has finished.
 */
export async function* diagnoseFacts(
	session: CachedSession,
	read: ReleaseFacts,
	signal: AbortSignal,
): AsyncTask<Triage> {
	const isQuick = ({request}: Option): boolean => request?.action !== 'upgrade';
	const initial = await checkOptions({...session, diagnosed: read}, new Map(), isQuick, signal);
	yield {kind: 'partial', value: initial.diagnosis};
	const refined = await refineFacts(session, read.facts, initial.diagnosis, signal);
	const isFinal =
		!Object.values(refined).some(Boolean) &&
		(initial.diagnosis.recommended === null || isQuick(initial.diagnosis.recommended));
	const diagnosed = {...read, facts: {...read.facts, ...refined}};
	const {diagnosis} = isFinal
		? initial
		: await checkOptions({...session, diagnosed}, initial.preflight, () => true, signal);
	if (signal.aborted) {
		return fail('interrupted', `Triage of ${read.history.release.name} was interrupted.`);
	}

	return ok(diagnosis);
}

/** Like `triageRelease`, with preflight for the recommended action. */
export async function* diagnoseRelease(
	session: Session,
	query: TriageQuery,
	signal: AbortSignal,
): AsyncTask<TriagedRelease> {
	const cachedSession = createCachedSession(session);
	if (query.live === true) {
		// The preflight would otherwise spend a round trip on this.
		void cachedSession.cluster?.identity(signal);
	}

	const read = yield* forwardProgress(collectReleaseFacts(session, query, signal, cachedSession));
	if (!read.ok) {
		return read;
	}

	const {facts, ...loaded} = read.value;
	const diagnosis = yield* mapPartials(diagnoseFacts(cachedSession, read.value, signal), partial => ({
		...loaded,
		triage: partial,
	}));
	if (!diagnosis.ok) {
		return diagnosis;
	}

	await rememberDiagnosis(session, facts, diagnosis.value);
	return ok({...loaded, triage: diagnosis.value});
}
