import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {ApiObject} from '../shared/json.ts';

/** One write to the cluster, by Helm, kubectl or helm-triage. */
export type ResourceChange = {
	/** The live resource, or the stored one if it was not read. Null for a creation. */
	readonly before: ApiObject | null;
	/** Null for a deletion. */
	readonly after: ApiObject | null;
	/** The pod template changes, or the workload is restarted. */
	readonly restarts?: boolean;
	/** The deletion uses `--cascade=orphan`. */
	readonly orphans?: boolean;
	/** Helm creates the deleted resource again, so the plan would otherwise list it only as created. */
	readonly isRecreated?: boolean;
	/** The resource is a hook that Helm deletes, recreates or overwrites. */
	readonly isHook?: boolean;
};

/** Without a name, selects every resource of the kind. A null namespace then stands for all namespaces. */
export type RelatedQuery = Omit<ObjectName, 'name'> & {readonly name?: string; readonly fieldSelector?: string};

/** Returns the matching resources, or null if they are unknown. */
export type RelatedLookup = (query: RelatedQuery) => readonly ApiObject[] | null;

export type Consequence = {
	readonly kind:
		| 'claim'
		| 'volume'
		| 'namespace'
		| 'custom-resources'
		| 'dependent'
		| 'orphaned'
		| 'unmounted-claim'
		| 'pod-storage'
		| 'availability'
		| 'values'
		| 'serving-workload'
		| 'scale-to-zero'
		| 'address'
		| 'credentials'
		| 'downgrade'
		| 'major-upgrade'
		| 'pruned-fields'
		| 'pruned-defaults'
		| 'pruned-early'
		| 'new-defaults'
		| 'invalid-values'
		| 'unserved-version'
		| 'conversion';
	/** `unknown` means that something could not be checked. */
	readonly impact: 'data-loss' | 'outage' | 'note' | 'unknown';
	readonly resource: ObjectName;
	readonly isDeleted: boolean;
	/** The action deletes the resource itself, instead of a controller or a hook's delete policy. */
	readonly isDirect: boolean;
	readonly message: string;
	/** For another major version: the current one is ready, so the data on the claim is in its format. */
	readonly replacesReadyVersion?: boolean;
	/** The keys of a Secret or ConfigMap whose values are lost and in no release record. */
	readonly keys?: readonly string[];
	/** The custom resources that a changed CRD affects. */
	readonly affected?: ReadonlyArray<{readonly resource: ObjectName; readonly fields: readonly string[]}>;
	/** The resource to back up. Unredacted, so it must never be printed. */
	readonly live?: ApiObject;
};
