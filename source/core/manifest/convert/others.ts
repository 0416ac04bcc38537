import {isMapping} from '../../record/json-kinds.ts';
import {eachAt, itemsAt, mappingAt, renamed, withKey} from './parts.ts';
import {lost, moved, type Convert} from './types.ts';

/**
 * An empty selector matches no pods in `policy/v1beta1` but every pod in the namespace in `policy/v1` (Kubernetes
 * deprecation guide, 1.25).
 */
export const disruptionBudget: Convert = value => {
	const {selector} = mappingAt(value, 'spec');
	return {value, flags: isMapping(selector) && Object.keys(selector).length === 0 ? [lost('spec.selector', 'is empty: it matched no pods, but would now match every pod in the namespace')] : []};
};

/** `v1beta3` renames `assuredConcurrencyShares` (Kubernetes deprecation guide, 1.29). */
export const priorityLevel: Convert = value => {
	const spec = mappingAt(value, 'spec');
	const limited = mappingAt(spec, 'limited');
	return Object.hasOwn(limited, 'assuredConcurrencyShares')
		? {
			value: withKey(value, 'spec', withKey(spec, 'limited', renamed(limited, 'assuredConcurrencyShares', 'nominalConcurrencyShares'))),
			flags: [moved('spec.limited.assuredConcurrencyShares', 'is renamed to nominalConcurrencyShares')],
		}
		: {value, flags: []};
};

const reviewOfCrd = ['version', 'validation', 'subresources', 'additionalPrinterColumns', 'preserveUnknownFields'] as const;

/**
 * `apiextensions.k8s.io/v1` requires a schema per version and removes the top-level equivalents (Kubernetes deprecation
 * guide, 1.22).
 */
export const definition: Convert = value => {
	const spec = mappingAt(value, 'spec');
	const versions = itemsAt(spec, 'versions');
	const old = reviewOfCrd.filter(key => Object.hasOwn(spec, key) && !(key === 'preserveUnknownFields' && spec[key] === false));
	const bare = versions.length === 0 || versions.some(version => !isMapping(version) || !isMapping(version['schema']));
	return {
		value,
		flags: [
			...old.map(key => lost(`spec.${key}`, 'is now set per version')),
			...bare ? [lost('spec.versions[].schema', 'is required for each version')] : [],
			...Object.hasOwn(spec, 'scope') ? [] : [lost('spec.scope', 'is now required')],
		],
	};
};

/** `certificates.k8s.io/v1` requires `signerName` and `usages` (Kubernetes deprecation guide, 1.22). */
export const signingRequest: Convert = value => {
	const spec = mappingAt(value, 'spec');
	return {value, flags: ['signerName', 'usages'].filter(key => !Object.hasOwn(spec, key)).map(key => lost(`spec.${key}`, 'is now required'))};
};

/** `authorization.k8s.io/v1` renames `spec.group` to `spec.groups` (Kubernetes deprecation guide, 1.22). */
export const accessReview: Convert = value => {
	const spec = mappingAt(value, 'spec');
	return Object.hasOwn(spec, 'group')
		? {value: withKey(value, 'spec', renamed(spec, 'group', 'groups')), flags: [moved('spec.group', 'is renamed to spec.groups')]}
		: {value, flags: []};
};

const node = 'kubernetes.io/hostname';
const zone = 'topology.kubernetes.io/zone';

/** `discovery.k8s.io/v1` replaces `topology` with `nodeName` and `zone` (Kubernetes deprecation guide, 1.25). */
export const endpointSlice: Convert = value => {
	const topologies = itemsAt(value, 'endpoints').flatMap(endpoint => isMapping(endpoint) ? Object.keys(mappingAt(endpoint, 'topology')) : []);
	if (topologies.length === 0) {
		return {value, flags: []};
	}

	if (topologies.some(key => key !== node && key !== zone)) {
		return {value, flags: [lost('endpoints[].topology', 'was removed; only its node and zone keys have replacements')]};
	}

	return {
		value: eachAt(value, 'endpoints', endpoint => {
			const topology = mappingAt(endpoint, 'topology');
			const [nodeName, zoneName] = [topology[node], topology[zone]];
			return {...withKey(endpoint, 'topology', undefined), ...nodeName !== undefined && {nodeName}, ...zoneName !== undefined && {zone: zoneName}};
		}),
		flags: [moved('endpoints[].topology', 'is replaced by nodeName and zone')],
	};
};

/** `events.k8s.io/v1` has different required fields (Kubernetes deprecation guide, 1.25). */
export const event: Convert = value => ({value, flags: [lost('type, action, reason, reportingController, reportingInstance, eventTime', 'are now required, and series and other fields were renamed')]});
