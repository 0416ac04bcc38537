import {isSameQuantity, parseQuantity, roundUpToMilli} from '../../quantity/quantity.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Normalizer} from '../fold.ts';
import {findSchemaNode} from './shapes/place-of.ts';

/** In custom resources, only requests and limits are assumed to be quantities. Other values may be plain strings. */
const isRequestOrLimitPath = (shape: readonly string[]): boolean => shape.at(-3) === 'resources' && (shape.at(-2) === 'requests' || shape.at(-2) === 'limits');

const roundsTo = (stored: JsonValue, live: JsonValue): boolean => {
	const amount = parseQuantity(stored);
	return amount !== null && roundUpToMilli(amount) === parseQuantity(live);
};

const formatQuantityValue = (value: JsonValue): string => typeof value === 'string' ? value : JSON.stringify(value);

/**
 * Ignores equivalent quantities, which the API server canonicalizes (`0.1` to `100m`, `1024Mi` to `1Gi`). Applies only
 * to quantity fields: in a ConfigMap, `1000m` is just a string.
 */
export const quantityNormalizer: Normalizer = {
	code: 'quantity',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const schemaNode = findSchemaNode(group, kind, shape);
		const isQuantity = schemaNode === null ? isRequestOrLimitPath(shape) : schemaNode.shape.value.form === 'quantity';
		if (!isQuantity || change !== 'changed') {
			return null;
		}

		if (isSameQuantity(stored, live)) {
			return `${formatQuantityValue(stored)} and ${formatQuantityValue(live)} are the same quantity`;
		}

		return schemaNode?.part === 'entry' && roundsTo(stored, live) ? `the API server rounds ${formatQuantityValue(stored)} up to ${formatQuantityValue(live)} (precision is limited to 1m)` : null;
	},
};
