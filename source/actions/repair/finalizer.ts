import {getFinalizers} from '../../kubernetes/fields.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import {describeFinalizerPurpose, finalizerOffers} from '../../triage/repairs.ts';
import {type Blocker, createBlocker} from '../plan/blocker.ts';
import {listThirdPartyFinalizers} from '../preflight/finalizer-controller.ts';
import {buildFieldChange, buildResourcePatch, createWriteStep, pinResource} from '../plan/writes.ts';
import {
	createBlockedRepair,
	type Fix,
	type PlannedRepair,
	type RepairFacts,
	type RepairTarget,
	blockRepair,
} from './types.ts';

/** Blocks removal unless the finalizer's controller was found and has no ready pods. */
const checkControllerStopped = ({controller}: RepairFacts, finalizer: string, address: string): readonly Blocker[] => {
	const running = controller?.found.filter(({ready}) => ready > 0) ?? [];
	if (running.length > 0) {
		return [
			createBlocker(
				'controller-alive',
				'The likely controller, ' +
					`${joinWithAnd(running.map(({workload, ready}) => `${workload} (${ready} ready)`))}, is ` +
					`running and should remove ${finalizer} itself. Check its logs.`,
				address,
			),
		];
	}

	if (controller !== null && controller.found.length > 0 && !controller.isUnreadable) {
		return [];
	}

	return [
		createBlocker(
			'controller-not-seen',
			controller === null || controller.isUnreadable
				? `Some workloads could not be listed, so the controller for ${finalizer} may still be running.`
				: `No controller for ${finalizer} was found. It may have been removed, have an unrelated name or ` +
						'run outside this cluster.',
			address,
		),
	];
};

const describeStoppedControllers = ({controller}: RepairFacts): readonly string[] =>
	(controller?.found ?? [])
		.filter(({ready}) => ready === 0)
		.map(
			({workload, wanted: desired}) =>
				`The likely controller, ${workload}, ` +
				`${desired === 0 ? 'is scaled to zero' : `has 0 of ${desired} pods ready`}. ` +
				'Restoring it is safer, because it can then finish its cleanup.',
		);

const planFinalizerRemoval = (
	repair: RepairFacts,
	{address, live, name}: RepairTarget,
	finalizer: string,
): PlannedRepair => {
	const remainingFinalizers = getFinalizers(live).filter(candidate => candidate !== finalizer);
	const target = pinResource(name, live);
	const change = buildFieldChange(
		live,
		['metadata', 'finalizers'],
		remainingFinalizers.length === 0 ? null : remainingFinalizers,
	);
	return target === null || change === null
		? blockRepair(
				'not-repairable',
				'The resource has no UID or resourceVersion, so it cannot be patched safely.',
				address,
			)
		: {
				from: null,
				writes: [
					createWriteStep(buildResourcePatch(target, [change]), {
						title: `remove finalizer ${finalizer} from ${address}`,
						effect:
							`${remainingFinalizers.length === 0 ? 'the resource is deleted immediately' : `the resource is deleted once ${joinWithAnd(remainingFinalizers)} ${remainingFinalizers.length === 1 ? 'is' : 'are'} also removed`}. ` +
							`${finalizer} is responsible for ${describeFinalizerPurpose(finalizer)}`,
						precondition:
							'the resource and its finalizers are unchanged since planning; otherwise the API server rejects the write',
						reverse: 'none; deletion is permanent, but the backup has a copy of the resource',
					}),
				],
				blockers: checkControllerStopped(repair, finalizer, address),
				notes: [
					`${finalizer} is responsible for ${describeFinalizerPurpose(finalizer)}.`,
					...describeStoppedControllers(repair),
				],
				check: `check that ${address} no longer has finalizer ${finalizer}`,
			};
};

const checkFinalizerRemovable = ({address, live}: RepairTarget, finalizer: string): Blocker | null => {
	const deletion = getPendingDeletion(live);
	if (deletion === null) {
		return createBlocker(
			'not-repairable',
			'The resource is not being deleted, so its finalizers are not blocking anything.',
			address,
		);
	}

	if (!deletion.finalizers.includes(finalizer)) {
		return createBlocker(
			'not-repairable',
			deletion.finalizers.length === 0
				? 'The resource has no finalizers.'
				: `The resource does not have finalizer ${finalizer}. It has ${joinWithAnd(deletion.finalizers)}.`,
			address,
		);
	}

	return listThirdPartyFinalizers(live).some(({name}) => name === finalizer)
		? null
		: createBlocker(
				'controller-alive',
				`The control plane removes ${finalizer} once the resource is no longer in use. Find out what still uses it.`,
				address,
			);
};

/** Removes a finalizer from a terminating resource whose controller no longer exists. */
export const finalizer: Fix = {
	offers: finalizerOffers,
	plan(repair) {
		const {choice, live, readErrors} = repair;
		const [found] = live;
		if (choice.finalizer === null || choice.objects.length !== 1) {
			return blockRepair(
				'name-one',
				'Specify one resource and one finalizer: --object ADDRESS --finalizer NAME.',
			);
		}

		if (found === undefined || live.length > 1) {
			return blockRepair(
				found === undefined ? 'nothing-to-repair' : 'name-one',
				readErrors[0] ??
					(found === undefined
						? 'The resource was not found.'
						: `The name matches several resources: ${joinWithAnd(live.map(({address}) => address))}.`),
				choice.objects[0],
			);
		}

		const blocker = checkFinalizerRemovable(found, choice.finalizer);
		return blocker === null ? planFinalizerRemoval(repair, found, choice.finalizer) : createBlockedRepair(blocker);
	},
};
