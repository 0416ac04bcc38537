import type {ActionOutcome, ActionRequest} from '../../../actions/action.ts';
import {getContextToConfirm, listOwnersToConfirm} from '../../../actions/plan/build.ts';
import {getManifestDiffKey} from '../../../actions/plan/format.ts';
import {buildPlanOverview, type FormattedPlan} from '../../../actions/plan/overview.ts';
import {formatPlanPolicy} from '../../../actions/plan/policy.ts';
import type {Plan, PlanBlocker, PlannedField, PlannedObject, PlanStep} from '../../../actions/plan/types.ts';
import {describeHelmRun, describeRequest} from '../../../actions/registry.ts';
import type {Policy} from '../../../config/policy.ts';
import type {OverviewRow} from '../../../diff/condense.ts';
import {quoteCommand} from '../../../helm/command.ts';
import {formatCount, joinWithAnd} from '../../../shared/format.ts';
import {createStyledLine, type StyledLine} from '../../../shared/styled-line.ts';
import type {KeyCommand} from '../../keys/table.ts';
import type {EffectEvent, EffectRequest, ReleaseName} from '../../state/effect.ts';
import {
	buildConfirmationSteps,
	buildLockOverridePrompt,
	copyToClipboard,
	formatExpiredOverride,
	type LockOverride,
	type Question,
} from '../../state/intent.ts';
import {applyEffectReport} from '../../state/loading.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../state/screen.ts';
import {applyRunReport, askToConfirm, createFlowUpdate, hasStarted, replan, type Flow, type FlowState} from './flow.ts';

/** The state of an action that is planned and run on one release. */
export type PlanState = FlowState<FormattedPlan, ActionOutcome, string> & {
	readonly kind: 'plan';
	readonly release: ReleaseName;
	readonly clientDeadOverride: LockOverride | null;
	/** Whether every changed field is listed. */
	readonly expanded?: boolean;
};

/** A selectable line of a plan. */
export type PlanLine =
	| {readonly kind: 'reason'; readonly reason: PlanBlocker}
	| {readonly kind: 'object'; readonly object: PlannedObject; readonly fields?: readonly string[]}
	| ({readonly kind: 'overview'} & OverviewRow)
	| {readonly kind: 'repeated'; readonly count: number; readonly field: string}
	| {readonly kind: 'field' | 'write'; readonly line: StyledLine}
	| {readonly kind: 'step'; readonly step: PlanStep; readonly number: number}
	| {readonly kind: 'note'; readonly note: string};

/** Lists the changes of a direct write: one line per field, or a line diff for a manifest. */
const listPatchLines = ({patch}: PlanStep, lines: FormattedPlan['formatted']): readonly PlanLine[] =>
	patch === null
		? []
		: [
				{kind: 'write', line: createStyledLine(`${patch.operation} ${patch.object}`, 'quiet')},
				...patch.changes.flatMap(change => {
					const {path, from, to} = change;
					return (
						lines[getManifestDiffKey(patch, change)] ?? [
							createStyledLine(`${path}: ${JSON.stringify(from)} to ${JSON.stringify(to)}`),
						]
					).map((line): PlanLine => ({kind: 'write', line}));
				}),
			];

const listResourceLines = ({objects, formatted, condensed}: FormattedPlan, expanded: boolean): readonly PlanLine[] => {
	if (expanded) {
		return objects
			.filter(({change, fields}) => change !== 'same' || fields.length > 0)
			.flatMap(object => [
				{kind: 'object' as const, object},
				...(formatted[object.address] ?? []).map(line => ({kind: 'field' as const, line})),
			]);
	}

	const byAddress = new Map(objects.map(object => [object.address, object]));
	return [
		...condensed.resources.map(({address, fields}) => ({
			kind: 'object' as const,
			object: byAddress.get(address)!,
			fields,
		})),
		...condensed.repeated.map(change => ({kind: 'repeated' as const, ...change})),
	];
};

/** Lists the lines in display order: blockers, overview, changed resources, steps and notes. */
export const listPlanLines = (
	plan: FormattedPlan,
	{expanded = false}: Pick<PlanState, 'expanded'> = {},
): readonly PlanLine[] => {
	const {reasons, formatted, steps, notes, unavailable, policy} = plan;
	return [
		...(unavailable === null ? [] : [{kind: 'reason' as const, reason: unavailable}]),
		...reasons.map(reason => ({kind: 'reason' as const, reason})),
		...buildPlanOverview(plan, expanded).map(row => ({kind: 'overview' as const, ...row})),
		...listResourceLines(plan, expanded),
		...steps.flatMap((step, index): readonly PlanLine[] => [
			{kind: 'step', step, number: index + 1},
			...listPatchLines(step, formatted),
		]),
		...(policy === null
			? []
			: [{kind: 'note' as const, note: `Helm runs with: ${formatPlanPolicy(policy, plan)}.`}]),
		...notes.map(note => ({kind: 'note' as const, note})),
	];
};

/** False for plans that write to the Kubernetes API directly. */
export const runsHelm = (plan: Pick<Plan, 'steps'> | null): boolean =>
	plan?.steps.some(({id}) => id === 'run') === true;

export const getPlanBusyReason = ({run, plan}: PlanState): string | null => {
	if (!run.busy) {
		return null;
	}

	return runsHelm(plan.value)
		? 'Helm is running; press ctrl-c to interrupt it'
		: 'the plan is running and will finish shortly';
};

/** Returns null if the run made no changes that can be undone. */
export const getUndoBackupId = ({run: {value, busy}}: PlanState): string | null => {
	if (value === null || busy || value.plan.rollouts !== undefined) {
		return null;
	}

	// Release records deleted by `helm uninstall` can also be restored.
	const isUndoable =
		'written' in value
			? value.written.length > 0
			: value.plan.action === 'uninstall' && value.plan.prunes.length > 0 && value.after !== null;
	return isUndoable ? value.backupId : null;
};

const getSelectedPlanLine = (state: PlanState): PlanLine | null =>
	state.plan.value === null ? null : (listPlanLines(state.plan.value, state)[state.cursor] ?? null);

/** Returns the selected blocker, or the only one that can still be acknowledged. */
export const findBlockerToAcknowledge = (state: PlanState): PlanBlocker | null => {
	const line = getSelectedPlanLine(state);
	const unacknowledged = getPlanBlockers(state).filter(
		({acknowledge, acknowledged}) => acknowledge !== null && !acknowledged,
	);
	if (line?.kind === 'reason' && unacknowledged.includes(line.reason)) {
		return line.reason;
	}

	return unacknowledged.length === 1 ? unacknowledged[0]! : null;
};

export const getPlanBlockers = ({plan}: PlanState): readonly PlanBlocker[] => plan.value?.reasons ?? [];

export const getPlanPolicies = ({plan: {value}}: PlanState): readonly Policy[] =>
	value?.policy && runsHelm(value) ? [value.policy] : [];

export const getRunDisabledReason = (state: PlanState): string | null => {
	const plan = state.plan.value;
	if (state.plan.problem !== null) {
		return 'planning failed; press ctrl-r to retry';
	}

	if (plan === null || state.plan.busy) {
		return 'planning is in progress';
	}

	if (hasStarted(state)) {
		return 'this plan has already run; press ctrl-r to replan';
	}

	if (plan.unavailable !== null) {
		return plan.unavailable.message;
	}

	return plan.verdict === 'stop' ? 'preflight failed; see the blockers above' : null;
};

/** Lists the fields that `--force-conflicts` takes from other field managers. */
export const listForcedFields = ({objects}: Pick<Plan, 'objects'>): readonly PlannedField[] =>
	objects.flatMap(({fields}) => fields.filter(({taken}) => taken));

type PlanUpdate = ScreenUpdate<PlanState>;

const requestPlan = ({release, actionRequest, acknowledged, clientDeadOverride}: PlanState): EffectRequest => ({
	use: 'planAction',
	key: 'plan',
	mode: 'latest',
	input: {release, actionRequest, acknowledge: acknowledged, clientDead: clientDeadOverride?.reason ?? null},
});

const formatFieldManager = ({owner}: PlannedField): string =>
	owner?.label ?? owner?.manager ?? 'an unknown field manager';

/** Describes the fields that `--force-conflicts` takes from other field managers. Returns null if there are none. */
const describeForcedFields = (plan: Pick<Plan, 'objects'>): string | null => {
	const forcedFields = listForcedFields(plan);
	return forcedFields.length === 0
		? null
		: `Takes ownership of ${formatCount(forcedFields.length, 'field')} from ` +
				`${joinWithAnd([...new Set(forcedFields.map(field => formatFieldManager(field)))])}.`;
};

const buildPlanConfirmation = (plan: Plan, actionRequest: ActionRequest): Question => {
	const {release, where} = plan;
	const forcedFields = describeForcedFields(plan);
	const context = getContextToConfirm(plan);
	return {
		id: 'confirm',
		title: `${where}: ${describeRequest(actionRequest, release.name, plan).label}`,
		lines: [
			...(forcedFields === null ? [] : [forcedFields]),
			context === null
				? 'Type the release name to confirm.'
				: 'This context is protected: type its name, then the release name.',
		],
		steps: buildConfirmationSteps(context, listOwnersToConfirm(plan), {prompt: 'release:', expected: release.name}),
	};
};

const buildInterruptPrompt = (plan: Plan): Question => ({
	id: 'interrupt',
	title: 'Interrupt Helm?',
	lines: [
		`Helm will not finish: ${describeHelmRun(plan).interruptedDetail}.`,
		'Helm keeps running until you confirm. Press Escape to dismiss.',
	],
	steps: [{prompt: 'Type interrupt:', expected: 'interrupt'}],
});

const acknowledgeBlocker = (state: PlanState): PlanUpdate => {
	const code = findBlockerToAcknowledge(state)?.acknowledge ?? null;
	return code === null
		? nextState(state)
		: replan(
				planFlow,
				{...state, acknowledged: [...state.acknowledged, code]},
				`Acknowledged ${code}. Replanning.`,
			);
};

const promptForLockOverride = (state: PlanState): PlanUpdate => {
	const revision = state.plan.value?.from ?? null;
	return revision === null
		? nextState(state)
		: withIntents(state, {kind: 'ask', question: buildLockOverridePrompt(state.release.name, revision)});
};

const copyPlanCommand = (state: PlanState): PlanUpdate => {
	const command = state.plan.value?.steps.find(({id}) => id === 'run')?.command ?? null;
	return command === null ? nextState(state) : withIntents(state, copyToClipboard(quoteCommand(command)));
};

/**
 * Asks for confirmation only if Helm may be running. Helm has exited by the watch phase, and direct writes are never
 * interrupted midway.
 */
const stopRun = (state: PlanState): PlanUpdate => {
	const plan = state.plan.value;
	return withIntents(
		state,
		plan === null ||
			state.run.value?.phase === 'watch' ||
			(state.run.value?.facts.length ?? 0) > 0 ||
			!runsHelm(plan)
			? {kind: 'stop', key: 'run'}
			: {kind: 'ask', question: buildInterruptPrompt(plan)},
	);
};

/** Keeps the cursor on the resource at or above it. */
const toggleExpanded = (state: PlanState): PlanState => {
	const toggled = {...state, expanded: state.expanded !== true};
	const plan = state.plan.value;
	if (plan === null) {
		return toggled;
	}

	const selected = listPlanLines(plan, state)
		.slice(0, state.cursor + 1)
		.findLast(line => line.kind === 'object');
	const cursor = listPlanLines(plan, toggled).findIndex(
		line => line.kind === 'object' && line.object === selected?.object,
	);
	return {...toggled, cursor: Math.max(cursor, 0)};
};

const handlePlanCommand = (state: PlanState, verb: KeyCommand): PlanUpdate => {
	switch (verb) {
		case 'open': {
			return askToConfirm(planFlow, state);
		}

		case 'fold': {
			return nextState(toggleExpanded(state));
		}

		case 'acknowledge': {
			return acknowledgeBlocker(state);
		}

		case 'client-dead': {
			return promptForLockOverride(state);
		}

		case 'skip-watch': {
			return withIntents(state, {kind: 'stop', key: 'run'});
		}

		case 'stop': {
			return stopRun(state);
		}

		case 'undo': {
			const backup = getUndoBackupId(state);
			return backup === null
				? nextState(state)
				: withIntents(state, {
						kind: 'open-plan',
						release: state.release,
						actionRequest: {kind: 'undo', backup},
						clientDeadOverride: null,
					});
		}

		case 'copy': {
			return copyPlanCommand(state);
		}

		default: {
			return nextState(state);
		}
	}
};

/** Selects the first unacknowledged blocker, or else the top of the plan. */
const getInitialPlanCursor = (plan: FormattedPlan): number =>
	Math.max(
		listPlanLines(plan).findIndex(line => line.kind === 'reason' && !line.reason.acknowledged),
		0,
	);

const handlePlanEffect = (state: PlanState, event: EffectEvent, now: number): PlanUpdate => {
	switch (event.use) {
		case 'planAction': {
			const plan = applyEffectReport(state.plan, event.report, now);
			return state.clientDeadOverride !== null &&
				plan.value !== null &&
				plan.value.from !== state.clientDeadOverride.revision
				? {
						...replan(planFlow, {...state, clientDeadOverride: null}),
						intents: [
							{kind: 'flash', tone: 'wrong', text: formatExpiredOverride(state.clientDeadOverride)},
						],
					}
				: nextState({
						...state,
						plan,
						actionRequest:
							(plan.value === state.plan.value ? null : plan.value?.request) ?? state.actionRequest,
						cursor:
							plan.value !== null && plan.value !== state.plan.value
								? getInitialPlanCursor(plan.value)
								: state.cursor,
					});
		}

		case 'execute': {
			return applyRunReport(state, event.report, now, [state.release]);
		}

		default: {
			return nextState(state);
		}
	}
};

const planFlow: Flow<PlanState, FormattedPlan> = {
	plan: requestPlan,
	execute: ({actionRequest, clientDeadOverride}, plan) => ({
		use: 'execute',
		key: 'run',
		mode: 'exclusive',
		input: {actionRequest, plan, clientDead: clientDeadOverride?.reason ?? null},
	}),
	lines: listPlanLines,
	blockers: getPlanBlockers,
	policies: getPlanPolicies,
	whyNotRun: getRunDisabledReason,
	confirmation: buildPlanConfirmation,
	onEvent(state, event, now) {
		switch (event.kind) {
			case 'verb': {
				return handlePlanCommand(state, event.verb);
			}

			case 'effect': {
				return handlePlanEffect(state, event.event, now);
			}

			case 'answer': {
				if (event.question === 'client-dead') {
					const revision = state.plan.value?.from ?? null;
					return replan(planFlow, {
						...state,
						clientDeadOverride: revision === null ? null : {revision, reason: event.texts[0] ?? ''},
					});
				}

				return event.question === 'interrupt'
					? withIntents(state, {kind: 'stop', key: 'run'})
					: nextState(state);
			}

			default: {
				return nextState(state);
			}
		}
	},
};

export const updatePlan = createFlowUpdate(planFlow);
