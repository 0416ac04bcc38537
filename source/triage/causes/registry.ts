import {detectConfigurationChanges} from '../detectors/configuration.ts';
import {detectOutdatedCrds} from '../detectors/crds.ts';
import {detectErasedEnv, detectRejectedDuplicateEnv} from '../detectors/duplicate-env.ts';
import {detectEndlessWaits} from '../detectors/endless-waits.ts';
import {detectFailedCreates} from '../detectors/failed-creates.ts';
import {detectMisspelledValues} from '../detectors/ignored-values.ts';
import {detectMonitorsWithoutTargets} from '../detectors/monitors.ts';
import {detectPolicyProblems} from '../detectors/policies.ts';
import {detectRolledBackUpgrade} from '../detectors/rolled-back.ts';
import {detectRolloutDeadlocks, detectRejectedStrategy} from '../detectors/rollout-deadlock.ts';
import {detectStalledRollouts} from '../detectors/rollouts.ts';
import {detectBrokenRoutes} from '../detectors/routes.ts';
import {detectBrokenServices, detectPendingLoadBalancers} from '../detectors/services.ts';
import {detectStorageProblems} from '../detectors/storage.ts';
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
