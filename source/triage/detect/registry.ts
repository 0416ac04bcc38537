import {detectConfigurationChanges} from './rollouts/configuration.ts';
import {detectOutdatedCrds} from './rollouts/crds.ts';
import {detectErasedEnv, detectRejectedDuplicateEnv} from './rollouts/duplicate-env.ts';
import {detectEndlessWaits} from './rollouts/endless-waits.ts';
import {detectFailedCreates} from './rollouts/failed-creates.ts';
import {detectMisspelledValues} from './values/ignored-values.ts';
import {detectMonitorsWithoutTargets} from './network/monitors.ts';
import {detectPolicyProblems} from './network/policies.ts';
import {detectRolledBackUpgrade} from './operations/rolled-back.ts';
import {detectRolloutDeadlocks, detectRejectedStrategy} from './rollouts/rollout-deadlock.ts';
import {detectStalledRollouts} from './rollouts/rollouts.ts';
import {detectBrokenRoutes} from './network/routes.ts';
import {detectBrokenServices, detectPendingLoadBalancers} from './network/services.ts';
import {detectStorageProblems} from './storage/storage.ts';
import type {Detector} from './types.ts';

/** Causes with the same impact are reported in this order. */
export const detectors: readonly Detector[] = [
	detectFailedCreates,
	detectStorageProblems,
	detectStalledRollouts,
	detectRolloutDeadlocks,
	detectRejectedStrategy,
	detectEndlessWaits,
	detectOutdatedCrds,
	detectErasedEnv,
	detectRejectedDuplicateEnv,
	detectConfigurationChanges,
	detectBrokenServices,
	detectPendingLoadBalancers,
	detectBrokenRoutes,
	detectPolicyProblems,
	detectMonitorsWithoutTargets,
	detectMisspelledValues,
	detectRolledBackUpgrade,
];
