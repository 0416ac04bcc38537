/** Gets past an immutable field by deleting a resource, which Helm or Flux then creates again. */
import {getAddress, listOwnedPods} from '../../consequences/lookup.ts';
import type {RelatedLookup, ResourceChange} from '../../consequences/types.ts';
import {getLabels, getName, isPodReady, objectAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {labelSelectorMatches} from '../../kubernetes/selectors.ts';
import {isRolloutKind} from '../../kubernetes/workloads.ts';
import {dataLossKinds, type ManifestObject} from '../../manifest/objects.ts';
import {defineValueFlag} from '../../shared/flags.ts';
import type {JsonValue, Mapping} from '../../shared/json.ts';
import {replaceValue} from '../../values/paths.ts';
import {getOwningRelease} from '../plan/build.ts';
import type {PlanStep} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {getOwnerName} from '../plan/context.ts';
import {listWriteChanges} from './consequences.ts';
import {buildResourceDeletion, createWriteStep, pinResource} from '../plan/writes.ts';

export const recreateFlag = defineValueFlag(
	'recreate KIND/NAME',
	'list',
	'delete this resource first, to change an immutable field (repeatable)',
);

/** Whether one of the names, each `KIND/NAME` or an address, refers to the resource. */
export const isNamed = (
	{address, kind, name}: Pick<ManifestObject, 'address' | 'kind' | 'name'>,
	names: readonly string[] = [],
): boolean =>
	names.some(given => [address, `${kind}/${name}`].some(text => text.toLowerCase() === given.toLowerCase()));

export const checkNamedResources = (
	resources: readonly ManifestObject[],
	names: readonly string[],
	{flag, revision}: {readonly flag: string; readonly revision: number | null},
): readonly Blocker[] =>
	names
		.filter(name => !resources.some(resource => isNamed(resource, [name])))
		.map(name => ({
			code: 'object-missing',
			message: `Revision ${revision} has no such resource. Pass ${flag} KIND/NAME, such as deployment/web.`,
			object: name,
		}));

/** A dry run under another name shows whether the creation will succeed. A Service would collide with its own ports. */
export const toDryRunCopy = (wanted: JsonValue): JsonValue =>
	getLiveObjectName(wanted).kind === 'Service'
		? null
		: replaceValue(wanted, ['metadata', 'name'], `${getName(wanted).slice(0, 44)}-dry-run`);

export type Recreation = {readonly live: Mapping; readonly wanted: Mapping; readonly orphans: boolean};

/** Pods that the new workload does not select would run forever, or keep the names that it needs. */
export function planRecreation(related: RelatedLookup, live: Mapping, wanted: Mapping): Recreation {
	const orphans =
		isRolloutKind(getLiveObjectName(live)) &&
		[objectAt(live, 'spec.template'), ...(listOwnedPods(related, live) ?? [])].every(pod =>
			labelSelectorMatches(objectAt(wanted, 'spec.selector'), getLabels(pod)),
		);
	return {live, wanted, orphans};
}

export function createRecreationStep({live, orphans}: Recreation): PlanStep {
	const name = getLiveObjectName(live);
	const target = pinResource(name, live) ?? {...name, uid: '', resourceVersion: ''};
	const step = createWriteStep(buildResourceDeletion(target, orphans ? 'Orphan' : 'Background'), {
		title: `delete ${getAddress(live)}${orphans ? ', but not its pods' : ''}`,
		effect: orphans
			? 'the pods keep running, and the workload that Helm creates adopts them'
			: 'the resource is missing until Helm creates it, which is after the hooks that run first',
		precondition: 'the resource has the same UID and spec as when it was planned',
		reverse: 'none: run the same command again to finish; the backup has a copy',
	});
	return {...step, isPrerequisite: true};
}

/** The second change compares the old workload with the one that takes its place. */
export const listRecreationChanges = (
	related: RelatedLookup,
	recreations: readonly Recreation[],
): readonly ResourceChange[] => [
	...listWriteChanges(
		recreations.map(recreation => createRecreationStep(recreation)),
		related,
	).map(change => ({...change, isRecreated: true})),
	...recreations
		.filter(({orphans}) => orphans)
		.map(({live, wanted}) => ({before: live, after: wanted, restarts: true})),
];

type RecreationContext = Parameters<typeof getOwnerName>[0] & {readonly related: RelatedLookup};

export function checkRecreation(context: RecreationContext, {live, orphans}: Recreation): readonly Blocker[] {
	const object = getAddress(live);
	const owner = getOwningRelease(live, context.cluster);
	if (owner !== getOwnerName(context)) {
		const message = `It belongs to ${owner === null ? 'no release' : `release ${owner}`}, so it is not recreated.`;
		return [{code: 'not-ours', message, object}];
	}

	if (dataLossKinds.has(getLiveObjectName(live).kind)) {
		const message = 'Recreating it would delete its data. Set the field back instead.';
		return [{code: 'deletes-data', message, object, isFatal: true}];
	}

	const isServing =
		isRolloutKind(getLiveObjectName(live)) &&
		(listOwnedPods(context.related, live)?.some(pod => isPodReady(pod)) ?? true);
	const message =
		'The new selector does not match the running pods, so they are deleted too. The workload is down until new ones are ready.';
	return isServing && !orphans ? [{code: 'reduces-availability', subcode: 'recreation', message, object}] : [];
}
