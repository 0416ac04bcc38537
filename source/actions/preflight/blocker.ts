import type {ManifestChanges} from '../../manifest/objects.ts';
import type {PlanBlocker, PlannedObject} from '../plan/types.ts';
import type {RollbackFacts} from '../rollback/facts.ts';

/** Every reason that can block a plan. Scripts depend on these codes, so never rename or remove one. */
export const blockerCodes = [
	'bad-name',
	'target-missing',
	'target-undecodable',
	'newest-undecodable',
	'record-elsewhere',
	'record-unread',
	'record-without-info',
	'lock-not-stale',
	'owned-elsewhere',
	'kind-not-served',
	'kind-unanswered',
	'discovery-failed',
	'manifest-unreadable',
	'deletes-data',
	'deletes-data-absent',
	'prunes-fields',
	'pod-stuck',
	'reduces-availability',
	'deletes-foreign',
	'deletes-unmarked',
	'takes-over',
	'conflict',
	'refused',
	'may-be-refused',
	'may-not-write',
	'may-not-read',
	'may-not-delete',
	'object-unread',
	'autoscaled',
	'hook-failed-before',
	'force-not-server-side',
	'jobs-without-wait',
	'target-not-completed',
	'same-manifest',
	'uninstall-may-run',
	'already-uninstalled',
	'not-uninstalling',
	'objects-gone',
	'loses-claim',
	'loses-namespace',
	'loses-kind',
	'finalizer-may-hang',
	'hook-object-fails',
	'hook-object-exists',
	'namespace-leaving',
	'helm3-drops-apply-method',
	'helm-drops-sequence',
	'helm-missing',
	'helm-unsupported',
	'no-lock',
	'way-not-fit',
	'record-too-large',
	'other-cluster',
	'newer-revision',
	'record-changed',
	'nothing-to-undo',
	'nothing-to-repair',
	'truth-unknown',
	'live-is-another',
	'only-copy',
	'not-repairable',
	'name-one',
	'job-running',
	'log-unread',
	'controller-alive',
	'controller-not-seen',
	'needs-conversion',
	'converted-by-hand',
	'no-successor',
	'still-needed',
	'release-missing',
	'object-missing',
	'object-ambiguous',
	'object-leaving',
	'not-adoptable',
	'owned-by-release',
	'owned-by-controller',
	'managed-elsewhere',
	'listing-unknown',
	'keep-needed',
	'still-listed',
	'not-ours',
	'nothing-to-adopt',
	'pods-not-replaced',
] as const;

export type BlockerCode = (typeof blockerCodes)[number];

/** Blockers that the user can override with `--acknowledge CODE`. All others must be fixed. */
export const acknowledgeableBlockerCodes: ReadonlySet<BlockerCode> = new Set<BlockerCode>([
	'owned-elsewhere',
	'deletes-data-absent',
	'prunes-fields',
	'pod-stuck',
	'reduces-availability',
	'deletes-unmarked',
	'takes-over',
	'may-be-refused',
	'may-not-delete',
	'object-unread',
	'autoscaled',
	'hook-failed-before',
	'target-not-completed',
	'same-manifest',
	'uninstall-may-run',
	'loses-claim',
	'loses-namespace',
	'loses-kind',
	'finalizer-may-hang',
	'hook-object-exists',
	'namespace-leaving',
	'helm3-drops-apply-method',
	'helm-drops-sequence',
	'helm-unsupported',
	'live-is-another',
	'only-copy',
	'log-unread',
	'controller-not-seen',
	'needs-conversion',
	'no-successor',
	'still-needed',
	'release-missing',
	'managed-elsewhere',
	'listing-unknown',
	'still-listed',
]);

/** A failed preflight check. */
export type Blocker = {
	readonly code: BlockerCode;
	readonly message: string;
	readonly object: string | null;
	/** Set when this occurrence cannot be acknowledged, although its code usually can. */
	readonly isFatal?: boolean;
};

export type RollbackCheck = (
	facts: RollbackFacts,
	changes: ManifestChanges,
	objects: readonly PlannedObject[],
) => readonly Blocker[];

/** Adds whether the blocker can be acknowledged, and whether the user has done so. */
export const toPlanBlocker = ({isFatal = false, ...blocker}: Blocker, acknowledged: readonly string[]): PlanBlocker => {
	const acknowledge = !isFatal && acknowledgeableBlockerCodes.has(blocker.code) ? blocker.code : null;
	return {...blocker, acknowledge, acknowledged: acknowledge !== null && acknowledged.includes(acknowledge)};
};
