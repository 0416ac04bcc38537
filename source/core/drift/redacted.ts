import type {ManifestDocument} from '../manifest/types.ts';
import {isMapping} from '../record/json-kinds.ts';
import {sameValue} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';
import {redactedWhole} from '../redact/redacted-whole.ts';
import type {Redactor} from '../redact/redactor.ts';
import {placeAt, valueAt} from './fields/steps.ts';
import type {FieldPath, Segment} from './path.ts';
import type {ObjectDrift} from './types.ts';

/**
 * Wraps a value in its parent. List items keep their merge keys, because an env value is redacted based on its name.
 */
const around = (inner: JsonValue, segment: Segment): JsonValue => {
	if (typeof segment === 'string') {
		return {[segment]: inner};
	}

	const keys = typeof segment === 'object' && 'keys' in segment ? segment.keys : [];
	const item = isMapping(inner) || (inner === null && keys.length > 0) ? {...Object.fromEntries(keys), ...inner} : inner;
	return [item];
};

const inside = (value: JsonValue, segment: Segment): JsonValue => {
	if (typeof segment === 'string') {
		return isMapping(value) ? value[segment] ?? null : null;
	}

	return Array.isArray(value) ? (value as readonly JsonValue[])[0] ?? null : null;
};

/**
 * Redacts a value that is not in the document, such as one added by Helm or rewritten by the API server, by placing it
 * at its path in an otherwise empty resource.
 */
const redactedAlone = (redactor: Pick<Redactor, 'json'>, {apiVersion, kind}: Named, path: FieldPath, value: JsonValue): JsonValue => {
	let whole: JsonValue = value;
	for (const segment of path.toReversed()) {
		whole = around(whole, segment);
	}

	let redacted = redactor.json({apiVersion, kind, ...isMapping(whole) && whole});
	for (const segment of path) {
		redacted = inside(redacted, segment);
	}

	return redacted;
};

type Named = Pick<ObjectDrift, 'apiVersion' | 'kind'>;

type ShownObject = Named & {readonly document: Pick<ManifestDocument, 'value'> | null; readonly live: JsonValue};

export type RedactedField = (path: FieldPath, value: JsonValue) => JsonValue;

export type RedactedObject = {readonly stored: RedactedField; readonly live: RedactedField};

const redactedSide = (redactor: Pick<Redactor, 'json' | 'fingerprint'>, object: Named, whole: JsonValue): RedactedField => {
	const part = redactedWhole(redactor, whole, []);
	return (path, value) => {
		if (value === null) {
			return null;
		}

		const place = placeAt(whole, path);
		if (place !== null && sameValue(valueAt(whole, path)!.value, value)) {
			return part(place, value);
		}

		// Without merge keys or sibling fields there is no way to tell whether the value is a secret, so hide it.
		return typeof value === 'string' && path.some(segment => typeof segment === 'number') ? redactor.fingerprint(value) : redactedAlone(redactor, object, path, value);
	};
};

/**
 * Creates functions that redact stored and live field values in the context of the whole resource, so that Secret data
 * and env values become comparable fingerprints. Each side is redacted once, on first use.
 */
export const redactedSides = (redactor: Pick<Redactor, 'json' | 'fingerprint'>, object: ShownObject): RedactedObject => ({
	stored: redactedSide(redactor, object, object.document?.value ?? null),
	live: redactedSide(redactor, object, object.live),
});
