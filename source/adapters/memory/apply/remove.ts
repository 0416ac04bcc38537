import {lookupSegment, lookupField} from '../../../core/drift/fields/steps.ts';
import type {FieldPath} from '../../../core/drift/path.ts';
import {isList, isMapping} from '../../../core/record/json-kinds.ts';
import type {JsonValue} from '../../../core/record/types.ts';

const isEmptyMapping = (value: JsonValue): boolean => isMapping(value) && Object.keys(value).length === 0;

/** Removes the field at a path. Mappings left empty are removed too, because the API server omits them. */
export const removeFieldAtPath = (value: JsonValue, path: FieldPath): JsonValue => {
	const [step, ...rest] = path;
	const found = step === undefined ? null : lookupSegment(value, step);
	if (step === undefined || found === null) {
		return value;
	}

	const child = rest.length === 0 ? null : removeFieldAtPath(found.value, rest);
	const shouldRemove = rest.length === 0 || (isEmptyMapping(child) && !isEmptyMapping(found.value));
	if (isList(value)) {
		const index = value.indexOf(found.value);
		return shouldRemove ? value.toSpliced(index, 1) : value.with(index, child);
	}

	if (!isMapping(value) || typeof step !== 'string') {
		return value;
	}

	const {[step]: _, ...others} = value;
	return shouldRemove ? others : {...value, [step]: child};
};

/**
 * Returns the shortest prefix of a path that is missing from the document, or null if the whole path exists. A null
 * value counts as present.
 */
export const findMissingPathPrefix = (document: JsonValue, path: FieldPath): FieldPath | null => {
	const length = path.findIndex((_, index) => lookupField(document, path.slice(0, index + 1)) === null);
	return length === -1 ? null : path.slice(0, length + 1);
};
