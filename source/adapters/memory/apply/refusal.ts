import {lookupField} from '../../../core/drift/fields/steps.ts';
import {walkLeafFields} from '../../../core/drift/leaves.ts';
import {encodeStringData} from '../../../core/drift/next/as-served.ts';
import {validateImmutableChange} from '../../../core/drift/next/refused-immutable.ts';
import {validateResourceRequests} from '../../../core/drift/next/refused-requests.ts';
import {validateKindConstraints} from '../../../core/drift/next/refused-rules.ts';
import {validateExclusiveFields} from '../../../core/drift/next/refused-unions.ts';
import {isInHelmScheme} from '../../../core/drift/next/typed.ts';
import {formatFieldPath, type FieldPath} from '../../../core/drift/path.ts';
import {getApiGroup, type ObjectName} from '../../../core/manifest/address.ts';
import {isJsonEqual} from '../../../core/record/same-value.ts';
import type {JsonValue} from '../../../core/record/types.ts';
import {getMergeSchema} from './ground.ts';

const hasFieldChanged = (before: JsonValue, after: JsonValue, path: FieldPath): boolean => {
	const [oldField, newField] = [lookupField(before, path), lookupField(after, path)];
	return oldField === null || newField === null ? oldField !== newField : !isJsonEqual(oldField.value, newField.value);
};

/** Returns the outermost immutable field that contains the change, or null if the change is allowed. */
const findImmutableAncestor = (target: JsonValue, live: JsonValue, after: JsonValue, path: FieldPath): FieldPath | null => {
	const parts = path.map((_, index) => path.slice(0, index + 1));
	return parts.find(part => validateImmutableChange(target, live, part, lookupField(after, part)) !== null) ?? null;
};

/**
 * Returns the validation error that Kubernetes 1.37 would report for an update, or null if it is valid. Custom
 * resources and new resources are not validated.
 */
export const validateSimulatedUpdate = ({apiVersion, kind, name}: ObjectName, live: JsonValue, desired: JsonValue, after: JsonValue): string | null => {
	if (live === null || !isInHelmScheme(apiVersion, kind)) {
		return null;
	}

	const group = getApiGroup(apiVersion);
	const formatValidationError = (detail: string): string => `${group === '' ? kind : `${kind}.${group}`} "${name}" is invalid: ${detail}`;
	const target = encodeStringData(desired);
	const schema = getMergeSchema(target, []);
	const changes = [...walkLeafFields(after, schema), ...walkLeafFields(live, schema)].map(({path}) => path).filter(path => path[0] !== 'status' && hasFieldChanged(live, after, path));
	for (const change of changes) {
		const immutablePath = findImmutableAncestor(target, live, after, change);
		if (immutablePath !== null) {
			return formatValidationError(`${formatFieldPath(immutablePath)}: Invalid value: ${JSON.stringify(lookupField(after, immutablePath)?.value ?? null)}: field is immutable`);
		}
	}

	const getUpdatedValue = (path: FieldPath): ReturnType<typeof lookupField> => lookupField(after, path);
	const violation = validateExclusiveFields(target, live, getUpdatedValue) ?? validateResourceRequests(target, live, getUpdatedValue) ?? validateKindConstraints(target, live, getUpdatedValue);
	return violation === null ? null : formatValidationError(violation);
};
