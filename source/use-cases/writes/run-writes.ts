import {movedCluster, movedRecords} from '../../core/plan/moved.ts';
import {changeInWords} from '../../core/plan/tell-change.ts';
import type {Plan, PlannedPatch} from '../../core/plan/types.ts';
import type {WriteOutcome} from '../../core/plan/writes/outcome.ts';
import {fail, ok, type Problem, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Step} from '../../ports/step.ts';
import {seeRecords, verify} from '../acting/verify.ts';
import {writeJournal} from '../acting/write-journal.ts';
import type {Targets} from './read-targets.ts';
import {writeObject} from './write-object.ts';
import {writeRecord, type Pinned, type RecordWriting} from './write-record.ts';

// Never aborted, because a write that was already sent cannot be canceled.
const {signal: unstoppable} = new AbortController();

/** The expected state of release records and resources after the last write. */
type State = {readonly pinned: Pinned; readonly targets: Targets};

const writeOne = async (writing: RecordWriting, patch: PlannedPatch, outcome: WriteOutcome, {pinned, targets}: State): Promise<Result<State>> => {
	if (patch.subject === 'record') {
		const written = await writeRecord(writing, patch, outcome, pinned);
		return written.ok ? ok({pinned: written.value, targets}) : written;
	}

	const written = await writeObject(writing.session, patch, targets.get(patch.object) ?? null);
	return written.ok ? ok({pinned, targets: new Map([...targets, [patch.object, written.value]])}) : written;
};

const changeWords = ({operation, changes}: PlannedPatch, {redactor}: Session): string => operation === 'patch'
	? changes.map(change => changeInWords(change, redactor)).join('; ')
	: operation;

/** Verifies that the cluster and release records have not changed since planning, apart from our own writes. */
const verifyAgain = async (session: Session, plan: Plan, pinned: Pinned): Promise<Result<null>> => verify(session, {...plan, records: pinned}, unstoppable);

export type Written = {readonly outcome: WriteOutcome; readonly pinned: Pinned; readonly problem: Problem | null};

/**
 * Applies a plan's writes in order, verifying the cluster and release records before each one and stopping at the first
 * failure. It cannot be interrupted, because a half-applied plan is worse than a completed one.
 */
export async function * runWrites(writing: RecordWriting, begun: WriteOutcome): AsyncGenerator<Step<WriteOutcome>, Written, void> {
	const {session} = writing;
	const {plan} = begun;
	let outcome: WriteOutcome = {...begun, phase: 'write'};
	let state: State = {pinned: plan.records, targets: begun.targets};
	for (const {patch, title} of plan.steps) {
		if (patch === null) {
			continue;
		}

		yield {kind: 'partial', value: outcome};
		const held = await verifyAgain(session, plan, state.pinned);
		const begin = held.ok ? await writeJournal(session, plan, {step: `write ${patch.object}`, result: 'started', reason: changeWords(patch, session)}) : held;
		const written = begin.ok ? await writeOne(writing, patch, outcome, state) : begin;
		if (begin.ok) {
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
export const movedBeside = async (session: Session, {plan}: WriteOutcome, pinned: Pinned): Promise<Result<readonly string[]>> => {
	const identity = await session.cluster?.identity(unstoppable) ?? fail('read-only', 'Cannot verify the writes without a cluster connection.');
	if (!identity.ok) {
		return identity;
	}

	const seen = await seeRecords(session, plan, unstoppable);
	return seen.ok ? ok([...movedCluster(plan.cluster, identity.value), ...movedRecords(pinned, seen.value)]) : seen;
};
