import {getImmutableFields, type ImmutableFields} from '../../object/fixed-fields.ts';
import {isMapping} from '../../record/json-kinds.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField, type FieldLookup} from '../fields/steps.ts';
import {formatFieldPath, type FieldPath} from '../path.ts';

type KeyPath = readonly string[];

const startsWithKeyPath = (path: FieldPath, ancestor: FieldPath): boolean => ancestor.length <= path.length && ancestor.every((step, index) => path[index] === step);

const splitKeyPath = (text: string): KeyPath => text.split('.');

const getDocumentImmutableFields = (desired: JsonValue): ImmutableFields => {
	const kind = isMapping(desired) ? desired['kind'] : null;
	return getImmutableFields(typeof kind === 'string' ? kind : '');
};

const formatImmutableError = (path: FieldPath): string => `${formatFieldPath(path)} is immutable and the live value differs. Delete and recreate the resource to change it.`;

/**
 * Returns an error message if the apply would change any immutable field, which fails the whole resource. Such a field
 * can drift only if the resource was deleted and recreated.
 */
export const validateImmutableFields = (desired: JsonValue, live: JsonValue): string | null => {
	const found = getDocumentImmutableFields(desired).plain.map(text => splitKeyPath(text)).find(path => {
		const [desiredField, liveField] = [lookupField(desired, path), lookupField(live, path)];
		return (desiredField?.value ?? null) !== null && liveField !== null && !isJsonEqual(desiredField!.value, liveField.value);
	});
	return found === undefined ? null : formatImmutableError(found);
};

const isImmutableData = (live: JsonValue, path: FieldPath): boolean => isMapping(live)
	&& live['immutable'] === true
	&& typeof path[0] === 'string'
	&& ['data', 'binaryData', 'stringData', 'immutable'].includes(path[0]);

/**
 * Returns an error message if reverting one difference to `after` would change an immutable field. Also covers fields
 * that contain API defaults, and the data of immutable ConfigMaps and Secrets.
 */
export const validateImmutableChange = (desired: JsonValue, live: JsonValue, path: FieldPath, after: FieldLookup): string | null => {
	const {plain, deep} = getDocumentImmutableFields(desired);
	const ancestor = [...plain, ...deep].map(text => splitKeyPath(text)).find(immutablePath => startsWithKeyPath(path, immutablePath));
	if (ancestor !== undefined && (after !== null || deep.includes(ancestor.join('.')))) {
		return formatImmutableError(ancestor);
	}

	return isImmutableData(live, path) ? 'The live resource has immutable: true. Delete and recreate it to change its data.' : null;
};
