import type {History} from '../ledger/types.ts';
import type {PlanStep} from './types.ts';

/** How long to watch a previously locked release for a late write by the original Helm client. */
export const lateWriteWatchSeconds = 60;

const readOnlyStepDefaults = {command: null, patch: null, reverse: 'not needed: this step is read-only'};

export const createBackupStep = (title: string, effect = 'saves an exact copy of each release record to a file that only you can read'): PlanStep => ({
	id: 'backup',
	title,
	command: null,
	patch: null,
	effect,
	precondition: 'the cluster and release records are unchanged since planning',
	reverse: 'not needed: this step does not change the cluster',
});

export const createHistoryBackupStep = ({revisions, release}: History): PlanStep => createBackupStep(`back up ${revisions.length === 1 ? 'the release record' : `all ${revisions.length} release records`} of ${release.name}`);

export const createCheckStep = (title: string, precondition: string): PlanStep => ({
	id: 'check',
	title,
	...readOnlyStepDefaults,
	effect: 'reads the release records again',
	precondition,
});

/** The final step of every action on a locked release. */
export const watchStep: PlanStep = {
	id: 'watch',
	title: `watch the release records for ${lateWriteWatchSeconds} s`,
	...readOnlyStepDefaults,
	effect: 'detects a late write by the Helm client that held the lock; can be skipped',
	precondition: 'the check has completed',
};
