import {getGroupSupport} from '../../../actions/registry.ts';
import type {GroupPlan} from '../../../core/group/types.ts';
import {counted} from '../../../core/text/plural.ts';
import type {Verb} from '../../keys/table.ts';
import type {EffectEvent, EffectRequest, ReleaseName} from '../../state/effect.ts';
import {follow} from '../../state/loading.ts';
import {ask, next, type Outcome} from '../../state/outcome.ts';
import {confirmSteps, type Question} from '../../state/question.ts';
import {createUpdate, followRun, hasStarted, replan, restart, type Flow} from '../plan/flow.ts';
import {blockersOf, groupLines, lineAtCursor, reasonInHand, takenIn, whyNotRun, type GroupState} from './state.ts';

type Next = Outcome<GroupState>;

const planEffect = ({goal, releases, withDependents, acknowledged, chosen}: GroupState): EffectRequest => ({
	use: 'rehearse-group', key: 'plan', mode: 'latest', input: {
		request: goal, releases, withDependents, chosen, acknowledge: acknowledged,
	},
});

const confirmation = (plan: GroupPlan): Question => {
	const {action, context, owners, confirm, where} = plan;
	const taken = takenIn(plan);
	return {
		id: 'confirm',
		title: `${where}: ${getGroupSupport(action).verb.base}`,
		lines: [
			...taken === 0 ? [] : [`Takes ownership of ${counted(taken, 'field')} from other field managers.`],
			`${context === null ? '' : 'This context is protected: type its name first. '}To confirm, type: ${confirm}`,
		],
		steps: confirmSteps(context, owners, {prompt: 'releases:', expected: confirm}),
	};
};

const stopping: Question = {
	id: 'stop',
	title: 'Stop before the next release?',
	lines: ['The current release will finish first.', 'The run continues until you confirm. Press Escape to dismiss.'],
	steps: [{prompt: 'Type stop:', expected: 'stop'}],
};

const acknowledge = (state: GroupState): Next => {
	const reason = reasonInHand(state);
	return reason === null
		? next(state)
		: replan(flow, {...state, acknowledged: [...state.acknowledged, reason]}, `Acknowledged ${reason.code} for ${reason.release}. Replanning.`);
};

/** Opens the standalone plan for the selected release. */
const openMember = (state: GroupState): Next => {
	const line = lineAtCursor(state);
	if (line === null || line.kind === 'note' || line.member.plan === null) {
		return next(state);
	}

	const {reference: {namespace, name}, to} = line.member;
	return ask(state, {
		kind: 'open-plan',
		release: {namespace, name},
		goal: getGroupSupport(state.goal.kind).forMember(state.goal, {to, alongside: []}),
		word: null,
	});
};

const onVerb = (state: GroupState, verb: Verb): Next => {
	switch (verb) {
		case 'open': {
			return openMember(state);
		}

		case 'acknowledge': {
			return acknowledge(state);
		}

		case 'dependents': {
			const turned = {...state, withDependents: !state.withDependents};
			return restart(flow, turned, turned.withDependents ? 'Replanning with dependent releases.' : 'Replanning without dependent releases.');
		}

		case 'stop': {
			return state.stopping ? next(state) : ask(state, {kind: 'ask', question: stopping});
		}

		default: {
			return next(state);
		}
	}
};

/** Selects the first unacknowledged blocker, or else the first release. */
const cursorFor = (plan: GroupPlan): number => Math.max(groupLines(plan).findIndex(line => line.kind === 'reason' && !line.reason.acknowledged), 0);

/** Records the target revision of each release that does not have one yet. */
const chosenIn = (chosen: GroupState['chosen'], plan: GroupPlan | null): GroupState['chosen'] => new Map([
	...(plan?.members ?? []).flatMap(({release, to}) => to === null ? [] : [[release, to] as const]),
	...chosen,
]);

const namesOf = ({members}: GroupPlan): readonly ReleaseName[] => members.map(({reference: {namespace, name}}) => ({namespace, name}));

const onEffect = (state: GroupState, event: EffectEvent, now: number): Next => {
	switch (event.use) {
		case 'rehearse-group': {
			const plan = follow(state.plan, event.report, now);
			return next({...state, plan, stopping: false, chosen: chosenIn(state.chosen, plan.value), cursor: plan.value !== null && plan.value !== state.plan.value ? cursorFor(plan.value) : state.cursor});
		}

		case 'execute-group': {
			return followRun(state, event.report, now, state.plan.value === null ? [] : namesOf(state.plan.value));
		}

		default: {
			return next(state);
		}
	}
};

const flow: Flow<GroupState, GroupPlan> = {
	plan: planEffect,
	execute: (_, plan) => ({use: 'execute-group', key: 'run', mode: 'exclusive', input: {plan}}),
	lines: groupLines,
	blockers: blockersOf,
	whyNotRun,
	confirmation,
	onEvent(state, event, now) {
		switch (event.kind) {
			case 'verb': {
				return onVerb(state, event.verb);
			}

			case 'effect': {
				return onEffect(state, event.event, now);
			}

			case 'answer': {
				return event.question === 'stop' ? ask({...state, stopping: true}, {kind: 'stop', key: 'run'}, {kind: 'flash', tone: 'said', text: 'No more releases will be started.'}) : next(state);
			}

			case 'changed': {
				// A member was changed from its own plan screen.
				return hasStarted(state) ? next(state) : restart(flow, state);
			}

			default: {
				return next(state);
			}
		}
	},
};

export const updateGroup = createUpdate(flow);
