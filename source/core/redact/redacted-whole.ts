import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Redactor} from './redactor.ts';

/** The mapping keys and list indexes that lead to a nested value. */
export type JsonLookupPath = ReadonlyArray<string | number>;

/** Returns the redacted value at a path, or null if there is none. `raw` is the unredacted value. */
type RedactedLookup = (location: JsonLookupPath | null, raw: JsonValue) => JsonValue;

const getJsonChild = (value: JsonValue | undefined, key: string | number): JsonValue | undefined => {
	if (typeof key === 'number') {
		return value !== undefined && isList(value) ? value[key] : undefined;
	}

	return isMapping(value) && Object.hasOwn(value, key) ? value[key] : undefined;
};

/**
 * Redacts the entire document on first use and looks up values in the result, because detection depends on context,
 * such as the name of an `env` entry. `root` is the document's own path.
 */
export const createRedactedLookup = (redactor: Pick<Redactor, 'json' | 'fingerprint'>, document: JsonValue, root: readonly string[]): RedactedLookup => {
	let redacted: JsonValue | null = null;
	return (location, raw) => {
		if (location === null || raw === null) {
			return null;
		}

		redacted ??= redactor.json(document, root);
		let found: JsonValue | undefined = redacted;
		for (const key of location) {
			found = getJsonChild(found, key);
		}

		// An ancestor of this value was replaced by a fingerprint.
		return found === undefined ? redactor.fingerprint(JSON.stringify(raw)) : found;
	};
};
