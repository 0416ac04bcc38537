import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import {mapListField, getChildList, getChildMapping, renameKey, withKey} from './parts.ts';
import {noteLosslessChange, type ResourceConverter, type ConversionNote} from './types.ts';

const isLegacyIngressBackend = (backend: Mapping): boolean => Object.hasOwn(backend, 'serviceName') || Object.hasOwn(backend, 'servicePort');

const convertIngressBackend = (backend: Mapping): Mapping => {
	if (!isLegacyIngressBackend(backend)) {
		return backend;
	}

	const {serviceName = null, servicePort = null, ...rest} = backend;
	return {...rest, service: {name: serviceName, ...servicePort !== null && {port: typeof servicePort === 'number' ? {number: servicePort} : {name: servicePort}}}};
};

const convertIngressPath = (path: Mapping): Mapping => {
	const {backend} = path;
	const converted = isMapping(backend) ? withKey(path, 'backend', convertIngressBackend(backend)) : path;
	return Object.hasOwn(converted, 'pathType') ? converted : {...converted, pathType: 'ImplementationSpecific'};
};

const listIngressChanges = (spec: Mapping): readonly ConversionNote[] => {
	const paths = getChildList(spec, 'rules').flatMap(rule => isMapping(rule) ? getChildList(getChildMapping(rule, 'http'), 'paths') : []).filter(path => isMapping(path));
	return [
		...Object.hasOwn(spec, 'backend') ? [noteLosslessChange('spec.backend', 'is renamed to spec.defaultBackend')] : [],
		...paths.some(path => isLegacyIngressBackend(getChildMapping(path, 'backend'))) || isLegacyIngressBackend(getChildMapping(spec, 'backend')) ? [noteLosslessChange('backend.serviceName, backend.servicePort', 'become backend.service.name and backend.service.port')] : [],
		...paths.some(path => !Object.hasOwn(path, 'pathType')) ? [noteLosslessChange('spec.rules[].http.paths[].pathType', 'is now required; the old default was ImplementationSpecific')] : [],
	];
};

/** `networking.k8s.io/v1` renames the backend fields and requires `pathType` (Kubernetes deprecation guide, 1.22). */
export const convertIngress: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const changes = listIngressChanges(spec);
	if (changes.length === 0) {
		return {value, flags: changes};
	}

	const {backend} = spec;
	const specWithDefaultBackend = isMapping(backend) ? renameKey(withKey(spec, 'backend', convertIngressBackend(backend)), 'backend', 'defaultBackend') : spec;
	const convertedSpec = mapListField(specWithDefaultBackend, 'rules', rule => isMapping(rule['http']) ? withKey(rule, 'http', mapListField(getChildMapping(rule, 'http'), 'paths', path => convertIngressPath(path))) : rule);
	return {value: withKey(value, 'spec', convertedSpec), flags: changes};
};
