import {buildHelmRollbackCommand} from '../command/command.ts';
import {getPolicyValues} from '../policy/policy.ts';
import {formatCount} from '../text/plural.ts';
import {validateRollbackArguments, type RollbackFacts} from './facts.ts';
import {createHistoryBackupStep, createCheckStep, watchStep} from './shared-steps.ts';
import type {PlannedObject, PlanStep} from './types.ts';

/** The number of hooks to run and release records to prune. */
type SideEffectCounts = {readonly hooks: number; readonly prunes: number};

const describeRollbackEffect = (objects: readonly PlannedObject[], {hooks, prunes}: SideEffectCounts): string => {
	const rejectedCount = objects.filter(({refusal}) => refusal !== null).length;
	const countChanges = (change: PlannedObject['change']): number => objects.filter(object => object.change === change && object.refusal === null).length;
	const parts = [
		...rejectedCount > 0 ? [`fails on ${formatCount(rejectedCount, 'resource')}`] : [],
		...countChanges('patch') > 0 ? [`patches ${formatCount(countChanges('patch'), 'resource')}`] : [],
		...countChanges('create') > 0 ? [`creates ${countChanges('create')}`] : [],
		// Helm skips deletions if any resource is rejected (verified on Helm 3.22.0 and 4.3.1).
		...countChanges('delete') > 0 && rejectedCount === 0 ? [`deletes ${countChanges('delete')}`] : [],
		...hooks > 0 ? [`runs ${formatCount(hooks, 'hook')}`] : [],
		...prunes > 0 ? [`deletes ${formatCount(prunes, 'old record')}`] : [],
	];
	return parts.length === 0 ? 'changes no resources' : parts.join(', ');
};

/** The Helm command is part of the plan digest, so it must depend only on the facts. */
export const buildRollbackSteps = (facts: RollbackFacts, objects: readonly PlannedObject[], sideEffects: SideEffectCounts): readonly PlanStep[] => {
	const {release, history, to, helm, cluster, helmFlags, policy} = facts;
	const last = history.believed.last ?? 0;
	const next = last + 1;
	return [
		createHistoryBackupStep(history),
		{
			id: 'run',
			title: `roll back to revision ${to}`,
			command: validateRollbackArguments(facts) === null
				? buildHelmRollbackCommand({
					helm,
					release: release.name,
					namespace: cluster.namespace,
					context: cluster.context,
					to,
					flags: helmFlags,
					policy: getPolicyValues(policy),
				})
				: null,
			patch: null,
			effect: `Helm creates revision ${next}, ${describeRollbackEffect(objects, sideEffects)}`,
			precondition: `the cluster and release records are unchanged since planning, and revision ${last} is the latest`,
			reverse: 'none; run another upgrade or rollback instead',
		},
		createCheckStep(`check that revision ${next} is the latest, deployed, and a rollback to revision ${to}`, 'Helm has exited'),
		...facts.lock === null || facts.lock.verdict === 'none' ? [] : [watchStep],
	];
};
