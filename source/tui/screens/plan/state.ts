import type {ActionOutcome} from '../../../actions/action.ts';
import {getManifestDiffKey, type FormattedPlan} from '../../../core/plan/tell-objects.ts';
import {formatPlanPolicy} from '../../../core/plan/tell-policy.ts';
import type {Plan, PlannedObject, PlanStep, PlanBlocker} from '../../../core/plan/types.ts';
import {createStyledLine, type StyledLine} from '../../../core/print/told.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {LockOverride} from '../../state/word.ts';
import {hasStarted, type FlowState} from './flow.ts';

/** The state of an action that is planned and run on one release. */
export type PlanState = FlowState<FormattedPlan, ActionOutcome, string> & {
	readonly kind: 'plan';
	readonly release: ReleaseName;
	readonly clientDeadOverride: LockOverride | null;
};

/** A selectable line of a plan. */
export type PlanLine =
	| {readonly kind: 'reason'; readonly reason: PlanBlocker}
	| {readonly kind: 'object'; readonly object: PlannedObject}
	| {readonly kind: 'field' | 'write'; readonly line: StyledLine}
	| {readonly kind: 'step'; readonly step: PlanStep; readonly number: number}
	| {readonly kind: 'note'; readonly note: string};

/** Lists the changes of a direct write: one line per field, or a line diff for a manifest. */
const listPatchLines = ({patch}: PlanStep, lines: FormattedPlan['formatted']): readonly PlanLine[] => patch === null
	? []
	: [
		{kind: 'write', line: createStyledLine(`${patch.operation} ${patch.object}`, 'quiet')},
		...patch.changes.flatMap(change => {
			const {path, from, to} = change;
			return (lines[getManifestDiffKey(patch, change)] ?? [createStyledLine(`${path}: ${JSON.stringify(from)} to ${JSON.stringify(to)}`)]).map((line): PlanLine => ({kind: 'write', line}));
		}),
	];

/** Whether the step applies the change, either by running Helm or as the first direct write. */
export const isApplyStep = ({id}: PlanStep): boolean => id === 'run' || id === 'write';

/** Lists the lines in display order: blockers, resource changes, steps and notes. Unchanged resources are omitted. */
export const listPlanLines = ({
	reasons, objects, formatted: lines, steps, notes, unavailable, policy, method, action,
}: FormattedPlan): readonly PlanLine[] => [
	...unavailable === null ? [] : [{kind: 'reason' as const, reason: unavailable}],
	...reasons.map(reason => ({kind: 'reason' as const, reason})),
	...objects.filter(({change, fields}) => change !== 'same' || fields.length > 0).flatMap(object => [
		{kind: 'object' as const, object},
		...(lines[object.address] ?? []).map(line => ({kind: 'field' as const, line})),
	]),
	...steps.flatMap((step, index): readonly PlanLine[] => [{kind: 'step', step, number: index + 1}, ...listPatchLines(step, lines)]),
	...policy === null ? [] : [{kind: 'note' as const, note: `Helm runs with: ${formatPlanPolicy(policy, {method, action})}.`}],
	...notes.map(note => ({kind: 'note' as const, note})),
];

/** False for plans that write to the Kubernetes API directly. */
export const runsHelm = (plan: Pick<Plan, 'steps'> | null): boolean => plan?.steps.some(({id}) => id === 'run') === true;

export const getPlanBusyReason = ({run, plan}: PlanState): string | null => {
	if (!run.busy) {
		return null;
	}

	return runsHelm(plan.value) ? 'Helm is running; press ctrl-c to interrupt it' : 'the plan is running and will finish shortly';
};

/** Returns null if the run made no changes that can be undone. */
export const getUndoBackupId = ({run: {value, busy}}: PlanState): string | null => {
	if (value === null || busy) {
		return null;
	}

	// Release records deleted by `helm uninstall` can also be restored.
	const isUndoable = 'written' in value ? value.written.length > 0 : value.plan.action === 'uninstall' && value.plan.prunes.length > 0 && value.after !== null;
	return isUndoable ? value.backupId : null;
};

export const getSelectedPlanLine = (state: PlanState): PlanLine | null => state.plan.value === null ? null : listPlanLines(state.plan.value)[state.cursor] ?? null;

/** Returns the selected blocker, or the only one that can still be acknowledged. */
export const findBlockerToAcknowledge = (state: PlanState): PlanBlocker | null => {
	const line = getSelectedPlanLine(state);
	const unacknowledged = getPlanBlockers(state).filter(({acknowledge, acknowledged}) => acknowledge !== null && !acknowledged);
	if (line?.kind === 'reason' && unacknowledged.includes(line.reason)) {
		return line.reason;
	}

	return unacknowledged.length === 1 ? unacknowledged[0]! : null;
};

export const getPlanBlockers = ({plan}: PlanState): readonly PlanBlocker[] => plan.value?.reasons ?? [];

export const getRunDisabledReason = (state: PlanState): string | null => {
	const plan = state.plan.value;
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
