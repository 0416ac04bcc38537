/** Triage for the front ends: a rollback is recommended only after the rollback action's own preflight. */
import {createCachedSession} from '../session/cache.ts';
import type {CachedSession, Session} from '../session/types.ts';
import {drainSteps, forwardProgress, mapPartials, type AsyncTask} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {
	collectReleaseFacts,
	refineFacts,
	type ReleaseFacts,
	type TriagedRelease,
	type TriageQuery,
} from '../triage/pipeline.ts';
import {triage} from '../triage/evaluate.ts';
import {forcesConflicts, runsRollback, type RollbackCheck} from '../triage/recommend/assess.ts';
import type {Facts, Option, Triage} from '../triage/types.ts';
import type {PlanBlocker, RollbackPlan} from './plan/types.ts';
import type {BlockerCode} from './preflight/blocker.ts';
import {rememberDiagnosis} from './recovery/remember.ts';

const permissionCodes: ReadonlySet<string> = new Set<BlockerCode>(['may-not-write', 'may-not-read', 'may-not-delete']);

/** These describe what this user or machine cannot check, not whether the rollback is right. */
const inconclusiveCodes: ReadonlySet<string> = new Set<BlockerCode>([
	'object-unread',
	'record-unread',
	'discovery-failed',
	'kind-unanswered',
	'helm-missing',
	'helm-unsupported',
]);

const formatBlocker = ({code, object, message}: PlanBlocker): string =>
	`${code}${object === null ? '' : ` (${object})`}: ${message}`;

function toRollbackCheck(
	{backend}: Session,
	facts: Facts,
	revision: number,
	plan: Result<RollbackPlan>,
): RollbackCheck {
	if (!plan.ok) {
		return {revision, blockers: [], unchecked: plan.problem.message, lacksPermissions: false, replacesPods: false};
	}

	const {reasons, steps, policy} = plan.value;
	const gaps = reasons.filter(({code}) => permissionCodes.has(code) || inconclusiveCodes.has(code));
	const skippedDryRuns = backend === 'cluster' ? plan.value.skippedDryRuns?.[0] : undefined;
	return {
		revision,
		blockers: reasons
			.filter(reason => !reason.acknowledged && !gaps.includes(reason))
			.map(reason => formatBlocker(reason)),
		unchecked: backend === 'folder' ? 'dry runs need a cluster' : (gaps[0]?.message ?? skippedDryRuns ?? null),
		lacksPermissions: gaps.some(({code}) => permissionCodes.has(code)),
		replacesPods: steps.some(({id}) => id === 'write') || policy.wait.value !== facts.policies.rollback.wait.value,
	};
}

const findRecommendedRollback = ({recommended}: Triage): Option | undefined =>
	recommended !== null && runsRollback(recommended) ? recommended : undefined;

async function checkRollback(
	session: CachedSession,
	read: ReleaseFacts,
	initial: Triage,
	signal: AbortSignal,
): Promise<RollbackCheck | undefined> {
	const option = findRecommendedRollback(initial);
	const to = option?.revision ?? null;
	if (option === undefined || to === null) {
		return undefined;
	}

	const {planRollbackFromFacts} = await import('./rollback/collect.ts');
	const {namespace, name} = read.history.release;
	const isForced = forcesConflicts(option);
	// Triage reports a GitOps owner itself, and a forced fix applies the failed revision on purpose.
	const acknowledge = ['owned-elsewhere', ...(isForced && option.id === 'fix' ? ['target-not-completed'] : [])];
	const flags = isForced ? {forceConflicts: true} : {};
	const plan = await drainSteps(
		planRollbackFromFacts(session, read, {namespace, name, to, acknowledge, flags}, signal),
	);
	return toRollbackCheck(session, read.facts, to, plan);
}

/** Plans the upgrade that must follow a deletion. The rejections that the deletion resolves do not count. */
async function checkFollowingUpgrade(
	session: Session,
	{release, findings}: Triage,
	signal: AbortSignal,
): Promise<Pick<Facts, 'upgradeBlockers'>> {
	const addresses = findings.flatMap(({options}) => options).flatMap(option => option.unblocksUpgrade ?? []);
	if (addresses.length === 0 || session.backend === 'folder') {
		return {};
	}

	const {planUpgrade} = await import('./upgrade/collect.ts');
	const {namespace, name} = release;
	const plan = await drainSteps(planUpgrade(session, {kind: 'upgrade', namespace, name, acknowledge: []}, signal));
	const isResolved = ({code, object}: PlanBlocker): boolean =>
		(code === 'refused' || code === 'may-be-refused') && addresses.includes(object ?? '');
	return {
		upgradeBlockers: plan.ok
			? plan.value.reasons.filter(reason => !isResolved(reason)).map(reason => formatBlocker(reason))
			: [plan.problem.message],
	};
}

/**
 * Evaluates collected facts, then again with the preflight and the renders that the first result calls for.
 * @yields The diagnosis before the renders have finished.
 */
export async function* diagnoseFacts(
	session: CachedSession,
	read: ReleaseFacts,
	signal: AbortSignal,
): AsyncTask<Triage> {
	const initial = triage(read.facts);
	const check = await checkRollback(session, read, initial, signal);
	let diagnosis = check === undefined ? initial : triage(read.facts, check);
	yield {kind: 'partial', value: diagnosis};
	const refined = {
		...(await refineFacts(session, read.facts, diagnosis, signal)),
		...(await checkFollowingUpgrade(session, diagnosis, signal)),
	};
	if (Object.values(refined).some(Boolean)) {
		const facts = {...read.facts, ...refined};
		const next = triage(facts);
		const isChecked = findRecommendedRollback(next)?.revision === check?.revision;
		diagnosis = triage(facts, isChecked ? check : await checkRollback(session, {...read, facts}, next, signal));
	}

	if (signal.aborted) {
		return fail('interrupted', `Triage of ${read.history.release.name} was interrupted.`);
	}

	return ok(diagnosis);
}

/** Like `triageRelease`, with preflight for a recommended rollback. */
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
