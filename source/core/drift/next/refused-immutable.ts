import {fixedFieldsOf, type FixedFields} from '../../object/fixed-fields.ts';
import {isMapping} from '../../record/json-kinds.ts';
import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {valueAt, type Found} from '../fields/steps.ts';
import {printPath, type FieldPath} from '../path.ts';

type KeyPath = readonly string[];

const isWithin = (path: FieldPath, around: FieldPath): boolean => around.length <= path.length && around.every((step, index) => path[index] === step);

const pathOf = (text: string): KeyPath => text.split('.');

const fixedOf = (wanted: JsonValue): FixedFields => {
	const kind = isMapping(wanted) ? wanted['kind'] : null;
	return fixedFieldsOf(typeof kind === 'string' ? kind : '');
};

const sealed = (path: FieldPath): string => `${printPath(path)} is immutable and the live value differs. Delete and recreate the resource to change it.`;

/**
 * Returns an error message if the apply would change any immutable field, which fails the whole resource. Such a field
 * can drift only if the resource was deleted and recreated.
 */
export const immutableRefusal = (wanted: JsonValue, live: JsonValue): string | null => {
	const found = fixedOf(wanted).plain.map(text => pathOf(text)).find(path => {
		const [want, have] = [valueAt(wanted, path), valueAt(live, path)];
		return (want?.value ?? null) !== null && have !== null && !sameValue(want!.value, have.value);
	});
	return found === undefined ? null : sealed(found);
};

const isSealedData = (live: JsonValue, path: FieldPath): boolean => isMapping(live)
	&& live['immutable'] === true
	&& typeof path[0] === 'string'
	&& ['data', 'binaryData', 'stringData', 'immutable'].includes(path[0]);

/**
 * Returns an error message if reverting one difference to `after` would change an immutable field. Also covers fields
 * that contain API defaults, and the data of immutable ConfigMaps and Secrets.
 */
export const sealedChange = (wanted: JsonValue, live: JsonValue, path: FieldPath, after: Found): string | null => {
	const {plain, deep} = fixedOf(wanted);
	const around = [...plain, ...deep].map(text => pathOf(text)).find(fixedPath => isWithin(path, fixedPath));
	if (around !== undefined && (after !== null || deep.includes(around.join('.')))) {
		return sealed(around);
	}

	return isSealedData(live, path) ? 'The live resource has immutable: true. Delete and recreate it to change its data.' : null;
};
