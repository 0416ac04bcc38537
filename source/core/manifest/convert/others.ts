import {isMapping} from '../../record/json-kinds.ts';
import {mapListField, getChildList, getChildMapping, renameKey, withKey} from './parts.ts';
import {noteManualChange, noteLosslessChange, type ResourceConverter} from './types.ts';

/**
 * An empty selector matches no pods in `policy/v1beta1` but every pod in the namespace in `policy/v1` (Kubernetes
 * deprecation guide, 1.25).
 */
export const convertDisruptionBudget: ResourceConverter = value => {
	const {selector} = getChildMapping(value, 'spec');
	return {value, flags: isMapping(selector) && Object.keys(selector).length === 0 ? [noteManualChange('spec.selector', 'is empty: it matched no pods, but would now match every pod in the namespace')] : []};
};

/** `v1beta3` renames `assuredConcurrencyShares` (Kubernetes deprecation guide, 1.29). */
export const convertPriorityLevel: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const limited = getChildMapping(spec, 'limited');
	return Object.hasOwn(limited, 'assuredConcurrencyShares')
		? {
			value: withKey(value, 'spec', withKey(spec, 'limited', renameKey(limited, 'assuredConcurrencyShares', 'nominalConcurrencyShares'))),
			flags: [noteLosslessChange('spec.limited.assuredConcurrencyShares', 'is renamed to nominalConcurrencyShares')],
		}
		: {value, flags: []};
};

const legacyCrdFields = ['version', 'validation', 'subresources', 'additionalPrinterColumns', 'preserveUnknownFields'] as const;

/**
 * `apiextensions.k8s.io/v1` requires a schema per version and removes the top-level equivalents (Kubernetes deprecation
 * guide, 1.22).
 */
export const convertCrd: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const versions = getChildList(spec, 'versions');
	const legacyFields = legacyCrdFields.filter(key => Object.hasOwn(spec, key) && !(key === 'preserveUnknownFields' && spec[key] === false));
	const isSchemaMissing = versions.length === 0 || versions.some(version => !isMapping(version) || !isMapping(version['schema']));
	return {
		value,
		flags: [
			...legacyFields.map(key => noteManualChange(`spec.${key}`, 'is now set per version')),
			...isSchemaMissing ? [noteManualChange('spec.versions[].schema', 'is required for each version')] : [],
			...Object.hasOwn(spec, 'scope') ? [] : [noteManualChange('spec.scope', 'is now required')],
		],
	};
};

/** `certificates.k8s.io/v1` requires `signerName` and `usages` (Kubernetes deprecation guide, 1.22). */
export const convertSigningRequest: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	return {value, flags: ['signerName', 'usages'].filter(key => !Object.hasOwn(spec, key)).map(key => noteManualChange(`spec.${key}`, 'is now required'))};
};

/** `authorization.k8s.io/v1` renames `spec.group` to `spec.groups` (Kubernetes deprecation guide, 1.22). */
export const convertAccessReview: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	return Object.hasOwn(spec, 'group')
		? {value: withKey(value, 'spec', renameKey(spec, 'group', 'groups')), flags: [noteLosslessChange('spec.group', 'is renamed to spec.groups')]}
		: {value, flags: []};
};

const hostnameLabel = 'kubernetes.io/hostname';
const zoneLabel = 'topology.kubernetes.io/zone';

/** `discovery.k8s.io/v1` replaces `topology` with `nodeName` and `zone` (Kubernetes deprecation guide, 1.25). */
export const convertEndpointSlice: ResourceConverter = value => {
	const topologies = getChildList(value, 'endpoints').flatMap(endpoint => isMapping(endpoint) ? Object.keys(getChildMapping(endpoint, 'topology')) : []);
	if (topologies.length === 0) {
		return {value, flags: []};
	}

	if (topologies.some(key => key !== hostnameLabel && key !== zoneLabel)) {
		return {value, flags: [noteManualChange('endpoints[].topology', 'was removed; only its node and zone keys have replacements')]};
	}

	return {
		value: mapListField(value, 'endpoints', endpoint => {
			const topology = getChildMapping(endpoint, 'topology');
			const [nodeName, zoneName] = [topology[hostnameLabel], topology[zoneLabel]];
			return {...withKey(endpoint, 'topology', undefined), ...nodeName !== undefined && {nodeName}, ...zoneName !== undefined && {zone: zoneName}};
		}),
		flags: [noteLosslessChange('endpoints[].topology', 'is replaced by nodeName and zone')],
	};
};

/** `events.k8s.io/v1` has different required fields (Kubernetes deprecation guide, 1.25). */
export const convertEvent: ResourceConverter = value => ({value, flags: [noteManualChange('type, action, reason, reportingController, reportingInstance, eventTime', 'are now required, and series and other fields were renamed')]});
