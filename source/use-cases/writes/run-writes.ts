import {diffClusterIdentity, diffPinnedRecords} from '../../core/plan/moved.ts';
import {summarizePlannedChange} from '../../core/plan/tell-change.ts';
import type {Plan, PlannedPatch} from '../../core/plan/types.ts';
import type {WriteOutcome} from '../../core/plan/writes/outcome.ts';
import {fail, ok, type AppError, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {TaskUpdate} from '../../ports/step.ts';
import {readCurrentRecordStates, verifyPlanIsCurrent} from '../acting/verify.ts';
import {writeJournal} from '../acting/write-journal.ts';
import type {WriteTargets} from './read-targets.ts';
import {writeResource} from './write-object.ts';
import {writeRecord, type ExpectedRecordVersions, type RecordWriteContext} from './write-record.ts';

// Never aborted, because a write that was already sent cannot be canceled.
const {signal: writeVerificationSignal} = new AbortController();

/** The expected state of release records and resources after the last write. */
type ExpectedWriteState = {readonly pinned: ExpectedRecordVersions; readonly targets: WriteTargets};

const applyPlannedWrite = async (context: RecordWriteContext, patch: PlannedPatch, outcome: WriteOutcome, {pinned, targets}: ExpectedWriteState): Promise<Result<ExpectedWriteState>> => {
	if (patch.subject === 'record') {
		const written = await writeRecord(context, patch, outcome, pinned);
		return written.ok ? ok({pinned: written.value, targets}) : written;
	}

	const written = await writeResource(context.session, patch, targets.get(patch.object) ?? null);
	return written.ok ? ok({pinned, targets: new Map([...targets, [patch.object, written.value]])}) : written;
};

const formatPatchForJournal = ({operation, changes}: PlannedPatch, {redactor}: Session): string => operation === 'patch'
	? changes.map(change => summarizePlannedChange(change, redactor)).join('; ')
	: operation;

/** Verifies that the cluster and release records have not changed since planning, apart from our own writes. */
const verifyBeforeWrite = async (session: Session, plan: Plan, pinned: ExpectedRecordVersions): Promise<Result<null>> => verifyPlanIsCurrent(session, {...plan, records: pinned}, writeVerificationSignal);

export type WriteRunResult = {readonly outcome: WriteOutcome; readonly pinned: ExpectedRecordVersions; readonly problem: AppError | null};

/**
 * Applies a plan's writes in order, verifying the cluster and release records before each one and stopping at the first
 * failure. It cannot be interrupted, because a half-applied plan is worse than a completed one.
 */
export async function * runWrites(context: RecordWriteContext, initialOutcome: WriteOutcome): AsyncGenerator<TaskUpdate<WriteOutcome>, WriteRunResult, void> {
	const {session} = context;
	const {plan} = initialOutcome;
	let outcome: WriteOutcome = {...initialOutcome, phase: 'write'};
	let state: ExpectedWriteState = {pinned: plan.records, targets: initialOutcome.targets};
	for (const {patch, title} of plan.steps) {
		if (patch === null) {
			continue;
		}

		yield {kind: 'partial', value: outcome};
		const verified = await verifyBeforeWrite(session, plan, state.pinned);
		const started = verified.ok ? await writeJournal(session, plan, {step: `write ${patch.object}`, result: 'started', reason: formatPatchForJournal(patch, session)}) : verified;
		const written = started.ok ? await applyPlannedWrite(context, patch, outcome, state) : started;
		if (started.ok) {
			await writeJournal(session, plan, {step: `write ${patch.object}`, result: written.ok ? 'done' : 'failed', reason: written.ok ? null : written.problem.code});
		}

		if (!written.ok) {
			return {outcome, pinned: state.pinned, problem: written.problem};
		}

		state = written.value;
		outcome = {...outcome, written: [...outcome.written, title]};
	}

	return {outcome, pinned: state.pinned, problem: null};
}

/** Compares record metadata and the cluster identity to find changes that other clients made during our writes. */
export const findChangesDuringWrites = async (session: Session, {plan}: WriteOutcome, pinned: ExpectedRecordVersions): Promise<Result<readonly string[]>> => {
	const identity = await session.cluster?.identity(writeVerificationSignal) ?? fail('read-only', 'Cannot verify the writes without a cluster connection.');
	if (!identity.ok) {
		return identity;
	}

	const currentRecords = await readCurrentRecordStates(session, plan, writeVerificationSignal);
	return currentRecords.ok ? ok([...diffClusterIdentity(plan.cluster, identity.value), ...diffPinnedRecords(pinned, currentRecords.value)]) : currentRecords;
};
