import type {PlanBlocker} from './types.ts';

type BlockerDefinition = {
	/**
	 * - `harm`: the plan would destroy something.
	 * - `failure`: it cannot succeed as things are.
	 * - `permission`: another account can run it.
	 * - `inconclusive`: this machine could not check it.
	 * - `routine`: acknowledging it is part of the fix.
	 */
	readonly kind: 'harm' | 'failure' | 'permission' | 'inconclusive' | 'routine';
	/** Whether `--acknowledge CODE` overrides it. */
	readonly canAcknowledge: boolean;
};

/** Every reason that can block a plan. Scripts depend on these codes, so never rename or remove one. */
const blockerDefinitions = {
	'bad-name': {kind: 'failure', canAcknowledge: false},
	'not-upgradable': {kind: 'failure', canAcknowledge: false},
	'subchart-missing': {kind: 'failure', canAcknowledge: false},
	'chart-mismatch': {kind: 'failure', canAcknowledge: true},
	'unstable-render': {kind: 'failure', canAcknowledge: true},
	'ownership-conflict': {kind: 'failure', canAcknowledge: false},
	'leftover-fields': {kind: 'failure', canAcknowledge: true},
	'target-missing': {kind: 'failure', canAcknowledge: false},
	'target-undecodable': {kind: 'failure', canAcknowledge: false},
	'newest-undecodable': {kind: 'failure', canAcknowledge: false},
	'record-elsewhere': {kind: 'failure', canAcknowledge: false},
	'record-unread': {kind: 'inconclusive', canAcknowledge: false},
	'record-without-info': {kind: 'failure', canAcknowledge: false},
	'lock-not-stale': {kind: 'failure', canAcknowledge: false},
	'owned-elsewhere': {kind: 'failure', canAcknowledge: true},
	'kind-not-served': {kind: 'failure', canAcknowledge: false},
	'kind-unanswered': {kind: 'inconclusive', canAcknowledge: false},
	'discovery-failed': {kind: 'inconclusive', canAcknowledge: false},
	'manifest-unreadable': {kind: 'failure', canAcknowledge: false},
	'deletes-data': {kind: 'harm', canAcknowledge: true},
	'deletes-data-absent': {kind: 'harm', canAcknowledge: true},
	'prunes-fields': {kind: 'harm', canAcknowledge: true},
	'pod-stuck': {kind: 'failure', canAcknowledge: true},
	'reduces-availability': {kind: 'harm', canAcknowledge: true},
	'deletes-foreign': {kind: 'harm', canAcknowledge: false},
	'deletes-unmarked': {kind: 'harm', canAcknowledge: true},
	'takes-over': {kind: 'harm', canAcknowledge: true},
	conflict: {kind: 'failure', canAcknowledge: false},
	refused: {kind: 'failure', canAcknowledge: false},
	'may-be-refused': {kind: 'failure', canAcknowledge: true},
	'may-not-write': {kind: 'permission', canAcknowledge: false},
	'may-not-read': {kind: 'permission', canAcknowledge: false},
	'may-not-delete': {kind: 'permission', canAcknowledge: true},
	'object-unread': {kind: 'inconclusive', canAcknowledge: true},
	autoscaled: {kind: 'failure', canAcknowledge: true},
	'hook-failed-before': {kind: 'failure', canAcknowledge: true},
	'force-not-server-side': {kind: 'failure', canAcknowledge: false},
	'jobs-without-wait': {kind: 'failure', canAcknowledge: false},
	'target-not-completed': {kind: 'failure', canAcknowledge: true},
	'same-manifest': {kind: 'failure', canAcknowledge: true},
	'uninstall-may-run': {kind: 'failure', canAcknowledge: true},
	'already-uninstalled': {kind: 'failure', canAcknowledge: false},
	'not-uninstalling': {kind: 'failure', canAcknowledge: false},
	'objects-gone': {kind: 'failure', canAcknowledge: false},
	'loses-claim': {kind: 'harm', canAcknowledge: true},
	'loses-namespace': {kind: 'harm', canAcknowledge: true},
	'loses-kind': {kind: 'harm', canAcknowledge: true},
	'loses-values': {kind: 'harm', canAcknowledge: true},
	'finalizer-may-hang': {kind: 'failure', canAcknowledge: true},
	'hook-object-fails': {kind: 'failure', canAcknowledge: false},
	'hook-object-exists': {kind: 'failure', canAcknowledge: true},
	'namespace-leaving': {kind: 'failure', canAcknowledge: true},
	'helm3-drops-apply-method': {kind: 'routine', canAcknowledge: true},
	'helm-drops-sequence': {kind: 'failure', canAcknowledge: true},
	'sequence-annotation': {kind: 'failure', canAcknowledge: false},
	'helm-missing': {kind: 'inconclusive', canAcknowledge: false},
	'helm-unsupported': {kind: 'inconclusive', canAcknowledge: true},
	'no-lock': {kind: 'failure', canAcknowledge: false},
	'way-not-fit': {kind: 'failure', canAcknowledge: false},
	'record-too-large': {kind: 'failure', canAcknowledge: false},
	'other-cluster': {kind: 'failure', canAcknowledge: false},
	'newer-revision': {kind: 'failure', canAcknowledge: false},
	'record-changed': {kind: 'failure', canAcknowledge: false},
	'nothing-to-undo': {kind: 'failure', canAcknowledge: false},
	'nothing-to-repair': {kind: 'failure', canAcknowledge: false},
	'truth-unknown': {kind: 'failure', canAcknowledge: false},
	'live-is-another': {kind: 'failure', canAcknowledge: true},
	'only-copy': {kind: 'harm', canAcknowledge: true},
	'not-repairable': {kind: 'failure', canAcknowledge: false},
	'name-one': {kind: 'failure', canAcknowledge: false},
	'job-running': {kind: 'failure', canAcknowledge: false},
	'log-unread': {kind: 'failure', canAcknowledge: true},
	'controller-alive': {kind: 'failure', canAcknowledge: false},
	'controller-not-seen': {kind: 'failure', canAcknowledge: true},
	'needs-conversion': {kind: 'failure', canAcknowledge: true},
	'converted-by-hand': {kind: 'failure', canAcknowledge: false},
	'no-successor': {kind: 'failure', canAcknowledge: true},
	'still-needed': {kind: 'harm', canAcknowledge: true},
	'release-missing': {kind: 'failure', canAcknowledge: true},
	'object-missing': {kind: 'failure', canAcknowledge: false},
	'object-ambiguous': {kind: 'failure', canAcknowledge: false},
	'object-leaving': {kind: 'failure', canAcknowledge: false},
	'not-adoptable': {kind: 'failure', canAcknowledge: false},
	'owned-by-release': {kind: 'failure', canAcknowledge: false},
	'owned-by-controller': {kind: 'failure', canAcknowledge: false},
	'managed-elsewhere': {kind: 'failure', canAcknowledge: true},
	'listing-unknown': {kind: 'failure', canAcknowledge: true},
	'keep-needed': {kind: 'failure', canAcknowledge: false},
	'still-listed': {kind: 'failure', canAcknowledge: true},
	'not-ours': {kind: 'failure', canAcknowledge: false},
	'nothing-to-adopt': {kind: 'failure', canAcknowledge: false},
	'needed-meanwhile': {kind: 'harm', canAcknowledge: true},
	'pods-not-replaced': {kind: 'failure', canAcknowledge: false},
} as const satisfies Record<string, BlockerDefinition>;

export type BlockerCode = keyof typeof blockerDefinitions;

export const blockerCodes = Object.keys(blockerDefinitions) as readonly BlockerCode[];

export const acknowledgeableBlockerCodes: ReadonlySet<BlockerCode> = new Set(
	blockerCodes.filter(code => blockerDefinitions[code].canAcknowledge),
);

/** An action that is registered at run time may have codes of its own. */
export function getBlockerKind({code, subcode}: Pick<PlanBlocker, 'code' | 'subcode'>): BlockerDefinition['kind'] {
	if (subcode === 'permission') {
		return 'permission';
	}

	return Object.hasOwn(blockerDefinitions, code) ? blockerDefinitions[code as BlockerCode].kind : 'failure';
}

/** A failed preflight check. */
export type Blocker = Pick<PlanBlocker, 'summary' | 'subcode' | 'recreate' | 'remedy'> & {
	readonly code: BlockerCode;
	readonly message: string;
	/** Missing or null if the blocker applies to the whole release. */
	readonly object?: string | null;
	/** Set when this occurrence cannot be acknowledged, although its code usually can. */
	readonly isFatal?: boolean;
};

/** A null `object` means that the blocker applies to the whole release. */
export const createBlocker = (code: BlockerCode, message: string, object: string | null = null): Blocker => ({
	code,
	message,
	object,
});

/** Adds whether the blocker can be acknowledged, and whether the user has done so. */
export const toPlanBlocker = (
	{isFatal = false, object = null, ...blocker}: Blocker,
	acknowledged: readonly string[],
): PlanBlocker => {
	const acknowledge = !isFatal && blockerDefinitions[blocker.code].canAcknowledge ? blocker.code : null;
	return {...blocker, object, acknowledge, acknowledged: acknowledge !== null && acknowledged.includes(acknowledge)};
};
