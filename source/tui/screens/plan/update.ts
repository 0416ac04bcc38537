import type {ActionRequest} from '../../../actions/action.ts';
import {describeHelmRun, describeRequest} from '../../../actions/registry.ts';
import {quoteCommand} from '../../../core/command/command.ts';
import {joinWithAnd} from '../../../core/ledger/words.ts';
import {getContextToConfirm} from '../../../core/plan/context-to-confirm.ts';
import {listOwnersToConfirm} from '../../../core/plan/owners-to-name.ts';
import type {FormattedPlan} from '../../../core/plan/tell-objects.ts';
import type {Plan, PlannedField} from '../../../core/plan/types.ts';
import {formatCount} from '../../../core/text/plural.ts';
import type {KeyCommand} from '../../keys/table.ts';
import type {EffectEvent, EffectRequest} from '../../state/effect.ts';
import {copyToClipboard} from '../../state/intent.ts';
import {applyEffectReport} from '../../state/loading.ts';
import {withIntents, nextState, type ScreenUpdate} from '../../state/outcome.ts';
import {buildConfirmationSteps, type Question} from '../../state/question.ts';
import {listForcedFields} from '../../state/taken-fields.ts';
import {buildLockOverridePrompt, formatExpiredOverride} from '../../state/word.ts';
import {askToConfirm, createFlowUpdate, applyRunReport, replan, type Flow} from './flow.ts';
import {getPlanBlockers, isApplyStep, getSelectedPlanLine, listPlanLines, findBlockerToAcknowledge, runsHelm, getUndoBackupId, getRunDisabledReason, type PlanState} from './state.ts';

type PlanUpdate = ScreenUpdate<PlanState>;

const requestPlan = ({release, actionRequest, acknowledged, clientDeadOverride: word}: PlanState): EffectRequest => ({
	use: 'planAction', key: 'plan', mode: 'latest', input: {
		release, actionRequest, acknowledge: acknowledged, clientDead: word?.reason ?? null,
	},
});

const formatFieldManager = ({owner}: PlannedField): string => owner?.label ?? owner?.manager ?? 'an unknown field manager';

/** Describes the fields that `--force-conflicts` takes from other field managers. Returns null if there are none. */
const describeForcedFields = (plan: Pick<Plan, 'objects'>): string | null => {
	const forcedFields = listForcedFields(plan);
	return forcedFields.length === 0 ? null : `Takes ownership of ${formatCount(forcedFields.length, 'field')} from ${joinWithAnd([...new Set(forcedFields.map(field => formatFieldManager(field)))])}.`;
};

const buildPlanConfirmation = (plan: Plan, actionRequest: ActionRequest): Question => {
	const {release, where} = plan;
	const forcedFields = describeForcedFields(plan);
	const context = getContextToConfirm(plan);
	return {
		id: 'confirm',
		title: `${where}: ${describeRequest(actionRequest, release.name, plan).label}`,
		lines: [
			...forcedFields === null ? [] : [forcedFields],
			context === null ? 'Type the release name to confirm.' : 'This context is protected: type its name, then the release name.',
		],
		steps: buildConfirmationSteps(context, listOwnersToConfirm(plan), {prompt: 'release:', expected: release.name}),
	};
};

const buildInterruptPrompt = (plan: Plan): Question => ({
	id: 'interrupt',
	title: 'Interrupt Helm?',
	lines: [`Helm will not finish: ${describeHelmRun(plan).interruptedDetail}.`, 'Helm keeps running until you confirm. Press Escape to dismiss.'],
	steps: [{prompt: 'Type interrupt:', expected: 'interrupt'}],
});

const acknowledgeBlocker = (state: PlanState): PlanUpdate => {
	const code = findBlockerToAcknowledge(state)?.acknowledge ?? null;
	return code === null
		? nextState(state)
		: replan(planFlow, {...state, acknowledged: [...state.acknowledged, code]}, `Acknowledged ${code}. Replanning.`);
};

const promptForLockOverride = (state: PlanState): PlanUpdate => {
	const revision = state.plan.value?.from ?? null;
	return revision === null ? nextState(state) : withIntents(state, {kind: 'ask', question: buildLockOverridePrompt(state.release.name, revision)});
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
	return withIntents(state, plan === null || state.run.value?.phase === 'watch' || !runsHelm(plan) ? {kind: 'stop', key: 'run'} : {kind: 'ask', question: buildInterruptPrompt(plan)});
};

const handlePlanCommand = (state: PlanState, verb: KeyCommand): PlanUpdate => {
	switch (verb) {
		case 'open': {
			const line = getSelectedPlanLine(state);
			return line?.kind === 'step' && isApplyStep(line.step) ? askToConfirm(planFlow, state) : nextState(state);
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
					kind: 'open-plan', release: state.release, actionRequest: {kind: 'undo', backup}, clientDeadOverride: null,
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

/** Selects the first unacknowledged blocker, or else the step that applies the change. */
const getInitialPlanCursor = (plan: FormattedPlan): number => {
	const lines = listPlanLines(plan);
	const blockerIndex = lines.findIndex(line => line.kind === 'reason' && !line.reason.acknowledged);
	const applyIndex = lines.findIndex(line => line.kind === 'step' && isApplyStep(line.step));
	return Math.max(blockerIndex === -1 ? applyIndex : blockerIndex, 0);
};

const handlePlanEffect = (state: PlanState, event: EffectEvent, now: number): PlanUpdate => {
	switch (event.use) {
		case 'planAction': {
			const plan = applyEffectReport(state.plan, event.report, now);
			return state.clientDeadOverride !== null && plan.value !== null && plan.value.from !== state.clientDeadOverride.revision
				? {...replan(planFlow, {...state, clientDeadOverride: null}), intents: [{kind: 'flash', tone: 'wrong', text: formatExpiredOverride(state.clientDeadOverride)}]}
				: nextState({...state, plan, cursor: plan.value !== null && plan.value !== state.plan.value ? getInitialPlanCursor(plan.value) : state.cursor});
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
	execute: ({actionRequest, clientDeadOverride: word}, plan) => ({use: 'execute', key: 'run', mode: 'exclusive', input: {actionRequest, plan, clientDead: word?.reason ?? null}}),
	lines: listPlanLines,
	blockers: getPlanBlockers,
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
					return replan(planFlow, {...state, clientDeadOverride: revision === null ? null : {revision, reason: event.texts[0] ?? ''}});
				}

				return event.question === 'interrupt' ? withIntents(state, {kind: 'stop', key: 'run'}) : nextState(state);
			}

			default: {
				return nextState(state);
			}
		}
	},
};

export const updatePlan = createFlowUpdate(planFlow);
