import {applyConflictRule} from './rows/apply-conflict.ts';
import {onlyChartChangedRule} from './rows/chart-changed-alone.ts';
import {clusterBlocksRule} from './rows/cluster-blocks.ts';
import {corruptRecordRule} from './rows/corrupt-record.ts';
import {driftRule} from './rows/drift.ts';
import {failedButServingRule} from './rows/failed-but-serving.ts';
import {finalWriteLostRule} from './rows/final-write-lost.ts';
import {firstInstallStuckRule} from './rows/first-install-stuck.ts';
import {forbiddenRule} from './rows/forbidden.ts';
import {historyGapRule} from './rows/history-hole.ts';
import {hookFailedRule} from './rows/hook-failed.ts';
import {hookLeftoverRule} from './rows/hook-leftover.ts';
import {largeHistoryRule} from './rows/huge-ledger.ts';
import {onlyImageChangedRule} from './rows/image-changed-alone.ts';
import {immutableFieldRule} from './rows/immutable-field.ts';
import {recordMismatchRule} from './rows/ledger-mismatch.ts';
import {mixedWritersRule} from './rows/mixed-writers.ts';
import {nameInUseRule} from './rows/name-in-use.ts';
import {noDeployedReleaseRule} from './rows/no-deployed-release.ts';
import {notReadyRule} from './rows/not-ready.ts';
import {objectInvalidRule} from './rows/object-invalid.ts';
import {objectsDeletedByUpgradeRule} from './rows/objects-deleted-by-upgrade.ts';
import {operationInProgressRule} from './rows/operation-in-progress.ts';
import {ownershipRefusedRule} from './rows/ownership-refused.ts';
import {pendingRollbackRule} from './rows/pending-rollback.ts';
import {recordTooLargeRule} from './rows/record-too-large.ts';
import {removedApiRule} from './rows/removed-api.ts';
import {rollbackNoEffectRule} from './rows/rollback-no-effect.ts';
import {staleUpgradeLockRule} from './rows/stale-upgrade-lock.ts';
import {stolenObjectRule} from './rows/stolen-object.ts';
import {unattendedActionRule} from './rows/unattended-action.ts';
import {uninstallStuckRule} from './rows/uninstall-stuck.ts';
import {uninstalledKeptRule} from './rows/uninstalled-kept.ts';
import {onlyValuesChangedRule} from './rows/values-changed-alone.ts';
import {valuesLostRule} from './rows/values-lost.ts';
import {waitTimedOutRule} from './rows/wait-timed-out.ts';
import {wrongRollbackTargetRule} from './rows/wrong-rollback-target.ts';
import type {Rule} from './types.ts';

/** All runbook rules, ordered so that causes come before their symptoms. */
export const runbookRules: readonly Rule[] = [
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
];
