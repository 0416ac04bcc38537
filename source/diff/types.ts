import type {ChartIdentity} from '../helm/types.ts';
import type {ManifestDocument, ManifestError} from '../manifest/types.ts';
import type {ReleaseReference} from '../release/history/types.ts';
import type {DecodeError} from '../release/record/types.ts';
import type {LocatedChange, Sides} from '../shared/diff/change.ts';
import type {FieldPath} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';

export type DiffState = 'added' | 'removed' | 'differs' | 'equal';

export type DiffParseError = ManifestError & {readonly side: 'before' | 'after'};

export type ObjectDiff = {
	/** `Deployment.apps/NAMESPACE/NAME`, or null if the document has no name or uses `generateName`. */
	readonly address: string | null;
	/** Whether the resource is a Helm hook. */
	readonly hook: boolean;
	/** The template path from the `# Source:` comment, if present. */
	readonly source: string | null;
	readonly state: DiffState;
	/** Explains why the fields could not be fully compared. Null if they were. */
	readonly why: string | null;
	readonly changes: readonly LocatedChange[];
	readonly errors: readonly DiffParseError[];
	readonly before: ManifestDocument | null;
	readonly after: ManifestDocument | null;
};

export type ValuesDiff = {
	/** True if chart defaults are included, false for user-supplied values only. */
	readonly computed: boolean;
	readonly before: JsonValue;
	readonly after: JsonValue;
	readonly changes: readonly LocatedChange[];
	/** Explains why the values were not compared key by key. Null if they were. */
	readonly why: string | null;
};

/** A changed image or replica count. The value is null on a side that lacks the field. */
export type DiffHighlight = Sides<string | number | null> & {readonly address: string | null; readonly path: FieldPath};

export type DiffSummary = Readonly<Record<DiffState, number>> & {
	readonly objects: number;
	/** The number of changed fields. An added or removed resource counts as one. */
	readonly changes: number;
	readonly values: number;
	readonly faulty: number;
	/** False if the field comparison timed out. */
	readonly complete: boolean;
};

export type RevisionDiff = {
	/** Refers to the `after` revision. */
	readonly release: ReleaseReference;
	readonly before: number | null;
	readonly after: number | null;
	readonly chart: {readonly before: ChartIdentity; readonly after: ChartIdentity};
	readonly values: ValuesDiff;
	/** Ordered as in the second revision: manifest resources, then hooks, then removed resources. */
	readonly objects: readonly ObjectDiff[];
	readonly images: readonly DiffHighlight[];
	readonly replicas: readonly DiffHighlight[];
	/** Non-fatal decode errors in the two release records. */
	readonly errors: ReadonlyArray<Pick<DecodeError, 'code' | 'message' | 'hint'> & {readonly revision: number | null}>;
	readonly summary: DiffSummary;
};
