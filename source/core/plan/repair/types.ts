import type {FixCode} from '../../command/fix-codes.ts';
import type {ObjectName} from '../../manifest/address.ts';
import type {ServedApiSnapshot} from '../../manifest/convert/map-versions.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Facts, Risk} from '../../runbook/types.ts';
import type {Blocker} from '../stops/stop.ts';
import type {PlanStep} from '../types.ts';
import type {WritePlanContext} from '../writes/plan-of-writes.ts';
import type {ControllerSearchResult} from './finalizer/controller.ts';

/** The requested repair and its options. Unspecified options are null or empty. */
export type RepairOptions = {
	readonly fix: FixCode;
	/** The record to delete, keep deployed or migrate, as a revision number or a Secret or ConfigMap name. */
	readonly record: string | null;
	/** Whether to trust the label or the payload (`body`) when they disagree. */
	readonly believe: 'label' | 'body' | null;
	/** Migrate API versions in the existing record instead of creating a revision. */
	readonly inPlace: boolean;
	/** The number of revisions to keep when pruning. */
	readonly limit: number | null;
	/** Addresses of the resources to repair. */
	readonly objects: readonly string[];
	readonly finalizer: string | null;
};

/** The inputs to a repair plan. */
export type RepairFacts = WritePlanContext & {
	/** The facts collected for diagnosis, including live resources. */
	readonly facts: Facts;
	readonly choice: RepairOptions;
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
	/** Blockers for RBAC permissions that the user lacks. */
	readonly denied: readonly Blocker[];
};

/** A live resource to repair. `logs` says whether it has pod logs to save, and is null for kinds without logs. */
export type RepairTarget = {
	readonly address: string;
	readonly name: ObjectName;
	readonly live: JsonValue;
	readonly logs: 'there' | 'none' | 'unreadable' | null;
};

/** The ordered writes, blockers and notes of one fix. */
export type PlannedRepair = {
	/** The affected revision, or null unless there is exactly one. */
	readonly from: number | null;
	readonly writes: readonly PlanStep[];
	readonly blockers: readonly Blocker[];
	readonly notes: readonly string[];
	/** The title of the final verification step, starting with `check that`. */
	readonly check: string;
};

/** A repair that applies to a release and is suggested to the user. */
export type RepairSuggestion = {
	readonly fix: FixCode;
	readonly title: string;
	readonly risk: Risk;
	/** One sentence per observation. */
	readonly evidence: readonly string[];
	readonly effect: string;
	/** The helm-triage command as an argument list. Null if it requires the input described in `needs`. */
	readonly command: readonly string[] | null;
	readonly needs: string | null;
	/** Flags to pass in addition to `--fix`. */
	readonly more: readonly string[];
};

/** One kind of repair. */
export type Fix = {
	readonly code: FixCode;
	/** Returns this fix's suggestions for a release. Empty if it does not apply. */
	readonly offers: (facts: Facts) => readonly RepairSuggestion[];
	readonly plan: (facts: RepairFacts) => PlannedRepair;
};
