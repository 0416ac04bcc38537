import type {JsonValue} from '../../core/record/types.ts';
import {escapeControlCharacters} from '../../core/text/sanitise.ts';
import type {SafeText} from '../../core/text/shown.ts';

/** A JSON value in which every string and key is either redacted or one of our own literals. */
export type SafeJson = null | boolean | number | SafeText | readonly SafeJson[] | {readonly [key: string]: SafeJson};

/**
 * Redacts every string and key of a JSON value before escaping could hide a secret. Keys that become identical get a
 * numeric suffix, so that no entry is lost.
 */
export const toSafeJson = (value: JsonValue, redact: (data: string) => SafeText): SafeJson => {
	if (typeof value === 'string') {
		return redact(value);
	}

	if (typeof value !== 'object' || value === null) {
		return value;
	}

	if (Array.isArray(value)) {
		return value.map((item: JsonValue) => toSafeJson(item, redact));
	}

	const redacted: Record<string, SafeJson> = Object.create(null) as Record<string, SafeJson>;

	for (const [key, item] of Object.entries(value)) {
		const base = redact(key);
		let name: string = base;

		for (let count = 2; Object.hasOwn(redacted, name); count++) {
			name = `${base}~${count}`;
		}

		redacted[name] = toSafeJson(item, redact);
	}

	return redacted;
};

/** Indents by two spaces and writes terminal control characters as JSON escapes. */
export const stringifySafeJson = (value: SafeJson): SafeText => escapeControlCharacters(JSON.stringify(value, null, 2)) as SafeText;
