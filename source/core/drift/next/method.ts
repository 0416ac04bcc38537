import type {HelmApplyMethod} from './types.ts';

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

	return major === null ? null : (major >= 4 ? 'ssa' : 'csa');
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
export const predictApplyMethods = ({major, last, deployed, target}: ApplyMethodFacts): {readonly upgrade: PredictedApplyMethod; readonly rollback: PredictedApplyMethod} => ({
	upgrade: {method: selectApplyMethod(major, last), migrates: deployed !== 'ssa'},
	rollback: {method: selectApplyMethod(major, target), migrates: true},
});
