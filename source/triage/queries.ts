/** What an action may ask about collected facts and findings, so that it agrees with the diagnosis. */
export {formatResource} from './causes/cause.ts';
export type {Detector} from './causes/types.ts';
export type {NamespaceState} from './collect/cluster-conditions.ts';
export {getForeignOwnedResources} from './detect/foreign-resources.ts';
export {isLockedByFlux, isWithinFluxTimeout, remediatesByUninstalling} from './detect/gitops/attempt.ts';
export {
	checkRedeployment,
	describeGitChange,
	findLastAttempt,
	listSpecChanges,
	type SpecFacts,
} from './detect/gitops/spec-changes.ts';
export {getMatchScore} from './detect/live-state.ts';
export {checkCompletion, findRecordRemovalBlocker} from './detect/locks/pending-revision.ts';
export {listLogTrends} from './evidence/log-entries.ts';
export {doubtLabels, findDoubt} from './facts/doubts.ts';
export {findStartedHooks, getLiveHookOutcome} from './facts/hook-runs.ts';
export {wasAbandonedByLocalHelm, type UnfinishedHelmRun} from './facts/locks/local-helm.ts';
export {
	evaluateWorkloadPods,
	getWorkloadReadErrors,
	getWorkloads,
	isSameResource,
	listLiveResources,
} from './facts/workloads.ts';
export {isSeriousLoss} from './options/consequences.ts';
export {buildTriageCommand} from './options/options.ts';
export {getRequestKey, type OptionPlan, type Preflight, type PreflightBlocker} from './recommend/preflight.ts';
export {refineRollbackTarget} from './recommend/undo.ts';
