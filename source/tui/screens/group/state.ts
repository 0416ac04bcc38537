import {getRemainingMembers} from '../../../core/group/group-plan.ts';
import type {GroupMember, GroupOutcome, GroupPlan} from '../../../core/group/types.ts';
import type {PlanBlocker} from '../../../core/plan/types.ts';
import type {GroupPlanInput, ReleaseName} from '../../state/effect.ts';
import {listForcedFields} from '../../state/taken-fields.ts';
import {hasStarted, type FlowState} from '../plan/flow.ts';

/** The state of an action that is planned and run on several releases together. */
export type GroupState = FlowState<GroupPlan, GroupOutcome, GroupPlanInput['acknowledge'][number]> & {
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
	| {readonly kind: 'reason'; readonly member: GroupMember; readonly reason: PlanBlocker}
	| {readonly kind: 'note'; readonly note: string};

/** Lists the lines in display order: each release with its blockers, then the notes. */
export const listGroupLines = ({members, notes}: GroupPlan): readonly GroupLine[] => [
	...members.flatMap((member, index): readonly GroupLine[] => [
		{kind: 'member', member, number: index + 1},
		...member.reasons.map((reason): GroupLine => ({kind: 'reason', member, reason})),
	]),
	...notes.map((note): GroupLine => ({kind: 'note', note})),
];

export const getSelectedGroupLine = ({plan, cursor}: GroupState): GroupLine | null => plan.value === null ? null : listGroupLines(plan.value)[cursor] ?? null;

/** Returns the selected blocker, or the only blocker of the selected release that can still be acknowledged. */
export const findGroupBlockerToAcknowledge = (state: GroupState): {readonly release: string; readonly code: string} | null => {
	const line = getSelectedGroupLine(state);
	if (line === null || line.kind === 'note') {
		return null;
	}

	const unacknowledged = line.member.reasons.filter(({acknowledge, acknowledged}) => acknowledge !== null && !acknowledged);
	const selected = line.kind === 'reason' ? unacknowledged.find(reason => reason === line.reason) : (unacknowledged.length === 1 ? unacknowledged[0] : undefined);
	return selected === undefined ? null : {release: line.member.release, code: selected.code};
};

export const getGroupBlockers = ({plan}: GroupState): readonly PlanBlocker[] => plan.value?.members.flatMap(({reasons}) => reasons) ?? [];

/** Counts the fields that the group takes over from other field managers. */
export const countForcedFields = ({members}: GroupPlan): number => members.flatMap(({plan}) => plan === null ? [] : listForcedFields(plan)).length;

export const getGroupRunDisabledReason = (state: GroupState): string | null => {
	const plan = state.plan.value;
	if (plan === null || state.plan.busy) {
		return 'planning is in progress';
	}

	if (hasStarted(state)) {
		return 'this plan has already run; press ctrl-r to replan the remaining releases';
	}

	if (getRemainingMembers(plan).length === 0) {
		return 'there is nothing left to do';
	}

	if (plan.unavailable !== null) {
		return plan.unavailable.message;
	}

	return plan.verdict === 'stop' ? 'preflight failed; see the blockers under each release' : null;
};

export const getGroupBusyReason = ({run}: GroupState): string | null => run.busy ? 'the plan is running; press ctrl-c to stop after the current release' : null;
