import {buildBasePlan, type PlanContext} from '../plan-frame.ts';
import {toPlanBlocker, type Blocker} from '../stops/stop.ts';
import type {Plan, PlanAction, PlannedObject, PlanStep} from '../types.ts';

export type WritePlanContext = PlanContext & {
	/** Blocker codes that the user has acknowledged. */
	readonly acknowledge: readonly string[];
};

/** The action-specific parts of a plan that writes directly to the Kubernetes API. */
type PlannedWrites = {
	readonly from: number | null;
	readonly steps: readonly PlanStep[];
	readonly blockers: readonly Blocker[];
	readonly notes: readonly string[];
	/** The planned change to each live resource. Omitted if the plan writes only release records. */
	readonly objects?: readonly PlannedObject[];
};

/** Builds a plan that edits release records or live resources directly, without running Helm or hooks. */
export const buildWritePlan = <A extends PlanAction>(action: A, context: WritePlanContext, {from, steps, blockers, notes, objects = []}: PlannedWrites): Plan & {readonly action: A} => ({
	...buildBasePlan(action, context.history.release, context, {
		reasons: blockers.map(blocker => toPlanBlocker(blocker, context.acknowledge)),
		steps,
		objects,
	}),
	from,
	to: null,
	hooks: [],
	prunes: [],
	method: null,
	images: [],
	policy: null,
	notes,
});
