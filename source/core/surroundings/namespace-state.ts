import {getConditions, hasStatus, getSpec, getResourceStatus, getStringList} from '../health/read.ts';
import {getNonEmptyStringField, isApiObject, getObjectField} from '../object/api-value.ts';
import {getPendingDeletion} from '../ownership/owner-of.ts';
import type {JsonValue} from '../record/types.ts';
import type {NamespaceState} from './types.ts';

/** A healthy namespace has no True conditions. Each one explains why its deletion has not finished. */
const getActiveConditions = (object: Readonly<Record<string, unknown>>): NamespaceState['conditions'] => getConditions(object)
	.filter(condition => hasStatus(condition, 'True'))
	.map(({type, message}) => ({type, message}));

export const parseNamespaceState = (value: JsonValue): NamespaceState | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const deletion = getPendingDeletion(value);
	return {
		name: getNonEmptyStringField(getObjectField(value, 'metadata'), 'name') ?? '',
		phase: getNonEmptyStringField(getResourceStatus(value), 'phase') ?? (deletion === null ? 'Active' : 'Terminating'),
		// Every namespace has the `kubernetes` finalizer, which the namespace controller removes after deleting its
		// content.
		deletion: deletion === null ? null : {...deletion, finalizers: [...deletion.finalizers, ...getStringList(getSpec(value), 'finalizers').filter(name => name !== 'kubernetes')]},
		conditions: getActiveConditions(value),
	};
};
