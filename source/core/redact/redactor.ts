import type {JsonValue, Release} from '../record/types.ts';
import type {SafeText} from '../text/shown.ts';

/** One addition to a redactor's state. Applying the same updates under the same key gives an equivalent redactor. */
export type RedactorUpdate = readonly [kind: 'secret' | 'secretOnly' | 'name' | 'harmless' | 'fingerprint', value: string];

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
