import {isInHelmScheme} from '../../drift/predict/apply-method.ts';
import {isRolloutKind} from '../../kubernetes/workloads.ts';
import {formatResourceAddress, parseResourceAddress} from '../../manifest/address.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {listThirdPartyFinalizers, type ThirdPartyFinalizer} from '../preflight/finalizer-controller.ts';
import {selectDeleted} from '../preflight/resources.ts';
import {getFinalizerKey, type UninstallFacts} from './types.ts';

/** Omits the API group: `Deployment/NAMESPACE/NAME`. */
const formatWorkloadAddress = ({address}: PlannedObject): string =>
	formatResourceAddress({...parseResourceAddress(address), apiVersion: 'v1'});

/** Returns the finalizer's likely controllers that have ready pods and will survive the uninstall. */
const findRunningControllers = (
	{controllers}: UninstallFacts,
	{address}: PlannedObject,
	{name}: ThirdPartyFinalizer,
	deletedWorkloads: ReadonlySet<string>,
): readonly string[] =>
	(controllers.get(getFinalizerKey(address, name))?.found ?? []).flatMap(({workload, ready}) =>
		ready > 0 && !deletedWorkloads.has(workload) ? [`${workload} (${ready} ready)`] : [],
	);

const describeMissingController = (
	{controllers}: UninstallFacts,
	{address}: PlannedObject,
	{name}: ThirdPartyFinalizer,
	deletedWorkloads: ReadonlySet<string>,
): string => {
	const searchResult = controllers.get(getFinalizerKey(address, name)) ?? null;
	const releaseWorkloads = (searchResult?.found ?? [])
		.filter(({workload}) => deletedWorkloads.has(workload))
		.map(({workload}) => workload);
	if (releaseWorkloads.length > 0) {
		return ` The likely controller, ${joinWithAnd(releaseWorkloads)}, is deleted with the release.`;
	}

	if (searchResult !== null && searchResult.found.length > 0) {
		return ` The likely controller, ${joinWithAnd(searchResult.found.map(({workload}) => workload))}, has no ready pods.`;
	}

	return searchResult === null || searchResult.isUnreadable
		? ' Could not check whether its controller is running.'
		: ' No matching controller was found in the cluster.';
};

/** A resource to be deleted, with the finalizers for which no running controller was found. */
type StuckResource = {readonly object: PlannedObject; readonly open: readonly ThirdPartyFinalizer[]};

const listDeletedWorkloads = (objects: readonly PlannedObject[]): ReadonlySet<string> =>
	new Set(
		selectDeleted(objects)
			.filter(object => isRolloutKind(object))
			.map(object => formatWorkloadAddress(object)),
	);

const findStuckResources = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly StuckResource[] => {
	const deletedWorkloads = listDeletedWorkloads(objects);
	return selectDeleted(objects).flatMap(object => {
		const unhandledFinalizers = listThirdPartyFinalizers(object.live).filter(
			finalizer => findRunningControllers(facts, object, finalizer, deletedWorkloads).length === 0,
		);
		return unhandledFinalizers.length === 0 ? [] : [{object, open: unhandledFinalizers}];
	});
};

/**
 * Helm deletes custom resources last, after the workloads that may handle their finalizers (verified on Helm 3.22.0 and
 * 4.3.1).
 */
const describeDeletedWorkloads = (objects: readonly PlannedObject[], {apiVersion, kind}: PlannedObject): string => {
	const releaseWorkloads = selectDeleted(objects)
		.filter(object => isRolloutKind(object))
		.map(object => `${object.kind}/${parseResourceAddress(object.address).name}`);
	return releaseWorkloads.length === 0
		? ''
		: ` Helm deletes this release's ${releaseWorkloads.slice(0, 3).join(', ')}` +
				`${releaseWorkloads.length > 3 ? ' …' : ''} ${isInHelmScheme(apiVersion, kind) ? 'too' : 'first'}. ` +
				'If the controller runs there, the finalizer will never be removed.';
};

/**
 * Reports resources that may get stuck terminating because no running controller handles their finalizers. Helm reports
 * success and deletes the release records. With `--wait` it fails but still deletes them (verified on Helm 3 and 4).
 */
export const checkUnhandledFinalizers = (
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
): readonly Blocker[] => {
	const deletedWorkloads = listDeletedWorkloads(objects);
	return findStuckResources(facts, objects).map(({object, open: unhandledFinalizers}) => {
		const names = joinWithAnd(unhandledFinalizers.map(({name}) => name));
		const managers = [...new Set(unhandledFinalizers.map(({writer}) => writer).filter(writer => writer !== null))];
		const deletion = getPendingDeletion(object.live);
		const isOne = unhandledFinalizers.length === 1;
		const message = [
			`The resource has ${isOne ? 'finalizer' : 'finalizers'} ${names}`,
			managers.length === 0 ? '. ' : `, set by ${joinWithAnd(managers)}. `,
			deletion === null
				? 'It will stay Terminating'
				: `It has been terminating since ${deletion.since} and will remain`,
			` until a controller removes ${isOne ? 'the finalizer' : 'them'}.`,
			...new Set(
				unhandledFinalizers.map(finalizer =>
					describeMissingController(facts, object, finalizer, deletedWorkloads),
				),
			),
			describeDeletedWorkloads(objects, object),
			` Helm still ${facts.keepHistory ? 'marks the release uninstalled' : 'deletes the release records'} and does not retry.`,
		].join('');
		return {code: 'finalizer-may-hang', message, object: object.address};
	});
};

/** Finalizers with a running controller do not block the plan, but the note helps if deletion stalls. */
export const describeHandledFinalizers = (
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
): readonly string[] => {
	const deletedWorkloads = listDeletedWorkloads(objects);
	return selectDeleted(objects).flatMap(object =>
		listThirdPartyFinalizers(object.live).flatMap(finalizer => {
			const running = findRunningControllers(facts, object, finalizer, deletedWorkloads);
			return running.length === 0
				? []
				: [
						`${object.address} is deleted once ${finalizer.name} is removed. ` +
							`The likely controller, ${joinWithAnd(running)}, is running.`,
					];
		}),
	);
};
