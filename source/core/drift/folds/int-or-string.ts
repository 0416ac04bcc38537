import type {JsonValue} from '../../record/types.ts';
import type {Fold} from '../fold.ts';
import {placeOf} from './shapes/place-of.ts';

const numberOf = (value: JsonValue): string | null => typeof value === 'number' || (typeof value === 'string' && /^(?:0|[1-9]\d*)$/v.test(value)) ? String(value) : null;

/**
 * Treats `80` and `"80"` as equal in IntOrString fields such as `targetPort` and `maxSurge`. This is unambiguous,
 * because a number is not a valid port name.
 */
export const intOrString: Fold = {
	code: 'int-or-string',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const place = placeOf(group, kind, shape);
		const number = numberOf(stored);
		return place?.shape.value.form === 'intOrString' && change === 'changed' && number !== null && number === numberOf(live)
			? `this field treats ${number} the same with or without quotes`
			: null;
	},
};
