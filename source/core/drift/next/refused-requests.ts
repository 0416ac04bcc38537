import {parseQuantity} from '../../quantity/quantity.ts';
import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField, type FieldLookup} from '../fields/steps.ts';
import {formatFieldPath, type FieldPath} from '../path.ts';
import {listNamedItemPaths, getPodSpecPath} from './pod-spec.ts';

const listResourceNames = (document: JsonValue, path: FieldPath): readonly string[] => {
	const value = lookupField(document, path)?.value ?? null;
	return isMapping(value) ? Object.keys(value) : [];
};

/**
 * Returns an error message if a container's request would exceed its limit after the apply. This happens when the
 * manifest sets one of them and the other was set manually.
 *
 * Verified on Helm 3.22.0 and 4.3.1: `must be less than or equal to memory limit of 64Mi`.
 */
export const validateResourceRequests = (desired: JsonValue, live: JsonValue, valueAfterApply: (path: FieldPath) => FieldLookup): string | null => {
	const podSpec = getPodSpecPath(desired);
	for (const container of podSpec === null ? [] : ['containers', 'initContainers'].flatMap(list => listNamedItemPaths(desired, [...podSpec, list]))) {
		const limits = [...container, 'resources', 'limits'];
		for (const name of new Set([...listResourceNames(desired, limits), ...listResourceNames(live, limits)])) {
			const [request, limit] = [[...container, 'resources', 'requests', name], [...limits, name]].map(path => parseQuantity(valueAfterApply(path)?.value ?? null));
			if (typeof request === 'bigint' && typeof limit === 'bigint' && request > limit) {
				return `${formatFieldPath(container)} would request more ${name} than its limit, which the API server rejects.`;
			}
		}
	}

	return null;
};
