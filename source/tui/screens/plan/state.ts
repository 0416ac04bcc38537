import type {ActionOutcome} from '../../../actions/action.ts';
import {changeKey, type ToldPlan} from '../../../core/plan/tell-objects.ts';
import {tellPolicy} from '../../../core/plan/tell-policy.ts';
import type {Plan, PlannedObject, PlanStep, StopReason} from '../../../core/plan/types.ts';
import {told, type ToldLine} from '../../../core/print/told.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {Word} from '../../state/word.ts';
import {hasStarted, type FlowState} from './flow.ts';

/** The state of an action that is planned and run on one release. */
export type PlanState = FlowState<ToldPlan, ActionOutcome, string> & {
	readonly kind: 'plan';
	readonly release: ReleaseName;
	readonly word: Word | null;
};

/** A selectable line of a plan. */
export type PlanLine =
	| {readonly kind: 'reason'; readonly reason: StopReason}
	| {readonly kind: 'object'; readonly object: PlannedObject}
	| {readonly kind: 'field' | 'write'; readonly line: ToldLine}
	| {readonly kind: 'step'; readonly step: PlanStep; readonly number: number}
	| {readonly kind: 'note'; readonly note: string};

/** Lists the changes of a direct write: one line per field, or a line diff for a manifest. */
const writeLines = ({patch}: PlanStep, lines: ToldPlan['told']): readonly PlanLine[] => patch === null
	? []
	: [
		{kind: 'write', line: told(`${patch.operation} ${patch.object}`, 'quiet')},
		...patch.changes.flatMap(change => {
			const {path, from, to} = change;
			return (lines[changeKey(patch, change)] ?? [told(`${path}: ${JSON.stringify(from)} to ${JSON.stringify(to)}`)]).map((line): PlanLine => ({kind: 'write', line}));
		}),
	];

/** Whether the step applies the change, either by running Helm or as the first direct write. */
export const isDeed = ({id}: PlanStep): boolean => id === 'run' || id === 'write';

/** Lists the lines in display order: blockers, resource changes, steps and notes. Unchanged resources are omitted. */
export const planLines = ({
	reasons, objects, told: lines, steps, notes, unavailable, policy, method, action,
}: ToldPlan): readonly PlanLine[] => [
	...unavailable === null ? [] : [{kind: 'reason' as const, reason: unavailable}],
	...reasons.map(reason => ({kind: 'reason' as const, reason})),
	...objects.filter(({change, fields}) => change !== 'same' || fields.length > 0).flatMap(object => [
		{kind: 'object' as const, object},
		...(lines[object.address] ?? []).map(line => ({kind: 'field' as const, line})),
	]),
	...steps.flatMap((step, index): readonly PlanLine[] => [{kind: 'step', step, number: index + 1}, ...writeLines(step, lines)]),
	...policy === null ? [] : [{kind: 'note' as const, note: `Helm runs with: ${tellPolicy(policy, {method, action})}.`}],
	...notes.map(note => ({kind: 'note' as const, note})),
];

/** False for plans that write to the Kubernetes API directly. */
export const runsHelm = (plan: Pick<Plan, 'steps'> | null): boolean => plan?.steps.some(({id}) => id === 'run') === true;

export const whyNotLeave = ({run, plan}: PlanState): string | null => {
	if (!run.busy) {
		return null;
	}

	return runsHelm(plan.value) ? 'Helm is running; press ctrl-c to interrupt it' : 'the plan is running and will finish shortly';
};

/** Returns null if the run made no changes that can be undone. */
export const undoOf = ({run: {value, busy}}: PlanState): string | null => {
	if (value === null || busy) {
		return null;
	}

	// Release records deleted by `helm uninstall` can also be restored.
	const isOurs = 'written' in value ? value.written.length > 0 : value.plan.action === 'uninstall' && value.plan.prunes.length > 0 && value.after !== null;
	return isOurs ? value.backupId : null;
};

export const lineAtCursor = (state: PlanState): PlanLine | null => state.plan.value === null ? null : planLines(state.plan.value)[state.cursor] ?? null;

/** Returns the selected blocker, or the only one that can still be acknowledged. */
export const reasonInHand = (state: PlanState): StopReason | null => {
	const line = lineAtCursor(state);
	const open = blockersOf(state).filter(({acknowledge, acknowledged}) => acknowledge !== null && !acknowledged);
	if (line?.kind === 'reason' && open.includes(line.reason)) {
		return line.reason;
	}

	return open.length === 1 ? open[0]! : null;
};

export const blockersOf = ({plan}: PlanState): readonly StopReason[] => plan.value?.reasons ?? [];

export const whyNotRun = (state: PlanState): string | null => {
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
