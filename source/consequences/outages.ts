/** Changes that Helm applies without error, but that take an application away from its users. */
import {getClaimsByVolume} from '../graph/claims.ts';
import {getAllContainers, getContainerStatuses, getPodTemplate, listAt, textAt} from '../kubernetes/fields.ts';
import {getIntegerField, getResourceStatus, getSpec} from '../kubernetes/object-fields.ts';
import {formatWorkload, getDesiredPods} from '../kubernetes/workloads.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import type {Deletion} from './deletions.ts';
import {describeEffect, getGroupKind, listOwnedPods} from './lookup.ts';
import type {Consequence, RelatedLookup, ResourceChange} from './types.ts';

export const countReadyPods = (workload: ApiObject): number =>
	getIntegerField(getResourceStatus(workload), workload['kind'] === 'DaemonSet' ? 'numberReady' : 'readyReplicas') ??
	0;

function describeScaleToZero(before: ApiObject, after: ApiObject): readonly Consequence[] {
	const count = getDesiredPods(before);
	const message = `${formatWorkload(before)} is scaled from ${formatCount(count, 'replica')} to zero, which leaves no pods.`;
	return count > 0 && getSpec(after)['replicas'] === 0
		? [describeEffect(before, 'scale-to-zero', 'outage', message)]
		: [];
}

/** A Gateway's addresses are those of the load balancer that its controller deletes with it. */
function describeReleasedAddress(before: ApiObject, after: ApiObject | null): readonly Consequence[] {
	const isLoadBalancer = (object: ApiObject | null): boolean =>
		object !== null &&
		(getGroupKind(object) === 'Gateway.gateway.networking.k8s.io' ||
			(getGroupKind(object) === 'Service' && textAt(object, 'spec.type') === 'LoadBalancer'));
	const addresses = [...listAt(before, 'status.loadBalancer.ingress'), ...listAt(before, 'status.addresses')].flatMap(
		entry => textAt(entry, 'ip') ?? textAt(entry, 'hostname') ?? textAt(entry, 'value') ?? [],
	);
	const requested = textAt(after, 'spec.loadBalancerIP');
	const keepsAddress =
		isLoadBalancer(after) && [null, textAt(before, 'spec.loadBalancerIP'), ...addresses].includes(requested);
	const message =
		`${formatWorkload(before)} releases load balancer address ${joinWithAnd(addresses)}. ` +
		'DNS records that point to it stop working, and a new load balancer may get another address.';
	return isLoadBalancer(before) && addresses.length > 0 && !keepsAddress
		? [describeEffect(before, 'address', 'outage', message)]
		: [];
}

/** Build numbers, dates and commit hashes are not versions. The registry may differ, as with a mirror. */
function parseImageVersion(image: string | null): {readonly name: string; readonly major: number} | null {
	const [, name, major] =
		/([^/:@]+):(?:v|pg)?(\d{1,2}(?=$|[-.@_])|\d{4}(?=[-.][^-]*$|\.))[^/]*$/u.exec(image ?? '') ?? [];
	return name === undefined ? null : {name, major: Number(major)};
}

/** An image that could not be pulled has written nothing. */
function hasNeverBeenPulled(workload: ApiObject, name: unknown, lookup: RelatedLookup): boolean {
	const findImage = (object: ApiObject): unknown =>
		getAllContainers(getPodTemplate(object)).find(container => container['name'] === name)?.['image'];
	const statuses = (listOwnedPods(lookup, workload) ?? [])
		.filter(pod => findImage(pod) === findImage(workload))
		.flatMap(pod => getContainerStatuses(pod).filter(status => status['name'] === name));
	return (
		statuses.length > 0 &&
		statuses.every(
			status =>
				/Image/u.test(textAt(status, 'state.waiting.reason') ?? '') &&
				getIntegerField(status, 'restartCount') === 0,
		)
	);
}

function describeDowngrades(before: ApiObject, after: ApiObject, lookup: RelatedLookup): readonly Consequence[] {
	const existing = new Set<string | undefined>(getClaimsByVolume(before).values());
	const claims = getClaimsByVolume(after);
	const current = getAllContainers(getPodTemplate(before));
	return getAllContainers(getPodTemplate(after)).flatMap(container => {
		const old = current.find(({name}) => name === container['name']);
		const [from, to] = [old, container].map(item => parseImageVersion(textAt(item, 'image')));
		const isDowngrade =
			from &&
			to?.name === from.name &&
			to.major < from.major &&
			listAt(container, 'volumeMounts').some(
				({name, readOnly}) => existing.has(claims.get(name)) && readOnly !== true,
			) &&
			!hasNeverBeenPulled(before, container['name'], lookup);
		if (!isDowngrade) {
			return [];
		}

		const message =
			`${formatWorkload(before)} starts an older major version of ${to.name} (${from.major} → ${to.major}) on an ` +
			`existing PersistentVolumeClaim. It may not read the data if version ${from.major} has written there.`;
		return [describeEffect(before, 'downgrade', 'outage', message)];
	});
}

/** Shares one message, so that an uninstall prints one warning. */
function describeServingWorkloads(deleted: readonly ApiObject[]): readonly Consequence[] {
	const serving = deleted.filter(object => countReadyPods(object) > 0);
	const labels = serving.map(item => `${formatWorkload(item)} (${formatCount(countReadyPods(item), 'ready pod')})`);
	const message = `${joinWithAnd(labels, 4)} ${serving.length === 1 ? 'is serving and is' : 'are serving and are'} deleted.`;
	return serving.map(object => describeEffect(object, 'serving-workload', 'outage', message));
}

export function describeOutages(
	changes: readonly ResourceChange[],
	deletions: readonly Deletion[],
	lookup: RelatedLookup,
): readonly Consequence[] {
	const orphaning = new Set(changes.flatMap(({before, orphans}) => (orphans === true ? [before] : [])));
	const deleted = deletions.map(({object}) => object);
	return [
		...changes.flatMap(({before, after}) =>
			before === null || after === null
				? []
				: [
						...describeScaleToZero(before, after),
						...describeDowngrades(before, after, lookup),
						...describeReleasedAddress(before, after),
					],
		),
		...describeServingWorkloads(deleted.filter(object => !orphaning.has(object))),
		...deleted.flatMap(object => describeReleasedAddress(object, null)),
	];
}
