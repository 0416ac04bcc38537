import {isMapping, type Mapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {chunks, type Chunk} from './chunks.ts';
import {gluedFaults, valueFaults, type ValueFault} from './faults.ts';
import {emptyHead, headFaults, headOf, type HeadFault} from './head.ts';
import {isList, listItems} from './list-items.ts';
import {locator, positionsOf, type Locate, type PositionAt, type Span} from './position.ts';
import {linesOf, readDocument} from './read-document.ts';
import type {ManifestDocument, ManifestFault} from './types.ts';

const sourceOf = (text: string): string | null => /^# Source: (?<path>.*\S)/mv.exec(text)?.groups?.['path'] ?? null;

const notAnObject: HeadFault = {code: 'not-an-object', message: 'This is not a Kubernetes resource: Helm expects a mapping with apiVersion and kind.', path: []};
const badItems: HeadFault = {code: 'bad-items', message: 'Helm treats a resource with an items field as a list, but items is not an array.', path: ['items']};
const nestedList: HeadFault = {code: 'nested-list', message: 'Helm does not support a list nested in another list.', path: []};

const listFaults = (value: Mapping): readonly HeadFault[] => [
	...headFaults(value).filter(({code}) => code !== 'no-name' && code !== 'no-api-version'),
	...value['items'] === null || Array.isArray(value['items']) ? [] : [badItems],
];

const faultsOf = (value: JsonValue): readonly HeadFault[] => isMapping(value)
	? (isList(value) ? listFaults(value) : headFaults(value))
	: [notAnObject];

/** Removes the indentation of a list item so that it reads as a standalone document. */
const dedented = (text: string, {start, end}: Span): string => {
	const column = start - (text.lastIndexOf('\n', start - 1) + 1);
	const indentation = ' '.repeat(column);
	return text.slice(start, end).split('\n').map(line => line.startsWith(indentation) ? line.slice(column) : line).join('\n').trimEnd() + '\n';
};

/** State shared by all resources parsed from one YAML document. */
type Reading = {
	readonly chunk: Chunk;
	readonly source: string | null;
	readonly at: PositionAt;
	readonly glued: readonly ManifestFault[];
};

const createReading = (chunk: Chunk): Reading => ({
	chunk,
	source: sourceOf(chunk.text),
	at: positionsOf(chunk),
	glued: gluedFaults(chunk),
});

const headFaultsAt = (locate: Locate, {at}: Reading, faults: readonly HeadFault[], path: HeadFault['path']): readonly ManifestFault[] => faults.map(({code, message, path: inner}) => ({code, message, ...at(locate([...path, ...inner]).start)}));

type Rest = Pick<ManifestDocument, 'content' | 'value' | 'faults'>;

const whole = ({chunk, source, at, glued}: Reading, offset: number, rest: Rest): ManifestDocument => ({
	...isMapping(rest.value) ? headOf(rest.value) : emptyHead,
	source,
	line: at(offset).line,
	text: chunk.text,
	listed: null,
	...rest,
	faults: [...rest.faults, ...glued],
});

function itemsOf(list: Mapping, reading: Reading, values: readonly ValueFault[]): readonly ManifestDocument[] {
	const items = listItems(list);
	if (items.length === 0) {
		return [];
	}

	const {annotations} = headOf(list);
	const locate = locator(linesOf(reading.chunk.text));
	const documents: ManifestDocument[] = [];
	for (const {value, path, listed, isNested} of items) {
		const faults = [...isNested ? [nestedList] : [], ...faultsOf(value)];
		const span = locate(path);
		const own = values.filter(({offset}) => offset >= span.start && offset < span.end).map(({fault}) => fault);
		documents.push({
			...whole(reading, span.start, {
				content: faults.some(({code}) => code !== 'nested-list') ? 'faulty' : 'object',
				value,
				faults: [...headFaultsAt(locate, reading, faults, path), ...own],
			}),
			text: dedented(reading.chunk.text, span),
			listed: {...listed, annotations},
		});
	}

	return documents;
}

function documentsOf(chunk: Chunk): readonly ManifestDocument[] {
	const reading = createReading(chunk);
	const read = readDocument(chunk);
	if (!read.ok) {
		const message = `This document is not valid YAML: ${read.message}.`;
		return [whole(reading, chunk.text.search(/\S/v), {content: 'faulty', value: null, faults: [{code: 'not-yaml', message, ...reading.at(read.offset)}]})];
	}

	if (read.value === null) {
		return [{...whole(reading, 0, {content: 'empty', value: null, faults: []}), line: chunk.line}];
	}

	const values = valueFaults(read, reading.at);
	const faults = faultsOf(read.value);
	if (faults.length > 0) {
		return [whole(reading, read.start, {content: 'faulty', value: read.value, faults: [...headFaultsAt(locator(linesOf(chunk.text)), reading, faults, []), ...values.map(({fault}) => fault)]})];
	}

	if (isMapping(read.value) && isList(read.value)) {
		const items = itemsOf(read.value, reading, values);
		return items.length === 0 ? [whole(reading, read.start, {content: 'empty', value: null, faults: []})] : items;
	}

	return [whole(reading, read.start, {content: 'object', value: read.value, faults: values.map(({fault}) => fault)})];
}

/**
 * Splits a stored manifest into its resources, in order.
 * An invalid document carries its own errors and the others are still parsed, although Helm would reject the whole
 * manifest. Lists are flattened as in Helm. Comment-only documents are returned as `empty`, because Helm keeps them in
 * the manifest.
 */
export function splitManifest(manifest: string): readonly ManifestDocument[] {
	const documents: ManifestDocument[] = [];
	for (const chunk of chunks(manifest)) {
		documents.push(...documentsOf(chunk));
	}

	return documents;
}
