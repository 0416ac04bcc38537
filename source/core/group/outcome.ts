import type {HelmOutcome} from '../plan/outcome.ts';
import type {AppError, AppErrorCode} from '../problem/problem.ts';
import type {GroupMember, GroupOutcome, GroupPlan, MemberOutcome, MemberState} from './types.ts';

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

export const updateMemberOutcome = (outcome: GroupOutcome, release: string, change: Partial<MemberOutcome>): GroupOutcome => ({
	...outcome,
	members: outcome.members.map(member => member.release === release ? {...member, ...change} : member),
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
const releaseScopedErrorCodes: ReadonlySet<AppErrorCode> = new Set<AppErrorCode>(['action-failed', 'moved', 'plan-stopped', 'forbidden', 'not-found', 'record-fault']);

export const shouldAbortGroup = ({code}: AppError): boolean => !releaseScopedErrorCodes.has(code);

/** Returns `failed` if Helm ran, `moved` if the release changed since planning, and `not-run` otherwise. */
const getMemberStateForError = ({code}: AppError): MemberOutcome['state'] => {
	if (code === 'action-failed') {
		return 'failed';
	}

	return code === 'moved' || code === 'plan-stopped' ? 'moved' : 'not-run';
};

export const buildFinalMemberOutcome = (problem: AppError | null, outcome: HelmOutcome | null): Partial<MemberOutcome> => problem === null
	? {state: 'done', why: null, problem: null, outcome}
	: {
		state: getMemberStateForError(problem),
		why: problem.code === 'interrupted' ? 'the group was interrupted before this release started' : problem.message,
		problem,
		outcome,
	};

/** These values are stored in the journal and read back when a group is resumed. */
export const getMemberJournalResult = ({state}: MemberOutcome): string => ({
	waiting: 'not run',
	running: 'not run',
	done: 'succeeded',
	skipped: 'skipped',
	failed: 'failed',
	moved: 'not run',
	blocked: 'blocked',
	'not-run': 'not run',
})[state];
