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

// `^` with the m flag would also match after U+2028 or a lone carriage return, which Helm does not treat as line
// breaks.
const documentSeparatorPattern = /(?<![^\n])---[\t ]*/gv;
const commentLinePattern = /^\s*#/v;

const hasInlineContent = (rest: string): boolean => rest.trim() !== '' && !commentLinePattern.test(rest);

const findLineEnd = (text: string, from: number): number => {
	const end = text.indexOf('\n', from);
	return end === -1 ? text.length : end + 1;
};

const countNewlines = (text: string, from: number, to: number): number => {
	let lines = 0;
	for (let at = text.indexOf('\n', from); at !== -1 && at < to; at = text.indexOf('\n', at + 1)) {
		lines++;
	}

	return lines;
};

type RawDocumentLocation = Omit<RawDocument, 'text' | 'start'>;

const shouldEmitDocument = (text: string, {isFirst}: RawDocumentLocation): boolean => !isFirst || text.trim() !== '';

/**
 * Splits a manifest at every line that starts with `---`, as Helm does (`pkg/releaseutil/manifest.go` in Helm 3,
 * `pkg/release/v1/util/manifest.go` in Helm 4).
 * Text on the separator line starts the next document, as in `---apiVersion: v1` from charts that trim whitespace. Text
 * before the first separator is a document too. An indented `---` never splits; an unindented one always does, even in
 * a block scalar. Supports LF and CRLF.
 */
export function * splitRawDocuments(manifest: string): Generator<RawDocument> {
	let start = 0;
	let location: RawDocumentLocation = {opens: 0, line: 1, column: 1, glued: false, isFirst: true};
	for (const match of manifest.matchAll(documentSeparatorPattern)) {
		const text = manifest.slice(start, match.index);
		if (shouldEmitDocument(text, location)) {
			yield {text, start, ...location};
		}

		const line = location.line + countNewlines(manifest, start, match.index);
		const after = match.index + match[0].length;
		const end = findLineEnd(manifest, after);
		const rest = manifest.slice(after, end);
		const isBareSeparator = rest.trim() === '';
		start = isBareSeparator ? end : after;
		location = {
			opens: match.index,
			line: isBareSeparator && rest.endsWith('\n') ? line + 1 : line,
			column: isBareSeparator ? 1 : match[0].length + 1,
			glued: hasInlineContent(rest),
			isFirst: false,
		};
	}

	const text = manifest.slice(start);
	if (shouldEmitDocument(text, location)) {
		yield {text, start, ...location};
	}
}
