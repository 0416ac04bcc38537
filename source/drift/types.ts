/** In drift, a field changes from its stored value (`before`) to its live value (`after`). */
import type {Health} from '../health/types.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {ReleaseReference} from '../release/history/types.ts';
import type {SequenceReport} from '../sequence/types.ts';
import type {FieldChange, Sides} from '../shared/diff/change.ts';
import type {FieldPath} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';

/**
 * How a live resource compares with the stored manifest.
 *
 * - `foreign`: owned by another release, or created manually without ownership metadata.
 * - `unlisted`: has this release's ownership metadata but is not in the manifest.
 * - `unknown`: could not be read.
 * - `waiting`: in a batch of a sequenced release that Helm has not applied.
 */
export type DriftState = 'equal' | 'differs' | 'missing' | 'foreign' | 'unlisted' | 'unknown' | 'waiting';

export type ApplyOutcomeStatus = 'restored' | 'survives' | 'fails' | 'unknown';

/** The predicted effect of an upgrade or rollback on a difference, with a one-sentence reason. */
export type ApplyOutcome = {
	readonly outcome: ApplyOutcomeStatus;
	readonly reason: string;
	/** Set if the reason is that another field manager owns the field. `effect` says what follows from that. */
	readonly ownership?: {readonly manager: string; readonly effect: string};
	/** Set if there is no revision to roll back to. */
	readonly lacksTarget?: true;
};

export type OutcomeReason = Omit<ApplyOutcome, 'outcome'>;

/** The field manager responsible for a live value. A property is null if `managedFields` does not provide it. */
export type FieldOwner = {
	readonly manager: string | null;
	readonly operation: string | null;
	readonly subresource: string | null;
	/** The RFC 3339 timestamp reported by the API server. */
	readonly time: string | null;
	/** A display label such as `kubectl edit`, or null for an unrecognized field manager. */
	readonly label: string | null;
	/** A removed field has no owner, so the manager is inferred from nearby fields. */
	readonly isGuess?: boolean;
};

/**
 * An index in `path` is valid on one side only, because items shift. Such a field also has its path on each side, which
 * is null if that side lacks the list item.
 */
export type FieldLocation = {readonly path: FieldPath; readonly locations?: Sides<FieldPath | null>};

export type DriftField = FieldChange & FieldLocation;

/** A difference that is not drift. `code` identifies the normalizer that matched it. */
export type IgnoredDifference = DriftField & {readonly code: string; readonly reason: string};

/** A live-only field added by another field manager. It is reported but does not count as drift. */
export type ExtraField = DriftField & {readonly blame: FieldOwner | null};

/** A drifted field with its owner and the predicted effect of the next upgrade or rollback. */
export type DriftChange = DriftField & {
	readonly blame: FieldOwner | null;
	readonly next: {readonly upgrade: ApplyOutcome; readonly rollback: ApplyOutcome};
};

/** A risk that is not drift, such as `duplicate-env`. */
export type DriftWarning = {readonly code: string; readonly message: string};

/** The comparison result for a resource that is in the manifest or has the release's ownership metadata. */
export type ObjectDrift = ObjectName & {
	/** `Deployment.apps/NAMESPACE/NAME`. */
	readonly address: string;
	readonly state: DriftState;
	/** Explains the state. Null for `equal` and `differs`. */
	readonly why: string | null;
	/** Offline input has no resource of this kind, so it may have been deleted or just not saved. */
	readonly isUnsaved?: boolean;
	readonly changes: readonly DriftChange[];
	readonly folded: readonly IgnoredDifference[];
	readonly extras: readonly ExtraField[];
	readonly warnings: readonly DriftWarning[];
	/** Can differ from the report's method, for example if a webhook rejects the dry run for this resource. */
	readonly method: 'local' | 'server';
	readonly health: Health | null;
	/** The stored document, or null for an unlisted resource. */
	readonly document: ManifestDocument | null;
	/** The complete live resource, or null if it is missing or unreadable. */
	readonly live: JsonValue;
};

/** Resource counts by state, and totals of drifted (`changes`), ignored (`folded`) and extra fields. */
export type DriftSummary = Readonly<Record<Exclude<DriftState, 'waiting'>, number>> & {
	readonly objects: number;
	/** Absent if no resource is waiting. */
	readonly waiting?: number;
	readonly changes: number;
	readonly folded: number;
	readonly extras: number;
};

/** The effect of one ignore rule. `folded` counts the differences it ignored; if there are none, `idle` says why. */
export type IgnoreRuleUsage = {
	/** The rule's position in the list, starting at 1. */
	readonly number: number;
	readonly line: number;
	readonly paths: readonly string[];
	readonly reason: string | null;
	/** The number of resources in this release that the rule targets. */
	readonly objects: number;
	readonly folded: number;
	readonly idle: 'no-object' | 'no-field' | 'no-difference' | null;
};

/** The result of comparing a release's stored manifest with the cluster. */
export type DriftReport = {
	readonly release: ReleaseReference;
	readonly method: 'local' | 'server';
	readonly objects: readonly ObjectDrift[];
	readonly summary: DriftSummary;
	/** Set only for a sequenced revision. */
	readonly sequence?: SequenceReport;
	/** The config file that the ignore rules came from, or null if there is none. */
	readonly rulesFile: string | null;
	readonly rules: readonly IgnoreRuleUsage[];
	/** What could not be read, with the missing RBAC permission if that was the cause. */
	readonly unknown: ReadonlyArray<{readonly what: string; readonly verb: string | null}>;
};

/**
 * The structural category of a difference, before normalization.
 *
 * - `stored`: a stored value was changed or removed.
 * - `added`: a live-only field.
 * - `piece`: a live-only field inside an atomic value.
 * - `counted`: a live-only item that counts as drift, because the list is atomic or the merge key is a duplicate.
 * - `order`: the same items were reordered in a list whose order does not matter.
 */
export type DifferenceCategory = 'stored' | 'added' | 'piece' | 'counted' | 'order';

/** A difference together with its parent values on both sides. */
export type Difference = {
	readonly change: DriftField;
	readonly storedParent: JsonValue;
	readonly liveParent: JsonValue;
	/** The path with every list item replaced by `[]`. */
	readonly shape: readonly string[];
	readonly relation: DifferenceCategory;
};

/** A merge key that occurs more than once in a list. */
export type DuplicateListItem = {readonly path: FieldPath; readonly name: string};
