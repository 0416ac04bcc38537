import type {Normalizer} from '../fold.ts';
import {isEquivalentToOmitted} from './shapes/is-empty.ts';
import {findSchemaNode} from './shapes/place-of.ts';

const portGoTypes: ReadonlySet<string> = new Set(['ContainerPort', 'ServicePort', 'EndpointPort', 'EndpointPort@discovery', 'NetworkPolicyPort']);

/** The port protocol defaults to TCP in containers, Services, endpoints and NetworkPolicies. */
export const protocolNormalizer: Normalizer = {
	code: 'protocol',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const schemaNode = live === 'TCP' ? findSchemaNode(group, kind, shape) : null;
		return schemaNode?.part === 'field' && schemaNode.field === 'protocol' && portGoTypes.has(schemaNode.type) && (change === 'extra' || isEquivalentToOmitted(schemaNode.shape, stored))
			? 'the port protocol defaults to TCP'
			: null;
	},
};
