/** Gets past an immutable field by deleting a resource just before Helm runs, which then creates it again. */
import {getAddress, listOwnedPods} from '../../consequences/lookup.ts';
import type {ResourceChange} from '../../consequences/types.ts';
import {getLabels, getName, isPodReady, objectAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {labelSelectorMatches} from '../../kubernetes/selectors.ts';
import {isRolloutKind} from '../../kubernetes/workloads.ts';
import {dataLossKinds, type ManifestChanges, type ManifestObject} from '../../manifest/objects.ts';
import {defineValueFlag} from '../../shared/flags.ts';
import {isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';
import {replaceValue} from '../../values/paths.ts';
import {getOwningRelease} from '../plan/build.ts';
import type {PlannedObject, PlanStep} from '../plan/types.ts';
import type {Blocker} from '../preflight/blocker.ts';
import {getOwnerName} from '../preflight/facts.ts';
import {listWriteChanges} from '../writes/consequences.ts';
import {buildResourceDeletion, createWriteStep, pinResource} from '../writes/plan.ts';
import type {ApplyFacts} from './facts.ts';

export const recreateFlag = defineValueFlag(
	'recreate KIND/NAME',
	'list',
	'delete this resource first, to change an immutable field (repeatable)',
);

const matches = ({address, kind, name}: ManifestObject, argument: string): boolean =>
	[address, `${kind}/${name}`].some(spelling => spelling.toLowerCase() === argument.toLowerCase());

export const isRecreated = ({recreate = []}: ApplyFacts, object: ManifestObject): boolean =>
	recreate.some(argument => matches(object, argument));

/** A dry run under another name shows whether the creation will succeed. A Service would collide with its own ports. */
export const toDryRunCopy = (wanted: JsonValue): JsonValue =>
	getLiveObjectName(wanted).kind === 'Service'
		? null
		: replaceValue(wanted, ['metadata', 'name'], `${getName(wanted).slice(0, 44)}-dry-run`);

type Recreation = {readonly live: Mapping; readonly wanted: Mapping; readonly orphans: boolean};

/** Pods that the new workload does not select would run forever, or keep the names that it needs. */
function canAdoptPods(facts: ApplyFacts, live: Mapping, wanted: Mapping): boolean {
	const holders = [objectAt(live, 'spec.template'), ...(listOwnedPods(facts.related, live) ?? [])];
	return (
		isRolloutKind(getLiveObjectName(live)) &&
		holders.every(holder => labelSelectorMatches(objectAt(wanted, 'spec.selector'), getLabels(holder)))
	);
}

/** A resource that is already gone, as after an interrupted run, is simply created. */
const listRecreations = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly Recreation[] =>
	objects.flatMap(({address, change, wanted}) => {
		const found = facts.live.get(address);
		const live = change === 'create' && found?.known === true ? found.value : null;
		return isMapping(live) && isMapping(wanted) ? [{live, wanted, orphans: canAdoptPods(facts, live, wanted)}] : [];
	});

export const planRecreationSteps = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly PlanStep[] =>
	listRecreations(facts, objects).map(({live, orphans}) => {
		const name = getLiveObjectName(live);
		const target = pinResource(name, live) ?? {...name, uid: '', resourceVersion: ''};
		return createWriteStep(buildResourceDeletion(target, orphans ? 'Orphan' : 'Background'), {
			title: `delete ${getAddress(live)}${orphans ? ', but not its pods' : ''}`,
			effect: orphans
				? 'the pods keep running, and the workload that Helm creates adopts them'
				: 'the resource is missing until Helm creates it, which is after the hooks that run first',
			precondition: 'the resource has the same UID and spec as when it was planned',
			reverse: 'none: run the same command again to finish; the backup has a copy',
		});
	});

/** The second change compares the old workload with the one that takes its place. */
export const listRecreationChanges = (
	facts: ApplyFacts,
	objects: readonly PlannedObject[],
): readonly ResourceChange[] => [
	...listWriteChanges(planRecreationSteps(facts, objects), facts.related).map(change => ({
		...change,
		isRecreated: true,
	})),
	...listRecreations(facts, objects)
		.filter(({orphans}) => orphans)
		.map(({live, wanted}) => ({before: live, after: wanted, restarts: true})),
];

function checkRecreation(facts: ApplyFacts, {live, orphans}: Recreation): readonly Blocker[] {
	const object = getAddress(live);
	const owner = getOwningRelease(live, facts.cluster);
	if (owner !== getOwnerName(facts)) {
		return [
			{
				code: 'not-ours',
				message: `It belongs to ${owner === null ? 'no release' : `release ${owner}`}, so it is not recreated.`,
				object,
			},
		];
	}

	if (dataLossKinds.has(getLiveObjectName(live).kind)) {
		return [
			{
				code: 'deletes-data',
				message: 'Recreating it would delete its data. Set the field back instead.',
				object,
				isFatal: true,
			},
		];
	}

	const isServing =
		isRolloutKind(getLiveObjectName(live)) &&
		(listOwnedPods(facts.related, live)?.some(pod => isPodReady(pod)) ?? true);
	const message =
		'The new selector does not match the running pods, so --recreate deletes them. The workload is down until new ones are ready.';
	return isServing && !orphans ? [{code: 'reduces-availability', message, object}] : [];
}

export const checkRecreations = (
	facts: ApplyFacts,
	{created, changed, same}: ManifestChanges,
	objects: readonly PlannedObject[],
): readonly Blocker[] => [
	...(facts.recreate ?? [])
		.filter(argument => ![...created, ...changed, ...same].some(object => matches(object, argument)))
		.map((argument): Blocker => ({
			code: 'object-missing',
			message: `Revision ${facts.to} has no such resource. Pass --recreate KIND/NAME, such as deployment/web.`,
			object: argument,
		})),
	...listRecreations(facts, objects).flatMap(recreation => checkRecreation(facts, recreation)),
];
