import {getGroupSupport} from '../../../actions/registry.ts';
import type {GroupPlan} from '../../../core/group/types.ts';
import {formatCount} from '../../../core/text/plural.ts';
import type {KeyCommand} from '../../keys/table.ts';
import type {EffectEvent, EffectRequest, ReleaseName} from '../../state/effect.ts';
import {applyEffectReport} from '../../state/loading.ts';
import {withIntents, nextState, type ScreenUpdate} from '../../state/outcome.ts';
import {buildConfirmationSteps, type Question} from '../../state/question.ts';
import {createFlowUpdate, applyRunReport, hasStarted, replan, restartFlow, type Flow} from '../plan/flow.ts';
import {getGroupBlockers, listGroupLines, getSelectedGroupLine, findGroupBlockerToAcknowledge, countForcedFields, getGroupRunDisabledReason, type GroupState} from './state.ts';

type GroupUpdate = ScreenUpdate<GroupState>;

const requestGroupPlan = ({actionRequest, releases, withDependents, acknowledged, chosen}: GroupState): EffectRequest => ({
	use: 'plan-group', key: 'plan', mode: 'latest', input: {
		request: actionRequest, releases, withDependents, chosen, acknowledge: acknowledged,
	},
});

const buildGroupConfirmation = (plan: GroupPlan): Question => {
	const {action, context, owners, confirm, where} = plan;
	const forcedFieldCount = countForcedFields(plan);
	return {
		id: 'confirm',
		title: `${where}: ${getGroupSupport(action).verb.base}`,
		lines: [
			...forcedFieldCount === 0 ? [] : [`Takes ownership of ${formatCount(forcedFieldCount, 'field')} from other field managers.`],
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
		: replan(groupFlow, {...state, acknowledged: [...state.acknowledged, blocker]}, `Acknowledged ${blocker.code} for ${blocker.release}. Replanning.`);
};

/** Opens the standalone plan for the selected release. */
const openMemberPlan = (state: GroupState): GroupUpdate => {
	const line = getSelectedGroupLine(state);
	if (line === null || line.kind === 'note' || line.member.plan === null) {
		return nextState(state);
	}

	const {reference: {namespace, name}, to} = line.member;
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
			return restartFlow(groupFlow, toggled, toggled.withDependents ? 'Replanning with dependent releases.' : 'Replanning without dependent releases.');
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
const getInitialGroupCursor = (plan: GroupPlan): number => Math.max(listGroupLines(plan).findIndex(line => line.kind === 'reason' && !line.reason.acknowledged), 0);

/** Records the target revision of each release that does not have one yet. */
const pinTargetRevisions = (chosen: GroupState['chosen'], plan: GroupPlan | null): GroupState['chosen'] => new Map([
	...(plan?.members ?? []).flatMap(({release, to}) => to === null ? [] : [[release, to] as const]),
	...chosen,
]);

const listMemberNames = ({members}: GroupPlan): readonly ReleaseName[] => members.map(({reference: {namespace, name}}) => ({namespace, name}));

const handleGroupEffect = (state: GroupState, event: EffectEvent, now: number): GroupUpdate => {
	switch (event.use) {
		case 'plan-group': {
			const plan = applyEffectReport(state.plan, event.report, now);
			return nextState({...state, plan, stopping: false, chosen: pinTargetRevisions(state.chosen, plan.value), cursor: plan.value !== null && plan.value !== state.plan.value ? getInitialGroupCursor(plan.value) : state.cursor});
		}

		case 'execute-group': {
			return applyRunReport(state, event.report, now, state.plan.value === null ? [] : listMemberNames(state.plan.value));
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
				return event.question === 'stop' ? withIntents({...state, stopping: true}, {kind: 'stop', key: 'run'}, {kind: 'flash', tone: 'said', text: 'No more releases will be started.'}) : nextState(state);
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
