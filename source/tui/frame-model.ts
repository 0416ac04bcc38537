import {isDeepStrictEqual} from 'node:util';
import type {Redactor} from '../redact/types.ts';
import {stripControlCharacters, type SafeText} from '../shared/safe-text.ts';
import {modelEnumKeys, type SafeModel} from './components/span.ts';
import {selectFrame, type FrameModel} from './root/select.ts';
import type {RootState} from './root/state.ts';
import type {TerminalSize} from './state/environment.ts';

export type ModelSanitizer = {
	readonly model: <T>(model: T) => SafeModel<T>;
	/** Clears the cache. Call it when the redactor learns a new secret, which cached text may contain. */
	readonly forget: () => void;
};

/** One screen has a few hundred strings. */
const maxCachedStrings = 5000;

/**
 * All UI text passes through this sanitizer. It redacts each string in full, before a view can truncate it, and
 * replaces newlines with a visible marker. `draw` converts glyphs for the terminal before views measure the text.
 * The only exception is a model with `isRevealed`, whose text loses its control characters but keeps its secrets.
 */
export const createModelSanitizer = (
	redactor: Redactor,
	draw: (text: SafeText) => SafeText = text => text,
): ModelSanitizer => {
	const cache = new Map<string, SafeText>();

	const sanitizeText = (raw: string): SafeText => {
		const cached = cache.get(raw);
		if (cached !== undefined) {
			return cached;
		}

		const redacted = redactor.text(raw);
		const sanitized = draw(
			redacted.includes('\n') ? (stripControlCharacters(redacted, 'mark') as SafeText) : redacted,
		);
		if (cache.size >= maxCachedStrings) {
			cache.clear();
		}

		cache.set(raw, sanitized);
		return sanitized;
	};

	const sanitizeValue = (value: unknown, isRevealed = false): unknown => {
		if (typeof value === 'string') {
			return isRevealed ? draw(stripControlCharacters(value, 'mark') as SafeText) : sanitizeText(value);
		}

		if (Array.isArray(value)) {
			return value.map(item => sanitizeValue(item, isRevealed));
		}

		if (typeof value !== 'object' || value === null) {
			return value;
		}

		const copy: Record<string, unknown> = {...value};
		for (const key of Object.keys(copy)) {
			if (!modelEnumKeys.has(key)) {
				copy[key] = sanitizeValue(copy[key], isRevealed || copy['isRevealed'] === true);
			}
		}

		return copy;
	};

	return {
		model: <T>(model: T) => sanitizeValue(model) as SafeModel<T>,
		forget() {
			cache.clear();
		},
	};
};

type SafeFrame = {readonly frame: SafeModel<FrameModel>; readonly size: TerminalSize};

/**
 * Returns a memoized function that derives the redacted frame from the state. Rendering is the main cost of an update,
 * so a state change with no visible effect returns the previous frame object.
 */
export const createFrameSelector = (getState: () => RootState, sanitizer: ModelSanitizer): (() => SafeFrame) => {
	let lastState: RootState | null = null;
	let lastFrame: SafeFrame | null = null;
	return () => {
		const current = getState();
		if (lastFrame === null || current !== lastState) {
			lastState = current;
			const next: SafeFrame = {frame: sanitizer.model(selectFrame(current)), size: current.size};
			lastFrame = lastFrame !== null && isDeepStrictEqual(lastFrame, next) ? lastFrame : next;
		}

		return lastFrame;
	};
};
