import {buildHelmUninstallCommand} from '../../command/command.ts';
import {joinWithAnd} from '../../ledger/words.ts';
import {getPolicyValues} from '../../policy/policy.ts';
import {formatCount} from '../../text/plural.ts';
import {createHistoryBackupStep, createCheckStep, watchStep} from '../shared-steps.ts';
import type {PlannedObject, PlanStep} from '../types.ts';
import {isAlreadyUninstalled, getRevisionToUninstall, validateUninstallArguments, type UninstallFacts} from './facts.ts';

const describeUninstallEffect = (facts: UninstallFacts, objects: readonly PlannedObject[], hookCount: number): string => {
	const deletedCount = objects.filter(({change}) => change === 'delete').length;
	const recordCount = facts.history.revisions.filter(({record}) => record.decoded?.ok !== false).length;
	return joinWithAnd([
		...isAlreadyUninstalled(facts) ? [] : [deletedCount === 0 ? 'deletes no resources' : `deletes ${formatCount(deletedCount, 'resource')}`],
		...hookCount === 0 ? [] : [`runs ${formatCount(hookCount, 'hook')}`],
		facts.keepHistory ? `marks revision ${getRevisionToUninstall(facts)?.revision ?? '?'} uninstalled` : `deletes ${recordCount === 1 ? 'the release record' : `all ${recordCount} release records`}`,
	]);
};

const describeUninstallRecovery = ({keepHistory, history}: UninstallFacts): string => {
	const to = history.believed.last ?? '?';
	return keepHistory
		? `roll back to revision ${to} to recreate the resources; data in deleted PVCs is not recovered`
		: `restore the release records with helm-triage undo, then roll back to revision ${to} to recreate the resources; data in deleted PVCs is not recovered`;
};

/**
 * Helm waits for deletion only on request, because on timeout it fails but still deletes the release records (verified
 * on Helm 3.22.0 and 4.3.1). The final step checks the resources instead.
 */
export const buildUninstallSteps = (facts: UninstallFacts, objects: readonly PlannedObject[], hookCount: number): readonly PlanStep[] => {
	const {history, helm, cluster, helmFlags, policy, keepHistory} = facts;
	const deletedCount = objects.filter(({change}) => change === 'delete').length;
	return [
		createHistoryBackupStep(history),
		{
			id: 'run',
			title: isAlreadyUninstalled(facts) ? `delete the release records of ${history.release.name}` : `uninstall ${history.release.name}`,
			command: validateUninstallArguments(facts) === null
				? buildHelmUninstallCommand({
					helm,
					release: history.release.name,
					namespace: cluster.namespace,
					context: cluster.context,
					flags: helmFlags,
					policy: getPolicyValues(policy),
					keepHistory,
				})
				: null,
			patch: null,
			effect: `Helm ${describeUninstallEffect(facts, objects, hookCount)}`,
			precondition: `the cluster and release records are unchanged since planning, and revision ${history.believed.last ?? '?'} is the latest`,
			reverse: describeUninstallRecovery(facts),
		},
		createCheckStep(`check that ${keepHistory ? 'the latest revision is uninstalled' : 'the release records are deleted'}${deletedCount === 0 ? '' : ` and ${deletedCount === 1 ? 'the resource is' : `all ${deletedCount} resources are`} gone`}`, 'Helm has exited'),
		...facts.lock === null || facts.lock.verdict === 'none' ? [] : [watchStep],
	];
};
