/** Matches Helm's error when a wait or hook times out (`pkg/kube`; verified on 3.22.0 and 4.3.1). */
export const helmTimeoutPattern = /timed out waiting for the condition|context deadline exceeded/u;

/** Helm 4's wait strategies. Helm 3's `--wait` is equivalent to `legacy`. */
export const waitStrategies = ['watcher', 'hookOnly', 'legacy', 'ordered'] as const;

export type WaitStrategy = (typeof waitStrategies)[number];

export const failureActions = ['rollback', 'uninstall', 'keep'] as const;

/** The Helm settings that a user can configure. */
export type PolicyValues = {
	/** In seconds. Applies to each wait and each hook, not to the whole operation. */
	readonly timeout: number;
	readonly wait: WaitStrategy;
	/** In seconds. How long each batch of `--wait=ordered` (HIP-0025) may take. */
	readonly readinessTimeout: number;
	readonly waitForJobs: boolean;
	readonly noHooks: boolean;
	/** The number of revisions to keep; 0 keeps all. */
	readonly historyMax: number;
	readonly cleanupOnFail: boolean;
	/** Whether server-side apply takes ownership of fields from other field managers. */
	readonly forceConflicts: boolean;
	/** What to do when an upgrade or install fails. */
	readonly onFailure: (typeof failureActions)[number];
	/** Whether an install leaves out the chart's `crds/` directory. */
	readonly skipCrds: boolean;
};

/**
 * The timeout is Helm's default, made explicit so that plans show it. All history is kept because `helm rollback`
 * prunes to ten revisions by default, which can delete the next rollback target (verified on 3.22.0 and 4.3.1).
 */
export const defaultPolicyValues: PolicyValues = {
	timeout: 300,
	wait: 'watcher',
	readinessTimeout: 60,
	waitForJobs: false,
	noHooks: false,
	historyMax: 0,
	cleanupOnFail: false,
	forceConflicts: false,
	onFailure: 'keep',
	skipCrds: false,
};
