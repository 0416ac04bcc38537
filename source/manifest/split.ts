import {compact} from '../shared/compact.ts';
import {countLineBreaks} from '../shared/format.ts';
import {parseHelmYaml} from '../shared/go-yaml/read.ts';
import {asMapping, isMapping, type JsonValue, type Mapping} from '../shared/json.ts';
import {
	ensureTrailingNewline,
	flattenResourceList,
	isResourceList,
	parseRawDocument,
	readResourceHeader,
	validateResourceHeader,
	type HeaderError,
	type TypeMismatch,
} from './document.ts';
import type {ManifestDocument, ManifestError, ManifestErrorCode, RawDocument} from './types.ts';

// `^` with the m flag would also match after U+2028 or a lone carriage return, which Helm does not treat as line
// breaks.
const documentSeparatorPattern = /---(?<![^\n]---)[\t ]*/gu;
const commentLinePattern = /^\s*#/u;

const hasInlineContent = (rest: string): boolean => rest.trim() !== '' && !commentLinePattern.test(rest);

const findLineEnd = (text: string, from: number): number => {
	const end = text.indexOf('\n', from);
	return end === -1 ? text.length : end + 1;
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
export function* splitRawDocuments(manifest: string): Generator<RawDocument> {
	let start = 0;
	let location: RawDocumentLocation = {opens: 0, line: 1, column: 1, glued: false, isFirst: true};
	for (const match of manifest.matchAll(documentSeparatorPattern)) {
		const text = manifest.slice(start, match.index);
		if (shouldEmitDocument(text, location)) {
			yield {text, start, ...location};
		}

		const line = location.line + countLineBreaks(manifest, match.index, start);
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

/** A one-based line and column in the whole manifest. */
type ManifestPosition = {readonly line: number; readonly column: number};

/** Converts an offset in a document to its position in the manifest. */
type PositionResolver = (offset: number) => ManifestPosition;

/** Adds the starts of further lines until they cover the offset. */
const extendLineStarts = (starts: number[], text: string, offset: number): void => {
	for (let at = text.indexOf('\n', starts.at(-1)); at !== -1 && at < offset; at = text.indexOf('\n', at + 1)) {
		starts.push(at + 1);
	}
};

/** Binary search for the line that contains the offset. */
const findLineIndex = (starts: readonly number[], offset: number): number => {
	let low = 0;
	let high = starts.length - 1;
	while (low < high) {
		const middle = Math.ceil((low + high) / 2);
		if (starts[middle]! <= offset) {
			low = middle;
		} else {
			high = middle - 1;
		}
	}

	return low;
};

/** Lines are indexed only as far as needed, which for a valid document is its first field. */
const createPositionResolver = (rawDocument: RawDocument): PositionResolver => {
	const starts = [0];
	return offset => {
		extendLineStarts(starts, rawDocument.text, offset);
		const index = findLineIndex(starts, Math.min(offset, rawDocument.text.length));
		return {
			line: rawDocument.line + index,
			column: Math.min(offset, rawDocument.text.length) - starts[index]! + (index === 0 ? rawDocument.column : 1),
		};
	};
};

type DocumentSpan = {readonly start: number; readonly end: number};

/**
 * Finds the text span of a field. For a missing or aliased field, returns the span of its closest ancestor in the text.
 */
type FieldLocator = (path: TypeMismatch['path']) => DocumentSpan;

/** Parses the document again with source ranges, which only errors and lists need. */
function createFieldLocator(text: string): FieldLocator {
	const parsed = parseHelmYaml(text, {withRanges: true});
	if (!parsed.ok) {
		return () => ({start: 0, end: text.length});
	}

	return path => {
		let {value} = parsed;
		let span: DocumentSpan = {start: parsed.start, end: text.length};
		for (const part of path) {
			const found =
				typeof value === 'object' && value !== null ? parsed.locations?.get(value)?.get(part) : undefined;
			if (found === undefined) {
				return span;
			}

			span = found;
			value = (value as Readonly<Record<string, JsonValue>>)[part]!;
		}

		return span;
	};
}

const nonBlockingErrorCodes: ReadonlySet<ManifestErrorCode> = new Set(['rounded-number', 'ambiguous-key']);

/** Whether the error prevents Helm from building the manifest. The other errors only mark a value as unreliable. */
export const blocksHelmBuild = ({code}: ManifestError): boolean => !nonBlockingErrorCodes.has(code);

/**
 * Helm splits a manifest at `---text`, but its resource builder then fails with `invalid Yaml document separator`
 * (verified on Helm 3.22.0 and 4.3.1).
 */
const findSeparatorErrors = (rawDocument: RawDocument): readonly ManifestError[] =>
	compact([
		rawDocument.glued && {
			code: 'glued-separator',
			message: 'Content follows the document separator on the same line (---text).',
			line: rawDocument.line,
			column: 4,
		},
	]);

const maxErrorsPerCode = 10;

type ValueWarning = {readonly offset: number; readonly error: ManifestError};

/** Reports integers and keys for which Helm may see a different value than this parser. */
const listValueWarnings = (
	{rounded, ambiguous}: {readonly rounded: readonly number[]; readonly ambiguous: readonly number[]},
	resolvePosition: PositionResolver,
): readonly ValueWarning[] => {
	const warn = (offsets: readonly number[], code: ManifestErrorCode, message: string): ValueWarning[] =>
		offsets
			.slice(0, maxErrorsPerCode)
			.map(offset => ({offset, error: {code, message, ...resolvePosition(offset)}}));
	return [
		...warn(rounded, 'rounded-number', 'An integer is too large for helm-triage to compare exactly.'),
		...warn(
			ambiguous,
			'ambiguous-key',
			'Two keys convert to the same string, so Helm picks one of them at random.',
		),
	];
};

const findSourceTemplate = (text: string): string | null =>
	/^# Source: (?<path>.*\S)/mu.exec(text)?.groups?.['path'] ?? null;

const notAResourceError: HeaderError = {
	code: 'not-an-object',
	message: 'This is not a Kubernetes resource: Helm expects a mapping with apiVersion and kind.',
	path: [],
};
const invalidItemsError: HeaderError = {
	code: 'bad-items',
	message: 'Helm treats a resource with an items field as a list, but items is not an array.',
	path: ['items'],
};
const nestedListError: HeaderError = {
	code: 'nested-list',
	message: 'Helm does not support a list nested in another list.',
	path: [],
};

const validateResourceList = (value: Mapping): readonly HeaderError[] => [
	...validateResourceHeader(value).filter(({code}) => code !== 'no-name' && code !== 'no-api-version'),
	...(value['items'] === null || Array.isArray(value['items']) ? [] : [invalidItemsError]),
];

const validateDocumentValue = (value: JsonValue): readonly HeaderError[] =>
	isMapping(value)
		? isResourceList(value)
			? validateResourceList(value)
			: validateResourceHeader(value)
		: [notAResourceError];

/** Removes the indentation of a list item so that it reads as a standalone document. */
const dedentListItem = (text: string, {start, end}: DocumentSpan): string => {
	const column = start - (text.lastIndexOf('\n', start - 1) + 1);
	const indentation = ' '.repeat(column);
	return (
		text
			.slice(start, end)
			.split('\n')
			.map(line => (line.startsWith(indentation) ? line.slice(column) : line))
			.join('\n')
			.trimEnd() + '\n'
	);
};

/** State shared by all resources parsed from one YAML document. */
type DocumentContext = {
	readonly chunk: RawDocument;
	readonly source: string | null;
	readonly at: PositionResolver;
	readonly glued: readonly ManifestError[];
};

const createDocumentContext = (rawDocument: RawDocument): DocumentContext => ({
	chunk: rawDocument,
	source: findSourceTemplate(rawDocument.text),
	at: createPositionResolver(rawDocument),
	glued: findSeparatorErrors(rawDocument),
});

const locateHeaderErrors = (
	locate: FieldLocator,
	{at: resolvePosition}: DocumentContext,
	errors: readonly HeaderError[],
	path: HeaderError['path'],
): readonly ManifestError[] =>
	errors.map(({code, message, path: relativePath}) => ({
		code,
		message,
		...resolvePosition(locate([...path, ...relativePath]).start),
	}));

type DocumentContent = Pick<ManifestDocument, 'content' | 'value' | 'errors'>;

const buildManifestDocument = (
	{chunk: rawDocument, source, at: resolvePosition, glued: separatorErrors}: DocumentContext,
	offset: number,
	rest: DocumentContent,
): ManifestDocument => ({
	...readResourceHeader(asMapping(rest.value)),
	source,
	line: resolvePosition(offset).line,
	text: rawDocument.text,
	listed: null,
	...rest,
	errors: [...rest.errors, ...separatorErrors],
});

function buildListItemDocuments(
	list: Mapping,
	context: DocumentContext,
	valueWarnings: readonly ValueWarning[],
): readonly ManifestDocument[] {
	const items = flattenResourceList(list);
	if (items.length === 0) {
		return [];
	}

	const {annotations} = readResourceHeader(list);
	const locate = createFieldLocator(ensureTrailingNewline(context.chunk.text));
	const documents: ManifestDocument[] = [];
	for (const {value, path, listed, isNested} of items) {
		const errors = [...(isNested ? [nestedListError] : []), ...validateDocumentValue(value)];
		const span = locate(path);
		const itemWarnings = valueWarnings
			.filter(({offset}) => offset >= span.start && offset < span.end)
			.map(({error}) => error);
		documents.push({
			...buildManifestDocument(context, span.start, {
				content: errors.some(({code}) => code !== 'nested-list') ? 'invalid' : 'object',
				value,
				errors: [...locateHeaderErrors(locate, context, errors, path), ...itemWarnings],
			}),
			text: dedentListItem(context.chunk.text, span),
			listed: {...listed, annotations},
		});
	}

	return documents;
}

/** Revisions share most of their documents, and several checks read each revision. */
const parsedDocuments = new Map<string, ReturnType<typeof parseRawDocument>>();

/** A cached document keeps its whole manifest in memory, so the limit counts the characters of manifests. */
const maxCachedLength = 12_000_000;
let cachedLength = 0;

const parseDocumentOnce: typeof parseRawDocument = rawDocument => {
	// The same text may be read as JSON if it opens the manifest.
	if (rawDocument.isFirst) {
		return parseRawDocument(rawDocument);
	}

	const parsed = parsedDocuments.get(rawDocument.text) ?? parseRawDocument(rawDocument);
	parsedDocuments.set(rawDocument.text, parsed);
	return parsed;
};

function buildManifestDocuments(rawDocument: RawDocument): readonly ManifestDocument[] {
	const context = createDocumentContext(rawDocument);
	const parsed = parseDocumentOnce(rawDocument);
	if (!parsed.ok) {
		const message = `This document is not valid YAML: ${parsed.message}.`;
		return [
			buildManifestDocument(context, rawDocument.text.search(/\S/u), {
				content: 'invalid',
				value: null,
				errors: [{code: 'not-yaml', message, ...context.at(parsed.offset)}],
			}),
		];
	}

	if (parsed.value === null) {
		return [
			{...buildManifestDocument(context, 0, {content: 'empty', value: null, errors: []}), line: rawDocument.line},
		];
	}

	const valueWarnings = listValueWarnings(parsed, context.at);
	const errors = validateDocumentValue(parsed.value);
	if (errors.length === 0 && isMapping(parsed.value) && isResourceList(parsed.value)) {
		const items = buildListItemDocuments(parsed.value, context, valueWarnings);
		return items.length === 0
			? [buildManifestDocument(context, parsed.start, {content: 'empty', value: null, errors: []})]
			: items;
	}

	const located =
		errors.length === 0
			? []
			: locateHeaderErrors(createFieldLocator(ensureTrailingNewline(rawDocument.text)), context, errors, []);
	return [
		buildManifestDocument(context, parsed.start, {
			content: errors.length === 0 ? 'object' : 'invalid',
			value: parsed.value,
			errors: [...located, ...valueWarnings.map(({error}) => error)],
		}),
	];
}

/**
 * Splits a stored manifest into its resources, in order.
 * An invalid document carries its own errors and the others are still parsed, although Helm would reject the whole
 * manifest. Lists are flattened as in Helm. Comment-only documents are returned as `empty`, because Helm keeps them in
 * the manifest.
 */
export function splitManifest(
	manifest: string,
	shouldParse: (text: string) => boolean = () => true,
): readonly ManifestDocument[] {
	if (cachedLength > maxCachedLength) {
		parsedDocuments.clear();
		cachedLength = 0;
	}

	const {size} = parsedDocuments;
	const documents = [...splitRawDocuments(manifest)]
		.filter(({text}) => shouldParse(text))
		.flatMap(rawDocument => buildManifestDocuments(rawDocument));
	cachedLength += parsedDocuments.size > size ? manifest.length : 0;
	return documents;
}
