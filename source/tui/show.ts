import type {Redactor} from '../core/redact/redactor.ts';
import {stripControlCharacters} from '../core/text/sanitise.ts';
import type {SafeText} from '../core/text/shown.ts';
import {modelEnumKeys, type SafeModel} from './components/shown-model.ts';

export type ModelSanitizer = {
	readonly model: <T>(model: T) => SafeModel<T>;
	/** Clears the cache. Call it when the redactor learns a new secret, which cached text may contain. */
	readonly forget: () => void;
};

/** One screen has a few hundred strings. */
const maxCachedStrings = 5000;

/**
 * All UI text passes through this sanitizer. It redacts each string in full, before a view can truncate it, and
 * replaces newlines with a visible marker.
 */
export const createModelSanitizer = (redactor: Redactor): ModelSanitizer => {
	const cache = new Map<string, SafeText>();

	const sanitizeText = (raw: string): SafeText => {
		const cached = cache.get(raw);
		if (cached !== undefined) {
			return cached;
		}

		const redacted = redactor.text(raw);
		const sanitized = redacted.includes('\n') ? stripControlCharacters(redacted, 'mark') as SafeText : redacted;
		if (cache.size >= maxCachedStrings) {
			cache.clear();
		}

		cache.set(raw, sanitized);
		return sanitized;
	};

	const sanitizeValue = (value: unknown): unknown => {
		if (typeof value === 'string') {
			return sanitizeText(value);
		}

		if (Array.isArray(value)) {
			return value.map(item => sanitizeValue(item));
		}

		return typeof value === 'object' && value !== null
			? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, modelEnumKeys.has(key) ? item : sanitizeValue(item)]))
			: value;
	};

	return {
		model: <T>(model: T) => sanitizeValue(model) as SafeModel<T>,
		forget() {
			cache.clear();
		},
	};
};
