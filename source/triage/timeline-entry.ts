/** The entries of the timeline, as the evidence stage finds them and the later stages read them. */
import type {FieldOwner, ObjectDrift} from '../drift/types.ts';
import type {Sync} from '../gitops/syncs.ts';
import type {ReleaseAddress} from '../release/address.ts';
import type {FieldChange, Sides} from '../shared/diff/change.ts';
import type {FieldPath} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';
import type {DecodedRevision} from './revisions.ts';
import type {Facts, ResourceReference} from './types.ts';

/** A live field that differs from the manifest. An empty path means that the resource was deleted. */
export type ManualEdit = FieldChange & {readonly resource: ObjectDrift; readonly blame: FieldOwner | null};

export type Write = {
	readonly time: number;
	readonly resource: ResourceReference;
	readonly manager: string | null;
	readonly author: string;
	readonly isCreation: boolean;
	/** What the manager owns. It has one time for all of them, so any may be the one that changed. */
	readonly paths: readonly FieldPath[];
};

export type Rollout = {
	readonly time: number;
	readonly resource: ResourceReference;
	/** Redacted. */
	readonly changes: readonly FieldChange[];
	readonly templates: Sides<JsonValue>;
	/** Whether the workload still has this template. */
	readonly isCurrent: boolean;
	/** The Argo CD sync during which it began. */
	readonly sync?: Sync | undefined;
};

/** `facts` are those of the release that changed, and `release` is set if that is not the one being diagnosed. */
type InRelease = {readonly time: number | null; readonly facts: Facts; readonly release: ReleaseAddress | null};

export type RevisionEntry = InRelease & {
	readonly source: 'revision';
	readonly revision: DecodedRevision;
	/** The last successful revision before it, if there is one. */
	readonly baseline: DecodedRevision | null;
};

export type EditEntry = InRelease & {
	readonly source: 'edit';
	readonly author: string;
	readonly edits: readonly ManualEdit[];
};

/** Something that happened without a field being changed. `subject` is a pod, condition, key or action. */
export type Occurrence = {
	readonly source: 'pod' | 'node' | 'certificate' | 'action';
	readonly time: number;
	readonly resource: ResourceReference | null;
	readonly subject: string;
	readonly result?: string;
};

export type TimelineEntry =
	| RevisionEntry
	| EditEntry
	| (Write & {readonly source: 'write'})
	| (Rollout & {readonly source: 'rollout'})
	| {readonly source: 'sync'; readonly time: number; readonly sync: Sync}
	| Occurrence;
