import type {StorageDriver, StoredObject} from '../../kubernetes/object-metadata.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {DecodedRecord, DecodeError, RecordMismatch} from '../record/types.ts';

/** In lifecycle order (`pkg/release/status.go` in Helm 3, `pkg/release/common/status.go` in Helm 4). */
export const releaseStatuses = [
	'unknown',
	'pending-install',
	'pending-upgrade',
	'pending-rollback',
	'deployed',
	'superseded',
	'failed',
	'uninstalling',
	'uninstalled',
] as const;

export type ReleaseStatus = (typeof releaseStatuses)[number];

export type ReleaseRecord = {
	readonly object: StoredObject;
	/** Null until the body is loaded. */
	readonly decoded: DecodedRecord | null;
};

/** What is read in place of release records: the resources of an Argo CD application, or the given ones. */
export type StandIn =
	| {readonly type: 'application'}
	| {readonly type: 'resources'; readonly resources: readonly ObjectName[]};

/** Identifies a release by the namespace of its records and the release name in their labels or object names. */
export type ReleaseReference = {
	readonly namespace: string | null;
	/** Set if Flux deploys the resources to another namespace than the records. Read it with `getTargetNamespace`. */
	readonly targetNamespace?: string;
	readonly name: string;
	readonly revision: number | null;
	readonly driver: StorageDriver;
	/** If set, the history has one made-up revision, which must not be shown or acted on. */
	readonly standIn?: StandIn;
};

export type AnomalyCode =
	| 'label-mismatch' // Body, label or object name disagree
	| 'several-deployed'
	| 'none-deployed'
	| 'gap'
	| 'impossible-transition'
	| 'newest-undecodable'
	| 'undecodable' // An older record that Helm skips
	| 'restored-copy' // Creation order contradicts `last_deployed`
	| 'elsewhere' // The object's namespace or name does not match the body
	| 'uninstalling-left-behind'
	| 'size-near-limit'
	| 'duplicate-revision' // Two records contain the same revision
	| 'unknown-status'
	| 'no-info';

/** A state in a release history that Helm could not have produced, or that will cause a failure later. */
export type Anomaly = {
	readonly code: AnomalyCode;
	readonly revisions: readonly number[];
	readonly message: string;
	/** The part of the message that the code does not imply. */
	readonly detail?: string;
};

/** An interrupted `pending-*` revision that no longer locks the release, because revision `releasedBy` followed it. */
type AbandonedPendingRevision = {readonly releasedBy: number};

export type Revision = {
	/** Taken from the body, falling back to the label and then the object name. */
	readonly revision: number | null;
	/** Taken from the body, falling back to the label. */
	readonly status: ReleaseStatus | string | null;
	readonly statusSource: 'body' | 'label';
	readonly description: string | null;
	readonly chart: string | null;
	readonly chartVersion: string | null;
	readonly appVersion: string | null;
	readonly applyMethod: string | null;
	/** The record's `creationTimestamp`, falling back to `last_deployed`. RFC 3339 in UTC. */
	readonly created: string | null;
	/** The duration of the operation in seconds, or null if unknown. */
	readonly took: number | null;
	/** The field manager that wrote last (`Helm` for Helm itself). */
	readonly writer: string | null;
	/** Null if the status and description are inconclusive or the body is not loaded. */
	readonly completed: boolean | null;
	/** Why this machine knows that the revision did not work, although Helm may have recorded success. */
	readonly seenFailing?: string;
	/** Kubernetes' reason for that failure, such as `OOMKilled`, if the journal has it. */
	readonly seenReason?: string;
	/** Set if this is an abandoned pending revision. */
	readonly abandoned: AbandonedPendingRevision | null;
	readonly decodeError: DecodeError | null;
	readonly mismatches: readonly RecordMismatch[];
	readonly record: ReleaseRecord;
};

export type LockVerdict = 'held' | 'stale' | 'final-write-lost' | 'cannot-tell' | 'none';

/** A pending latest revision, and the verdict on whether its operation is still running. */
export type Lock = {
	readonly revision: number;
	readonly verdict: LockVerdict;
	/** Server-side creation time of the pending record. */
	readonly since: string | null;
	readonly reasons: readonly string[];
	/** Whether the reasons say that the client cannot be declared dead. */
	readonly explainsOverride?: boolean;
};

/** A release's revisions, newest first, including those that Helm cannot read. */
export type History = {
	/** Set for files that a user saved, where a missing revision may still exist in the cluster. */
	readonly mayBePartial?: true;
	readonly release: ReleaseReference;
	readonly revisions: readonly Revision[];
	/** As seen by Helm: the highest decodable revision, and the highest one labeled deployed. */
	readonly helmView: {readonly last: number | null; readonly deployed: number | null};
	readonly anomalies: readonly Anomaly[];
	/** True if all record bodies are loaded. */
	readonly complete: boolean;
};

/** One row of the release list. `source` says whether the status comes from the label or the decoded record. */
export type ReleaseRow = Omit<ReleaseReference, 'targetNamespace'> &
	Pick<Revision, 'status' | 'writer' | 'chart' | 'chartVersion' | 'appVersion' | 'description'> & {
		/** The latest record's most recent managedFields or creation time. RFC 3339 in UTC. */
		readonly updated: string | null;
		readonly created: string | null;
		readonly source: 'label' | 'record';
		readonly revisions: number;
		readonly errors: ReadonlyArray<{readonly code: string; readonly message: string}>;
		/** The newest earlier revision labeled deployed or superseded, if any. */
		readonly lastGood: number | null;
		readonly newest: ReleaseRecord;
		/** The metadata of all the release's records. */
		readonly objects: readonly StoredObject[];
	};

/** A list row that can also stand for a Flux HelmRelease or an Argo CD application without records. */
export type ReleaseSummary = Omit<ReleaseRow, 'newest'> & {
	readonly newest: ReleaseRecord | null;
	/** Why its HelmRelease or Application needs attention. */
	readonly gitOpsProblem?: string | undefined;
};
