import type {JsonValue} from '../../record/types.ts';
import type {Normalizer} from '../fold.ts';
import {findSchemaNode} from './shapes/place-of.ts';

const toNumericString = (value: JsonValue): string | null => typeof value === 'number' || (typeof value === 'string' && /^(?:0|[1-9]\d*)$/v.test(value)) ? String(value) : null;

/**
 * Treats `80` and `"80"` as equal in IntOrString fields such as `targetPort` and `maxSurge`. This is unambiguous,
 * because a number is not a valid port name.
 */
export const intOrStringNormalizer: Normalizer = {
	code: 'int-or-string',
	kind: 'meaning',
	reason({change, stored, live}, {group, kind, shape}) {
		const schemaNode = findSchemaNode(group, kind, shape);
		const number = toNumericString(stored);
		return schemaNode?.shape.value.form === 'intOrString' && change === 'changed' && number !== null && number === toNumericString(live)
			? `this field treats ${number} the same with or without quotes`
			: null;
	},
};
