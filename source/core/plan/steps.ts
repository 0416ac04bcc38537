import {rollbackCommand} from '../command/command.ts';
import {policyValues} from '../policy/policy.ts';
import {counted} from '../text/plural.ts';
import {whyNoRollback, type RollbackFacts} from './facts.ts';
import {backupOfAll, checkStep, watchStep} from './shared-steps.ts';
import type {PlannedObject, PlanStep} from './types.ts';

/** The number of hooks to run and release records to prune. */
type Beside = {readonly hooks: number; readonly prunes: number};

const effectOn = (objects: readonly PlannedObject[], {hooks, prunes}: Beside): string => {
	const refused = objects.filter(({refusal}) => refusal !== null).length;
	const number = (change: PlannedObject['change']): number => objects.filter(object => object.change === change && object.refusal === null).length;
	const parts = [
		...refused > 0 ? [`fails on ${counted(refused, 'resource')}`] : [],
		...number('patch') > 0 ? [`patches ${counted(number('patch'), 'resource')}`] : [],
		...number('create') > 0 ? [`creates ${number('create')}`] : [],
		// Helm skips deletions if any resource is rejected (verified on Helm 3.22.0 and 4.3.1).
		...number('delete') > 0 && refused === 0 ? [`deletes ${number('delete')}`] : [],
		...hooks > 0 ? [`runs ${counted(hooks, 'hook')}`] : [],
		...prunes > 0 ? [`deletes ${counted(prunes, 'old record')}`] : [],
	];
	return parts.length === 0 ? 'changes no resources' : parts.join(', ');
};

/** The Helm command is part of the plan digest, so it must depend only on the facts. */
export const rollbackSteps = (facts: RollbackFacts, objects: readonly PlannedObject[], beside: Beside): readonly PlanStep[] => {
	const {release, history, to, helm, cluster, helmFlags, policy} = facts;
	const last = history.believed.last ?? 0;
	const next = last + 1;
	return [
		backupOfAll(history),
		{
			id: 'run',
			title: `roll back to revision ${to}`,
			command: whyNoRollback(facts) === null
				? rollbackCommand({
					helm,
					release: release.name,
					namespace: cluster.namespace,
					context: cluster.context,
					to,
					flags: helmFlags,
					policy: policyValues(policy),
				})
				: null,
			patch: null,
			effect: `Helm creates revision ${next}, ${effectOn(objects, beside)}`,
			precondition: `the cluster and release records are unchanged since planning, and revision ${last} is the latest`,
			reverse: 'none; run another upgrade or rollback instead',
		},
		checkStep(`check that revision ${next} is the latest, deployed, and a rollback to revision ${to}`, 'Helm has exited'),
		...facts.lock === null || facts.lock.verdict === 'none' ? [] : [watchStep],
	];
};
