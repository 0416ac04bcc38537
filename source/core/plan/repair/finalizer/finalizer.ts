import {joinAnd} from '../../../ledger/words.ts';
import {leavingOf} from '../../../ownership/owner-of.ts';
import {leavingOwned} from '../../../runbook/leaving-objects.ts';
import type {Facts} from '../../../runbook/types.ts';
import type {Stop} from '../../stops/stop.ts';
import {openFinalizers} from '../../uninstall/finalizers.ts';
import {changeOf, heldObject, patchOf} from '../../writes/object-patch.ts';
import {writeStep} from '../../writes/write-step.ts';
import {offerOf} from '../offer.ts';
import type {Fix, FoundObject, PlannedRepair, RepairFacts, RepairOffer} from '../types.ts';
import {stop, unplanned} from '../words.ts';
import {guardOf} from './guards.ts';

/** Blocks removal unless the finalizer's controller was found and has no ready pods. */
const controllerStops = ({controller}: RepairFacts, finalizer: string, address: string): readonly Stop[] => {
	const running = controller?.found.filter(({ready}) => ready > 0) ?? [];
	if (running.length > 0) {
		return [stop('controller-alive', `The likely controller, ${joinAnd(running.map(({workload, ready}) => `${workload} (${ready} ready)`))}, is running and should remove ${finalizer} itself. Check its logs.`, address)];
	}

	if (controller !== null && controller.found.length > 0 && !controller.unread) {
		return [];
	}

	return [stop('controller-not-seen', controller === null || controller.unread
		? `Some workloads could not be listed, so the controller for ${finalizer} may still be running.`
		: `No controller for ${finalizer} was found. It may have been removed, have an unrelated name or run outside this cluster.`, address)];
};

const shownGone = ({controller}: RepairFacts): readonly string[] => (controller?.found ?? []).filter(({ready}) => ready === 0).map(({workload, wanted}) => `The likely controller, ${workload}, ${wanted === 0 ? 'is scaled to zero' : `has 0 of ${wanted} pods ready`}. Restoring it is safer, because it can then finish its cleanup.`);

const planFor = (repair: RepairFacts, {address, live, name}: FoundObject, finalizer: string): PlannedRepair => {
	const {metadata} = (live as {readonly metadata: {readonly finalizers: readonly string[]}});
	const rest = metadata.finalizers.filter(one => one !== finalizer);
	const target = heldObject(name, live);
	const change = changeOf(live, ['metadata', 'finalizers'], rest.length === 0 ? null : rest);
	return target === null || change === null
		? unplanned(stop('not-repairable', 'The resource has no UID or resourceVersion, so it cannot be patched safely.', address))
		: {
			from: null,
			writes: [writeStep(patchOf(target, [change]), {
				title: `remove finalizer ${finalizer} from ${address}`,
				effect: `${rest.length === 0 ? 'the resource is deleted immediately' : `the resource is deleted once ${joinAnd(rest)} ${rest.length === 1 ? 'is' : 'are'} also removed`}. ${finalizer} is responsible for ${guardOf(finalizer)}`,
				precondition: 'the resource and its finalizers are unchanged since planning; otherwise the API server rejects the write',
				reverse: 'none: deletion is permanent, but the backup has a copy of the resource',
			})],
			stops: controllerStops(repair, finalizer, address),
			notes: [`${finalizer} is responsible for ${guardOf(finalizer)}.`, ...shownGone(repair)],
			check: `check that ${address} no longer has finalizer ${finalizer}`,
		};
};

const unfit = ({address, live}: FoundObject, finalizer: string): Stop | null => {
	const leaving = leavingOf(live);
	if (leaving === null) {
		return stop('not-repairable', 'The resource is not being deleted, so its finalizers are not blocking anything.', address);
	}

	if (!leaving.finalizers.includes(finalizer)) {
		return stop('not-repairable', leaving.finalizers.length === 0 ? 'The resource has no finalizers.' : `The resource does not have finalizer ${finalizer}. It has ${joinAnd(leaving.finalizers)}.`, address);
	}

	return openFinalizers(live).some(({name}) => name === finalizer)
		? null
		: stop('controller-alive', `The control plane removes ${finalizer} once the resource is no longer in use. Find out what still uses it.`, address);
};

/** Removes a finalizer from a terminating resource whose controller no longer exists. */
export const finalizer: Fix = {
	code: 'finalizer',
	offers: finalizerOffers,
	plan(repair) {
		const {choice, live, unread} = repair;
		const [found] = live;
		if (choice.finalizer === null || choice.objects.length !== 1) {
			return unplanned(stop('name-one', 'Specify one resource and one finalizer: --object ADDRESS --finalizer NAME.'));
		}

		if (found === undefined || live.length > 1) {
			return unplanned(stop(found === undefined ? 'nothing-to-repair' : 'name-one', unread[0] ?? (found === undefined ? 'The resource was not found.' : `The name matches several resources: ${joinAnd(live.map(({address}) => address))}.`), choice.objects[0]));
		}

		const wrong = unfit(found, choice.finalizer);
		return wrong === null ? planFor(repair, found, choice.finalizer) : unplanned(wrong);
	},
};

/** Lists the finalizers on the release's terminating resources, except those that the control plane removes itself. */
const held = (facts: Facts): ReadonlyArray<{readonly address: string; readonly open: string; readonly leaving: string}> => leavingOwned(facts).flatMap(({address, leaving}) => leaving.finalizers.filter(name => name.includes('/') && !name.startsWith('kubernetes.io/') && !name.includes('.kubernetes.io/')).map(open => ({address, open, leaving: leaving.since})));

export const finalizerOffers = (facts: Facts): readonly RepairOffer[] => held(facts).map(({address, open, leaving}) => offerOf(facts, {
		fix: 'finalizer',
		title: `Remove ${open} from ${address}`,
		risk: 'high',
		evidence: [`${address} has been terminating since ${leaving}, waiting for ${open}`],
		effect: `The resource is deleted. ${open} is responsible for ${guardOf(open)}. Do this only if its controller cannot be restored.`,
		needs: null,
		more: [`--object=${address}`, `--finalizer=${open}`],
	}));
