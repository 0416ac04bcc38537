import type {ActionRequest, Toggle} from '../../../actions/action.ts';
import {getAction} from '../../../actions/registry.ts';
import type {StopReason} from '../../../core/plan/types.ts';
import {bind, type Binding} from '../../keys/binding.ts';
import type {Verb} from '../../keys/table.ts';
import type {EffectReport, EffectRequest, ReleaseName} from '../../state/effect.ts';
import {follow, notLoaded, type Loading} from '../../state/loading.ts';
import {ask, next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import type {Question} from '../../state/question.ts';
import {moveCursor} from '../../state/scroll.ts';
import type {Surroundings} from '../../state/surroundings.ts';

/** The state of a screen that plans, confirms and runs an action, for one release or for a group. */
export type FlowState<P = unknown, Run = unknown, Acknowledgement = unknown> = {
	readonly goal: ActionRequest;
	readonly acknowledged: readonly Acknowledgement[];
	readonly plan: Loading<P>;
	readonly cursor: number;
	readonly run: Loading<Run>;
	/** Local time at which the run started; null before. */
	readonly startedAt: number | null;
};

/** What differs between the plan screen and the group screen. */
export type Flow<S extends FlowState<P>, P> = {
	readonly plan: (state: S) => EffectRequest;
	readonly execute: (state: S, plan: P) => EffectRequest;
	readonly lines: (plan: P) => readonly unknown[];
	readonly blockers: (state: S) => readonly StopReason[];
	readonly whyNotRun: (state: S) => string | null;
	readonly confirmation: (plan: P, goal: ActionRequest) => Question;
	/** Handles the events that the two screens do not share. */
	readonly onEvent: (state: S, event: ScreenEvent, now: number) => Outcome<S>;
};

export const initialFlow = {acknowledged: [], plan: notLoaded, cursor: 0, run: notLoaded, startedAt: null} as const;

export const hasStarted = ({startedAt}: FlowState): boolean => startedAt !== null;

const togglesOf = ({goal}: FlowState, blockers: readonly StopReason[]): readonly Toggle[] => getAction(goal.kind).toggles?.(goal, blockers) ?? [];

export const toggleBindings = (state: FlowState, blockers: readonly StopReason[]): readonly Binding[] => togglesOf(state, blockers).map(({verb, hint, label, unavailable = null}) => bind(verb, {
	hint: unavailable === null && hint,
	label,
	unavailable: unavailable ?? (state.plan.busy ? 'planning is in progress' : null),
}));

export const replan = <S extends FlowState<P>, P>(flow: Flow<S, P>, state: S, message?: string): Outcome<S> => next(state, [flow.plan(state)], message === undefined ? [] : [{kind: 'flash', tone: 'said', text: message}]);

/** Starts over with a new plan. Acknowledgements applied to the previous plan, so they are dropped. */
export const restart = <S extends FlowState<P>, P>(flow: Flow<S, P>, state: S, message?: string): Outcome<S> => replan(flow, {...state, acknowledged: [], run: notLoaded, startedAt: null}, message);

export const askToConfirm = <S extends FlowState<P>, P>(flow: Flow<S, P>, state: S): Outcome<S> => state.plan.value === null || flow.whyNotRun(state) !== null
	? next(state)
	: ask(state, {kind: 'ask', question: flow.confirmation(state.plan.value, state.goal)});

/**
 * Applies a run event to the screen. A rejected run returns to the plan; a finished run marks `releases` as changed.
 */
export const followRun = <T, S extends FlowState<unknown, T>>(state: S, report: EffectReport<T>, now: number, releases: readonly ReleaseName[]): Outcome<S> => {
	if (report.kind === 'refused') {
		return ask({...state, startedAt: null}, {kind: 'flash', tone: 'wrong', text: report.problem.message});
	}

	const changed = report.kind === 'ended' || report.kind === 'stopped' ? releases : [];
	return next({...state, run: follow(state.run, report, now)}, [], changed.map(release => ({kind: 'changed', release})));
};

const onVerb = <S extends FlowState<P>, P>(flow: Flow<S, P>, state: S, verb: Verb, {height, now}: Surroundings): Outcome<S> => {
	const lineCount = state.plan.value === null ? 0 : flow.lines(state.plan.value).length;
	const moved = moveCursor({cursor: state.cursor, top: 0}, verb, lineCount, Math.max(height - 6, 1));
	if (moved !== null) {
		return next({...state, cursor: moved.cursor});
	}

	switch (verb) {
		case 'run': {
			return askToConfirm(flow, state);
		}

		case 'reload': {
			return restart(flow, state);
		}

		case 'back': {
			return ask(state, {kind: 'back'});
		}

		default: {
			const toggle = togglesOf(state, flow.blockers(state)).find(candidate => candidate.verb === verb);
			return toggle === undefined ? flow.onEvent(state, {kind: 'verb', verb}, now) : restart(flow, {...state, goal: toggle.request}, toggle.message);
		}
	}
};

export const createUpdate = <S extends FlowState<P>, P>(flow: Flow<S, P>) => (state: S, event: ScreenEvent, surroundings: Surroundings): Outcome<S> => {
	if (event.kind === 'opened') {
		return replan(flow, state);
	}

	if (event.kind === 'answer' && event.question === 'confirm') {
		const plan = state.plan.value;
		return plan === null || hasStarted(state) ? next(state) : next({...state, startedAt: surroundings.now}, [flow.execute(state, plan)]);
	}

	return event.kind === 'verb' ? onVerb(flow, state, event.verb, surroundings) : flow.onEvent(state, event, surroundings.now);
};
