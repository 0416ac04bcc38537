import {diagnoseRelease} from '../diagnose.ts';
import {writeJournal} from './audit.ts';
import type {Session} from '../../session/types.ts';
import {formatCount} from '../../shared/format.ts';
import {drainSteps, type AsyncTask} from '../../shared/progress.ts';
import {ok} from '../../shared/result.ts';
import type {Triage} from '../../triage/types.ts';
import type {ActionOutcome} from '../action.ts';
import type {SavedFinding} from '../plan/saved-plan.ts';
import {readPodProgress} from '../pods/execute.ts';
import type {PodProgress, Recheck} from './helm-outcome.ts';

const defaultRolloutWaitSeconds = 120;

const isRollingOut = (pods: PodProgress | null): boolean => pods !== null && pods.ready < pods.total;

/** Compares the diagnosis after an action with the findings before it. */
export const compareDiagnoses = (
	before: ReadonlyArray<Pick<SavedFinding, 'row' | 'severity'>>,
	after: Pick<Triage, 'findings' | 'live' | 'recommended'>,
	pods: PodProgress | null,
): Recheck => {
	const original = before.find(({severity}) => severity !== 'info');
	const findings = after.findings.filter(({severity}) => severity !== 'info').map(({row, title}) => ({row, title}));
	const remaining = findings.find(({row}) => row === original?.row);
	const next = findings.length === 0 ? null : (after.recommended?.command ?? null);
	const report = (status: Recheck['status'], summary: string): Recheck => ({status, summary, findings, next});
	if (remaining !== undefined) {
		return report('remains', `The problem is still there: ${remaining.title}`);
	}

	if (findings[0] !== undefined) {
		return report(
			'changed',
			`${original === undefined ? 'Triage' : 'The earlier finding is gone, but triage'} now reports: ${findings[0].title}`,
		);
	}

	if (isRollingOut(pods)) {
		return report(
			'pending',
			`The rollout has not finished: ${pods!.ready} of ${formatCount(pods!.total, 'pod')} updated and ready.`,
		);
	}

	return after.live === null
		? report('unknown', 'The release records show no problem, but live resources could not be checked.')
		: report(
				'resolved',
				original === undefined
					? 'Triage finds no problem.'
					: 'The problem is gone: triage finds nothing that needs attention.',
			);
};

/** Runs an action, waits for the pods that it deleted or restarted, and triages again. Aborting skips the wait. */
export async function* executeAndRecheck<T extends ActionOutcome>(
	session: Session,
	execution: AsyncTask<T>,
	signal: AbortSignal,
): AsyncTask<T> {
	const result = yield* execution;
	if (
		!result.ok ||
		result.value.after?.revisions.length === 0 ||
		(result.value.plan.action === 'uninstall' && 'output' in result.value)
	) {
		return result;
	}

	const outcome = result.value;
	const {plan, priorFindings = []} = outcome;
	const {signal: readSignal} = new AbortController();
	const hasControllers = session.backend === 'cluster' || (await session.cluster?.simulatesRollouts?.()) === true;
	let pods = hasControllers ? await readPodProgress(session, plan, readSignal) : null;
	const seconds = plan.steps.some(({id}) => id === 'write') ? (session.watchFor ?? defaultRolloutWaitSeconds) : 0;
	const deadline = session.clock.now() + seconds * 1000;
	while (isRollingOut(pods) && session.clock.now() < deadline && !signal.aborted) {
		yield {kind: 'partial', value: {...outcome, phase: 'check', pods}};
		await session.clock.sleep(1000, signal);
		pods = await readPodProgress(session, plan, readSignal);
	}

	const {namespace, name} = plan.release;
	// --client-dead was about the old lock, not about a deploy that has started since.
	const triaged = await drainSteps(
		diagnoseRelease({...session, clientDead: null}, {namespace, name, live: true}, readSignal),
	);
	const recheck: Recheck = triaged.ok
		? compareDiagnoses(priorFindings, triaged.value.triage, pods)
		: {status: 'unknown', summary: `Could not triage again: ${triaged.problem.message}`, findings: [], next: null};
	const written = await writeJournal(session, plan, {
		action: 'recheck',
		step: null,
		result: recheck.status,
		reason: session.redactor.text(recheck.summary),
	});
	const summary = written.ok ? recheck.summary : `${recheck.summary} ${written.problem.message}`;
	return ok({...outcome, pods, recheck: {...recheck, summary}});
}
