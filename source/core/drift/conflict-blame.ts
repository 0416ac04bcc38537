import type {JsonValue} from '../record/types.ts';
import type {ManagedFieldsEntry} from './fields/types.ts';
import {describeFieldManager} from './fields/writers.ts';
import type {FieldPath, FieldPathSegment} from './path.ts';
import type {FieldOwner} from './types.ts';

/** A server-side apply conflict, as reported by the API server. */
export type ServerConflict = {
	/** Empty if the server's message could not be parsed. */
	readonly manager: string;
	readonly subresource: string | null;
	/** Null for an `Apply` manager, because the server reports the version only for `Update` managers. */
	readonly apiVersion: string | null;
	/** As the server prints it: `.spec.template.spec.containers[name="api"].image`. */
	readonly path: string;
};

const formatServerScalar = (value: JsonValue): string => JSON.stringify(value);

const formatServerSegment = (segment: FieldPathSegment): string => {
	if (typeof segment === 'string') {
		return `.${segment}`;
	}

	if (typeof segment === 'number') {
		return `[${segment}]`;
	}

	return 'keys' in segment
		? `[${segment.keys.toSorted(([a], [b]) => a < b ? -1 : 1).map(([name, value]) => `${name}=${formatServerScalar(value)}`).join(',')}]`
		: `[=${formatServerScalar(segment.value)}]`;
};

/**
 * Formats a path as the API server does. The result can be compared but not parsed, because dots in keys are not
 * escaped (`.metadata.annotations.meta.helm.sh/release-name`).
 */
export const formatServerPath = (path: FieldPath): string => path.map(segment => formatServerSegment(segment)).join('');

const isWithinServerPath = (path: string, ancestor: string): boolean => path === ancestor || (path.startsWith(ancestor) && /^[.\[]/v.test(path.slice(ancestor.length)));

/**
 * Finds a field's owner in the conflicts of an unforced apply, or returns null if no conflict involves the field.
 * Conflicts have no timestamp, so the time comes from `managedFields`.
 */
export const findOwnerInConflicts = (conflicts: readonly ServerConflict[], managers: readonly ManagedFieldsEntry[], path: FieldPath): FieldOwner | null => {
	const text = formatServerPath(path);
	const found = conflicts.find(conflict => conflict.manager !== '' && (isWithinServerPath(text, conflict.path) || isWithinServerPath(conflict.path, text)));
	if (found === undefined) {
		return null;
	}

	const {manager, subresource} = found;
	const operation = found.apiVersion === null ? 'Apply' : 'Update';
	const entry = managers.find(candidate => candidate.manager === manager && candidate.subresource === subresource && candidate.operation === operation);
	return {
		manager,
		operation,
		subresource,
		time: entry?.time ?? null,
		label: describeFieldManager({manager, operation, subresource}),
	};
};
