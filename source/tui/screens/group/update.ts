import {getRemainingMembers} from '../../../actions/group/plan.ts';
import type {GroupMember, GroupOutcome, GroupPlan} from '../../../actions/group/types.ts';
import type {PlanBlocker} from '../../../actions/plan/types.ts';
import {getGroupSupport} from '../../../actions/registry.ts';
import type {Policy} from '../../../config/policy.ts';
import {formatCount} from '../../../shared/format.ts';
import type {KeyCommand} from '../../keys/table.ts';
import type {EffectEvent, EffectRequest, GroupPlanInput, ReleaseName} from '../../state/effect.ts';
import {buildConfirmationSteps, type Question} from '../../state/intent.ts';
import {applyEffectReport} from '../../state/loading.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../state/screen.ts';
import {
	applyRunReport,
	createFlowUpdate,
	hasStarted,
	replan,
	restartFlow,
	type Flow,
	type FlowState,
} from '../plan/flow.ts';
import {listForcedFields} from '../plan/update.ts';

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

export const getSelectedGroupLine = ({plan, cursor}: GroupState): GroupLine | null =>
	plan.value === null ? null : (listGroupLines(plan.value)[cursor] ?? null);

/** Returns the selected blocker, or the only blocker of the selected release that can still be acknowledged. */
export const findGroupBlockerToAcknowledge = (
	state: GroupState,
): {readonly release: string; readonly code: string} | null => {
	const line = getSelectedGroupLine(state);
	if (line === null || line.kind === 'note') {
		return null;
	}

	const unacknowledged = line.member.reasons.filter(
		({acknowledge, acknowledged}) => acknowledge !== null && !acknowledged,
	);
	const selected =
		line.kind === 'reason'
			? unacknowledged.find(reason => reason === line.reason)
			: unacknowledged.length === 1
				? unacknowledged[0]
				: undefined;
	return selected === undefined ? null : {release: line.member.release, code: selected.code};
};

export const getGroupBlockers = ({plan}: GroupState): readonly PlanBlocker[] =>
	plan.value?.members.flatMap(({reasons}) => reasons) ?? [];

export const getGroupPolicies = ({plan: {value}}: GroupState): readonly Policy[] =>
	value === null ? [] : getRemainingMembers(value).flatMap(({plan}) => plan?.policy ?? []);

/** Counts the fields that the group takes over from other field managers. */
const countForcedFields = ({members}: GroupPlan): number =>
	members.flatMap(({plan}) => (plan === null ? [] : listForcedFields(plan))).length;

export const getGroupRunDisabledReason = (state: GroupState): string | null => {
	const plan = state.plan.value;
	if (state.plan.problem !== null) {
		return 'planning failed; press ctrl-r to retry';
	}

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

export const getGroupBusyReason = ({run}: GroupState): string | null =>
	run.busy ? 'the plan is running; press ctrl-c to stop after the current release' : null;

type GroupUpdate = ScreenUpdate<GroupState>;

const requestGroupPlan = ({
	actionRequest,
	releases,
	withDependents,
	acknowledged,
	chosen,
}: GroupState): EffectRequest => ({
	use: 'plan-group',
	key: 'plan',
	mode: 'latest',
	input: {request: actionRequest, releases, withDependents, chosen, acknowledge: acknowledged},
});

const buildGroupConfirmation = (plan: GroupPlan): Question => {
	const {action, context, owners, confirm, where} = plan;
	const forcedFieldCount = countForcedFields(plan);
	return {
		id: 'confirm',
		title: `${where}: ${getGroupSupport(action).verb.base}`,
		lines: [
			...(forcedFieldCount === 0
				? []
				: [`Takes ownership of ${formatCount(forcedFieldCount, 'field')} from other field managers.`]),
			`${context === null ? '' : 'This context is protected: type its name first. '}To confirm, type: ${confirm}`,
		],
		steps: buildConfirmationSteps(context, owners, {prompt: 'releases:', expected: confirm}),
	};
};

const stopGroupPrompt: Question = {
	id: 'stop',
	title: 'Stop before the next release?',
	lines: ['The current release will finish first.', 'The run continues until you confirm. Press Escape to dismiss.'],
	steps: [{prompt: 'Type stop:', expected: 'stop'}],
};

const acknowledgeGroupBlocker = (state: GroupState): GroupUpdate => {
	const blocker = findGroupBlockerToAcknowledge(state);
	return blocker === null
		? nextState(state)
		: replan(
				groupFlow,
				{...state, acknowledged: [...state.acknowledged, blocker]},
				`Acknowledged ${blocker.code} for ${blocker.release}. Replanning.`,
			);
};

/** Opens the standalone plan for the selected release. */
const openMemberPlan = (state: GroupState): GroupUpdate => {
	const line = getSelectedGroupLine(state);
	if (line === null || line.kind === 'note' || line.member.plan === null) {
		return nextState(state);
	}

	const {
		reference: {namespace, name},
		to,
	} = line.member;
	return withIntents(state, {
		kind: 'open-plan',
		release: {namespace, name},
		actionRequest: getGroupSupport(state.actionRequest.kind).forMember(state.actionRequest, {to, groupMembers: []}),
		clientDeadOverride: null,
	});
};

const handleGroupCommand = (state: GroupState, verb: KeyCommand): GroupUpdate => {
	switch (verb) {
		case 'open': {
			return openMemberPlan(state);
		}

		case 'acknowledge': {
			return acknowledgeGroupBlocker(state);
		}

		case 'dependents': {
			const toggled = {...state, withDependents: !state.withDependents};
			return restartFlow(
				groupFlow,
				toggled,
				toggled.withDependents
					? 'Replanning with dependent releases.'
					: 'Replanning without dependent releases.',
			);
		}

		case 'stop': {
			return state.stopping ? nextState(state) : withIntents(state, {kind: 'ask', question: stopGroupPrompt});
		}

		default: {
			return nextState(state);
		}
	}
};

/** Selects the first unacknowledged blocker, or else the first release. */
const getInitialGroupCursor = (plan: GroupPlan): number =>
	Math.max(
		listGroupLines(plan).findIndex(line => line.kind === 'reason' && !line.reason.acknowledged),
		0,
	);

/** Records the target revision of each release that does not have one yet. */
const pinTargetRevisions = (chosen: GroupState['chosen'], plan: GroupPlan | null): GroupState['chosen'] =>
	new Map([
		...(plan?.members ?? []).flatMap(({release, to}) => (to === null ? [] : [[release, to] as const])),
		...chosen,
	]);

const listMemberNames = ({members}: GroupPlan): readonly ReleaseName[] =>
	members.map(({reference: {namespace, name}}) => ({namespace, name}));

const handleGroupEffect = (state: GroupState, event: EffectEvent, now: number): GroupUpdate => {
	switch (event.use) {
		case 'plan-group': {
			const plan = applyEffectReport(state.plan, event.report, now);
			return nextState({
				...state,
				plan,
				stopping: false,
				chosen: pinTargetRevisions(state.chosen, plan.value),
				cursor:
					plan.value !== null && plan.value !== state.plan.value
						? getInitialGroupCursor(plan.value)
						: state.cursor,
			});
		}

		case 'execute-group': {
			return applyRunReport(
				state,
				event.report,
				now,
				state.plan.value === null ? [] : listMemberNames(state.plan.value),
			);
		}

		default: {
			return nextState(state);
		}
	}
};

const groupFlow: Flow<GroupState, GroupPlan> = {
	plan: requestGroupPlan,
	execute: (_, plan) => ({use: 'execute-group', key: 'run', mode: 'exclusive', input: {plan}}),
	lines: listGroupLines,
	blockers: getGroupBlockers,
	policies: getGroupPolicies,
	whyNotRun: getGroupRunDisabledReason,
	confirmation: buildGroupConfirmation,
	onEvent(state, event, now) {
		switch (event.kind) {
			case 'verb': {
				return handleGroupCommand(state, event.verb);
			}

			case 'effect': {
				return handleGroupEffect(state, event.event, now);
			}

			case 'answer': {
				return event.question === 'stop'
					? withIntents(
							{...state, stopping: true},
							{kind: 'stop', key: 'run'},
							{kind: 'flash', tone: 'said', text: 'No more releases will be started.'},
						)
					: nextState(state);
			}

			case 'changed': {
				// A member was changed from its own plan screen.
				return hasStarted(state) ? nextState(state) : restartFlow(groupFlow, state);
			}

			default: {
				return nextState(state);
			}
		}
	},
};

export const updateGroup = createFlowUpdate(groupFlow);
