import type {JsonValue} from '../shared/json.ts';

/** The unparsed text between two `---` separators. */
export type RawDocument = {
	readonly text: string;
	/**
	 * Manifest offsets of the text (`start`) and of its separator (`opens`). They are equal if there is no separator.
	 */
	readonly start: number;
	readonly opens: number;
	/** One-based line of its first character. */
	readonly line: number;
	/** One-based column of the first character. Greater than 1 if the text starts on the separator line. */
	readonly column: number;
	/** Whether content follows `---` on the same line. */
	readonly glued: boolean;
	/** Whether the text precedes the first separator. */
	readonly isFirst: boolean;
};

/**
 * Helm can still build a manifest with `rounded-number` or `ambiguous-key`, which only affect value comparisons. Every
 * other error makes it reject the whole manifest.
 */
export type ManifestErrorCode =
	| 'not-yaml'
	| 'not-an-object' // A top-level scalar or sequence, such as progress output before the first separator
	| 'no-kind'
	| 'no-api-version'
	| 'bad-api-version' // More than one slash, or not a string
	| 'no-name'
	| 'bad-name' // Not a string: an unquoted `y` or `on` is a boolean in Helm's YAML 1.1
	| 'bad-metadata' // For example, a numeric label or a boolean annotation
	| 'bad-items' // `items` is present but is not an array
	| 'nested-list' // A list inside another list
	| 'glued-separator' // Content follows `---` on the same line
	| 'rounded-number' // An integer that Helm keeps exactly but JavaScript rounds
	| 'ambiguous-key'; // Two keys that convert to the same string, such as 1 and "1"

export type ManifestError = {
	readonly code: ManifestErrorCode;
	readonly message: string;
	/** One-based line in the whole manifest. */
	readonly line: number;
	/** One-based column on that line, in UTF-16 units. */
	readonly column: number;
};

/**
 * One resource of a stored manifest, or a document without a resource.
 * As in Helm, each item of a `List` is a separate resource. Unreadable fields are null and have a corresponding error.
 */
export type ManifestDocument = {
	/**
	 * `empty` is a blank or comment-only document, or a list without items. Helm stores it but builds no resource from
	 * it.
	 */
	readonly content: 'object' | 'empty' | 'invalid';
	readonly apiVersion: string | null;
	readonly kind: string | null;
	/** As written in the manifest. If null, Helm uses the release namespace for namespaced kinds. */
	readonly namespace: string | null;
	readonly name: string | null;
	/** A resource with `generateName` gets a new name each time it is created, so it has no address. */
	readonly generateName: string | null;
	readonly labels: Readonly<Record<string, string>>;
	readonly annotations: Readonly<Record<string, string>>;
	/** The template path from the `# Source:` comment. */
	readonly source: string | null;
	/** The one-based manifest line where the document or list item starts. */
	readonly line: number;
	/** The stored text without its separator. List items are dedented. */
	readonly text: string;
	/**
	 * The value as Helm's YAML parser types it, or null if the document is empty or unparsable. Integers beyond 2^53
	 * that lose precision are reported as `rounded-number`. Aliased values are shared, not copied.
	 */
	readonly value: JsonValue;
	/**
	 * For a list item: the kind of the list, the index and the list's annotations. Uninstall reads those annotations,
	 * never the item's own.
	 */
	readonly listed: {
		readonly kind: string;
		readonly index: number;
		readonly annotations: Readonly<Record<string, string>>;
	} | null;
	readonly errors: readonly ManifestError[];
};
