import {leftIn} from '../../../core/group/group-plan.ts';
import type {GroupMember, GroupOutcome, GroupPlan} from '../../../core/group/types.ts';
import type {StopReason} from '../../../core/plan/types.ts';
import type {GroupAsked, ReleaseName} from '../../state/effect.ts';
import {takenFields} from '../../state/taken-fields.ts';
import {hasStarted, type FlowState} from '../plan/flow.ts';

/** The state of an action that is planned and run on several releases together. */
export type GroupState = FlowState<GroupPlan, GroupOutcome, GroupAsked['acknowledge'][number]> & {
	readonly kind: 'group';
	readonly releases: readonly ReleaseName[];
	readonly withDependents: boolean;
	/** The target revisions of the first plan. Replanning reuses them so that a release is not rolled back twice. */
	readonly chosen: ReadonlyMap<string, number>;
	/** Whether the user requested a stop. The run reports it only after the current release finishes. */
	readonly stopping: boolean;
};

/** A selectable line of a group plan. */
export type GroupLine =
	| {readonly kind: 'member'; readonly member: GroupMember; readonly number: number}
	| {readonly kind: 'reason'; readonly member: GroupMember; readonly reason: StopReason}
	| {readonly kind: 'note'; readonly note: string};

/** Lists the lines in display order: each release with its blockers, then the notes. */
export const groupLines = ({members, notes}: GroupPlan): readonly GroupLine[] => [
	...members.flatMap((member, index): readonly GroupLine[] => [
		{kind: 'member', member, number: index + 1},
		...member.reasons.map((reason): GroupLine => ({kind: 'reason', member, reason})),
	]),
	...notes.map((note): GroupLine => ({kind: 'note', note})),
];

export const lineAtCursor = ({plan, cursor}: GroupState): GroupLine | null => plan.value === null ? null : groupLines(plan.value)[cursor] ?? null;

/** Returns the selected blocker, or the only blocker of the selected release that can still be acknowledged. */
export const reasonInHand = (state: GroupState): {readonly release: string; readonly code: string} | null => {
	const line = lineAtCursor(state);
	if (line === null || line.kind === 'note') {
		return null;
	}

	const open = line.member.reasons.filter(({acknowledge, acknowledged}) => acknowledge !== null && !acknowledged);
	const chosen = line.kind === 'reason' ? open.find(reason => reason === line.reason) : (open.length === 1 ? open[0] : undefined);
	return chosen === undefined ? null : {release: line.member.release, code: chosen.code};
};

export const blockersOf = ({plan}: GroupState): readonly StopReason[] => plan.value?.members.flatMap(({reasons}) => reasons) ?? [];

/** Counts the fields that the group takes over from other field managers. */
export const takenIn = ({members}: GroupPlan): number => members.flatMap(({plan}) => plan === null ? [] : takenFields(plan)).length;

export const whyNotRun = (state: GroupState): string | null => {
	const plan = state.plan.value;
	if (plan === null || state.plan.busy) {
		return 'planning is in progress';
	}

	if (hasStarted(state)) {
		return 'this plan has already run; press ctrl-r to replan the remaining releases';
	}

	if (leftIn(plan).length === 0) {
		return 'there is nothing left to do';
	}

	if (plan.unavailable !== null) {
		return plan.unavailable.message;
	}

	return plan.verdict === 'stop' ? 'preflight failed; see the blockers under each release' : null;
};

export const whyNotLeave = ({run}: GroupState): string | null => run.busy ? 'the plan is running; press ctrl-c to stop after the current release' : null;
