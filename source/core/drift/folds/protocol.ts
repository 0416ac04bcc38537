import type {Fold} from '../fold.ts';
import {isLeftOut} from './shapes/is-empty.ts';
import {placeOf} from './shapes/place-of.ts';

const types: ReadonlySet<string> = new Set(['ContainerPort', 'ServicePort', 'EndpointPort', 'EndpointPort@discovery', 'NetworkPolicyPort']);

/** The port protocol defaults to TCP in containers, Services, endpoints and NetworkPolicies. */
export const protocol: Fold = {
	code: 'protocol',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const place = live === 'TCP' ? placeOf(group, kind, shape) : null;
		return place?.part === 'field' && place.field === 'protocol' && types.has(place.type) && (change === 'extra' || isLeftOut(place.shape, stored))
			? 'the port protocol defaults to TCP'
			: null;
	},
};
