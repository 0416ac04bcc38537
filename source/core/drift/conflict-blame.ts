import type {JsonValue} from '../record/types.ts';
import type {ManagedEntry} from './fields/types.ts';
import {writerWords} from './fields/writers.ts';
import type {FieldPath, Segment} from './path.ts';
import type {Blame} from './types.ts';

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

const scalar = (value: JsonValue): string => JSON.stringify(value);

const segmentText = (segment: Segment): string => {
	if (typeof segment === 'string') {
		return `.${segment}`;
	}

	if (typeof segment === 'number') {
		return `[${segment}]`;
	}

	return 'keys' in segment
		? `[${segment.keys.toSorted(([a], [b]) => a < b ? -1 : 1).map(([name, value]) => `${name}=${scalar(value)}`).join(',')}]`
		: `[=${scalar(segment.value)}]`;
};

/**
 * Formats a path as the API server does. The result can be compared but not parsed, because dots in keys are not
 * escaped (`.metadata.annotations.meta.helm.sh/release-name`).
 */
export const serverPath = (path: FieldPath): string => path.map(segment => segmentText(segment)).join('');

const isBelow = (path: string, around: string): boolean => path === around || (path.startsWith(around) && /^[.\[]/v.test(path.slice(around.length)));

/**
 * Finds a field's owner in the conflicts of an unforced apply, or returns null if no conflict involves the field.
 * Conflicts have no timestamp, so the time comes from `managedFields`.
 */
export const blameByConflicts = (conflicts: readonly ServerConflict[], managers: readonly ManagedEntry[], path: FieldPath): Blame | null => {
	const text = serverPath(path);
	const found = conflicts.find(conflict => conflict.manager !== '' && (isBelow(text, conflict.path) || isBelow(conflict.path, text)));
	if (found === undefined) {
		return null;
	}

	const {manager, subresource} = found;
	const operation = found.apiVersion === null ? 'Apply' : 'Update';
	const entry = managers.find(one => one.manager === manager && one.subresource === subresource && one.operation === operation);
	return {
		manager,
		operation,
		subresource,
		time: entry?.time ?? null,
		words: writerWords({manager, operation, subresource}),
	};
};
