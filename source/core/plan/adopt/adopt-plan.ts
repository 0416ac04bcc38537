import {getLastRevision} from '../../ledger/believed.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {createBackupStep, createCheckStep} from '../shared-steps.ts';
import {checkActiveLock, checkManagedByOtherTool} from '../stops/others.ts';
import {acknowledgeableBlockerCodes, type Blocker} from '../stops/stop.ts';
import type {ObjectPatch, PlanStep} from '../types.ts';
import {buildWritePlan} from '../writes/plan-of-writes.ts';
import {createWriteStep} from '../writes/write-step.ts';
import {buildAdoptPatch} from './changes.ts';
import {buildAdoptNotes} from './notes.ts';
import {buildAdoptedResource} from './planned-objects.ts';
import {findAdoptPlanBlockers, findOwnershipChangeBlockers, getResourceDisplayName} from './stops.ts';
import type {AdoptFacts, AdoptTarget, AdoptPlan} from './types.ts';

type AdoptDecision = {readonly object: AdoptTarget; readonly address: string; readonly patch: ObjectPatch | null; readonly blockers: readonly Blocker[]};

const decideAdoption = (object: AdoptTarget, facts: AdoptFacts): AdoptDecision => {
	const {history: {release}, cluster} = facts;
	const address = getResourceDisplayName(object, object.name === null ? null : formatResourceAddress(object.name));
	const blockers = findOwnershipChangeBlockers(object, facts, address);
	const isBlocked = blockers.some(({code}) => !acknowledgeableBlockerCodes.has(code));
	return {
		object,
		address,
		patch: isBlocked ? null : buildAdoptPatch(object, facts, {name: release.name, namespace: release.namespace ?? cluster.namespace}),
		blockers,
	};
};

const buildAdoptStep = ({address, patch}: AdoptDecision & {readonly patch: ObjectPatch}, {direction, history: {release}}: AdoptFacts): PlanStep => {
	const isAdopting = direction === 'adopt';
	const changesOwner = patch.changes.some(({pointer}) => pointer.includes('meta.helm.sh'));
	const removedManagers = [...new Set(patch.disowned.map(({manager}) => manager))];
	return createWriteStep(patch, {
		title: isAdopting ? (changesOwner ? `adopt ${address}` : `update the metadata of ${address}`) : `detach ${address}`,
		effect: [
			isAdopting ? (changesOwner ? `Helm treats it as owned by ${release.name}; only metadata changes` : 'sets its ownership label and resource policy; only metadata changes') : `Helm no longer treats it as owned by ${release.name}; only metadata changes`,
			...removedManagers.length === 0 ? [] : [`removes ${removedManagers.join(' and ')} from managedFields so that the next upgrade can change those fields`],
		].join('; '),
		precondition: 'the resource still has the planned UID and field values; otherwise the API server rejects the write',
		reverse: 'helm-triage undo restores the old values unless a newer revision exists',
	});
};

/** Returns the backup, write and verification steps, or no steps if there is nothing to write. */
const buildAdoptSteps = (decisions: readonly AdoptDecision[], facts: AdoptFacts): readonly PlanStep[] => {
	const writes = decisions.flatMap(({patch, ...decision}) => patch === null ? [] : [buildAdoptStep({...decision, patch}, facts)]);
	return writes.length === 0
		? []
		: [
			createBackupStep(`back up ${writes.length === 1 ? 'the resource' : `${writes.length} resources`} and the release records of ${facts.history.release.name}`, 'saves a full copy of each to a file that only you can read'),
			...writes,
			{...createCheckStep('check that every resource was updated', 'all writes have completed'), effect: 'reads the resources again'},
		];
};

const deduplicateResources = (objects: readonly AdoptTarget[]): readonly AdoptTarget[] => new Map(objects.map(object => [object.name === null ? `"${object.text}` : formatResourceAddress(object.name), object])).values().toArray();

/**
 * Builds the plan that adds or removes Helm ownership metadata, listing each resource's owner and changed fields.
 * One ineligible resource blocks the whole plan, so the user never gets only part of what they previewed.
 */
export const buildAdoptPlan = (facts: AdoptFacts): AdoptPlan => {
	const decisions = deduplicateResources(facts.objects).map(object => decideAdoption(object, facts));
	const blocked = decisions.filter(({patch, blockers}) => patch === null && blockers.length > 0);
	const blockers: readonly Blocker[] = [
		...findAdoptPlanBlockers(facts, decisions.filter(({patch}) => patch !== null).length, blocked.length),
		...checkActiveLock(facts),
		...checkManagedByOtherTool(facts),
		...decisions.flatMap(decision => decision.blockers),
		...facts.denied,
	];
	return buildWritePlan(facts.direction, facts, {
		from: getLastRevision(facts.history)?.revision ?? null,
		steps: buildAdoptSteps(decisions, facts),
		blockers,
		notes: buildAdoptNotes(facts, decisions.map(({object, address, patch}) => ({object, address, isWritten: patch !== null}))),
		objects: decisions.map(({object, address, patch, blockers: resourceBlockers}) => buildAdoptedResource(object, address, patch, resourceBlockers.find(({code}) => !acknowledgeableBlockerCodes.has(code)) ?? null)),
	});
};
