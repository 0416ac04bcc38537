import {isSameQuantity, quantityOf, toThousandths} from '../../quantity/quantity.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Fold} from '../fold.ts';
import {placeOf} from './shapes/place-of.ts';

/** In custom resources, only requests and limits are assumed to be quantities. Other values may be plain strings. */
const isByConvention = (shape: readonly string[]): boolean => shape.at(-3) === 'resources' && (shape.at(-2) === 'requests' || shape.at(-2) === 'limits');

const roundsTo = (stored: JsonValue, live: JsonValue): boolean => {
	const amount = quantityOf(stored);
	return amount !== null && toThousandths(amount) === quantityOf(live);
};

const printed = (value: JsonValue): string => typeof value === 'string' ? value : JSON.stringify(value);

/**
 * Ignores equivalent quantities, which the API server canonicalizes (`0.1` to `100m`, `1024Mi` to `1Gi`). Applies only
 * to quantity fields: in a ConfigMap, `1000m` is just a string.
 */
export const quantity: Fold = {
	code: 'quantity',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const place = placeOf(group, kind, shape);
		const isQuantity = place === null ? isByConvention(shape) : place.shape.value.form === 'quantity';
		if (!isQuantity || change !== 'changed') {
			return null;
		}

		if (isSameQuantity(stored, live)) {
			return `${printed(stored)} and ${printed(live)} are the same quantity`;
		}

		return place?.part === 'entry' && roundsTo(stored, live) ? `the API server rounds ${printed(stored)} up to ${printed(live)} (precision is limited to 1m)` : null;
	},
};
