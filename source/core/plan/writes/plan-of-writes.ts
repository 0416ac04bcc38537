import {planFrame, type PlanSetting} from '../plan-frame.ts';
import {toReason, type Stop} from '../stops/stop.ts';
import type {Plan, PlanAction, PlannedObject, PlanStep} from '../types.ts';

export type WriteSetting = PlanSetting & {
	/** Blocker codes that the user has acknowledged. */
	readonly acknowledge: readonly string[];
};

/** The action-specific parts of a plan that writes directly to the Kubernetes API. */
type PlannedWrites = {
	readonly from: number | null;
	readonly steps: readonly PlanStep[];
	readonly stops: readonly Stop[];
	readonly notes: readonly string[];
	/** The planned change to each live resource. Omitted if the plan writes only release records. */
	readonly objects?: readonly PlannedObject[];
};

/** Builds a plan that edits release records or live resources directly, without running Helm or hooks. */
export const planOfWrites = <A extends PlanAction>(action: A, setting: WriteSetting, {from, steps, stops, notes, objects = []}: PlannedWrites): Plan & {readonly action: A} => ({
	...planFrame(action, setting.history.release, setting, {
		reasons: stops.map(stop => toReason(stop, setting.acknowledge)),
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
