import type {Policy} from '../../policy/policy.ts';
import type {HelmOutcome} from '../outcome.ts';
import type {Plan} from '../types.ts';

/** A plan in which Helm deletes the resources of the latest readable revision and the release records. */
export type UninstallPlan = Plan & {
	readonly action: 'uninstall';
	readonly to: null;
	readonly policy: Policy;
	/** Keep the release records and mark the latest one `uninstalled`. */
	readonly keepHistory: boolean;
};

export type UninstallOutcome = HelmOutcome<UninstallPlan>;

/** A plan that cancels an interrupted uninstall by editing the latest release record. */
export type CancelUninstallPlan = Plan & {readonly action: 'uninstall'; readonly to: null; readonly policy: null};

export const isCancelUninstallPlan = (plan: Plan): plan is CancelUninstallPlan => plan.action === 'uninstall' && plan.policy === null;

export const isUninstallPlan = (plan: Plan): plan is UninstallPlan => plan.action === 'uninstall' && plan.policy !== null;
