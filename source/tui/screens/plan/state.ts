import type {ActionOutcome, ActionRequest, Toggle} from '../../../actions/action.ts';
import type {GroupOutcome, GroupPlan} from '../../../actions/group/types.ts';
import {describeLostValues} from '../../../actions/plan/backup.ts';
import type {FormattedPlan} from '../../../actions/plan/overview.ts';
import type {Plan} from '../../../actions/plan/types.ts';
import {describeRequest, getAction, getGroupSupport} from '../../../actions/registry.ts';
import {isGroupOutcome, isWatching} from '../../../actions/view/progress.ts';
import type {PlanRow} from '../../../actions/view/row.ts';
import {listPlanRows, toBlockerRow} from '../../../actions/view/rows.ts';
import {
	canAcknowledge,
	isGroupPlan,
	summarizePlan,
	type ListedBlocker,
	type PlanSummary,
} from '../../../actions/view/summary.ts';
import {canUndo, listCompletedSteps} from '../../../actions/execute/write-outcome.ts';
import type {Policy} from '../../../config/policy.ts';
import type {ResourceTree} from '../../../drift/collect-tree.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {LockOverride} from '../../state/intent.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';

/** The pods that are shown during a run. */
export type PodsState = {
	readonly release: ReleaseName | null;
	readonly tree: LoadState<ResourceTree>;
	readonly requestedAt: number;
	/** The release changed during a read. */
	readonly isOutdated: boolean;
	/** The id of the pod that the user selected. */
	readonly selected: string | null;
	readonly log: LoadState<readonly string[]>;
	readonly logOf: string | null;
};

export const initialPodsState: PodsState = {
	release: null,
	tree: notLoaded,
	requestedAt: -Infinity,
	isOutdated: false,
	selected: null,
	log: notLoaded,
	logOf: null,
};

type SharedState = {
	readonly actionRequest: ActionRequest;
	readonly acknowledged: readonly ListedBlocker[];
	readonly plan: LoadState<FormattedPlan | GroupPlan>;
	readonly cursor: number;
	/** Whether every field, step and setting is listed. */
	readonly expanded: boolean;
	readonly run: LoadState<ActionOutcome | GroupOutcome>;
	/** Local time at which the run started; null before. */
	readonly startedAt: number | null;
	readonly endedAt: number | null;
	readonly pods: PodsState;
	/** The user asked to stop. A group reports that only after the current release. */
	readonly stopping: boolean;
};

export type PlanState = SharedState & {
	readonly kind: 'plan';
	readonly release: ReleaseName;
	readonly clientDeadOverride: LockOverride | null;
};

export type GroupState = SharedState & {
	readonly kind: 'group';
	readonly releases: readonly ReleaseName[];
	readonly withDependents: boolean;
	/** The target revisions of the first plan. Replanning reuses them so that a release is not rolled back twice. */
	readonly chosen: ReadonlyMap<string, number>;
};

/** The state of a screen that plans, confirms and runs an action, for one release or for a group. */
export type FlowState = PlanState | GroupState;

export const notStarted = {
	acknowledged: [],
	run: notLoaded,
	startedAt: null,
	endedAt: null,
	pods: initialPodsState,
	stopping: false,
} as const;

export const initialFlow = {...notStarted, plan: notLoaded, cursor: 0, expanded: false} as const;

export const getPlanSummary = ({plan, actionRequest}: FlowState): PlanSummary | null =>
	plan.value && summarizePlan(plan.value, actionRequest.kind);

export const getReleasePlan = ({plan: {value}}: FlowState): Plan | null =>
	value === null || isGroupPlan(value) ? null : value;

export const getReleaseOutcome = ({run: {value}}: FlowState): ActionOutcome | null =>
	value === null || isGroupOutcome(value) ? null : value;

export function getPlanRows({plan: {value}, expanded}: FlowState): readonly PlanRow[] {
	if (value === null) {
		return [];
	}

	const rows = listPlanRows(value, expanded);
	const afterRisk = rows.findLastIndex(({section}) => section === 'risk') + 1;
	return value.unavailable === null ? rows : rows.toSpliced(afterRisk, 0, toBlockerRow(value.unavailable));
}

/** False for plans that write to the Kubernetes API directly. */
export const runsHelm = (plan: Plan | null): plan is Plan => plan?.steps.some(({id}) => id === 'run') === true;

export const getPlanPolicies = (state: FlowState): readonly Policy[] =>
	getPlanSummary(state)
		?.plans.filter(plan => runsHelm(plan))
		.flatMap(({policy}) => policy ?? []) ?? [];

/** The members of a group share one request, so a toggle that names resources is left to the plan of one release. */
export const getPlanToggles = (state: FlowState, blockers = getPlanSummary(state)?.blockers ?? []): readonly Toggle[] =>
	(getAction(state.actionRequest.kind).toggles?.(state.actionRequest, blockers) ?? []).filter(
		({verb}) => state.kind === 'plan' || verb !== 'recreate',
	);

export const getRequestLabel = (state: FlowState): string =>
	state.kind === 'group'
		? getGroupSupport(state.actionRequest.kind).verb.base
		: describeRequest(state.actionRequest, state.release.name, getReleasePlan(state)).label;

/** Returns the selected blocker, or the only one of the selected release that can still be acknowledged. */
export function findBlockerToAcknowledge(state: FlowState): ListedBlocker | undefined {
	const rows = getPlanRows(state);
	const selected = rows[state.cursor];
	const open = rows.filter(({blocker, member}) => member === selected?.member && blocker && canAcknowledge(blocker));
	return open.find(row => row === selected || open.length === 1)?.blocker;
}

export function getRunDisabledReason(state: FlowState): string | null {
	const summary = getPlanSummary(state);
	if (state.plan.problem !== null) {
		return 'planning failed; press ctrl-r to retry';
	}

	if (summary === null || state.plan.busy) {
		return 'planning is in progress';
	}

	if (summary.isEmpty || state.startedAt !== null) {
		return 'there is nothing left to do';
	}

	return (
		summary.unavailable?.message ?? (summary.verdict === 'stop' ? 'preflight failed; see the blockers above' : null)
	);
}

export function getPlanBusyReason(state: FlowState): string | null {
	if (!state.run.busy) {
		return null;
	}

	if (state.kind === 'group') {
		return 'the plan is running; press ctrl-c to stop after the current release';
	}

	if (state.run.value !== null && isWatching(state.run.value)) {
		return 'the release is being watched; press ctrl-c to stop';
	}

	return runsHelm(getReleasePlan(state))
		? 'Helm is running; press ctrl-c to interrupt it'
		: 'the plan is running and will finish shortly';
}

/** Whether the run has ended without an error and without doubts about the release's recovery. */
export function isRunSuccessful({run: {value, problem}, endedAt}: FlowState): boolean {
	const outcomes = value !== null && isGroupOutcome(value) ? value.members.map(({outcome}) => outcome) : [value];
	return (
		endedAt !== null &&
		problem === null &&
		outcomes.every(outcome => ['recovered', 'as-planned'].includes(outcome?.recheck?.verdict ?? 'recovered'))
	);
}

/** Returns null if the run made no changes that can be undone. */
export function getUndoBackupId(state: FlowState): string | null {
	const outcome = getReleaseOutcome(state);
	if (outcome === null || state.run.busy || outcome.plan.rollouts !== undefined) {
		return null;
	}

	// Release records deleted by `helm uninstall` can also be restored.
	const {plan, after, backupId} = outcome;
	const isUndoable =
		'targets' in outcome
			? outcome.written.length > 0 && canUndo(listCompletedSteps(outcome))
			: after !== null &&
				((plan.action === 'uninstall' && plan.prunes.length > 0) ||
					describeLostValues(plan, backupId).length > 0);
	return isUndoable ? backupId : null;
}
