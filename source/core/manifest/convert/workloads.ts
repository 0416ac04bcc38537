import {isMapping} from '../../record/json-kinds.ts';
import {getChildMapping, withKey} from './parts.ts';
import {noteManualChange, noteLosslessChange, type ResourceConverter, type ConversionNote} from './types.ts';

/**
 * `apps/v1` requires a selector and removes `rollbackTo` and `templateGeneration` (Kubernetes deprecation guide, 1.16).
 * The default update strategy and history limit changed too. They are left unset because the live resource already has
 * its values.
 */
export const convertWorkload: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const {labels} = getChildMapping(getChildMapping(spec, 'template'), 'metadata');
	const changes: ConversionNote[] = [];
	let convertedSpec = spec;
	if (!isMapping(spec['selector'])) {
		changes.push(isMapping(labels) ? noteLosslessChange('spec.selector', 'is now required; it used to default to the pod template labels') : noteManualChange('spec.selector', 'is now required, and the pod template has no labels to derive it from'));
		convertedSpec = isMapping(labels) ? {selector: {matchLabels: labels}, ...convertedSpec} : convertedSpec;
	}

	if (Object.hasOwn(convertedSpec, 'templateGeneration')) {
		changes.push(noteLosslessChange('spec.templateGeneration', 'was removed; it was only a counter'));
		convertedSpec = withKey(convertedSpec, 'templateGeneration', undefined);
	}

	return {
		value: changes.some(({lossless}) => lossless) ? withKey(value, 'spec', convertedSpec) : value,
		flags: [...changes, ...Object.hasOwn(convertedSpec, 'rollbackTo') ? [noteManualChange('spec.rollbackTo', 'was removed without a replacement')] : []],
	};
};
