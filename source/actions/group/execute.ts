import type {JournalEntry} from '../../audit/journal-format.ts';
import {getCachedUsername, loadUsername} from '../../session/identity.ts';
import type {Session} from '../../session/types.ts';
import {createProgressStep, mapPartials, type AsyncTask, type TaskUpdate} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {formatUtcTime} from '../../shared/time.ts';
import type {HelmOutcome} from '../execute/helm-outcome.ts';
import {checkPlanCanRun} from '../execute/lifecycle.ts';
import {executeAndRecheck} from '../recheck.ts';
import {verifyPlanIsCurrent} from '../execute/verify.ts';
import {getGroupSupport} from '../registry.ts';
import {
	buildFinalMemberOutcome,
	createInitialGroupOutcome,
	findMemberBlockReason,
	getGroupError,
	getMemberJournalResult,
	shouldAbortGroup,
	updateMemberOutcome,
} from './outcome.ts';
import {getRemainingMembers} from './plan.ts';
import {formatMemberJournalReason, getGroupJournalAction} from './resume.ts';
import type {GroupMember, GroupOutcome, GroupPlan} from './types.ts';

/**
 * Appends a journal entry under the group's digest, so that a later run can tell which releases belonged to the group.
 * The release's own plan is journaled separately. The caller must redact `reason`.
 * Errors: `state-unwritable`.
 */
const writeMemberJournalEntry = async (
	session: Session,
	{action, digest, members}: GroupPlan,
	{release, result, reason}: Pick<JournalEntry, 'release' | 'result' | 'reason'>,
): Promise<Result<null>> => {
	const cluster = members.map(({plan}) => plan?.cluster).find(identity => identity !== undefined);
	const {context, server} = cluster ?? session.location;
	return session.files.journal({
		time: formatUtcTime(session.clock.now()),
		context,
		server,
		person: getCachedUsername(session),
		release,
		action: getGroupJournalAction(action),
		digest,
		step: null,
		result,
		reason,
	});
};

/** Verifies every release before the first one runs, so that a stale plan cannot leave the group half applied. */
const verifyGroupPlan = async (session: Session, plan: GroupPlan, signal: AbortSignal): Promise<Result<null>> => {
	const allowed = checkPlanCanRun(session, {
		...plan,
		reasons: getRemainingMembers(plan).flatMap(({reasons}) => reasons),
	});
	if (!allowed.ok) {
		return allowed;
	}

	for (const member of getRemainingMembers(plan)) {
		const verified = await verifyPlanIsCurrent(session, member.plan!, signal);
		if (!verified.ok) {
			const {code, message, hint} = verified.problem;
			return fail(code, `${member.release}: ${message}`, hint);
		}
	}

	return signal.aborted ? fail('interrupted', 'Interrupted before anything was run.') : ok(null);
};

const journalGroupStart = async (session: Session, plan: GroupPlan): Promise<Result<null>> => {
	await loadUsername(session);
	for (const member of plan.members) {
		const {release, skip} = member;
		const reason = formatMemberJournalReason(member, plan);
		const written = await writeMemberJournalEntry(session, plan, {
			release,
			result: skip === null ? 'started' : 'skipped',
			reason,
		});
		if (!written.ok) {
			return written;
		}
	}

	return ok(null);
};

/**
 * Runs one release of the group, unless a release that must precede it did not succeed.
 * @yields Progress and the group's partial outcome.
 */
async function* runGroupMember(
	session: Session,
	before: GroupOutcome,
	member: GroupMember,
	stopSignal: AbortSignal,
): AsyncGenerator<TaskUpdate<GroupOutcome>, GroupOutcome, void> {
	const {release} = member;
	const blocked = findMemberBlockReason(member, before);
	if (blocked !== null) {
		return updateMemberOutcome(before, release, {state: 'blocked', why: blocked});
	}

	const interruption = new AbortController();
	let last: HelmOutcome | null = null;
	// A stop takes effect only before the backup or after the change, so that it never leaves a release half changed.
	const applyStop = (): void => {
		if (stopSignal.aborted && (last === null || last.phase === 'watch')) {
			interruption.abort();
		}
	};

	const toGroupOutcome = (outcome: HelmOutcome | null): GroupOutcome => {
		last = outcome;
		applyStop();
		return {...updateMemberOutcome(before, release, {state: 'running', outcome}), stopping: stopSignal.aborted};
	};

	stopSignal.addEventListener('abort', applyStop);
	yield {kind: 'partial', value: toGroupOutcome(null)};
	const execution = getGroupSupport(before.plan.action).execute(session, {plan: member.plan!}, interruption.signal);
	const result = yield* mapPartials(
		executeAndRecheck(session, execution, stopSignal),
		toGroupOutcome,
		`${release}: `,
	);
	stopSignal.removeEventListener('abort', applyStop);
	const ended = result.ok
		? buildFinalMemberOutcome(null, result.value)
		: buildFinalMemberOutcome(result.problem, last);
	return updateMemberOutcome(before, release, ended);
}

/**
 * Runs each release's plan in order. A failed release blocks those that must follow it; the others continue. All plans
 * are verified up front, and each again before it runs.
 * Aborting lets the current release finish and skips the rest. Running the same group again resumes it.
 * Errors: `moved`, `plan-stopped`, `read-only`, `state-unwritable` (nothing was run), `action-failed`, `interrupted`,
 * or the error that prevented a release from running.
 * @yields Progress and partial outcomes. The last one before an error has the state of every release.
 */
export async function* executeGroup(
	session: Session,
	{plan}: {readonly plan: GroupPlan},
	signal: AbortSignal,
): AsyncTask<GroupOutcome> {
	yield createProgressStep('checking for changes since planning');
	const verified = await verifyGroupPlan(session, plan, signal);
	const started = verified.ok ? await journalGroupStart(session, plan) : verified;
	if (!started.ok) {
		return started;
	}

	let outcome = createInitialGroupOutcome(plan);
	let hasFatalError = false;
	for (const member of getRemainingMembers(plan)) {
		const {release} = member;
		outcome =
			hasFatalError || signal.aborted
				? updateMemberOutcome(outcome, release, {
						state: 'not-run',
						why: hasFatalError
							? 'an earlier release could not be run'
							: 'the group was interrupted before this release',
					})
				: yield* runGroupMember(session, outcome, member, signal);
		outcome = {...outcome, stopping: signal.aborted};
		const memberOutcome = outcome.members.find(candidate => candidate.release === release)!;
		hasFatalError ||=
			memberOutcome.problem !== null &&
			shouldAbortGroup(memberOutcome.problem) &&
			memberOutcome.problem.code !== 'interrupted';
		await writeMemberJournalEntry(session, plan, {
			release,
			result: getMemberJournalResult(memberOutcome),
			reason: memberOutcome.why === null ? null : session.redactor.text(memberOutcome.why.split('\n', 1)[0]!),
		});
		yield {kind: 'partial', value: outcome};
	}

	const done: GroupOutcome = {...outcome, phase: 'done'};
	yield {kind: 'partial', value: done};
	const error = getGroupError(done);
	return error === null ? ok(done) : {ok: false, problem: error};
}
