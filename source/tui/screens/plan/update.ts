import type {ActionRequest} from '../../../actions/action.ts';
import {describeHelmRun, describeRequest} from '../../../actions/registry.ts';
import {quoteCommand} from '../../../core/command/command.ts';
import {joinAnd} from '../../../core/ledger/words.ts';
import {contextToConfirm} from '../../../core/plan/context-to-confirm.ts';
import {ownersToName} from '../../../core/plan/owners-to-name.ts';
import type {ToldPlan} from '../../../core/plan/tell-objects.ts';
import type {Plan, PlannedField} from '../../../core/plan/types.ts';
import {counted} from '../../../core/text/plural.ts';
import type {Verb} from '../../keys/table.ts';
import type {EffectEvent, EffectRequest} from '../../state/effect.ts';
import {copied} from '../../state/intent.ts';
import {follow} from '../../state/loading.ts';
import {ask, next, type Outcome} from '../../state/outcome.ts';
import {confirmSteps, type Question} from '../../state/question.ts';
import {takenFields} from '../../state/taken-fields.ts';
import {askWord, otherLock} from '../../state/word.ts';
import {askToConfirm, createUpdate, followRun, replan, type Flow} from './flow.ts';
import {blockersOf, isDeed, lineAtCursor, planLines, reasonInHand, runsHelm, undoOf, whyNotRun, type PlanState} from './state.ts';

type Next = Outcome<PlanState>;

const planEffect = ({release, goal, acknowledged, word}: PlanState): EffectRequest => ({
	use: 'rehearse', key: 'plan', mode: 'latest', input: {
		release, goal, acknowledge: acknowledged, clientDead: word?.reason ?? null,
	},
});

const holderOf = ({owner}: PlannedField): string => owner?.words ?? owner?.manager ?? 'an unknown field manager';

/** Describes the fields that `--force-conflicts` takes from other field managers. Returns null if there are none. */
const takenWords = (plan: Pick<Plan, 'objects'>): string | null => {
	const taken = takenFields(plan);
	return taken.length === 0 ? null : `Takes ownership of ${counted(taken.length, 'field')} from ${joinAnd([...new Set(taken.map(field => holderOf(field)))])}.`;
};

const confirmation = (plan: Plan, goal: ActionRequest): Question => {
	const {release, where} = plan;
	const taken = takenWords(plan);
	const context = contextToConfirm(plan);
	return {
		id: 'confirm',
		title: `${where}: ${describeRequest(goal, release.name, plan).label}`,
		lines: [
			...taken === null ? [] : [taken],
			context === null ? 'Type the release name to confirm.' : 'This context is protected: type its name, then the release name.',
		],
		steps: confirmSteps(context, ownersToName(plan), {prompt: 'release:', expected: release.name}),
	};
};

const interruption = (plan: Plan): Question => ({
	id: 'interrupt',
	title: 'Interrupt Helm?',
	lines: [`Helm will not finish: ${describeHelmRun(plan).interruptedDetail}.`, 'Helm keeps running until you confirm. Press Escape to dismiss.'],
	steps: [{prompt: 'Type interrupt:', expected: 'interrupt'}],
});

const acknowledge = (state: PlanState): Next => {
	const code = reasonInHand(state)?.acknowledge ?? null;
	return code === null
		? next(state)
		: replan(flow, {...state, acknowledged: [...state.acknowledged, code]}, `Acknowledged ${code}. Replanning.`);
};

const askClientDead = (state: PlanState): Next => {
	const revision = state.plan.value?.from ?? null;
	return revision === null ? next(state) : ask(state, {kind: 'ask', question: askWord(state.release.name, revision)});
};

const copy = (state: PlanState): Next => {
	const command = state.plan.value?.steps.find(({id}) => id === 'run')?.command ?? null;
	return command === null ? next(state) : ask(state, copied(quoteCommand(command)));
};

/**
 * Asks for confirmation only if Helm may be running. Helm has exited by the watch phase, and direct writes are never
 * interrupted midway.
 */
const stopRun = (state: PlanState): Next => {
	const plan = state.plan.value;
	return ask(state, plan === null || state.run.value?.phase === 'watch' || !runsHelm(plan) ? {kind: 'stop', key: 'run'} : {kind: 'ask', question: interruption(plan)});
};

const onVerb = (state: PlanState, verb: Verb): Next => {
	switch (verb) {
		case 'open': {
			const line = lineAtCursor(state);
			return line?.kind === 'step' && isDeed(line.step) ? askToConfirm(flow, state) : next(state);
		}

		case 'acknowledge': {
			return acknowledge(state);
		}

		case 'client-dead': {
			return askClientDead(state);
		}

		case 'skip-watch': {
			return ask(state, {kind: 'stop', key: 'run'});
		}

		case 'stop': {
			return stopRun(state);
		}

		case 'undo': {
			const backup = undoOf(state);
			return backup === null
				? next(state)
				: ask(state, {
					kind: 'open-plan', release: state.release, goal: {kind: 'undo', backup}, word: null,
				});
		}

		case 'copy': {
			return copy(state);
		}

		default: {
			return next(state);
		}
	}
};

/** Selects the first unacknowledged blocker, or else the step that applies the change. */
const cursorFor = (plan: ToldPlan): number => {
	const lines = planLines(plan);
	const stop = lines.findIndex(line => line.kind === 'reason' && !line.reason.acknowledged);
	const run = lines.findIndex(line => line.kind === 'step' && isDeed(line.step));
	return Math.max(stop === -1 ? run : stop, 0);
};

const onEffect = (state: PlanState, event: EffectEvent, now: number): Next => {
	switch (event.use) {
		case 'rehearse': {
			const plan = follow(state.plan, event.report, now);
			return state.word !== null && plan.value !== null && plan.value.from !== state.word.revision
				? {...replan(flow, {...state, word: null}), intents: [{kind: 'flash', tone: 'wrong', text: otherLock(state.word)}]}
				: next({...state, plan, cursor: plan.value !== null && plan.value !== state.plan.value ? cursorFor(plan.value) : state.cursor});
		}

		case 'execute': {
			return followRun(state, event.report, now, [state.release]);
		}

		default: {
			return next(state);
		}
	}
};

const flow: Flow<PlanState, ToldPlan> = {
	plan: planEffect,
	execute: ({goal, word}, plan) => ({use: 'execute', key: 'run', mode: 'exclusive', input: {goal, plan, clientDead: word?.reason ?? null}}),
	lines: planLines,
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
				if (event.question === 'client-dead') {
					const revision = state.plan.value?.from ?? null;
					return replan(flow, {...state, word: revision === null ? null : {revision, reason: event.texts[0] ?? ''}});
				}

				return event.question === 'interrupt' ? ask(state, {kind: 'stop', key: 'run'}) : next(state);
			}

			default: {
				return next(state);
			}
		}
	},
};

export const updatePlan = createUpdate(flow);
