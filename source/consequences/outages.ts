/** Changes that Helm applies without error, but that take an application away from its users. */
import {getName, listAt, textAt} from '../kubernetes/fields.ts';
import {getIntegerField, getResourceStatus, getSpec} from '../kubernetes/object-fields.ts';
import {formatWorkload, getDesiredPods} from '../kubernetes/workloads.ts';
import {findRenames} from '../manifest/renames.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import type {ApiObject, JsonValue} from '../shared/json.ts';
import type {Deletion} from './deletions.ts';
import {describeEffect, getGroupKind} from './lookup.ts';
import {describeVersionChanges} from './major-versions.ts';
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

/** Maps each deleted workload to the new one that takes its place. */
function findReplacements(
	deleted: readonly ApiObject[],
	changes: readonly ResourceChange[],
): ReadonlyMap<ApiObject, ApiObject> {
	const toResource = (object: ApiObject) => ({
		object,
		document: {kind: textAt(object, 'kind'), name: getName(object), value: object as JsonValue},
	});
	const created = changes.flatMap(({before, after}) => (before === null && after !== null ? [after] : []));
	return new Map(
		findRenames(
			deleted.map(object => toResource(object)),
			created.map(object => toResource(object)),
		)
			.filter(({before, after}) => formatWorkload(before.object) !== formatWorkload(after.object))
			.map(({before, after}) => [before.object, after.object]),
	);
}

/** Those without a replacement share one message, so that an uninstall prints one warning. */
function describeServingWorkloads(
	deleted: readonly ApiObject[],
	changes: readonly ResourceChange[],
): readonly Consequence[] {
	const formatLabel = (item: ApiObject): string =>
		`${formatWorkload(item)} (${formatCount(countReadyPods(item), 'ready pod')})`;
	const serving = deleted.filter(object => countReadyPods(object) > 0);
	const replacements = findReplacements(serving, changes);
	const labels = serving.filter(object => !replacements.has(object)).map(object => formatLabel(object));
	const deletion = `${joinWithAnd(labels, 4)} ${labels.length === 1 ? 'is serving and is' : 'are serving and are'} deleted.`;
	return serving.map(object => {
		const replacement = replacements.get(object);
		const message =
			replacement === undefined
				? deletion
				: `${formatLabel(object)} is replaced by ${formatWorkload(replacement)}. Helm deletes it without waiting for the new pods.`;
		return describeEffect(object, 'serving-workload', 'outage', message);
	});
}

export function describeOutages(
	changes: readonly ResourceChange[],
	deletions: readonly Deletion[],
	lookup: RelatedLookup,
): readonly Consequence[] {
	const orphaning = new Set(changes.flatMap(({before, orphans}) => (orphans === true ? [before] : [])));
	const deleted = deletions.map(({object}) => object);
	return [
		...describeVersionChanges(changes, lookup),
		...changes.flatMap(({before, after}) =>
			before === null || after === null
				? []
				: [...describeScaleToZero(before, after), ...describeReleasedAddress(before, after)],
		),
		...describeServingWorkloads(
			deleted.filter(object => !orphaning.has(object)),
			changes,
		),
		...deleted.flatMap(object => describeReleasedAddress(object, null)),
	];
}
