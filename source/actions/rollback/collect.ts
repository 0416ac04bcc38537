import {recommendRevision} from '../../release/history/rollback-target.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {createProgressStep, type AsyncTask} from '../../shared/progress.ts';
import {fail} from '../../shared/result.ts';
import {triage} from '../../triage/evaluate.ts';
import type {ReleaseFacts} from '../../triage/pipeline.ts';
import {refineRollbackTarget} from '../../triage/queries.ts';
import {collectApplyFacts, collectBaseFacts, readRunningImages, runPreflight} from '../apply/collect.ts';
import {addFluxSteps} from '../flux/rollback.ts';
import {collectFactsForPlan, isDiagnosed, openPlanningSession} from '../plan/facts.ts';
import type {PlanTarget, RollbackOptions, RollbackPlan} from '../plan/types.ts';
import type {ApplyFacts} from '../preflight/apply-facts.ts';
import {failWithoutRecords, finishPlanning} from '../preflight/collect.ts';
import {mayTakeFieldsFromFlux, takesOnlyFluxFields} from '../preflight/flux.ts';
import {assembleRollbackPlan} from './plan.ts';

export type RollbackInput = RollbackOptions & PlanTarget;

/**
 * Plans a rollback from the release's diagnosis, live resources and server-side dry runs. Makes no changes.
 * `helm rollback --dry-run` is not used because it reports success without comparing anything (verified on Helm 3.22.0
 * and 4.3.1).
 * Errors: read errors, `interrupted`, and `plan-stopped` if no revision was specified and none can be recommended.
 */
export async function* planRollback(
	session: Session,
	input: RollbackInput,
	signal: AbortSignal,
): AsyncTask<RollbackPlan> {
	const cachedSession = openPlanningSession(session);
	if (cachedSession.cluster !== null && !isDiagnosed(session)) {
		// These do not depend on the diagnosis, so they start with it. The plan takes their results from the cache.
		void cachedSession.cluster.identity(signal);
		void readRunningImages(cachedSession.cluster, input.namespace ?? session.location.namespace, signal);
	}

	const read = yield* collectFactsForPlan(cachedSession, {namespace: input.namespace, name: input.name}, signal);
	return read.ok ? yield* planRollbackFromFacts(cachedSession, read.value, input, signal) : read;
}

const withForcedConflicts = (facts: ApplyFacts): ApplyFacts => ({
	...facts,
	policy: {
		...facts.policy,
		forceConflicts: {value: true, source: {kind: 'flag', name: '--suspend', file: null, line: null, key: null}},
	},
});

async function* planRollbackFromFacts(
	session: CachedSession,
	{history, serverTime, facts: triageFacts}: ReleaseFacts,
	{namespace: _namespace, name, acknowledge, ...request}: RollbackInput,
	signal: AbortSignal,
): AsyncTask<RollbackPlan> {
	const {to, suspend = false} = request;
	if (history.revisions.length === 0) {
		return failWithoutRecords(session, history, 'roll back');
	}

	const recommendation =
		to === null
			? refineRollbackTarget(recommendRevision(history, triageFacts.apis), triage(triageFacts).findings[0])
			: null;
	const targetRevision = to ?? recommendation?.revision ?? null;
	if (targetRevision === null) {
		return fail(
			'plan-stopped',
			`Cannot recommend a rollback target for ${name}: ${recommendation?.why ?? 'no revisions found'}.`,
			history.revisions.length === 1 && history.helmView.last !== null
				? `Change the release with an upgrade, or specify revision ${history.helmView.last} to apply it again.`
				: 'Specify the revision to roll back to. Run `helm-triage history` to list revisions.',
		);
	}

	yield createProgressStep('identifying the cluster');
	const base = await collectBaseFacts(
		session,
		{history, serverTime, facts: triageFacts},
		{to: targetRevision, recommendation, request, acknowledge},
		signal,
	);
	if (!base.ok) {
		return base;
	}

	const facts = yield* collectApplyFacts(session, base.value, signal);
	const unforced = yield* runPreflight(session, facts, assembleRollbackPlan, signal);
	const forced =
		unforced !== null && mayTakeFieldsFromFlux(unforced, triageFacts, suspend)
			? yield* runPreflight(session, withForcedConflicts(facts), assembleRollbackPlan, signal)
			: null;
	const plan = forced !== null && takesOnlyFluxFields(forced) ? forced : unforced;
	return finishPlanning(
		plan && (await addFluxSteps(session, plan, {facts: triageFacts, suspend, acknowledge}, signal)),
		signal,
	);
}
