import {isInHelmScheme} from '../../drift/predict/apply-method.ts';
import {isRolloutKind} from '../../kubernetes/workloads.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {
	listThirdPartyFinalizers,
	type ThirdPartyFinalizer,
	type ControllerSearchResult,
} from '../preflight/finalizer-controller.ts';
import {selectDeleted} from '../preflight/resources.ts';
import {getFinalizerKey, type UninstallFacts} from './types.ts';

/** `running` lists the likely controllers that have ready pods and survive the uninstall, and `deleted` those that it deletes. */
type FinalizerState = ThirdPartyFinalizer & {
	readonly search: ControllerSearchResult | undefined;
	readonly running: readonly string[];
	readonly deleted: readonly string[];
};

const listDeletedWorkloads = (objects: readonly PlannedObject[]): readonly PlannedObject[] =>
	selectDeleted(objects).filter(object => isRolloutKind(object));

function listFinalizers(
	{controllers}: UninstallFacts,
	objects: readonly PlannedObject[],
	{address, live}: PlannedObject,
): readonly FinalizerState[] {
	return listThirdPartyFinalizers(live).map(finalizer => {
		const doomed = new Set(
			listDeletedWorkloads(objects).map(({kind, namespace, name}) => `${kind}/${namespace}/${name}`),
		);
		const search = controllers.get(getFinalizerKey(address, finalizer.name));
		const {deleted = [], kept = []} = Object.groupBy(search?.found ?? [], ({workload}) =>
			doomed.has(workload) ? 'deleted' : 'kept',
		);
		const running = kept.filter(({ready}) => ready > 0).map(({workload, ready}) => `${workload} (${ready} ready)`);
		return {...finalizer, search, running, deleted: deleted.map(({workload}) => workload)};
	});
}

function describeMissingController({search, deleted}: FinalizerState): string {
	if (deleted.length > 0) {
		return ` The likely controller, ${joinWithAnd(deleted)}, is deleted with the release.`;
	}

	if (search !== undefined && search.found.length > 0) {
		return ` The likely controller, ${joinWithAnd(search.found.map(({workload}) => workload))}, has no ready pods.`;
	}

	return search === undefined || search.isUnreadable
		? ' Could not check whether its controller is running.'
		: ' No matching controller was found in the cluster.';
}

/**
 * Helm deletes custom resources last, after the workloads that may handle their finalizers (verified on Helm 3.22.0 and
 * 4.3.1).
 */
const describeDeletedWorkloads = (objects: readonly PlannedObject[], {apiVersion, kind}: PlannedObject): string => {
	const releaseWorkloads = listDeletedWorkloads(objects).map(workload => `${workload.kind}/${workload.name}`);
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
): readonly Blocker[] =>
	selectDeleted(objects).flatMap((object): Blocker[] => {
		const unhandled = listFinalizers(facts, objects, object).filter(({running}) => running.length === 0);
		const names = joinWithAnd(unhandled.map(({name}) => name));
		const managers = [...new Set(unhandled.map(({writer}) => writer).filter(writer => writer !== null))];
		const deletion = getPendingDeletion(object.live);
		const isOne = unhandled.length === 1;
		const message = [
			`The resource has ${isOne ? 'finalizer' : 'finalizers'} ${names}`,
			managers.length === 0 ? '. ' : `, set by ${joinWithAnd(managers)}. `,
			deletion === null
				? 'It will stay Terminating'
				: `It has been terminating since ${deletion.since} and will remain`,
			` until a controller removes ${isOne ? 'the finalizer' : 'them'}.`,
			...new Set(unhandled.map(finalizer => describeMissingController(finalizer))),
			describeDeletedWorkloads(objects, object),
			` Helm still ${facts.keepHistory ? 'marks the release uninstalled' : 'deletes the release records'} and does not retry.`,
		].join('');
		return unhandled.length === 0 ? [] : [{code: 'finalizer-may-hang', message, object: object.address}];
	});

/** Finalizers with a running controller do not block the plan, but the note helps if deletion stalls. */
export const describeHandledFinalizers = (
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
): readonly string[] =>
	selectDeleted(objects).flatMap(object =>
		listFinalizers(facts, objects, object)
			.filter(({running}) => running.length > 0)
			.map(
				({name, running}) =>
					`${object.address} is deleted once ${name} is removed. The likely controller, ${joinWithAnd(running)}, is running.`,
			),
	);
