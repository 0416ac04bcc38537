import type {ActionOutcome} from '../../../actions/action.ts';
import type {GroupOutcome, GroupPlan} from '../../../actions/group/types.ts';
import type {FormattedPlan} from '../../../actions/plan/overview.ts';
import type {Plan} from '../../../actions/plan/types.ts';
import {describeHelmRun, getGroupSupport} from '../../../actions/registry.ts';
import {formatAcknowledgement, isGroupPlan, listForcedFields} from '../../../actions/view/summary.ts';
import {formatCount, joinWithAnd} from '../../../shared/format.ts';
import type {KeyCommand} from '../../keys/table.ts';
import {applyOptions} from '../../modals/options.ts';
import type {EffectEvent, EffectReport, EffectRequest} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {
	openPlanFor,
	flash,
	buildLockOverridePrompt,
	copyToClipboard,
	formatExpiredOverride,
	type Intent,
	type Question,
} from '../../state/intent.ts';
import {applyEffectReport} from '../../state/loading.ts';
import {nextState, withIntents, type ScreenEvent, type ScreenUpdate} from '../../state/screen.ts';
import {moveCursor} from '../../state/scroll.ts';
import {applyPodEffect, getRunningRelease, getSelectedPod, listRunPods, refreshPods, selectPod} from './pods.ts';
import {
	findBlockerToAcknowledge,
	getPlanPolicies,
	getPlanRows,
	getPlanSummary,
	getPlanToggles,
	getReleaseOutcome,
	getReleasePlan,
	getRequestLabel,
	getRunDisabledReason,
	getUndoBackupId,
	isRunSuccessful,
	notStarted,
	runsHelm,
	type FlowState,
	type GroupState,
	type PlanState,
} from './state.ts';

type FlowUpdate = ScreenUpdate<FlowState>;

function requestPlan(state: FlowState): EffectRequest {
	const {actionRequest, acknowledged} = state;
	if (state.kind === 'group') {
		const {releases, withDependents, chosen} = state;
		const acknowledge = acknowledged.map(({release, code}) => ({release: release!, code}));
		const input = {request: actionRequest, releases, withDependents, chosen, acknowledge};
		return {use: 'plan-group', input};
	}

	const acknowledge = acknowledged.map(({code}) => code);
	const input = {release: state.release, actionRequest, acknowledge, clientDead: getClientDead(state)};
	return {use: 'planAction', input};
}

const getClientDead = (state: FlowState): string | null =>
	state.kind === 'plan' ? (state.clientDeadOverride?.reason ?? null) : null;

const replan = (state: FlowState, message?: string, tone: 'said' | 'wrong' = 'said'): FlowUpdate =>
	nextState(state, [requestPlan(state)], message === undefined ? [] : [flash(message, tone)]);

/** Starts over with a new plan. Acknowledgements applied to the previous plan, so they are dropped. */
const restart = (state: FlowState, message?: string): FlowUpdate => replan({...state, ...notStarted}, message);

const ask = (state: FlowState, question: Question): FlowUpdate => withIntents(state, {kind: 'ask', question});

const stop = (state: FlowState): FlowUpdate =>
	withIntents({...state, stopping: true}, {kind: 'stop', use: state.kind === 'group' ? 'execute-group' : 'execute'});

function askToConfirm(state: FlowState): FlowUpdate | undefined {
	if (getRunDisabledReason(state) !== null) {
		return undefined;
	}

	const {where, plans, context, owners, confirm, isGroup} = getPlanSummary(state)!;
	const forced = plans.flatMap(plan => listForcedFields(plan));
	const managers = new Set(forced.map(({owner}) => owner?.label ?? owner?.manager ?? 'an unknown field manager'));
	return ask(state, {
		id: 'confirm',
		title: `${where}: ${getRequestLabel(state)}`,
		lines:
			forced.length === 0
				? []
				: [`Takes ownership of ${formatCount(forced.length, 'field')} from ${joinWithAnd([...managers])}.`],
		steps: [
			...(context === null
				? []
				: [
						{
							instruction: `This is a protected target. Type its context, ${context}, to continue.`,
							prompt: 'context:',
							expected: context,
						},
					]),
			...owners.map(owner => ({
				instruction: `Type ${owner} to confirm that you have paused it for this release.`,
				prompt: 'paused GitOps owner:',
				expected: owner,
			})),
			{
				instruction: isGroup ? `To confirm, type: ${confirm}` : 'Type the release name to confirm.',
				prompt: isGroup ? 'releases:' : 'release:',
				expected: confirm,
			},
		],
	});
}

/** Asks only if Helm may be running. Direct writes are never interrupted midway. */
function askToStop(state: FlowState): FlowUpdate {
	const plan = getReleasePlan(state);
	const askFor = (id: 'stop' | 'interrupt', title: string, effect: string): FlowUpdate =>
		ask(state, {
			id,
			title,
			lines: [effect, 'The run continues until you confirm. Press Escape to dismiss.'],
			steps: [{prompt: `Type ${id}:`, expected: id}],
		});
	if (state.kind === 'group' && !state.stopping) {
		return askFor('stop', 'Stop before the next release?', 'The current release will finish first.');
	}

	return runsHelm(plan) && !getReleaseOutcome(state)?.after
		? askFor('interrupt', 'Interrupt Helm?', `Helm will not finish: ${describeHelmRun(plan).interruptedDetail}.`)
		: stop(state);
}

/** Keeps the cursor on the resource at or above it. */
function toggleExpanded(state: FlowState): FlowUpdate {
	const toggled = {...state, expanded: !state.expanded};
	const above = getPlanRows(state).slice(0, state.cursor + 1);
	const address = above.findLast(row => row.address !== undefined)?.address;
	const cursor = getPlanRows(toggled).findIndex(row => row.address === address);
	return nextState({...toggled, cursor: Math.max(cursor, 0)});
}

/** A handler returns undefined if its key does not apply. */
type KeyHandlers<State> = Readonly<Partial<Record<KeyCommand, (state: State) => FlowUpdate | undefined>>>;

const sharedHandlers: KeyHandlers<FlowState> = {
	run: askToConfirm,
	stop: askToStop,
	reload: restart,
	back: state => withIntents(state, {kind: 'back'}),
	options: state =>
		withIntents(state, {kind: 'options', request: state.actionRequest, policies: getPlanPolicies(state)}),
	acknowledge(state) {
		const blocker = findBlockerToAcknowledge(state);
		return (
			blocker &&
			replan(
				{...state, acknowledged: [...state.acknowledged, blocker]},
				`Acknowledged ${formatAcknowledgement(blocker)}. Replanning.`,
			)
		);
	},
};

const releaseHandlers: KeyHandlers<PlanState> = {
	...sharedHandlers,
	open: askToConfirm,
	fold: toggleExpanded,
	'skip-watch': stop,
	'client-dead'(state) {
		const revision = getReleasePlan(state)?.from ?? null;
		return revision === null ? undefined : ask(state, buildLockOverridePrompt(state.release.name, revision));
	},
	undo(state) {
		const backup = getUndoBackupId(state);
		return backup === null ? undefined : withIntents(state, openPlanFor(state.release, {kind: 'undo', backup}));
	},
	copy(state) {
		const command = getPlanRows(state).find(row => row.command !== undefined)?.command;
		return command === undefined ? undefined : withIntents(state, copyToClipboard(command));
	},
};

const groupHandlers: KeyHandlers<GroupState> = {
	...sharedHandlers,
	dependents: state =>
		restart(
			{...state, withDependents: !state.withDependents},
			`Replanning ${state.withDependents ? 'without' : 'with'} dependent releases.`,
		),
	open(state) {
		const member = getPlanRows(state)[state.cursor]?.member;
		const group = getGroupSupport(state.actionRequest.kind);
		const request = member && group.forMember(state.actionRequest, {to: member.to, groupMembers: []});
		return request && withIntents(state, openPlanFor(member.reference, request));
	},
};

/** The keys that look around during and after a run. */
function handleRunKey(state: FlowState, verb: KeyCommand, height: number): FlowUpdate | undefined {
	const [pods, pod, release] = [listRunPods(state), getSelectedPod(state), getRunningRelease(state)];
	const moved = moveCursor(
		{cursor: pod === undefined ? 0 : pods.indexOf(pod), top: 0},
		verb,
		pods.length,
		Math.floor(height / 2),
	);
	if (moved !== null) {
		return selectPod(state, pods[moved.cursor]?.id ?? null);
	}

	if (verb === 'open' && (release === null || isRunSuccessful(state))) {
		return withIntents(state, {kind: 'back'});
	}

	const intents: Partial<Record<KeyCommand, Intent>> =
		release === null
			? {}
			: {
					logs: {kind: 'open-logs', release, ...(pod !== undefined && {pod: pod.name})},
					events: {kind: 'open-events', release},
					open: {kind: 'open-release', release},
				};
	return intents[verb] && withIntents(state, intents[verb]);
}

function handleKey(state: FlowState, verb: KeyCommand, height: number): FlowUpdate | undefined {
	const handled = state.startedAt === null ? undefined : handleRunKey(state, verb, height);
	if (handled !== undefined) {
		return handled;
	}

	const moved = moveCursor({cursor: state.cursor, top: 0}, verb, getPlanRows(state).length, Math.max(height - 6, 1));
	if (moved !== null) {
		return nextState({...state, cursor: moved.cursor});
	}

	const toggle = getPlanToggles(state).find(candidate => candidate.verb === verb);
	if (toggle !== undefined) {
		return restart({...state, actionRequest: toggle.request}, toggle.message);
	}

	return state.kind === 'group' ? groupHandlers[verb]?.(state) : releaseHandlers[verb]?.(state);
}

function handleAnswer(
	state: FlowState,
	{question, texts}: Extract<ScreenEvent, {kind: 'answer'}>,
	now: number,
): FlowUpdate | undefined {
	const {actionRequest} = state;
	const plan = state.plan.value;
	if (question === 'confirm' && plan !== null && state.startedAt === null) {
		return nextState({...state, startedAt: now}, [
			isGroupPlan(plan)
				? {use: 'execute-group', input: {plan}}
				: {use: 'execute', input: {actionRequest, plan, clientDead: getClientDead(state)}},
		]);
	}

	if (question === 'options') {
		return restart({
			...state,
			actionRequest: applyOptions({request: actionRequest, policies: getPlanPolicies(state)}, texts),
		});
	}

	const revision = getReleasePlan(state)?.from ?? null;
	if (question === 'client-dead' && state.kind === 'plan' && revision !== null) {
		return replan({...state, clientDeadOverride: {revision, reason: texts[0] ?? ''}});
	}

	return question === 'stop' || question === 'interrupt' ? stop(state) : undefined;
}

/** A new plan opens at its first unacknowledged blocker, or else at the top. */
function receivePlan(state: FlowState, plan: FlowState['plan']): FlowUpdate {
	const {value} = plan;
	if (value === null || value === state.plan.value) {
		return nextState({...state, plan});
	}

	const cursor = Math.max(
		getPlanRows({...state, plan}).findIndex(({blocker}) => blocker?.acknowledged === false),
		0,
	);
	if (state.kind === 'group') {
		const targets = (value as GroupPlan).members.flatMap(({release, to}) =>
			to === null ? [] : [[release, to] as const],
		);
		return nextState({...state, plan, cursor, chosen: new Map([...targets, ...state.chosen])});
	}

	const {from, request = state.actionRequest} = value as Plan;
	return state.clientDeadOverride === null || state.clientDeadOverride.revision === from
		? nextState({...state, plan, cursor, actionRequest: request})
		: replan({...state, clientDeadOverride: null}, formatExpiredOverride(state.clientDeadOverride), 'wrong');
}

/** A rejected run returns to the plan. A finished one marks its releases as changed. */
function receiveRun(state: FlowState, report: EffectReport<ActionOutcome | GroupOutcome>, now: number): FlowUpdate {
	if (report.kind === 'refused') {
		return withIntents({...state, startedAt: null}, flash(report.problem.message, 'wrong'));
	}

	const releases = state.kind === 'plan' ? [state.release] : getPlanSummary(state)!.plans.map(({release}) => release);
	const hasEnded = report.kind === 'ended' || report.kind === 'stopped';
	const run = applyEffectReport(state.run, report, now);
	const refreshed = refreshPods({...state, run, endedAt: hasEnded ? now : null}, now, hasEnded);
	return nextState(
		refreshed.state,
		refreshed.effects,
		(hasEnded ? releases : []).map(({namespace, name}) => ({kind: 'changed', release: {namespace, name}})),
	);
}

function handleEffect(state: FlowState, event: EffectEvent, now: number): FlowUpdate | undefined {
	const {use, report} = event;
	if (use === 'planAction' || use === 'plan-group') {
		return receivePlan(state, applyEffectReport<FormattedPlan | GroupPlan>(state.plan, report, now));
	}

	return use === 'execute' || use === 'execute-group'
		? receiveRun(state, report, now)
		: applyPodEffect(state, event, now);
}

function handleEvent(state: FlowState, event: ScreenEvent, {height, now}: ScreenContext): FlowUpdate | undefined {
	switch (event.kind) {
		case 'opened': {
			return replan(state);
		}

		case 'verb': {
			return handleKey(state, event.verb, height);
		}

		case 'answer': {
			return handleAnswer(state, event, now);
		}

		case 'effect': {
			return handleEffect(state, event.event, now);
		}

		case 'changed': {
			if (state.startedAt !== null) {
				return refreshPods(state, now, true);
			}

			// A member can be changed from its own plan screen.
			return state.kind === 'group' ? restart(state) : undefined;
		}

		default: {
			return undefined;
		}
	}
}

/** No handler changes the kind of the state. */
export const updateFlow = <State extends FlowState>(
	state: State,
	event: ScreenEvent,
	context: ScreenContext,
): ScreenUpdate<State> => (handleEvent(state, event, context) ?? nextState(state)) as ScreenUpdate<State>;
