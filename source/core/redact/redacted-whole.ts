import {isList, isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import type {Redactor} from './redactor.ts';

/** The mapping keys and list indexes that lead to a nested value. */
export type Place = ReadonlyArray<string | number>;

/** Returns the redacted value at a path, or null if there is none. `raw` is the unredacted value. */
type RedactedParts = (place: Place | null, raw: JsonValue) => JsonValue;

const step = (value: JsonValue | undefined, key: string | number): JsonValue | undefined => {
	if (typeof key === 'number') {
		return value !== undefined && isList(value) ? value[key] : undefined;
	}

	return isMapping(value) && Object.hasOwn(value, key) ? value[key] : undefined;
};

/**
 * Redacts the entire document on first use and looks up values in the result, because detection depends on context,
 * such as the name of an `env` entry. `root` is the document's own path.
 */
export const redactedWhole = (redactor: Pick<Redactor, 'json' | 'fingerprint'>, whole: JsonValue, root: readonly string[]): RedactedParts => {
	let redacted: JsonValue | null = null;
	return (place, raw) => {
		if (place === null || raw === null) {
			return null;
		}

		redacted ??= redactor.json(whole, root);
		let found: JsonValue | undefined = redacted;
		for (const key of place) {
			found = step(found, key);
		}

		// An ancestor of this value was replaced by a fingerprint.
		return found === undefined ? redactor.fingerprint(JSON.stringify(raw)) : found;
	};
};
