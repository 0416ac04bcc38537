import type {Subject} from '../../causes/types.ts';
import {detectConfigurationChanges} from './configuration.ts';
import {detectOutdatedCrds} from './crds.ts';
import {detectErasedEnv, detectRejectedDuplicateEnv} from './duplicate-env.ts';
import {detectEndlessWaits} from './endless-waits.ts';
import {detectFailedCreates} from './failed-creates.ts';
import {detectResourceFailures} from './resource-status.ts';
import {detectRolloutDeadlocks, detectRejectedStrategy} from './rollout-deadlock.ts';
import {detectStalledRollouts} from './rollouts.ts';
import {dependsOnSetupJob} from './setup-tasks.ts';

export const rollouts: Subject = {
	detectors: [
		detectFailedCreates,
		detectStalledRollouts,
		detectRolloutDeadlocks,
		detectRejectedStrategy,
		detectEndlessWaits,
		detectOutdatedCrds,
		detectErasedEnv,
		detectRejectedDuplicateEnv,
		detectConfigurationChanges,
		detectResourceFailures,
	],
	dependsOn: dependsOnSetupJob,
};
