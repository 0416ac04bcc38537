import {diffPinnedRecords} from '../../core/plan/moved.ts';
import type {HelmOutcome} from '../../core/plan/outcome.ts';
import {pinRecords} from '../../core/plan/plan-frame.ts';
import type {Plan} from '../../core/plan/types.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {recordActionStart} from '../acting/declare.ts';
import {revalidatePlan} from '../acting/hold-to-plan.ts';
import {backUpRelease} from '../acting/save-records.ts';
import {failStalePlan} from '../acting/verify.ts';
import {formatErrorDetails, writeJournal} from '../acting/write-journal.ts';
import {loadHistory} from '../load-history.ts';
import {forwardProgress} from '../progress.ts';
import {capturePriorDiagnosis} from '../report/see-before.ts';
import type {HelmExecution, HelmRunSteps} from './moves.ts';

/**
 * Verifies that the plan is current, records it in the journal and backs up the release records.
 * Errors: `moved`, `state-unwritable` and read errors.
 */
export async function * prepareHelmRun<P extends Plan>(session: Session, execution: HelmExecution<P>, signal: AbortSignal): HelmRunSteps<P, Result<HelmOutcome<P>>> {
	const {plan} = execution;
	const priorDiagnosis = yield * capturePriorDiagnosis(session, plan, signal);
	const verified = yield * revalidatePlan(execution, signal);
	if (!verified.ok) {
		return verified;
	}

	const loaded = yield * forwardProgress(loadHistory(session, {namespace: plan.release.namespace, name: plan.release.name}, signal));
	if (!loaded.ok) {
		return loaded;
	}

	const {history} = loaded.value;
	const changes = diffPinnedRecords(plan.records, pinRecords(history));
	if (changes.length > 0) {
		return failStalePlan(changes);
	}

	const journaledPlan = await recordActionStart(session, plan);
	if (!journaledPlan.ok) {
		return journaledPlan;
	}

	const outcome: HelmOutcome<P> = {
		plan,
		phase: 'backup',
		backup: null,
		backupId: null,
		output: {lines: [], total: 0},
		outputFile: null,
		exitCode: null,
		signal: null,
		before: history,
		after: null,
		revision: null,
		strangers: [],
		watch: null,
		left: null,
		facts: [],
	};
	yield {kind: 'partial', value: outcome};
	const saved = yield * backUpRelease(session, plan, {history, seen: priorDiagnosis}, signal);
	if (!saved.ok) {
		await writeJournal(session, plan, {step: null, result: 'not run', reason: saved.problem.code, details: formatErrorDetails(saved.problem)});
		return saved;
	}

	const written = await writeJournal(session, plan, {step: 'backup', result: 'done', reason: saved.value.folder});
	return written.ok ? ok({...outcome, backup: saved.value.folder, backupId: saved.value.id}) : written;
}
