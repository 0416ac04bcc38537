import {detectedCauseRules} from '../../triage/detectors/rules.ts';
import type {Rule} from '../../triage/types.ts';
import {applyConflictRule} from '../../triage/rules/apply-conflict.ts';
import {onlyChartChangedRule} from '../../triage/rules/chart-changed-alone.ts';
import {clusterBlocksRule} from '../../triage/rules/cluster-blocks.ts';
import {corruptRecordRule} from '../../triage/rules/corrupt-record.ts';
import {driftRule} from '../../triage/detect/ownership/drift.ts';
import {failedButServingRule} from '../../triage/rules/failed-but-serving.ts';
import {finalWriteLostRule} from '../../triage/rules/final-write-lost.ts';
import {firstInstallStuckRule} from '../../triage/rules/first-install-stuck.ts';
import {forbiddenRule} from '../../triage/rules/forbidden.ts';
import {historyGapRule} from '../../triage/rules/history-hole.ts';
import {hookFailedRule} from '../../triage/detect/hooks/hook-failed.ts';
import {hookLeftoverRule} from '../../triage/detect/hooks/hook-leftover.ts';
import {largeHistoryRule} from '../../triage/rules/huge-ledger.ts';
import {onlyImageChangedRule} from '../../triage/rules/image-changed-alone.ts';
import {immutableFieldRule} from '../../triage/rules/immutable-field.ts';
import {recordMismatchRule} from '../../triage/rules/ledger-mismatch.ts';
import {mixedWritersRule} from '../../triage/detect/ownership/mixed-writers.ts';
import {nameInUseRule} from '../../triage/rules/name-in-use.ts';
import {noDeployedReleaseRule} from '../../triage/rules/no-deployed-release.ts';
import {notReadyRule} from '../../triage/rules/not-ready.ts';
import {objectInvalidRule} from '../../triage/rules/object-invalid.ts';
import {objectsDeletedByUpgradeRule} from '../../triage/rules/objects-deleted-by-upgrade.ts';
import {operationInProgressRule} from '../../triage/rules/operation-in-progress.ts';
import {ownershipRefusedRule} from '../../triage/detect/ownership/ownership-refused.ts';
import {pendingRollbackRule} from '../../triage/rules/pending-rollback.ts';
import {recordTooLargeRule} from '../../triage/rules/record-too-large.ts';
import {removedApiRule} from '../../triage/rules/removed-api.ts';
import {rollbackNoEffectRule} from '../../triage/rules/rollback-no-effect.ts';
import {sequenceStuckRule} from '../../triage/rules/sequence-stuck.ts';
import {staleUpgradeLockRule} from '../../triage/rules/stale-upgrade-lock.ts';
import {stolenObjectRule} from '../../triage/detect/ownership/stolen-object.ts';
import {unattendedActionRule} from '../../triage/rules/unattended-action.ts';
import {uninstallStuckRule} from '../../triage/rules/uninstall-stuck.ts';
import {uninstalledKeptRule} from '../../triage/rules/uninstalled-kept.ts';
import {onlyValuesChangedRule} from '../../triage/rules/values-changed-alone.ts';
import {valuesLostRule} from '../../triage/detect/values/values-lost.ts';
import {waitTimedOutRule} from '../../triage/rules/wait-timed-out.ts';
import {wrongRollbackTargetRule} from '../../triage/rules/wrong-rollback-target.ts';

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
	sequenceStuckRule,
	waitTimedOutRule,
	failedButServingRule,
	rollbackNoEffectRule,
	valuesLostRule,
	objectsDeletedByUpgradeRule,
	...detectedCauseRules,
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
