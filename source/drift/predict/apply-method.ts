import {getApiGroup} from '../../kubernetes/resource-name.ts';
import type {FieldLookup, FieldPath} from '../../shared/field-path.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {ManagedFieldsEntry} from '../managed-fields/parse.ts';
import type {OutcomeReason} from '../types.ts';

/** Server-side apply or client-side apply. */
export type HelmApplyMethod = 'ssa' | 'csa';

/** A future Helm apply of one resource. */
export type PlannedApply = {
	/** Null if the Helm version is unknown. An outcome is then predicted only if both methods agree. */
	readonly method: HelmApplyMethod | null;
	/** Whether `--force-conflicts` is set. It affects only server-side apply. */
	readonly forced: boolean;
	/**
	 * Whether Helm first migrates its client-side field ownership to server-side. It does so on every rollback, and on
	 * an upgrade from a revision that was applied client-side.
	 */
	readonly migrates: boolean;
	/**
	 * The stored document that Helm uses as the merge base: from the newest deployed revision for an upgrade, or the
	 * latest revision for a rollback. Null if that revision does not include the resource.
	 */
	readonly previous: JsonValue;
	/** The document to apply, with ownership metadata and namespace. Null if the target does not include it. */
	readonly desired: JsonValue;
};

/** The inputs for predicting how an upgrade or rollback affects one resource. */
export type ApplyContext = {
	/** Whether Helm has a Go type for the kind. See `isInHelmScheme`. */
	readonly typed: boolean;
	readonly entries: readonly ManagedFieldsEntry[];
	/** The field manager that will apply the release. See `findReleaseManager`. */
	readonly releaseManager: string | null;
	readonly live: JsonValue;
	/** The next upgrade with the same chart and values. */
	readonly upgrade: PlannedApply;
	/** Null if there is no revision to roll back to. */
	readonly rollback: (PlannedApply & {readonly revision: number}) | null;
};

/** A field's value after a successful apply, with an explanation. */
type SimulatedField = OutcomeReason & {readonly after: FieldLookup};

/** `revision` is the rollback target, or null for an upgrade. */
export type RevisionApply = PlannedApply & {readonly revision: number | null};

/** Predicts the value of any field of an existing resource after an apply. `livePath` defaults to `path`. */
export type ApplySimulator = (path: FieldPath, livePath?: FieldPath) => SimulatedField;

type ApplyMethodFacts = {
	/** The major version of the Helm binary, or null if none was found. */
	readonly major: number | null;
	/** The latest revision's `apply_method`. Null for records written by Helm 3, which does not set it. */
	readonly last: string | null;
	/** The apply method of the newest deployed revision, or of the latest revision if none is deployed. */
	readonly deployed: string | null;
	/** The apply method of the rollback target. */
	readonly target: string | null;
};

/** `migrates` is true if Helm first converts its client-side field ownership to server-side ownership. */
type PredictedApplyMethod = {readonly method: HelmApplyMethod | null; readonly migrates: boolean};

const selectApplyMethod = (major: number | null, recorded: string | null): HelmApplyMethod | null => {
	if (recorded !== 'ssa') {
		return 'csa';
	}

	return major === null ? null : major >= 4 ? 'ssa' : 'csa';
};

/**
 * Predicts the apply method of the next upgrade and rollback with default flags.
 *
 * Helm 3 always applies client-side. With `--server-side=auto`, Helm 4 reuses the method of the latest revision (even a
 * failed one) for an upgrade, and that of the target for a rollback. Only `ssa` means server-side
 * (`getUpgradeServerSideValue`, verified on 4.3.1). If no Helm binary was found, `ssa` yields null.
 *
 * A rollback always migrates client-side field ownership. An upgrade does so only if the deployed revision was applied
 * client-side (`performRollback` and `releasingUpgrade` in 4.3.1).
 */
export const predictApplyMethods = ({
	major,
	last,
	deployed,
	target,
}: ApplyMethodFacts): {readonly upgrade: PredictedApplyMethod; readonly rollback: PredictedApplyMethod} => ({
	upgrade: {method: selectApplyMethod(major, last), migrates: deployed !== 'ssa'},
	rollback: {method: selectApplyMethod(major, target), migrates: true},
});

// From `k8s.io/client-go/kubernetes/scheme` 0.37, which Helm 3.22.0 and 4.3.1 are built with.
const helmSchemeVersions: Readonly<Record<string, string>> = {
	'': 'v1',
	'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
	'apiextensions.k8s.io': 'v1',
	apps: 'v1 v1beta1 v1beta2',
	'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
	'authorization.k8s.io': 'v1 v1beta1',
	autoscaling: 'v1 v2',
	batch: 'v1 v1beta1',
	'certificates.k8s.io': 'v1 v1alpha1 v1beta1',
	'coordination.k8s.io': 'v1 v1alpha2 v1beta1',
	'discovery.k8s.io': 'v1 v1beta1',
	'events.k8s.io': 'v1 v1beta1',
	extensions: 'v1beta1',
	'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
	'internal.apiserver.k8s.io': 'v1alpha1',
	'lifecycle.k8s.io': 'v1alpha1',
	'networking.k8s.io': 'v1 v1beta1',
	'node.k8s.io': 'v1 v1alpha1 v1beta1',
	policy: 'v1 v1beta1',
	'rbac.authorization.k8s.io': 'v1 v1alpha1 v1beta1',
	'resource.k8s.io': 'v1 v1alpha3 v1beta1 v1beta2',
	'scheduling.k8s.io': 'v1 v1alpha3 v1beta1',
	'storage.k8s.io': 'v1 v1alpha1 v1beta1',
	'storagemigration.k8s.io': 'v1 v1beta1',
};

/**
 * Whether Helm has a Go type for a kind and therefore uses a three-way merge for client-side apply. Other kinds get a
 * two-way patch that ignores the live state (`createPatch` in Helm's `pkg/kube/client.go`).
 *
 * This covers client-go's kinds and v1 CRDs, but not v1beta1 CRDs or APIServices. On Helm 3.22.0 and 4.3.1, a manual
 * edit to an APIService survived a client-side apply, while an edit to a CRD was reverted.
 */
export const isInHelmScheme = (apiVersion: string, kind: string): boolean => {
	const group = getApiGroup(apiVersion);
	const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
	return (
		Object.hasOwn(helmSchemeVersions, group) &&
		helmSchemeVersions[group]!.split(' ').includes(version) &&
		kind !== 'PodSecurityPolicy'
	);
};
