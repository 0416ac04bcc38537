import {parseQuantity} from '../../../quantity/quantity.ts';
import {isList, isMapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import {getFieldSchema} from './place-of.ts';
import type {FieldSchema, ValueSchema} from './types.ts';

const scalarZeroValues: ReadonlySet<JsonValue> = new Set(['', 0, false]);

const isGoZeroValue = (shape: ValueSchema, value: JsonValue): boolean => {
	switch (shape.form) {
		case 'scalar': {
			return scalarZeroValues.has(value);
		}

		case 'quantity': {
			return parseQuantity(value) === 0n;
		}

		case 'intOrString': {
			return value === 0 || value === '';
		}

		case 'bytes': {
			return value === '';
		}

		case 'list': {
			return isList(value) && value.length === 0;
		}

		case 'map': {
			return isMapping(value) && Object.keys(value).length === 0;
		}

		case 'struct': {
			return isMapping(value) && Object.entries(value).every(([name, inner]) => isEquivalentToOmitted(getFieldSchema(shape.type, name), inner));
		}
	}
};

/**
 * Whether the API server treats a value like an omitted field. This is true for null and, in non-pointer fields, for Go
 * zero values: `""`, `0`, `false`, `[]`, `{}` and structs that contain only those.
 *
 * Pointer fields keep the distinction: an empty selector matches everything, while an omitted one matches nothing.
 */
export const isEquivalentToOmitted = (shape: FieldSchema, value: JsonValue): boolean => value === null || (!shape.pointer && isGoZeroValue(shape.value, value));
