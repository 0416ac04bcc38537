import type {JsonValue} from '../../core/record/types.ts';
import {escapeControl} from '../../core/text/sanitise.ts';
import type {Shown} from '../../core/text/shown.ts';

/** A JSON value in which every string and key is either redacted or one of our own literals. */
export type ShownJson = null | boolean | number | Shown | readonly ShownJson[] | {readonly [key: string]: ShownJson};

/**
 * Redacts every string and key of a JSON value before escaping could hide a secret. Keys that become identical get a
 * numeric suffix, so that no entry is lost.
 */
export const shownJson = (value: JsonValue, text: (data: string) => Shown): ShownJson => {
	if (typeof value === 'string') {
		return text(value);
	}

	if (typeof value !== 'object' || value === null) {
		return value;
	}

	if (Array.isArray(value)) {
		return value.map((item: JsonValue) => shownJson(item, text));
	}

	const shown: Record<string, ShownJson> = Object.create(null) as Record<string, ShownJson>;

	for (const [key, item] of Object.entries(value)) {
		const base = text(key);
		let name: string = base;

		for (let count = 2; Object.hasOwn(shown, name); count++) {
			name = `${base}~${count}`;
		}

		shown[name] = shownJson(item, text);
	}

	return shown;
};

/** Indents by two spaces and writes terminal control characters as JSON escapes. */
export const printJson = (value: ShownJson): Shown => escapeControl(JSON.stringify(value, null, 2)) as Shown;
