/** Watches a release after an action until it has recovered, has clearly not, or the time is up. */
import {quoteCommand} from '../helm/command.ts';
import {recordObservation} from '../session/failing-revisions.ts';
import type {Session} from '../session/types.ts';
import {drainSteps, type AsyncTask, neverAborted} from '../shared/progress.ts';
import {ok} from '../shared/result.ts';
import {formatDuration} from '../shared/time.ts';
import {collectReleaseFacts} from '../triage/pipeline.ts';
import {triage} from '../triage/evaluate.ts';
import {findRevisionFailure, listProblems} from '../triage/verdict.ts';
import type {ActionOutcome, ActionRequest} from './action.ts';
import {diagnoseRelease} from './diagnose.ts';
import {resumesFlux} from './plan/flux-steps.ts';
import type {Plan} from './plan/types.ts';
import {hasControllers, readPodProgress} from './execute/pods.ts';
import {assessRecovery, describeWorkloads} from './recovery/evaluate.ts';
import type {Assessment, Expectation, Recheck, Sample} from './recovery/types.ts';
import {getAction} from './registry.ts';
import {writeJournal} from './execute/audit.ts';
import type {BaseOutcome} from './execute/helm-outcome.ts';

const defaultLimitSeconds = 120;
const settleSeconds = 10;
const pollIntervalMs = 2000;

/** A new pod often crashes a few times while it waits for another one. */
const failureGraceMs = 30_000;

type Observation = {readonly sample: Sample | null; readonly assessment: Assessment};

/** The reads ignore Ctrl-C, so that a stopped watch still reports the current state. */
async function observeOnce(session: Session, plan: Plan, expectation: Expectation): Promise<Observation> {
	const {namespace, name} = plan.release;
	const pods = (await hasControllers(session)) ? await readPodProgress(session, plan, neverAborted) : null;
	// --client-dead was about the old lock, not about a deploy that has started since.
	const read = await drainSteps(
		collectReleaseFacts({...session, clientDead: null}, {namespace, name, live: true}, neverAborted),
	);
	if (!read.ok) {
		const reason = `the release could not be read. ${read.problem.message}`;
		return {sample: null, assessment: {verdict: 'not-confirmed', status: 'unknown', outlook: 'failing', reason}};
	}

	const {facts} = read.value;
	const sample = {facts, triage: triage(facts), pods};
	return {sample, assessment: assessRecovery(sample, expectation)};
}

async function findNextCommand(
	session: Session,
	{release: {namespace, name}}: Plan,
	{sample, assessment}: Observation,
): Promise<string | null> {
	const release = `${namespace ?? session.location.namespace}/${name}`;
	if (assessment.next !== undefined) {
		const {action, positionals} = assessment.next;
		// The action has just written to the record, so the uninstall would look active again.
		const reason = action === 'uninstall' ? session.clientDead?.replaceAll(/\p{Control}+/gu, ' ') : undefined;
		const flags = [...(reason === undefined ? [] : [`--client-dead=${reason}`]), ...session.connectionFlags];
		return quoteCommand(['helm-triage', action, release, ...positionals, ...flags]);
	}

	const hasProblems = sample !== null && listProblems(sample.triage).length > 0;
	// The read-only session keeps this diagnosis from recording old pods as a failure of the new revision.
	const diagnosis = hasProblems
		? await drainSteps(
				diagnoseRelease(
					{...session, readOnly: true, clientDead: null},
					{namespace, name, live: true, plans: 'recommended'},
					neverAborted,
				),
			)
		: null;
	return (
		(diagnosis?.ok ? diagnosis.value.triage.recommended?.command : null) ??
		(assessment.verdict === 'recovered'
			? null
			: quoteCommand(['helm-triage', 'triage', release, ...session.connectionFlags]))
	);
}

function formatSummary({verdict, reason}: Assessment, {symptoms, action}: Expectation): string {
	const wasHealthy = symptoms.findings.length === 0;
	const label = {
		recovered: wasHealthy ? 'Healthy.' : 'Recovered.',
		'as-planned': action === 'undo' ? 'Restored. Needs attention:' : 'Reverted. Other edits remain:',
		'not-recovered': wasHealthy ? 'Not healthy:' : 'Not recovered:',
		'not-confirmed': 'Not confirmed:',
	}[verdict];
	return `${label} ${reason}`;
}

async function journalRecheck(
	session: Session,
	plan: Plan,
	{sample, assessment}: Observation,
	recheck: Recheck,
): Promise<Recheck> {
	const {verdict, status, summary, observations} = recheck;
	const failure =
		sample !== null && assessment.outlook === 'failing' ? findRevisionFailure(sample.triage) : undefined;
	if (sample !== null && (verdict === 'recovered' || failure !== undefined)) {
		await recordObservation(session, sample.facts.history, failure ?? null);
	}

	const reason = session.redactor.text(summary);
	const written = await writeJournal(session, plan, {
		action: 'recheck',
		step: null,
		result: status,
		verdict,
		reason,
		details: observations,
	});
	return written.ok ? recheck : {...recheck, observations: [...observations, written.problem.message]};
}

function buildExpectation({backend}: Session, {plan, symptoms, after}: BaseOutcome, limit: number): Expectation {
	return {
		symptoms,
		action: plan.action,
		from: plan.from,
		revision: plan.action === 'flux' || resumesFlux(plan) ? null : (after?.helmView.last ?? null),
		settleSeconds: backend === 'cluster' ? Math.min(settleSeconds, Math.floor(limit / 2)) : null,
		skippedRestarts: plan.skippedRestarts ?? [],
		reverted:
			plan.action === 'repair'
				? plan.objects.flatMap(({address, change}) => (change === 'patch' ? [address] : []))
				: [],
	};
}

async function* observeRecovery<T extends BaseOutcome>(
	session: Session,
	outcome: T,
	signal: AbortSignal,
): AsyncTask<T> {
	const {plan} = outcome;
	const {clock, watchFor} = session;
	const limit = (await hasControllers(session)) ? (watchFor ?? defaultLimitSeconds) : 0;
	const expectation = buildExpectation(session, outcome, limit);
	// Edits of records and metadata cannot heal a workload, so they only wait to confirm one that looks healthy.
	const changesWorkloads = plan.rollouts !== undefined || plan.policy !== null;
	const start = clock.now();
	let deadline = start + limit * 1000;
	let observation = await observeOnce(session, plan, expectation);
	while (clock.now() < deadline && !signal.aborted) {
		const {outlook, reason, uptime} = observation.assessment;
		if (outlook === 'final' || (!changesWorkloads && uptime === undefined)) {
			break;
		}

		yield {
			kind: 'partial',
			value: {
				...outcome,
				phase: 'observe',
				pods: observation.sample?.pods ?? null,
				observing: {limit, reason, uptime},
			},
		};
		await clock.sleep(Math.min(pollIntervalMs, deadline - clock.now()), signal);
		observation = await observeOnce(session, plan, expectation);
		deadline =
			observation.assessment.outlook === 'failing'
				? Math.min(deadline, clock.now() + failureGraceMs)
				: start + limit * 1000;
	}

	const {sample, assessment} = observation;
	const watchedSeconds = Math.round((clock.now() - start) / 1000);
	const cutShort = signal.aborted
		? `The watch was stopped after ${formatDuration(watchedSeconds)}.`
		: `The watch ended after ${formatDuration(watchedSeconds)}; --watch-for sets the limit.`;
	const recheck = await journalRecheck(session, plan, observation, {
		verdict: assessment.verdict,
		status: assessment.status,
		summary: formatSummary(assessment, expectation),
		observations: [
			...(sample === null ? [] : describeWorkloads(sample, expectation)),
			...(assessment.outlook === 'unsettled' && changesWorkloads ? [cutShort] : []),
		],
		watchedSeconds,
		findings: sample === null ? [] : listProblems(sample.triage).map(({row, title}) => ({row, title})),
		next: await findNextCommand(session, plan, observation),
	});
	return ok({...outcome, pods: sample?.pods ?? null, recheck});
}

const unconfirmedRemoval: Recheck = {
	verdict: 'not-confirmed',
	status: 'unknown',
	summary: 'Not confirmed: the result of the uninstall could not be read.',
	observations: [],
	watchedSeconds: 0,
	findings: [],
	next: null,
};

/** Runs an action and observes the release afterward, unless it is gone. Aborting ends the observation. */
export async function* executeAndRecheck<T extends BaseOutcome>(
	session: Session,
	execution: AsyncTask<T>,
	signal: AbortSignal,
): AsyncTask<T> {
	const result = yield* execution;
	if (!result.ok) {
		return result;
	}

	const {plan, after} = result.value;
	const isRemoved = after?.revisions.length === 0 || (plan.action === 'uninstall' && plan.policy !== null);
	if (isRemoved && plan.action !== 'flux') {
		return result.value.isUnconfirmed === true ? ok({...result.value, recheck: unconfirmedRemoval}) : result;
	}

	return yield* observeRecovery(session, result.value, signal);
}

export const executeAction = (
	session: Session,
	request: ActionRequest,
	plan: Plan,
	signal: AbortSignal,
): AsyncTask<ActionOutcome> =>
	executeAndRecheck(session, getAction(request.kind).execute(session, {...request, plan}, signal), signal);
