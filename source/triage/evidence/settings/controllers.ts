/** The controllers that act on a release. One can be ready and still not do its work, and their logs are not read. */
import {isCustomResource} from '../../../health/owned-pods.ts';
import {getLabels, getName, isPodReady, textAt} from '../../../kubernetes/fields.ts';
import {uniqueBy} from '../../../shared/compact.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatResource, toReference} from '../../causes/cause.ts';
import {listReleaseResources} from '../../resources/lookup.ts';
import type {Facts, ResourceReference, Setting} from '../../types.ts';
import {getPodOwner} from '../calls.ts';
import {listNeighborPods} from '../outside.ts';

const toSetting = (resource: ResourceReference, summary: string): Setting => ({
	topic: 'controller',
	resource: toReference(resource),
	summary,
	isMismatch: false,
});

/** A controller needs a ServiceAccount of its own. Most charts create one anyway, so their pods must also have its name. */
function mayBeController(pod: ApiObject): boolean {
	const hasAccount = (textAt(pod, 'spec.serviceAccountName') ?? 'default') !== 'default';
	const isFromChart = 'app.kubernetes.io/instance' in getLabels(pod);
	return hasAccount && (!isFromChart || /controller|operator|manager/u.test(getName(pod)));
}

export function describeControllers(facts: Facts): readonly Setting[] {
	const neighbors = listNeighborPods(facts)
		.filter(pod => mayBeController(pod) && isPodReady(pod))
		.map(pod => getPodOwner(pod));
	const reconciled = listReleaseResources(facts).filter(
		resource => isCustomResource(resource) || /^(?:Ingress|Gateway|\w+Route)$/u.test(resource.kind),
	);
	return [
		...uniqueBy(reconciled, ({kind}) => kind).map(item =>
			toSetting(item, `The controller of ${formatResource(item)} was not checked`),
		),
		...uniqueBy(neighbors, formatResource).map(item =>
			toSetting(item, `${formatResource(item)} may be a controller; its log was not read`),
		),
	];
}
