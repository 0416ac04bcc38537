import {fromRule} from '../detect/from-rule.ts';
import {hookFailedRule} from '../detect/hooks/hook-failed.ts';
import {hookLeftoverRule} from '../detect/hooks/hook-leftover.ts';
import {driftRule} from '../detect/ownership/drift.ts';
import {mixedWritersRule} from '../detect/ownership/mixed-writers.ts';
import {ownershipRefusedRule} from '../detect/ownership/ownership-refused.ts';
import {stolenObjectRule} from '../detect/ownership/stolen-object.ts';
import {valuesLostRule} from '../detect/values/values-lost.ts';
import {applyConflictRule} from './apply-conflict.ts';
import {onlyChartChangedRule} from './chart-changed-alone.ts';
import {clusterBlocksRule} from './cluster-blocks.ts';
import {corruptRecordRule} from './corrupt-record.ts';
import {failedButServingRule} from './failed-but-serving.ts';
import {finalWriteLostRule} from './final-write-lost.ts';
import {firstInstallStuckRule} from './first-install-stuck.ts';
import {forbiddenRule} from './forbidden.ts';
import {historyGapRule} from './history-hole.ts';
import {largeHistoryRule} from './huge-ledger.ts';
import {onlyImageChangedRule} from './image-changed-alone.ts';
import {immutableFieldRule} from './immutable-field.ts';
import {recordMismatchRule} from './ledger-mismatch.ts';
import {nameInUseRule} from './name-in-use.ts';
import {noDeployedReleaseRule} from './no-deployed-release.ts';
import {notReadyRule} from './not-ready.ts';
import {objectInvalidRule} from './object-invalid.ts';
import {objectsDeletedByUpgradeRule} from './objects-deleted-by-upgrade.ts';
import {operationInProgressRule} from './operation-in-progress.ts';
import {pendingRollbackRule} from './pending-rollback.ts';
import {recordTooLargeRule} from './record-too-large.ts';
import {removedApiRule} from './removed-api.ts';
import {rollbackNoEffectRule} from './rollback-no-effect.ts';
import {sequenceStuckRule} from './sequence-stuck.ts';
import {staleUpgradeLockRule} from './stale-upgrade-lock.ts';
import {unattendedActionRule} from './unattended-action.ts';
import {uninstallStuckRule} from './uninstall-stuck.ts';
import {uninstalledKeptRule} from './uninstalled-kept.ts';
import {onlyValuesChangedRule} from './values-changed-alone.ts';
import {waitTimedOutRule} from './wait-timed-out.ts';
import {wrongRollbackTargetRule} from './wrong-rollback-target.ts';

export const releaseRules = [
	operationInProgressRule,
	corruptRecordRule,
	finalWriteLostRule,
	staleUpgradeLockRule,
	firstInstallStuckRule,
	removedApiRule,
	pendingRollbackRule,
	uninstallStuckRule,
	noDeployedReleaseRule,
	stolenObjectRule,
	recordMismatchRule,
	hookLeftoverRule,
	hookFailedRule,
	immutableFieldRule,
	applyConflictRule,
	ownershipRefusedRule,
	clusterBlocksRule,
	forbiddenRule,
	objectInvalidRule,
	recordTooLargeRule,
	nameInUseRule,
	wrongRollbackTargetRule,
	sequenceStuckRule,
	waitTimedOutRule,
	failedButServingRule,
	rollbackNoEffectRule,
	valuesLostRule,
	objectsDeletedByUpgradeRule,
	notReadyRule,
	driftRule,
	mixedWritersRule,
	historyGapRule,
	uninstalledKeptRule,
	largeHistoryRule,
	unattendedActionRule,
	onlyImageChangedRule,
	onlyValuesChangedRule,
	onlyChartChangedRule,
].map(rule => fromRule(rule));
