import {isMapping, type Mapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {splitRawDocuments, type RawDocument} from './chunks.ts';
import {findSeparatorErrors, listValueWarnings, type ValueWarning} from './faults.ts';
import {emptyResourceHeader, validateResourceHeader, readResourceHeader, type HeaderError} from './head.ts';
import {isResourceList, flattenResourceList} from './list-items.ts';
import {createFieldLocator, createPositionResolver, type FieldLocator, type PositionResolver, type DocumentSpan} from './position.ts';
import {ensureTrailingNewline, parseRawDocument} from './read-document.ts';
import type {ManifestDocument, ManifestError} from './types.ts';

const findSourceTemplate = (text: string): string | null => /^# Source: (?<path>.*\S)/mv.exec(text)?.groups?.['path'] ?? null;

const notAResourceError: HeaderError = {code: 'not-an-object', message: 'This is not a Kubernetes resource: Helm expects a mapping with apiVersion and kind.', path: []};
const invalidItemsError: HeaderError = {code: 'bad-items', message: 'Helm treats a resource with an items field as a list, but items is not an array.', path: ['items']};
const nestedListError: HeaderError = {code: 'nested-list', message: 'Helm does not support a list nested in another list.', path: []};

const validateResourceList = (value: Mapping): readonly HeaderError[] => [
	...validateResourceHeader(value).filter(({code}) => code !== 'no-name' && code !== 'no-api-version'),
	...value['items'] === null || Array.isArray(value['items']) ? [] : [invalidItemsError],
];

const validateDocumentValue = (value: JsonValue): readonly HeaderError[] => isMapping(value)
	? (isResourceList(value) ? validateResourceList(value) : validateResourceHeader(value))
	: [notAResourceError];

/** Removes the indentation of a list item so that it reads as a standalone document. */
const dedentListItem = (text: string, {start, end}: DocumentSpan): string => {
	const column = start - (text.lastIndexOf('\n', start - 1) + 1);
	const indentation = ' '.repeat(column);
	return text.slice(start, end).split('\n').map(line => line.startsWith(indentation) ? line.slice(column) : line).join('\n').trimEnd() + '\n';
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

const locateHeaderErrors = (locate: FieldLocator, {at: resolvePosition}: DocumentContext, errors: readonly HeaderError[], path: HeaderError['path']): readonly ManifestError[] => errors.map(({code, message, path: relativePath}) => ({code, message, ...resolvePosition(locate([...path, ...relativePath]).start)}));

type DocumentContent = Pick<ManifestDocument, 'content' | 'value' | 'faults'>;

const buildManifestDocument = ({chunk: rawDocument, source, at: resolvePosition, glued: separatorErrors}: DocumentContext, offset: number, rest: DocumentContent): ManifestDocument => ({
	...isMapping(rest.value) ? readResourceHeader(rest.value) : emptyResourceHeader,
	source,
	line: resolvePosition(offset).line,
	text: rawDocument.text,
	listed: null,
	...rest,
	faults: [...rest.faults, ...separatorErrors],
});

function buildListItemDocuments(list: Mapping, context: DocumentContext, valueWarnings: readonly ValueWarning[]): readonly ManifestDocument[] {
	const items = flattenResourceList(list);
	if (items.length === 0) {
		return [];
	}

	const {annotations} = readResourceHeader(list);
	const locate = createFieldLocator(ensureTrailingNewline(context.chunk.text));
	const documents: ManifestDocument[] = [];
	for (const {value, path, listed, isNested} of items) {
		const errors = [...isNested ? [nestedListError] : [], ...validateDocumentValue(value)];
		const span = locate(path);
		const itemWarnings = valueWarnings.filter(({offset}) => offset >= span.start && offset < span.end).map(({fault: error}) => error);
		documents.push({
			...buildManifestDocument(context, span.start, {
				content: errors.some(({code}) => code !== 'nested-list') ? 'faulty' : 'object',
				value,
				faults: [...locateHeaderErrors(locate, context, errors, path), ...itemWarnings],
			}),
			text: dedentListItem(context.chunk.text, span),
			listed: {...listed, annotations},
		});
	}

	return documents;
}

function buildManifestDocuments(rawDocument: RawDocument): readonly ManifestDocument[] {
	const context = createDocumentContext(rawDocument);
	const parsed = parseRawDocument(rawDocument);
	if (!parsed.ok) {
		const message = `This document is not valid YAML: ${parsed.message}.`;
		return [buildManifestDocument(context, rawDocument.text.search(/\S/v), {content: 'faulty', value: null, faults: [{code: 'not-yaml', message, ...context.at(parsed.offset)}]})];
	}

	if (parsed.value === null) {
		return [{...buildManifestDocument(context, 0, {content: 'empty', value: null, faults: []}), line: rawDocument.line}];
	}

	const valueWarnings = listValueWarnings(parsed, context.at);
	const errors = validateDocumentValue(parsed.value);
	if (errors.length > 0) {
		return [buildManifestDocument(context, parsed.start, {content: 'faulty', value: parsed.value, faults: [...locateHeaderErrors(createFieldLocator(ensureTrailingNewline(rawDocument.text)), context, errors, []), ...valueWarnings.map(({fault: error}) => error)]})];
	}

	if (isMapping(parsed.value) && isResourceList(parsed.value)) {
		const items = buildListItemDocuments(parsed.value, context, valueWarnings);
		return items.length === 0 ? [buildManifestDocument(context, parsed.start, {content: 'empty', value: null, faults: []})] : items;
	}

	return [buildManifestDocument(context, parsed.start, {content: 'object', value: parsed.value, faults: valueWarnings.map(({fault: error}) => error)})];
}

/**
 * Splits a stored manifest into its resources, in order.
 * An invalid document carries its own errors and the others are still parsed, although Helm would reject the whole
 * manifest. Lists are flattened as in Helm. Comment-only documents are returned as `empty`, because Helm keeps them in
 * the manifest.
 */
export function splitManifest(manifest: string): readonly ManifestDocument[] {
	const documents: ManifestDocument[] = [];
	for (const rawDocument of splitRawDocuments(manifest)) {
		documents.push(...buildManifestDocuments(rawDocument));
	}

	return documents;
}
