import {checkHelmSupported, checkActiveLock, checkManagedByOtherTool, checkUninstallInProgress} from '../../stops/others.ts';
import {checkMisplacedRecords} from '../../stops/records.ts';
import type {Blocker} from '../../stops/stop.ts';
import type {PlannedObject} from '../../types.ts';
import type {UninstallFacts} from '../facts.ts';
import {checkUnhandledFinalizers} from './finalizers.ts';
import {checkFailedUninstallHooks, checkLeftoverUninstallHooks} from './hooks.ts';
import {checkUninstallKinds, checkUninstallManifests} from './manifest.ts';
import {checkDependentReleases} from './needed.ts';
import {checkStatefulSetPvcs, checkUnownedUninstallDeletions, checkUninstallDataLoss, checkUninstallResourcesReadable} from './objects.ts';
import {checkAlreadyUninstalled, checkUninstallArguments, checkUninstallApplyMethodLoss, checkUninstallSequencing, checkUninstallRecordReadable, checkUninstallRecordInfo} from './records.ts';
import {checkTerminatingNamespace, checkUninstallPermissions} from './rights.ts';

type UninstallCheck = (facts: UninstallFacts, objects: readonly PlannedObject[]) => readonly Blocker[];

/** In display order: hard blockers first, then those that the user can acknowledge. */
const uninstallChecks: readonly UninstallCheck[] = [
	checkUninstallArguments,
	checkUninstallRecordReadable,
	checkMisplacedRecords,
	checkUninstallRecordInfo,
	checkAlreadyUninstalled,
	checkActiveLock,
	checkUninstallInProgress,
	checkManagedByOtherTool,
	checkDependentReleases,
	checkUninstallKinds,
	checkUninstallManifests,
	checkUnownedUninstallDeletions,
	checkUninstallPermissions,
	checkUninstallDataLoss,
	checkStatefulSetPvcs,
	checkUnhandledFinalizers,
	checkTerminatingNamespace,
	checkFailedUninstallHooks,
	checkLeftoverUninstallHooks,
	checkUninstallResourcesReadable,
	checkUninstallApplyMethodLoss,
	checkUninstallSequencing,
	checkHelmSupported,
];

export const findUninstallBlockers: UninstallCheck = (facts, objects) => uninstallChecks.flatMap(check => check(facts, objects));
