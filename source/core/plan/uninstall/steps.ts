import {uninstallCommand} from '../../command/command.ts';
import {joinAnd} from '../../ledger/words.ts';
import {policyValues} from '../../policy/policy.ts';
import {counted} from '../../text/plural.ts';
import {backupOfAll, checkStep, watchStep} from '../shared-steps.ts';
import type {PlannedObject, PlanStep} from '../types.ts';
import {onlyRecordsLeft, takenLast, whyNoUninstall, type UninstallFacts} from './facts.ts';

const effectOf = (facts: UninstallFacts, objects: readonly PlannedObject[], hooks: number): string => {
	const going = objects.filter(({change}) => change === 'delete').length;
	const records = facts.history.revisions.filter(({record}) => record.decoded?.ok !== false).length;
	return joinAnd([
		...onlyRecordsLeft(facts) ? [] : [going === 0 ? 'deletes no resources' : `deletes ${counted(going, 'resource')}`],
		...hooks === 0 ? [] : [`runs ${counted(hooks, 'hook')}`],
		facts.keepHistory ? `marks revision ${takenLast(facts)?.revision ?? '?'} uninstalled` : `deletes ${records === 1 ? 'the release record' : `all ${records} release records`}`,
	]);
};

const reverseOf = ({keepHistory, history}: UninstallFacts): string => {
	const to = history.believed.last ?? '?';
	return keepHistory
		? `roll back to revision ${to} to recreate the resources; data in deleted PVCs is not recovered`
		: `restore the release records with helm-triage undo, then roll back to revision ${to} to recreate the resources; data in deleted PVCs is not recovered`;
};

/**
 * Helm waits for deletion only on request, because on timeout it fails but still deletes the release records (verified
 * on Helm 3.22.0 and 4.3.1). The final step checks the resources instead.
 */
export const uninstallSteps = (facts: UninstallFacts, objects: readonly PlannedObject[], hooks: number): readonly PlanStep[] => {
	const {history, helm, cluster, helmFlags, policy, keepHistory} = facts;
	const going = objects.filter(({change}) => change === 'delete').length;
	return [
		backupOfAll(history),
		{
			id: 'run',
			title: onlyRecordsLeft(facts) ? `delete the release records of ${history.release.name}` : `uninstall ${history.release.name}`,
			command: whyNoUninstall(facts) === null
				? uninstallCommand({
					helm,
					release: history.release.name,
					namespace: cluster.namespace,
					context: cluster.context,
					flags: helmFlags,
					policy: policyValues(policy),
					keepHistory,
				})
				: null,
			patch: null,
			effect: `Helm ${effectOf(facts, objects, hooks)}`,
			precondition: `the cluster and release records are unchanged since planning, and revision ${history.believed.last ?? '?'} is the latest`,
			reverse: reverseOf(facts),
		},
		checkStep(`check that ${keepHistory ? 'the latest revision is uninstalled' : 'the release records are deleted'}${going === 0 ? '' : ` and ${going === 1 ? 'the resource is' : `all ${going} resources are`} gone`}`, 'Helm has exited'),
		...facts.lock === null || facts.lock.verdict === 'none' ? [] : [watchStep],
	];
};
