import type {Redactor} from '../core/redact/redactor.ts';
import {stripControl} from '../core/text/sanitise.ts';
import type {Shown} from '../core/text/shown.ts';
import {roleKeys, type ShownModel} from './components/shown-model.ts';

export type Show = {
	readonly model: <T>(model: T) => ShownModel<T>;
	/** Clears the cache. Call it when the redactor learns a new secret, which cached text may contain. */
	readonly forget: () => void;
};

/** One screen has a few hundred strings. */
const limit = 5000;

/**
 * All UI text passes through this sanitizer. It redacts each string in full, before a view can truncate it, and
 * replaces newlines with a visible marker.
 */
export const createShow = (redactor: Redactor): Show => {
	const shown = new Map<string, Shown>();

	const text = (raw: string): Shown => {
		const before = shown.get(raw);
		if (before !== undefined) {
			return before;
		}

		const redacted = redactor.text(raw);
		const after = redacted.includes('\n') ? stripControl(redacted, 'mark') as Shown : redacted;
		if (shown.size >= limit) {
			shown.clear();
		}

		shown.set(raw, after);
		return after;
	};

	const walk = (value: unknown): unknown => {
		if (typeof value === 'string') {
			return text(value);
		}

		if (Array.isArray(value)) {
			return value.map(item => walk(item));
		}

		return typeof value === 'object' && value !== null
			? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, roleKeys.has(key) ? item : walk(item)]))
			: value;
	};

	return {
		model: <T>(model: T) => walk(model) as ShownModel<T>,
		forget() {
			shown.clear();
		},
	};
};
