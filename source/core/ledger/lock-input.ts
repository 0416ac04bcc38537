import type {PolicyTimeout} from './effective-timeout.ts';
import type {LockClock} from './lock-clock.ts';
import type {LockSignals} from './lock-signs.ts';

/** The inputs for evaluating a lock, in addition to the release history. */
export type LockInput = LockClock & {
	/** The user's reason for declaring the Helm client dead. Overrides the stale threshold. */
	readonly clientDead: string | null;
	/** The operation's `--timeout` in seconds. Estimated from the history if omitted. */
	readonly timeout?: number;
	/** The timeout set in the config file, if any. */
	readonly policyTimeout?: PolicyTimeout | null;
	/** Whether the pending revision is fully rolled out. Null or omitted if not checked. */
	readonly live?: RolloutCompleteness | null;
	/** Evidence about the Helm client's activity. Omitted if not checked. */
	readonly signs?: LockSignals;
};

/**
 * `whole` is `yes` if all resources match the revision and are ready, and its post hooks have finished. `why` explains
 * an unknown result.
 */
export type RolloutCompleteness = {readonly whole: 'yes' | 'no' | 'unknown'; readonly why: string | null};
