import {compact} from '../../shared/compact.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import type {AppError, AppErrorCode} from '../../shared/result.ts';
import {describeComparison} from '../execute/compare.ts';
import type {HelmOutcome} from '../execute/helm-outcome.ts';
import {getAction, getGroupSupport} from '../registry.ts';
import type {GroupMember, GroupOutcome, GroupPlan, MemberOutcome, MemberState} from './types.ts';

/** The PLAN column for one release of a group. */
export const describeMemberPlan = ({skip, from, to}: GroupMember, {action}: GroupPlan): string => {
	if (skip !== null) {
		return 'already done';
	}

	return getAction(action).target === 'revision'
		? `${from ?? '·'} to ${to ?? '·'}`
		: getGroupSupport(action).verb.base;
};

/** Returns an unredacted phrase that follows the release name, such as `was rolled back`. */
export const describeMemberOutcome = ({state, why, problem, outcome}: MemberOutcome, action: string): string => {
	const {past} = getGroupSupport(action).verb;
	const {revision = null, comparison, recheck} = outcome ?? {};
	const cause = (problem?.summary ?? why)?.replaceAll(/\s*\n\s*/gu, ' ');
	const done = `was ${past}${revision === null ? '' : `, creating revision ${revision}`}`;
	const sentences = compact([
		comparison !== undefined && comparison.status !== 'as-planned' && describeComparison(comparison),
		recheck !== undefined && recheck.summary,
	]);
	return {
		waiting: 'is waiting',
		running: outcome === null ? 'is being checked' : `is being ${past}`,
		done: sentences.length === 0 ? done : `${done}. ${sentences.join(' ')}`,
		skipped: `was skipped: ${why ?? 'already done'}`,
		failed: `failed: ${cause ?? 'no reason given'}`,
		moved: `was not run: ${cause ?? 'it changed since planning'}`,
		blocked: `was not run because ${why ?? 'another release failed'}`,
		'not-run': `was not run: ${cause ?? 'the group was stopped'}`,
	}[state];
};

/** Returns one sentence per release, in execution order. */
export const describeGroupOutcome = ({plan, members}: GroupOutcome): readonly string[] =>
	members.map(member => `${member.release} ${describeMemberOutcome(member, plan.action)}.`.replace(/\.\.$/u, '.'));

const countMembersInState = (members: readonly MemberOutcome[], ...states: readonly MemberState[]): number =>
	members.filter(({state}) => states.includes(state)).length;

/** A failure takes priority, then a stale plan, then any other error. Returns null if every release completed. */
const getGroupErrorCode = ({members, stopping}: GroupOutcome): AppErrorCode | null => {
	if (countMembersInState(members, 'failed') > 0) {
		return 'action-failed';
	}

	if (countMembersInState(members, 'moved') > 0) {
		return 'moved';
	}

	const otherError = members
		.map(({problem}) => problem)
		.find(problem => problem !== null && problem.code !== 'interrupted');
	if (otherError) {
		return otherError.code;
	}

	return stopping && countMembersInState(members, 'not-run', 'blocked', 'waiting') > 0 ? 'interrupted' : null;
};

/**
 * Summarizes which releases did not complete and why, or returns null if all did. An interrupt after the last release
 * has started is not an error.
 */
export const getGroupError = (outcome: GroupOutcome): AppError | null => {
	const code = getGroupErrorCode(outcome);
	if (code === null) {
		return null;
	}

	const {members, plan} = outcome;
	const failed = members.filter(({state}) => state === 'failed' || state === 'moved').map(({release}) => release);
	const doneCount = countMembersInState(members, 'done', 'skipped');
	const notRunCount = countMembersInState(members, 'not-run', 'blocked', 'waiting');
	return {
		code,
		message: [
			`${doneCount} of ${formatCount(members.length, 'release')} ${doneCount === 1 ? 'is' : 'are'} ` +
				getGroupSupport(plan.action).verb.past +
				(failed.length === 0 ? '' : `; ${joinWithAnd(failed)} ${failed.length === 1 ? 'is' : 'are'} not`) +
				`${notRunCount === 0 ? '' : `; ${notRunCount} ${notRunCount === 1 ? 'was' : 'were'} not run`}.`,
			...describeGroupOutcome({
				...outcome,
				members: members.filter(({state}) => state !== 'done' && state !== 'skipped'),
			}),
		].join('\n'),
		hint:
			`${failed.length === 0 ? '' : `Run \`helm-triage triage ${failed[0]!}\` for next steps. `}Run the same ` +
			'group again to resume with the remaining releases.',
	};
};

export const createInitialGroupOutcome = (plan: GroupPlan): GroupOutcome => ({
	plan,
	members: plan.members.map(({release, skip}) => ({
		release,
		state: skip === null ? 'waiting' : 'skipped',
		why: skip,
		problem: null,
		outcome: null,
	})),
	stopping: false,
	phase: 'run',
});

export const updateMemberOutcome = (
	outcome: GroupOutcome,
	release: string,
	change: Partial<MemberOutcome>,
): GroupOutcome => ({
	...outcome,
	members: outcome.members.map(member => (member.release === release ? {...member, ...change} : member)),
});

/** The states that block later releases, each with the phrase that explains it. */
const blockingStateMessages: Readonly<Partial<Record<MemberState, string>>> = {
	failed: 'failed',
	moved: 'changed since planning',
	blocked: 'was not run',
	'not-run': 'was not run',
};

/** Returns the reason a release cannot start, or null if no earlier release blocks it. */
export const findMemberBlockReason = ({after}: GroupMember, {members}: GroupOutcome): string | null => {
	const states = new Map(members.map(({release, state}) => [release, state]));
	for (const release of after) {
		const message = blockingStateMessages[states.get(release) ?? 'waiting'];
		if (message !== undefined) {
			return `it must run after ${release}, which ${message}`;
		}
	}

	return null;
};

/** These errors affect only one release, so independent releases continue. Any other error would affect them too. */
const releaseScopedErrorCodes: ReadonlySet<AppErrorCode> = new Set<AppErrorCode>([
	'action-failed',
	'moved',
	'plan-stopped',
	'forbidden',
	'not-found',
	'record-fault',
]);

export const shouldAbortGroup = ({code}: AppError): boolean => !releaseScopedErrorCodes.has(code);

/** Returns `failed` if Helm ran, `moved` if the release changed since planning, and `not-run` otherwise. */
const getMemberStateForError = ({code}: AppError): MemberOutcome['state'] => {
	if (code === 'action-failed') {
		return 'failed';
	}

	return code === 'moved' || code === 'plan-stopped' ? 'moved' : 'not-run';
};

export const buildFinalMemberOutcome = (
	problem: AppError | null,
	outcome: HelmOutcome | null,
): Partial<MemberOutcome> =>
	problem === null
		? {state: 'done', why: null, problem: null, outcome}
		: {
				state: getMemberStateForError(problem),
				why:
					problem.code === 'interrupted'
						? 'the group was interrupted before this release started'
						: problem.message,
				problem,
				outcome,
			};

/** These values are stored in the journal and read back when a group is resumed. */
export const getMemberJournalResult = ({state}: MemberOutcome): string =>
	({
		waiting: 'not run',
		running: 'not run',
		done: 'succeeded',
		skipped: 'skipped',
		failed: 'failed',
		moved: 'not run',
		blocked: 'blocked',
		'not-run': 'not run',
	})[state];
