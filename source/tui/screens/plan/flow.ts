import type {ActionRequest, Toggle} from '../../../actions/action.ts';
import {minDigestLength} from '../../../actions/plan/build.ts';
import type {PlanBlocker} from '../../../actions/plan/types.ts';
import {getAction} from '../../../actions/registry.ts';
import type {Policy} from '../../../config/policy.ts';
import {formatSafeCount} from '../../../shared/format.ts';
import {bind, type Binding, type KeyCommand} from '../../keys/table.ts';
import {applyOptions} from '../../modals/options.ts';
import type {EffectReport, EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import type {Question} from '../../state/intent.ts';
import {applyEffectReport, notLoaded, type LoadState} from '../../state/loading.ts';
import type {Glyph, Tone} from '../../state/model.ts';
import {nextState, withIntents, type ScreenEvent, type ScreenUpdate} from '../../state/screen.ts';
import {moveCursor} from '../../state/scroll.ts';
import {createNotice, type NoticeModel} from '../../state/text-pane.ts';

/** The state of a screen that plans, confirms and runs an action, for one release or for a group. */
export type FlowState<P = unknown, Run = unknown, Acknowledgement = unknown> = {
	readonly actionRequest: ActionRequest;
	readonly acknowledged: readonly Acknowledgement[];
	readonly plan: LoadState<P>;
	readonly cursor: number;
	readonly run: LoadState<Run>;
	/** Local time at which the run started; null before. */
	readonly startedAt: number | null;
};

/** What differs between the plan screen and the group screen. */
export type Flow<S extends FlowState<P>, P> = {
	readonly plan: (state: S) => EffectRequest;
	readonly execute: (state: S, plan: P) => EffectRequest;
	readonly lines: (plan: P, state: S) => readonly unknown[];
	readonly blockers: (state: S) => readonly PlanBlocker[];
	/** The settings of each Helm run in the plan. */
	readonly policies: (state: S) => readonly Policy[];
	readonly whyNotRun: (state: S) => string | null;
	readonly confirmation: (plan: P, actionRequest: ActionRequest) => Question;
	/** Handles the events that the two screens do not share. */
	readonly onEvent: (state: S, event: ScreenEvent, now: number) => ScreenUpdate<S>;
};

export const initialFlow = {acknowledged: [], plan: notLoaded, cursor: 0, run: notLoaded, startedAt: null} as const;

export const hasStarted = ({startedAt}: FlowState): boolean => startedAt !== null;

const getActionToggles = ({actionRequest}: FlowState, blockers: readonly PlanBlocker[]): readonly Toggle[] =>
	getAction(actionRequest.kind).toggles?.(actionRequest, blockers) ?? [];

export const getToggleBindings = (state: FlowState, blockers: readonly PlanBlocker[]): readonly Binding[] =>
	getActionToggles(state, blockers).map(({verb, hint, label, unavailable = null}) =>
		bind(verb, {
			hint: unavailable === null && hint,
			label,
			unavailable: unavailable ?? (state.plan.busy ? 'planning is in progress' : null),
		}),
	);

export const bindOptions = ({plan}: FlowState, policies: readonly Policy[]): Binding => {
	const reason = plan.value === null ? 'there is no plan' : 'this plan does not run Helm';
	return bind('options', {
		hint: policies.length > 0,
		unavailable: plan.busy ? 'planning is in progress' : policies.length === 0 ? reason : null,
	});
};

export const replan = <S extends FlowState<P>, P>(flow: Flow<S, P>, state: S, message?: string): ScreenUpdate<S> =>
	nextState(state, [flow.plan(state)], message === undefined ? [] : [{kind: 'flash', tone: 'said', text: message}]);

/** Starts over with a new plan. Acknowledgements applied to the previous plan, so they are dropped. */
export const restartFlow = <S extends FlowState<P>, P>(flow: Flow<S, P>, state: S, message?: string): ScreenUpdate<S> =>
	replan(flow, {...state, acknowledged: [], run: notLoaded, startedAt: null}, message);

export const askToConfirm = <S extends FlowState<P>, P>(flow: Flow<S, P>, state: S): ScreenUpdate<S> =>
	state.plan.value === null || flow.whyNotRun(state) !== null
		? nextState(state)
		: withIntents(state, {kind: 'ask', question: flow.confirmation(state.plan.value, state.actionRequest)});

/**
 * Applies a run event to the screen. A rejected run returns to the plan; a finished run marks `releases` as changed.
 */
export const applyRunReport = <T, S extends FlowState<unknown, T>>(
	state: S,
	report: EffectReport<T>,
	now: number,
	releases: readonly ReleaseName[],
): ScreenUpdate<S> => {
	if (report.kind === 'refused') {
		return withIntents({...state, startedAt: null}, {kind: 'flash', tone: 'wrong', text: report.problem.message});
	}

	const changed = report.kind === 'ended' || report.kind === 'stopped' ? releases : [];
	return nextState(
		{...state, run: applyEffectReport(state.run, report, now)},
		[],
		changed.map(release => ({kind: 'changed', release})),
	);
};

const handleFlowCommand = <S extends FlowState<P>, P>(
	flow: Flow<S, P>,
	state: S,
	verb: KeyCommand,
	{height, now}: ScreenContext,
): ScreenUpdate<S> => {
	const lineCount = state.plan.value === null ? 0 : flow.lines(state.plan.value, state).length;
	const moved = moveCursor({cursor: state.cursor, top: 0}, verb, lineCount, Math.max(height - 6, 1));
	if (moved !== null) {
		return nextState({...state, cursor: moved.cursor});
	}

	switch (verb) {
		case 'run': {
			return askToConfirm(flow, state);
		}

		case 'options': {
			return withIntents(state, {kind: 'options', request: state.actionRequest, policies: flow.policies(state)});
		}

		case 'reload': {
			return restartFlow(flow, state);
		}

		case 'back': {
			return withIntents(state, {kind: 'back'});
		}

		default: {
			const toggle = getActionToggles(state, flow.blockers(state)).find(candidate => candidate.verb === verb);
			return toggle === undefined
				? flow.onEvent(state, {kind: 'verb', verb}, now)
				: restartFlow(flow, {...state, actionRequest: toggle.request}, toggle.message);
		}
	}
};

export const createFlowUpdate =
	<S extends FlowState<P>, P>(flow: Flow<S, P>) =>
	(state: S, event: ScreenEvent, context: ScreenContext): ScreenUpdate<S> => {
		if (event.kind === 'opened') {
			return replan(flow, state);
		}

		if (event.kind === 'answer' && event.question === 'options') {
			const actionRequest = applyOptions(
				{request: state.actionRequest, policies: flow.policies(state)},
				event.texts,
			);
			return restartFlow(flow, {...state, actionRequest});
		}

		if (event.kind === 'answer' && event.question === 'confirm') {
			const plan = state.plan.value;
			return plan === null || hasStarted(state)
				? nextState(state)
				: nextState({...state, startedAt: context.now}, [flow.execute(state, plan)]);
		}

		return event.kind === 'verb'
			? handleFlowCommand(flow, state, event.verb, context)
			: flow.onEvent(state, event, context.now);
	};

export type PreflightVerdictModel = {readonly glyph: Glyph; readonly tone: Tone; readonly text: string};

/** Builds the verdict for a plan with no remaining blockers. */
export const buildGoVerdict = (acknowledged: number, unavailable: PlanBlocker | null): PreflightVerdictModel =>
	unavailable === null
		? {
				glyph: 'fine',
				tone: 'fine',
				text:
					acknowledged === 0
						? 'GO: all preflight checks passed'
						: `GO, with ${formatSafeCount(acknowledged, 'acknowledged blocker')}`,
			}
		: {glyph: 'attention', tone: 'attention', text: 'GO, but preview only'};

/** The summary shared by single-release plans and group plans. */
export type PlanSummaryModel = {
	readonly kind: 'planned';
	readonly glyph: Glyph;
	readonly tone: Tone;
	readonly verdict: string;
	/** The shortest prefix of the plan digest that the CLI accepts. */
	readonly digest: string;
	readonly busy: string | null;
};

export const selectPlanSummary = (
	{busy}: LoadState<unknown>,
	digest: string,
	{glyph, tone, text}: PreflightVerdictModel,
): PlanSummaryModel => ({
	kind: 'planned',
	glyph,
	tone,
	verdict: text,
	digest: digest.slice(0, minDigestLength),
	busy: busy ? 'replanning …' : null,
});

/** Returns the notice to display while planning is in progress or after it has failed. */
export const selectPlanningNotice = ({problem, progress}: LoadState<unknown>): NoticeModel =>
	problem === null
		? createNotice(
				`${progress?.what ?? 'Running preflight checks'} …`,
				'quiet',
				'Planning does not change the cluster.',
			)
		: createNotice(problem.message, 'bad', problem.hint);

export const getBlockerHint = ({acknowledge, acknowledged}: PlanBlocker): string => {
	if (acknowledged) {
		return 'You acknowledged this blocker.';
	}

	return acknowledge === null
		? 'This blocker cannot be acknowledged. Fix its cause, then press ctrl-r.'
		: 'Press a to acknowledge this blocker and replan.';
};
