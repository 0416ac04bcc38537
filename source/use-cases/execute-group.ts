import {groupProblem} from '../core/group/ending.ts';
import {leftIn} from '../core/group/group-plan.ts';
import {blockOf, endsGroup, groupBefore, journalEnd, memberAtEnd, withMember} from '../core/group/outcome.ts';
import {journalWords} from '../core/group/past-run.ts';
import type {GroupMember, GroupOutcome, GroupPlan} from '../core/group/types.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {Step, Steps} from '../ports/step.ts';
import {verify} from './acting/verify.ts';
import {executeMember} from './group/execute-member.ts';
import {journalMember} from './group/journal-member.ts';
import {askPerson} from './person.ts';
import {doing} from './progress.ts';

type GroupExecution = {readonly plan: GroupPlan};

/** Verifies every release before the first one runs, so that a stale plan cannot leave the group half applied. */
const holdAll = async (session: Session, plan: GroupPlan, signal: AbortSignal): Promise<Result<null>> => {
	if (plan.unavailable !== null) {
		return fail('read-only', plan.unavailable.message, 'Run again without --read-only and --from to apply the plan.');
	}

	if (plan.verdict === 'stop') {
		return fail('plan-stopped', 'Preflight checks failed. Nothing was run.');
	}

	for (const member of leftIn(plan)) {
		const held = await verify(session, member.plan!, signal);
		if (!held.ok) {
			return {ok: false, problem: {...held.problem, message: `${member.release}: ${held.problem.message}`}};
		}
	}

	return signal.aborted ? fail('interrupted', 'Interrupted before anything was run.') : ok(null);
};

/** Records the group's members in the journal before any of them runs. */
const begin = async (session: Session, plan: GroupPlan): Promise<Result<null>> => {
	await askPerson(session);
	for (const member of plan.members) {
		const {release, skip} = member;
		const words = journalWords(member, plan);
		const written = await journalMember(session, plan, {release, result: skip === null ? 'started' : 'skipped', reason: words});
		if (!written.ok) {
			return written;
		}
	}

	return ok(null);
};

type Run = AsyncGenerator<Step<GroupOutcome>, GroupOutcome, void>;

/**
 * Runs one release of the group, unless a release that must precede it did not succeed.
 * @yields Progress and the group's partial outcome.
 */
async function * runMember(session: Session, before: GroupOutcome, member: GroupMember, stop: AbortSignal): Run {
	const {release} = member;
	const blocked = blockOf(member, before);
	if (blocked !== null) {
		return withMember(before, release, {state: 'blocked', why: blocked});
	}

	let outcome = withMember(before, release, {state: 'running'});
	yield {kind: 'partial', value: outcome};
	const steps = executeMember(session, before.plan.action, member, stop);
	for (;;) {
		const step = await steps.next();
		if (step.done) {
			const {result, last} = step.value;
			return withMember(outcome, release, memberAtEnd(result.ok ? null : result.problem, last));
		}

		if (step.value.kind === 'partial') {
			outcome = {...withMember(outcome, release, {outcome: step.value.value}), stopping: stop.aborted};
			yield {kind: 'partial', value: outcome};
		} else {
			yield {...step.value, what: `${release}: ${step.value.what}`};
		}
	}
}

/**
 * Runs each release's plan in order. A failed release blocks those that must follow it; the others continue. All plans
 * are verified up front, and each again before it runs.
 * Aborting lets the current release finish and skips the rest. Running the same group again resumes it.
 * Errors: `moved`, `plan-stopped`, `read-only`, `state-unwritable` (nothing was run), `action-failed`, `interrupted`,
 * or the error that prevented a release from running.
 * @yields Progress and partial outcomes. The last one before an error has the state of every release.
 */
export async function * executeGroup(session: Session, {plan}: GroupExecution, signal: AbortSignal): Steps<GroupOutcome> {
	yield doing('checking for changes since planning');
	const held = await holdAll(session, plan, signal);
	const begun = held.ok ? await begin(session, plan) : held;
	if (!begun.ok) {
		return begun;
	}

	let outcome = groupBefore(plan);
	let isOver = false;
	for (const member of leftIn(plan)) {
		const {release} = member;
		outcome = isOver || signal.aborted
			? withMember(outcome, release, {state: 'not-run', why: isOver ? 'an earlier release could not be run' : 'the group was interrupted before this release'})
			: yield * runMember(session, outcome, member, signal);
		outcome = {...outcome, stopping: signal.aborted};
		const ended = outcome.members.find(one => one.release === release)!;
		isOver ||= ended.problem !== null && endsGroup(ended.problem) && ended.problem.code !== 'interrupted';
		await journalMember(session, plan, {release, result: journalEnd(ended), reason: ended.why === null ? null : session.redactor.text(ended.why.split('\n', 1)[0]!)});
		yield {kind: 'partial', value: outcome};
	}

	const done: GroupOutcome = {...outcome, phase: 'done'};
	yield {kind: 'partial', value: done};
	const problem = groupProblem(done);
	return problem === null ? ok(done) : {ok: false, problem};
}
