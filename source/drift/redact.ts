import type {ManifestDocument} from '../manifest/types.ts';
import {createRedactedLookup, type Redactor} from '../redact/types.ts';
import {lookupField, resolveFieldPath, type FieldPath, type FieldPathSegment} from '../shared/field-path.ts';
import {asList, getOwnField, isJsonEqual, isMapping, type JsonValue} from '../shared/json.ts';
import type {ObjectDrift} from './types.ts';

/**
 * Wraps a value in its parent. List items keep their merge keys, because an env value is redacted based on its name.
 */
const wrapInSegment = (inner: JsonValue, segment: FieldPathSegment): JsonValue => {
	if (typeof segment === 'string') {
		return {[segment]: inner};
	}

	const keys = typeof segment === 'object' && 'keys' in segment ? segment.keys : [];
	const item =
		isMapping(inner) || (inner === null && keys.length > 0) ? {...Object.fromEntries(keys), ...inner} : inner;
	return [item];
};

const unwrapSegment = (value: JsonValue, segment: FieldPathSegment): JsonValue => {
	if (typeof segment === 'string') {
		return getOwnField(value, segment);
	}

	return asList(value)[0] ?? null;
};

/**
 * Redacts a value that is not in the document, such as one added by Helm or rewritten by the API server, by placing it
 * at its path in an otherwise empty resource.
 */
const redactDetachedValue = (
	redactor: Pick<Redactor, 'json'>,
	{apiVersion, kind}: ResourceTypeMeta,
	path: FieldPath,
	value: JsonValue,
): JsonValue => {
	let root: JsonValue = value;
	for (const segment of path.toReversed()) {
		root = wrapInSegment(root, segment);
	}

	let redacted = redactor.json({apiVersion, kind, ...(isMapping(root) && root)});
	for (const segment of path) {
		redacted = unwrapSegment(redacted, segment);
	}

	return redacted;
};

type ResourceTypeMeta = Pick<ObjectDrift, 'apiVersion' | 'kind'>;

type RedactableResource = ResourceTypeMeta & {
	readonly document: Pick<ManifestDocument, 'value'> | null;
	readonly live: JsonValue;
};

export type FieldRedactor = (path: FieldPath, value: JsonValue) => JsonValue;

export type DriftRedactors = {readonly stored: FieldRedactor; readonly live: FieldRedactor};

const createFieldRedactor = (
	redactor: Pick<Redactor, 'json' | 'fingerprint'>,
	object: ResourceTypeMeta,
	root: JsonValue,
): FieldRedactor => {
	const redactAtPath = createRedactedLookup(redactor, root, []);
	return (path, value) => {
		if (value === null) {
			return null;
		}

		const resolvedPath = resolveFieldPath(root, path);
		if (resolvedPath !== null && isJsonEqual(lookupField(root, path)!.value, value)) {
			return redactAtPath(resolvedPath, value);
		}

		// Without merge keys or sibling fields there is no way to tell whether the value is a secret, so hide it.
		return typeof value === 'string' && path.some(segment => typeof segment === 'number')
			? redactor.fingerprint(value)
			: redactDetachedValue(redactor, object, path, value);
	};
};

/**
 * Creates functions that redact stored and live field values in the context of the whole resource, so that Secret data
 * and env values become comparable fingerprints. Each side is redacted once, on first use.
 */
export const createDriftRedactors = (
	redactor: Pick<Redactor, 'json' | 'fingerprint'>,
	object: RedactableResource,
): DriftRedactors => ({
	stored: createFieldRedactor(redactor, object, object.document?.value ?? null),
	live: createFieldRedactor(redactor, object, object.live),
});
