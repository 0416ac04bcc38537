/** Reports an action of helm-triage that was killed or failed between two of its changes. */
import {shortenAddress} from '../../../diff/condense.ts';
import type {ObjectDrift} from '../../../drift/types.ts';
import {joinWithAnd} from '../../../shared/format.ts';
import {buildFix, createCause, createReleaseCause, formatNames, formatResource} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {wasDeletedByPlan, type UnfinishedPlan} from '../../facts/unfinished-plan.ts';
import {isSameResource, listLiveResources} from '../../facts/workloads.ts';
import {buildTriageCommand, postpone, type OptionCommand} from '../../options/options.ts';
import type {Evidence, Facts, Option} from '../../types.ts';
import {servingKinds} from '../rollouts/resource-status.ts';

const code = 'unfinished-plan';

const listDeleted = (facts: Facts): readonly ObjectDrift[] =>
	listLiveResources(facts).filter(resource => wasDeletedByPlan(facts, resource));

const listMissing = (facts: Facts): readonly ObjectDrift[] =>
	listDeleted(facts).filter(({state}) => state === 'missing');

/** Triage reads no file of the user's, so such a command has no request to plan. */
function buildRepeatCommand(facts: Facts, invocation: NonNullable<UnfinishedPlan['invocation']>): OptionCommand {
	const {omitted, readsFiles} = invocation;
	const built = buildTriageCommand(facts, {
		action: 'repeat',
		command: invocation.command,
		arguments: invocation.arguments,
	});
	const needs = readsFiles ? [...built.needs, 'the same working directory and files'] : built.needs;
	if (omitted.length > 0) {
		const first = `the original ${joinWithAnd(omitted)} input added to the command, because the journal does not store it`;
		return postpone({command: built.command, needs}, first);
	}

	return readsFiles ? {command: built.command, needs} : built;
}

function offerFinish(facts: Facts, {action, invocation}: UnfinishedPlan): Option | null {
	if (invocation === undefined) {
		return null;
	}

	const effect = 'Plans the original command again from the current state.';
	const command = buildRepeatCommand(facts, invocation);
	return {...buildFix(`Finish the ${action}`, command, effect, 'See the steps of its plan.'), id: 'finish'};
}

/** An undo does not replace a resource that exists again, or is still being deleted. */
function offerUndo(facts: Facts, plan: UnfinishedPlan): Option | null {
	const {action, backupId, written, restorable} = plan;
	const canRestore =
		written.every(address => restorable.includes(address)) &&
		listDeleted(facts).every(({state}) => state === 'missing');
	if (backupId === null || !canRestore) {
		return null;
	}

	const effect = `Restores ${formatNames(written.map(address => shortenAddress(address)))} from the backup.`;
	const command = buildTriageCommand(facts, {action: 'undo', backup: backupId});
	return {...buildFix(`Undo the unfinished ${action}`, command, effect, `Run the ${action} again.`), id: 'undo'};
}

function listEvidence({action, began, person, result, why, written, backupId}: UnfinishedPlan): readonly Evidence[] {
	const ending = result === null ? 'its process ended without a result' : `${result}: ${why ?? 'no reason recorded'}`;
	return [
		`the ${action} began at ${began}${person === null ? '' : ` (${person})`}; ${ending}`,
		`it sent changes to ${formatNames(written.map(address => shortenAddress(address)))}`,
		`the earlier state is in backup ${backupId}`,
	].map(what => createEvidence(what, 'local journal'));
}

export const detectUnfinishedPlan: Detector = facts => {
	const {unfinishedPlan: plan} = facts;
	if (plan === undefined || (!plan.isRecent && listDeleted(facts).every(({state}) => state === 'equal'))) {
		return [];
	}

	const missing = listMissing(facts);
	// The failed deploy has its own finding, which lacks only what the action had deleted.
	if (plan.hasFailedDeploy && missing.length === 0) {
		return [];
	}

	const [finish, undo] = [offerFinish(facts, plan), offerUndo(facts, plan)];
	// Only the backup has the values of a deleted Secret or ConfigMap that are in no release record.
	const fixes = (missing.length > 0 ? [undo, finish] : [finish, undo]).filter(option => option !== null);
	const stopped = `An unfinished helm-triage ${plan.action}`;
	const shared = {
		code,
		rule: 'unattended-action',
		evidence: listEvidence(plan),
		fixes,
		recommended: fixes[0]?.id ?? null,
	} as const;
	const progress = `The journal records ${plan.completed} of its ${plan.changingSteps} changes as done.`;
	if (missing.length === 0) {
		return [
			createReleaseCause(facts, {
				...shared,
				summary: `${stopped} made only some of its changes`,
				meaning: progress,
			}),
		];
	}

	const names = formatNames(missing.map(resource => formatResource(resource)));
	const level = missing.some(({kind}) => servingKinds.has(kind)) ? 'outage' : 'blocked';
	return [
		createCause({
			...shared,
			resource: missing[0]!,
			summary: `${stopped} deleted ${names}`,
			impact: {
				level,
				summary: `${names} will be missing until the ${plan.action} is finished or reversed. ${progress}`,
			},
			changes: [],
		}),
	];
};

/** Whatever needs a deleted resource fails because of the plan. */
export const dependsOnUnfinishedPlan = (facts: Facts, effect: Cause, cause: Cause): boolean =>
	cause.code === code &&
	listMissing(facts).some(missing =>
		[effect, ...effect.suspects].some(({resource}) => isSameResource(resource, missing)),
	);
