import type {ReleaseStatus} from './types.ts';

/** In lifecycle order (`pkg/release/status.go` in Helm 3, `pkg/release/common/status.go` in Helm 4). */
export const releaseStatuses: readonly ReleaseStatus[] = ['unknown', 'pending-install', 'pending-upgrade', 'pending-rollback', 'deployed', 'superseded', 'failed', 'uninstalling', 'uninstalled'];

/** Includes `unknown`, although Helm only uses it in memory and never stores it. */
export const isReleaseStatus = (text: string | null): text is ReleaseStatus => text !== null && (releaseStatuses as readonly string[]).includes(text);

const pendingStatuses: ReadonlySet<string> = new Set(['pending-install', 'pending-upgrade', 'pending-rollback']);

/**
 * A pending status on the latest record locks the release; `uninstalling` does not (verified on Helm 3.22.0 and 4.3.1).
 */
export const isPending = (status: string | null): boolean => status !== null && pendingStatuses.has(status);
