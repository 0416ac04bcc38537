import type {JsonValue} from '../record/types.ts';

/**
 * One segment of a field path: a map key, a zero-based list index, a list item's merge keys or a set item's value.
 *
 * These correspond to `f:`, `i:`, `k:` and `v:` in `managedFields` (`fieldpath` in sigs.k8s.io/structured-merge-diff).
 */
export type FieldPathSegment =
	| string
	| number
	| {readonly keys: ReadonlyArray<readonly [name: string, value: JsonValue]>}
	| {readonly value: JsonValue};

/** The path from a resource's root to a field. Keys may contain dots. */
export type FieldPath = readonly FieldPathSegment[];

const unquotedKeyPattern = /^[$A-Z_a-z][\w$\-]*$/v;

const formatPathScalar = (value: JsonValue): string => typeof value === 'string' ? value : JSON.stringify(value);

const formatPathSegment = (segment: FieldPathSegment, isFirst: boolean): string => {
	if (typeof segment === 'string') {
		const key = unquotedKeyPattern.test(segment) ? segment : null;
		return key === null ? `[${JSON.stringify(segment)}]` : `${isFirst ? '' : '.'}${key}`;
	}

	if (typeof segment === 'number') {
		return `[${segment}]`;
	}

	return 'keys' in segment
		? `[${segment.keys.map(([name, value]) => `${name}=${formatPathScalar(value)}`).join(',')}]`
		: `[=${formatPathScalar(segment.value)}]`;
};

/**
 * Formats a path for display and JSON output, such as `spec.template.spec.containers[name=api].image` or
 * `ports[port=1935,protocol=UDP]`. Keys with special characters are quoted: `labels["app.kubernetes.io/version"]`.
 */
export const formatFieldPath = (path: FieldPath): string => path.map((segment, index) => formatPathSegment(segment, index === 0)).join('');

/** Whether `path` equals or starts with `prefix`. Segments are compared literally. */
export const isPathPrefix = (prefix: FieldPath, path: FieldPath): boolean => prefix.length <= path.length && prefix.every((segment, index) => JSON.stringify(segment) === JSON.stringify(path[index]));
