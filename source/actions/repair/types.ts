import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ServedApiSnapshot} from '../../manifest/map-api-versions.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {RepairOptions, RepairSuggestion} from '../../triage/repairs.ts';
import type {Facts} from '../../triage/types.ts';
import type {Plan, PlanStep} from '../plan/types.ts';
import {type Blocker, type BlockerCode, createBlocker} from '../plan/blocker.ts';
import type {ControllerSearchResult} from '../preflight/finalizer-controller.ts';
import type {WritePlanContext} from '../plan/writes.ts';

export type RepairFacts = WritePlanContext & {
	/** The facts collected for diagnosis, including live resources. */
	readonly facts: Facts;
	readonly choice: RepairOptions;
	/** Whether the HelmRelease is suspended during the writes. */
	readonly suspend?: boolean;
	/** Namespaces in which the original of a copied record was found. Null if not checked. */
	readonly originals: readonly string[] | null;
	/** API discovery results. Null if not loaded, since only API migration needs them. */
	readonly served: ServedApiSnapshot | null;
	/** The live resources to repair. Empty if the repair changes only release records. */
	readonly live: readonly RepairTarget[];
	/** Errors from reading those resources, one sentence each. */
	readonly readErrors: readonly string[];
	/** Workloads that appear to handle the finalizer. Null if not checked. */
	readonly controller: ControllerSearchResult | null;
};

/** A live resource to repair. `logs` says whether it has pod logs to save, and is null for kinds without logs. */
export type RepairTarget = {
	readonly address: string;
	readonly name: ObjectName;
	readonly live: JsonValue;
	readonly logs: 'there' | 'none' | 'unreadable' | null;
};

/** The ordered writes, blockers and notes of one fix. */
export type PlannedRepair = Partial<Pick<Plan, 'objects' | 'skippedRestarts'>> & {
	/** The affected revision, or null unless there is exactly one. */
	readonly from: number | null;
	readonly writes: readonly PlanStep[];
	readonly blockers: readonly Blocker[];
	readonly notes: readonly string[];
	/** The title of the final verification step, starting with `check that`. */
	readonly check: string;
};

export type Fix = {
	/** Returns this fix's suggestions for a release. Empty if it does not apply. */
	readonly offers: (facts: Facts) => readonly RepairSuggestion[];
	readonly plan: (facts: RepairFacts) => PlannedRepair;
};

export const createBlockedRepair = (...blockers: readonly Blocker[]): PlannedRepair => ({
	from: null,
	writes: [],
	blockers,
	notes: [],
	check: 'check that the release records are unchanged',
});

export const blockRepair = (code: BlockerCode, message: string, object?: string): PlannedRepair =>
	createBlockedRepair(createBlocker(code, message, object));
