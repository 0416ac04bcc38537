import {isMapping} from '../../record/json-kinds.ts';
import {mappingAt, withKey} from './parts.ts';
import {lost, moved, type Convert, type FieldFlag} from './types.ts';

/**
 * `apps/v1` requires a selector and removes `rollbackTo` and `templateGeneration` (Kubernetes deprecation guide, 1.16).
 * The default update strategy and history limit changed too. They are left unset because the live resource already has
 * its values.
 */
export const workload: Convert = value => {
	const spec = mappingAt(value, 'spec');
	const {labels} = mappingAt(mappingAt(spec, 'template'), 'metadata');
	const flags: FieldFlag[] = [];
	let next = spec;
	if (!isMapping(spec['selector'])) {
		flags.push(isMapping(labels) ? moved('spec.selector', 'is now required; it used to default to the pod template labels') : lost('spec.selector', 'is now required, and the pod template has no labels to derive it from'));
		next = isMapping(labels) ? {selector: {matchLabels: labels}, ...next} : next;
	}

	if (Object.hasOwn(next, 'templateGeneration')) {
		flags.push(moved('spec.templateGeneration', 'was removed; it was only a counter'));
		next = withKey(next, 'templateGeneration', undefined);
	}

	return {
		value: flags.some(({lossless}) => lossless) ? withKey(value, 'spec', next) : value,
		flags: [...flags, ...Object.hasOwn(next, 'rollbackTo') ? [lost('spec.rollbackTo', 'was removed without a replacement')] : []],
	};
};
