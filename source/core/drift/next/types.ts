import type {JsonValue} from '../../record/types.ts';
import type {FieldLookup} from '../fields/steps.ts';
import type {ManagedFieldsEntry} from '../fields/types.ts';
import type {FieldPath} from '../path.ts';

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
type SimulatedField = {readonly after: FieldLookup; readonly reason: string};

/** `revision` is the rollback target, or null for an upgrade. */
export type RevisionApply = PlannedApply & {readonly revision: number | null};

/** Predicts the value of any field of an existing resource after an apply. */
export type ApplySimulator = (path: FieldPath) => SimulatedField;
