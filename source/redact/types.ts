import type {Release} from '../helm/types.ts';
import {isList, isMapping, type JsonValue} from '../shared/json.ts';
import type {SafeText} from '../shared/safe-text.ts';

/** One addition to a redactor's state. Applying the same updates under the same key gives an equivalent redactor. */
export type RedactorUpdate = readonly [
	kind: 'secret' | 'password' | 'secretOnly' | 'name' | 'harmless' | 'fingerprint',
	value: string,
];

/** Keeps the redactors of two threads in sync. */
export type RedactorSync = {
	readonly key: () => Uint8Array;
	/** Returns what was learned since the last call, excluding updates received through `apply`. */
	readonly take: () => readonly RedactorUpdate[];
	readonly apply: (updates: readonly RedactorUpdate[]) => void;
};

/**
 * Keeps secrets out of screens, logs and reports.
 * Decoding a release record registers its secrets before anything is displayed. Each secret is replaced by a
 * fingerprint that is stable within a session and does not reveal its length.
 */
export type Redactor = {
	/**
	 * Registers a release's secrets: Secret data (plain and base64), `stringData`, values with sensitive keys and env
	 * literals. Allowlists its resource and image names.
	 */
	readonly learnRelease: (release: Release) => void;
	/** Like `learnRelease`, for any other input, such as a live resource, an event or `{log: text}`. */
	readonly learnJson: (value: JsonValue) => void;
	/**
	 * Registers one decoded secret value. Values shorter than eight characters are masked only in the field that
	 * defines them.
	 */
	readonly learn: (value: string) => void;
	/** Keeps a resource, namespace, context or image name readable even if it equals a secret value. */
	readonly keep: (name: string) => void;
	/**
	 * The final filter for all output. Masks known secrets, connection strings, tokens and sensitive `name=value`
	 * pairs, and removes control characters.
	 */
	readonly text: (text: string) => SafeText;
	/** Redacts one or more YAML documents, such as a manifest or values, preserving their layout. */
	readonly yaml: (text: string) => string;
	/** Redacts JSON values and preserves keys. `path` is the value's own path, such as `config` or `values`. */
	readonly json: (value: JsonValue, path?: readonly string[]) => JsonValue;
	/** Returns a fingerprint such as `⟨#3fa9⟩`. */
	readonly fingerprint: (value: string) => string;
	readonly sync: RedactorSync;
};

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
export const createRedactedLookup = (
	redactor: Pick<Redactor, 'json' | 'fingerprint'>,
	document: JsonValue,
	root: readonly string[],
): RedactedLookup => {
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

/** A range of text that contains a secret, in UTF-16 code units with `end` exclusive. `secret` is the decoded value. */
export type SecretSpan = {readonly start: number; readonly end: number; readonly secret: string};

/** Sorts spans and merges those that overlap. */
const mergeSecretSpans = (text: string, spans: readonly SecretSpan[]): SecretSpan[] => {
	if (spans.length < 2) {
		return [...spans];
	}

	const merged: SecretSpan[] = [];
	for (const span of spans.toSorted((a, b) => (a.start === b.start ? b.end - a.end : a.start - b.start))) {
		const last = merged.at(-1);
		if (last === undefined || span.start >= last.end) {
			merged.push(span);
		} else if (span.end > last.end) {
			merged[merged.length - 1] = {start: last.start, end: span.end, secret: text.slice(last.start, span.end)};
		}
	}

	return merged;
};

/** Returns the fingerprint followed by a `⋮` on each further line, which preserves line numbers. */
export const formatMask = (hidden: string, fingerprint: string): string => {
	if (!hidden.includes('\n')) {
		return fingerprint;
	}

	const lines = hidden.split('\n').map((line, index) => {
		const end = line.endsWith('\r') ? '\r' : '';
		if (index === 0) {
			return fingerprint + end;
		}

		return line.trim() === '' ? end : `${/^\s*/u.exec(line)?.[0] ?? ''}⋮${end}`;
	});
	return lines.join('\n');
};

export const maskSpans = (
	text: string,
	spans: readonly SecretSpan[],
	getFingerprint: (secret: string) => string,
): string => {
	let masked = '';
	let from = 0;
	for (const {start, end, secret} of mergeSecretSpans(text, spans)) {
		masked += text.slice(from, start) + formatMask(text.slice(start, end), getFingerprint(secret));
		from = end;
	}

	return from === 0 ? text : masked + text.slice(from);
};
