import {lastRevision} from '../../ledger/believed.ts';
import {addressOf} from '../../manifest/address.ts';
import {backupStep, checkStep} from '../shared-steps.ts';
import {lockNotStale, ownedElsewhere} from '../stops/others.ts';
import {acknowledgeable, type Stop} from '../stops/stop.ts';
import type {ObjectPatch, PlanStep} from '../types.ts';
import {planOfWrites} from '../writes/plan-of-writes.ts';
import {writeStep} from '../writes/write-step.ts';
import {adoptPatch} from './changes.ts';
import {adoptNotes} from './notes.ts';
import {plannedObject} from './planned-objects.ts';
import {againstAll, againstObject, calledAs} from './stops.ts';
import type {AdoptFacts, AdoptObject, AdoptPlan} from './types.ts';

type Deed = {readonly object: AdoptObject; readonly address: string; readonly patch: ObjectPatch | null; readonly stops: readonly Stop[]};

const deedOf = (object: AdoptObject, facts: AdoptFacts): Deed => {
	const {history: {release}, cluster} = facts;
	const address = calledAs(object, object.name === null ? null : addressOf(object.name));
	const stops = againstObject(object, facts, address);
	const isRefused = stops.some(({code}) => !acknowledgeable.has(code));
	return {
		object,
		address,
		patch: isRefused ? null : adoptPatch(object, facts, {name: release.name, namespace: release.namespace ?? cluster.namespace}),
		stops,
	};
};

const writeOf = ({address, patch}: Deed & {readonly patch: ObjectPatch}, {direction, history: {release}}: AdoptFacts): PlanStep => {
	const isAdopting = direction === 'adopt';
	const isMarked = patch.changes.some(({pointer}) => pointer.includes('meta.helm.sh'));
	const disowned = [...new Set(patch.disowned.map(({manager}) => manager))];
	return writeStep(patch, {
		title: isAdopting ? (isMarked ? `adopt ${address}` : `update the metadata of ${address}`) : `detach ${address}`,
		effect: [
			isAdopting ? (isMarked ? `Helm treats it as owned by ${release.name}; only metadata changes` : 'sets its ownership label and resource policy; only metadata changes') : `Helm no longer treats it as owned by ${release.name}; only metadata changes`,
			...disowned.length === 0 ? [] : [`removes ${disowned.join(' and ')} from managedFields so that the next upgrade can change those fields`],
		].join('; '),
		precondition: 'the resource still has the planned UID and field values; otherwise the API server rejects the write',
		reverse: 'helm-triage undo restores the old values unless a newer revision exists',
	});
};

/** Returns the backup, write and verification steps, or no steps if there is nothing to write. */
const stepsOf = (deeds: readonly Deed[], facts: AdoptFacts): readonly PlanStep[] => {
	const writes = deeds.flatMap(({patch, ...deed}) => patch === null ? [] : [writeOf({...deed, patch}, facts)]);
	return writes.length === 0
		? []
		: [
			backupStep(`back up ${writes.length === 1 ? 'the resource' : `${writes.length} resources`} and the release records of ${facts.history.release.name}`, 'saves a full copy of each to a file that only you can read'),
			...writes,
			{...checkStep('check that every resource was updated', 'all writes have completed'), effect: 'reads the resources again'},
		];
};

const distinct = (objects: readonly AdoptObject[]): readonly AdoptObject[] => new Map(objects.map(object => [object.name === null ? `"${object.text}` : addressOf(object.name), object])).values().toArray();

/**
 * Builds the plan that adds or removes Helm ownership metadata, listing each resource's owner and changed fields.
 * One ineligible resource blocks the whole plan, so the user never gets only part of what they previewed.
 */
export const adoptPlan = (facts: AdoptFacts): AdoptPlan => {
	const deeds = distinct(facts.objects).map(object => deedOf(object, facts));
	const refused = deeds.filter(({patch, stops}) => patch === null && stops.length > 0);
	const stops: readonly Stop[] = [
		...againstAll(facts, deeds.filter(({patch}) => patch !== null).length, refused.length),
		...lockNotStale(facts),
		...ownedElsewhere(facts),
		...deeds.flatMap(deed => deed.stops),
		...facts.denied,
	];
	return planOfWrites(facts.direction, facts, {
		from: lastRevision(facts.history)?.revision ?? null,
		steps: stepsOf(deeds, facts),
		stops,
		notes: adoptNotes(facts, deeds.map(({object, address, patch}) => ({object, address, isWritten: patch !== null}))),
		objects: deeds.map(({object, address, patch, stops: own}) => plannedObject(object, address, patch, own.find(({code}) => !acknowledgeable.has(code)) ?? null)),
	});
};
