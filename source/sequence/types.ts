import type {Hook} from '../helm/types.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {ApiObject} from '../shared/json.ts';

/** A Chart.yaml and those of its subcharts. A release record stores only the root's. */
export type ChartTree = {
	readonly metadata: ApiObject;
	/** Null for a stored chart. */
	readonly subcharts: readonly ChartTree[] | null;
};

export const lintSeverities = {
	cycle: 'error',
	'missing-group': 'error',
	'multiple-groups': 'error',
	'missing-subchart': 'error',
	'ambiguous-subchart': 'error',
	'malformed-list': 'error',
	'malformed-expression': 'error',
	'incomplete-readiness': 'error',
	'invalid-document': 'error',
	'ignored-annotation': 'warning',
	'undeclared-subchart': 'warning',
	'unknown-order': 'warning',
} as const;

export type LintProblem = {
	readonly code: keyof typeof lintSeverities;
	readonly message: string;
	/** The template or Chart.yaml, or else a line of the manifest. */
	readonly source: string;
	/** The groups or subcharts that form a cycle. */
	readonly members?: readonly string[];
};

export type Resource = {
	readonly address: string;
	/** `Kind/name`. */
	readonly label: string;
	readonly source: string;
	readonly document: ManifestDocument;
	readonly group?: string;
	/** Why the resource is outside the graph. */
	readonly unsequenced?: string;
	readonly hook?: Pick<Hook, 'name' | 'events' | 'weight'> & Partial<Hook>;
};

export type Batch<T = Resource> = {
	readonly type: 'groups' | 'unsequenced' | 'kind' | 'hook';
	readonly title: string;
	/** The event that a hook runs for, such as `pre-upgrade`. */
	readonly event?: string;
	/** Such as `shop/database`. Null if the batch is not specific to a chart. */
	readonly chart: string | null;
	readonly groups: readonly string[];
	/** The groups that those of this batch depend on. */
	readonly dependsOn: readonly string[];
	readonly objects: readonly T[];
};

export type Operation = 'install' | 'upgrade' | 'rollback' | 'delete';

export type Sequence<B = Batch> = {
	readonly sequenced: boolean;
	readonly operation: Operation;
	/** In execution order, including hooks. */
	readonly batches: readonly B[];
	readonly problems: readonly LintProblem[];
	readonly notes: readonly string[];
};

/** See docs/reference/sequence.md. */
export type SequenceState =
	| 'failed'
	| 'missing'
	| 'progressing'
	| 'not-applied'
	| 'unknown'
	| 'waiting'
	| 'planned'
	| 'skipped'
	| 'deleted'
	| 'ready';

export type Condition = {
	readonly type: 'success' | 'failure';
	readonly expression: string;
	/** The redacted live value, or null if the path matches nothing. */
	readonly value: string | null;
	/** Null if there is no live resource. */
	readonly met: boolean | null;
	readonly warning: string | null;
};

export type ResourceStatus = Pick<Resource, 'address' | 'label' | 'source'> & {
	readonly group: string | null;
	readonly unsequenced: string | null;
	readonly state: SequenceState;
	readonly reason: string | null;
	readonly conditions: readonly Condition[];
};

export type BatchStatus = Batch<ResourceStatus> & {
	/** Starts at 1. Null for the hooks of a sequenced release, which are outside the graph. */
	readonly number: number | null;
	readonly state: SequenceState;
	/** Whether this is where the release is stuck. */
	readonly current: boolean;
};

/** How far the operation got, according to the release record. `planned` means that it has not started. */
export type Progress = 'planned' | 'pending' | 'failed' | 'complete';

export type SequenceReport = Sequence<BatchStatus> & {readonly progress: Progress};
