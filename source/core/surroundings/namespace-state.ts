import {conditionsOf, hasStatus, specOf, statusOf, textListAt} from '../health/read.ts';
import {filledTextAt, isApiObject, objectAt} from '../object/api-value.ts';
import {leavingOf} from '../ownership/owner-of.ts';
import type {JsonValue} from '../record/types.ts';
import type {NamespaceState} from './types.ts';

/** A healthy namespace has no True conditions. Each one explains why its deletion has not finished. */
const holds = (object: Readonly<Record<string, unknown>>): NamespaceState['conditions'] => conditionsOf(object)
	.filter(condition => hasStatus(condition, 'True'))
	.map(({type, message}) => ({type, message}));

export const namespaceState = (value: JsonValue): NamespaceState | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const leaving = leavingOf(value);
	return {
		name: filledTextAt(objectAt(value, 'metadata'), 'name') ?? '',
		phase: filledTextAt(statusOf(value), 'phase') ?? (leaving === null ? 'Active' : 'Terminating'),
		// Every namespace has the `kubernetes` finalizer, which the namespace controller removes after deleting its
		// content.
		leaving: leaving === null ? null : {...leaving, finalizers: [...leaving.finalizers, ...textListAt(specOf(value), 'finalizers').filter(name => name !== 'kubernetes')]},
		conditions: holds(value),
	};
};
