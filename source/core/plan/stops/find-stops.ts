import type {ManifestChanges} from '../../manifest/compare-manifests.ts';
import type {RollbackFacts} from '../facts.ts';
import type {PlannedObject, PlanBlocker} from '../types.ts';
import {checkLeftoverRollbackHooks} from './hook-objects.ts';
import {checkFailedRollbackHooks} from './hooks.ts';
import {checkRollbackKinds, checkRollbackManifests} from './manifests.ts';
import {checkAutoscaledReplicas, checkRollbackDataLoss, checkUnownedRollbackDeletions, checkRollbackResourcesReadable, checkRejectedResources, checkOwnershipTakeover} from './objects.ts';
import {checkForceConflictsSupported, checkApplyMethodPreserved, checkApiVersionDeletionBug, checkSequencingPreserved, checkHelmSupported, checkWaitForJobs, checkActiveLock, checkManagedByOtherTool, checkUninstallInProgress} from './others.ts';
import {checkRollbackArguments, checkLatestRecordDecodable, checkMisplacedRecords, checkRollbackRecordInfo, checkNoOpRollback, checkTargetCompleted, checkRollbackTarget} from './records.ts';
import {checkRollbackPermissions} from './rights.ts';
import {toPlanBlocker, type RollbackCheck} from './stop.ts';

/** In display order: hard blockers first, then those that the user can acknowledge. */
const rollbackChecks: readonly RollbackCheck[] = [
	checkRollbackArguments,
	checkRollbackTarget,
	checkLatestRecordDecodable,
	checkMisplacedRecords,
	checkRollbackRecordInfo,
	checkActiveLock,
	checkUninstallInProgress,
	checkManagedByOtherTool,
	checkRollbackKinds,
	checkRollbackManifests,
	checkRollbackDataLoss,
	checkUnownedRollbackDeletions,
	checkForceConflictsSupported,
	checkWaitForJobs,
	checkRejectedResources,
	checkRollbackPermissions,
	checkRollbackResourcesReadable,
	checkOwnershipTakeover,
	checkAutoscaledReplicas,
	checkFailedRollbackHooks,
	checkLeftoverRollbackHooks,
	checkTargetCompleted,
	checkNoOpRollback,
	checkApplyMethodPreserved,
	checkSequencingPreserved,
	checkApiVersionDeletionBug,
	checkHelmSupported,
];

/** Runs all rollback preflight checks and marks the blockers that were acknowledged. */
export const findRollbackBlockers = (facts: RollbackFacts, changes: ManifestChanges, objects: readonly PlannedObject[]): readonly PlanBlocker[] => rollbackChecks
	.flatMap(check => check(facts, changes, objects))
	.map(blocker => toPlanBlocker(blocker, facts.acknowledge));
