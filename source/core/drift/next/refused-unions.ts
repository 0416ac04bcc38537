import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField, type FieldLookup} from '../fields/steps.ts';
import {formatFieldPath, type FieldPath} from '../path.ts';
import {listNamedItemPaths, getPodSpecPath} from './pod-spec.ts';

/** Mutually exclusive fields and the path of their parent. */
type ExclusiveFieldGroup = {readonly around: FieldPath; readonly members: readonly string[]};

const handlerFields = ['exec', 'grpc', 'httpGet', 'sleep', 'tcpSocket'];
const envSourceFields = ['configMapKeyRef', 'fieldRef', 'fileKeyRef', 'resourceFieldRef', 'secretKeyRef'];

const listKeysAtPath = (document: JsonValue, path: FieldPath): readonly string[] => {
	const value = lookupField(document, path)?.value ?? null;
	return isMapping(value) ? Object.keys(value) : [];
};

const listPodExclusiveGroups = (desired: JsonValue, live: JsonValue, podSpec: FieldPath): readonly ExclusiveFieldGroup[] => {
	const containers = ['containers', 'initContainers'].flatMap(list => listNamedItemPaths(desired, [...podSpec, list]));
	return [
		...containers.flatMap(container => [
			...['livenessProbe', 'readinessProbe', 'startupProbe'].map(probe => ({around: [...container, probe], members: handlerFields})),
			...['postStart', 'preStop'].map(hook => ({around: [...container, 'lifecycle', hook], members: handlerFields})),
			...listNamedItemPaths(desired, [...container, 'env']).flatMap(variable => [
				{around: variable, members: ['value', 'valueFrom']},
				{around: [...variable, 'valueFrom'], members: envSourceFields},
			]),
		]),
		...listNamedItemPaths(desired, [...podSpec, 'volumes']).map(volume => ({
			around: volume,
			members: [...new Set([...listKeysAtPath(desired, volume), ...listKeysAtPath(live, volume)])].filter(name => name !== 'name'),
		})),
	];
};

const listExclusiveGroups = (desired: JsonValue, live: JsonValue): readonly ExclusiveFieldGroup[] => {
	const podSpec = getPodSpecPath(desired);
	const kind = isMapping(desired) ? desired['kind'] : null;
	return [
		...podSpec === null ? [] : listPodExclusiveGroups(desired, live, podSpec),
		...kind === 'PodDisruptionBudget' ? [{around: ['spec'], members: ['maxUnavailable', 'minAvailable']}] : [],
		...kind === 'Ingress' ? [{around: ['spec', 'defaultBackend'], members: ['resource', 'service']}] : [],
	];
};

const isFieldSet = (found: FieldLookup): boolean => found !== null && found.value !== null && found.value !== '';

/**
 * Returns an error message if the apply would leave two mutually exclusive fields set. This happens when someone
 * replaced one with another, because Helm restores its field without removing the replacement.
 *
 * Verified on Helm 3.22.0 and 4.3.1 with client-side, server-side and forced apply:
 * - `minAvailable and maxUnavailable cannot be both set`
 * - `may not specify more than 1 handler type`
 * - ``may not be specified when `value` is not empty``
 * - `may not specify more than 1 volume type`
 */
export const validateExclusiveFields = (desired: JsonValue, live: JsonValue, valueAfterApply: (path: FieldPath) => FieldLookup): string | null => {
	for (const {around: parentPath, members} of listExclusiveGroups(desired, live)) {
		// The live resource is valid, so only a field that the apply adds can cause a violation.
		if (!members.some(member => isFieldSet(lookupField(desired, [...parentPath, member])) && lookupField(live, [...parentPath, member]) === null)) {
			continue;
		}

		const setMembers = members.filter(member => isFieldSet(valueAfterApply([...parentPath, member])));
		if (setMembers.length > 1) {
			return `Helm would set ${setMembers.find(member => lookupField(desired, [...parentPath, member]) !== null) ?? setMembers[0]} and keep the live ${setMembers.find(member => lookupField(desired, [...parentPath, member]) === null) ?? setMembers[1]} in ${formatFieldPath(parentPath)}, but they are mutually exclusive.`;
		}
	}

	return null;
};
