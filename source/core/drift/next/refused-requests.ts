import {quantityOf} from '../../quantity/quantity.ts';
import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {valueAt, type Found} from '../fields/steps.ts';
import {printPath, type FieldPath} from '../path.ts';
import {namedItems, podSpecOf} from './pod-spec.ts';

const namesIn = (document: JsonValue, path: FieldPath): readonly string[] => {
	const value = valueAt(document, path)?.value ?? null;
	return isMapping(value) ? Object.keys(value) : [];
};

/**
 * Returns an error message if a container's request would exceed its limit after the apply. This happens when the
 * manifest sets one of them and the other was set manually.
 *
 * Verified on Helm 3.22.0 and 4.3.1: `must be less than or equal to memory limit of 64Mi`.
 */
export const requestRefusal = (wanted: JsonValue, live: JsonValue, after: (path: FieldPath) => Found): string | null => {
	const podSpec = podSpecOf(wanted);
	for (const container of podSpec === null ? [] : ['containers', 'initContainers'].flatMap(list => namedItems(wanted, [...podSpec, list]))) {
		const limits = [...container, 'resources', 'limits'];
		for (const name of new Set([...namesIn(wanted, limits), ...namesIn(live, limits)])) {
			const [request, limit] = [[...container, 'resources', 'requests', name], [...limits, name]].map(path => quantityOf(after(path)?.value ?? null));
			if (typeof request === 'bigint' && typeof limit === 'bigint' && request > limit) {
				return `${printPath(container)} would request more ${name} than its limit, which the API server rejects.`;
			}
		}
	}

	return null;
};
