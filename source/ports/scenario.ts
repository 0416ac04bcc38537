import type {StoredRecord} from '../core/object/stored-object.ts';
import type {JsonValue} from '../core/record/types.ts';
import type {ServedKind} from './cluster.ts';

/** A recorded resource, exactly as the API returned it. */
export type ScenarioResource = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly namespace: string | null;
	readonly name: string;
	readonly value: JsonValue;
};

/** The last lines of a container's log, oldest first. */
export type ScenarioLog = {
	readonly namespace: string;
	readonly pod: string;
	readonly container: string;
	/** Whether the log is from the previous container instance. */
	readonly previous: boolean;
	readonly lines: readonly string[];
};

/** A kind whose resources were all recorded in these namespaces. */
export type FullyRecordedKind = {readonly apiVersion: string; readonly kind: string; readonly namespaces: readonly string[]};

/** The contents of `scenario.json`: information about the cluster that its resources do not contain. */
export type ScenarioMetadata = {
	/** A short name for the UI header. */
	readonly name: string;
	/** Server time of the recording, milliseconds since the epoch. */
	readonly serverTime: number;
	readonly context: string | null;
	/** The address of the API server; null when the recording left it out. */
	readonly server: string | null;
	/** The namespace of the context. */
	readonly namespace: string;
	/** The UID of the `kube-system` namespace. */
	readonly clusterUid: string | null;
	/** For example `v4.3.1`. Null if it was not recorded. */
	readonly helmVersion: string | null;
	/** For example `v1.37.2`. */
	readonly kubernetesVersion: string | null;
	/** The result of API discovery. */
	readonly kinds: readonly ServedKind[];
	/**
	 * The kinds and namespaces that were recorded in full. Within them, a resource missing from the recording did not
	 * exist.
	 */
	readonly listed: readonly FullyRecordedKind[];
	/** The logs that were recorded; most recordings have none. */
	readonly logs: readonly ScenarioLog[];
};

/**
 * A recorded cluster: a directory of resource dumps plus `scenario.json`. Used for test fixtures, the demo and
 * screenshots.
 */
export type Scenario = ScenarioMetadata & {
	readonly records: readonly StoredRecord[];
	readonly objects: readonly ScenarioResource[];
};
