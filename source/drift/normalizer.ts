import type {ResourceGraph} from '../graph/types.ts';
import type {FieldChange} from '../shared/diff/change.ts';
import type {FieldPath} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';
import {ownsFieldOrDescendant, type ManagedFieldsEntry} from './managed-fields/parse.ts';

export type NormalizerContext = {
	/** Empty for the core group. */
	readonly group: string;
	readonly apiVersion: string;
	readonly kind: string;
	/** The complete resource as Helm would apply it. */
	readonly desired: JsonValue;
	readonly live: JsonValue;
	/** The map or list that contains the field, or null if it does not exist on that side. */
	readonly storedParent: JsonValue;
	readonly liveParent: JsonValue;
	/** The path with list items replaced by `[]`, such as `spec`, `containers`, `[]`, `image`. Map keys are kept. */
	readonly shape: readonly string[];
	/** The parsed `managedFields` of the live resource. */
	readonly managers: readonly ManagedFieldsEntry[];
	/** The field manager that applies the release, or null if it cannot be determined. */
	readonly releaseManager: string | null;
	readonly clusterContext: DriftClusterContext;
};

/** Information about other live resources that affects drift detection. */
export type DriftClusterContext = {
	/**
	 * Returns the autoscaler in the same namespace that targets a workload (`HorizontalPodAutoscaler web`), or null.
	 */
	readonly scaledByAutoscaler: (kind: string, name: string) => string | null;
	/** The live resources of the release and the autoscalers of its namespace. */
	readonly graph?: ResourceGraph;
	/** When Helm finished, in milliseconds since the epoch. Set only for a latest revision that is deployed. */
	readonly deployedAt?: number | null;
};

export const emptyDriftClusterContext: DriftClusterContext = {scaledByAutoscaler: () => null};

/**
 * Recognizes one kind of difference that is not drift. `reason` explains why, or returns null if it does not apply.
 *
 * - `meaning`: the two values are equivalent. Action plans use these normalizers too.
 * - `owner`: the live value is legitimately managed by something else.
 */
export type Normalizer = {
	readonly code: string;
	readonly kind: 'meaning' | 'owner';
	readonly reason: (change: FieldChange, context: NormalizerContext) => string | null;
};

/** Returns the managers that own a field or its descendants. Unlike `findFieldOwner`, this never guesses. */
export const findOwningManagers = (
	{managers}: Pick<NormalizerContext, 'managers'>,
	path: FieldPath,
): readonly ManagedFieldsEntry[] => managers.filter(entry => ownsFieldOrDescendant(entry, path));
