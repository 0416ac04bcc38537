import type {FieldManagerEntry, StoredObject} from '../../../kubernetes/object-metadata.ts';

/** The metadata needed to detect that a resource changed, and who changed it. */
export type SampledObject = {
	readonly address: string;
	readonly uid: string | null;
	readonly resourceVersion: string | null;
	readonly writers: readonly FieldManagerEntry[];
};

/**
 * Release records and resources at one point in time. In `objects`, a missing resource is null and an unreadable one
 * has no entry.
 */
export type ActivitySample = {
	readonly records: readonly StoredObject[];
	readonly objects: ReadonlyMap<string, SampledObject | null>;
};

/** A record or resource that was created, updated or deleted between two samples. */
export type ObservedChange = {
	/** The release record's label or the resource's address. */
	readonly what: string;
	readonly change: 'made' | 'written' | 'taken away';
	/** The field manager, or null if unknown, as for a deletion. */
	readonly manager: string | null;
	/** The server time in epoch milliseconds, or null if unknown. */
	readonly at: number | null;
	/** Whether the field manager is Helm, which shows that a client is running. */
	readonly byHelm: boolean;
};

/**
 * The difference between two samples of a pending release. Inactivity is inconclusive, because a waiting Helm client
 * writes nothing.
 */
export type SampleComparison = {
	/** The time between the samples. */
	readonly seconds: number;
	readonly changes: readonly ObservedChange[];
	/** The number of resources included in both samples. */
	readonly objects: number;
};

/**
 * Why a pod is associated with a pending record.
 * `release`: it names the release in its command or labels, and was running when the record was created.
 * `writer`: it is the controller named by the record's field manager.
 * `time`: it is a job runner that was running when the record was created.
 */
export type RunnerMatchReason = 'release' | 'writer' | 'time';

/** A pod that may run, or have run, the Helm client that holds a lock. */
export type RunnerPod = {
	/** The display name, such as `a GitLab runner`. */
	readonly label: string;
	readonly namespace: string;
	readonly pod: string;
	readonly tie: RunnerMatchReason;
	readonly state: 'running' | 'ended';
	/** When the current containers started and the last one terminated, in epoch milliseconds. */
	readonly started: number | null;
	readonly ended: number | null;
};

/** The matching pods, the namespaces searched, and the list requests that failed. */
export type RunnerSearchResult = {
	readonly found: readonly RunnerPod[];
	readonly searched: readonly string[];
	readonly readErrors: ReadonlyArray<{readonly what: string; readonly verb: string | null}>;
};
