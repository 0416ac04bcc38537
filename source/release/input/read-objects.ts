import {Buffer} from 'node:buffer';
import {parseStoredObject, type StoredRecord} from '../../kubernetes/object-metadata.ts';
import {countLineBreaks} from '../../shared/format.ts';
import {createJsonCursor, skipJsonValue, skipJsonWhitespace} from '../../shared/go-json/reader.ts';
import {parseHelmYaml} from '../../shared/go-yaml/read.ts';
import {getObjectField, getStringField, isApiObject, parseJson, type ApiObject} from '../../shared/json.ts';
import {detectRecordKind, getRecordPayload} from '../record/storage-object.ts';

/** An object found in a file, with its source text, its location and the kind implied by its List. */
type ExtractedObject = {
	readonly value: ApiObject;
	readonly raw: () => string;
	readonly origin: string;
	readonly kindHint: string | null;
	/** The apiVersion of the enclosing typed list, such as a SecretList. */
	readonly versionHint: string | null;
};

type ExtractedObjectSource = Omit<ExtractedObject, 'value'>;

/** Lists nested deeper than this are ignored. */
const maxListDepth = 4;

const watchEventTypes = new Set<string | null>(['ADDED', 'MODIFIED', 'DELETED']);

const getListItemKind = (listKind: string | null): string | null => {
	const kind = listKind?.replace(/List$/u, '') ?? '';
	return kind === '' ? null : kind;
};

/** Falls back to the text of the whole document if the item is too deeply nested to serialize. */
const serializeListItem = (value: unknown, document: () => string): string => {
	try {
		return JSON.stringify(value);
	} catch {
		return document();
	}
};

const extractListItems = (
	items: readonly unknown[],
	source: ExtractedObjectSource,
	depth: number,
): readonly ExtractedObject[] =>
	depth >= maxListDepth
		? []
		: items.flatMap((item, index) =>
				extractApiObjects(
					item,
					{...source, raw: () => serializeListItem(item, source.raw), origin: `${source.origin}[${index}]`},
					depth + 1,
				),
			);

/** Unwraps Lists (with or without a kind), arrays and watch events into individual objects. */
const extractApiObjects = (value: unknown, source: ExtractedObjectSource, depth = 0): readonly ExtractedObject[] => {
	if (Array.isArray(value)) {
		return extractListItems(value, source, depth);
	}

	if (!isApiObject(value)) {
		return [];
	}

	const kind = getStringField(value, 'kind');
	const {items, object} = value;
	if (Array.isArray(items) && (kind === null || kind.endsWith('List'))) {
		const hint = getListItemKind(kind);
		return extractListItems(
			items,
			{
				...source,
				origin: `${source.origin}/items`,
				kindHint: hint,
				versionHint: hint === null ? null : getStringField(value, 'apiVersion'),
			},
			depth,
		);
	}

	const isEvent = kind === null && watchEventTypes.has(getStringField(value, 'type')) && isApiObject(object);
	return [
		isEvent ? {...source, value: object, raw: () => serializeListItem(object, source.raw)} : {...source, value},
	];
};

/** A parsed value with its source text and 1-based starting line. */
type ParsedValue = {readonly value: unknown; readonly text: string; readonly line: number};

type ValueParseError = {readonly message: string; readonly line: number};

type ParsedValues = {readonly values: readonly ParsedValue[]; readonly syntaxErrors: readonly ValueParseError[]};

const jsonErrorMessages = {
	character: 'invalid JSON',
	end: 'unexpected end of JSON',
	depth: 'the JSON is nested too deeply',
} as const;

/** Returns a function that maps offsets to line numbers. It must be called with increasing offsets. */
const createLineCounter = (bytes: Uint8Array): ((offset: number) => number) => {
	let line = 1;
	let scannedOffset = 0;
	return offset => {
		for (; scannedOffset < offset; scannedOffset++) {
			line += Number(bytes[scannedOffset] === 0x0a);
		}

		return line;
	};
};

const findNextJsonValue = (bytes: Uint8Array, from: number): number => {
	for (let position = Math.max(from, 1); position < bytes.length; position++) {
		if (bytes[position - 1] === 0x0a && (bytes[position] === 0x7b || bytes[position] === 0x5b)) {
			return position;
		}
	}

	return bytes.length;
};

/**
 * Parses one JSON value or a stream of concatenated or newline-delimited values. After a syntax error, parsing resumes
 * at the next line that starts with a bracket.
 */
const readJsonValues = (text: string): ParsedValues => {
	const singleValue = parseJson(text);
	if (singleValue !== null) {
		return {values: [{value: singleValue, text, line: 1}], syntaxErrors: []};
	}

	const bytes = Buffer.from(text);
	const values: ParsedValue[] = [];
	const syntaxErrors: ValueParseError[] = [];
	const getLineNumber = createLineCounter(bytes);
	const textEnd = Buffer.byteLength(text.trimEnd());
	const cursor = createJsonCursor(bytes);
	for (;;) {
		skipJsonWhitespace(cursor);
		if (cursor.position >= bytes.length) {
			return {values, syntaxErrors};
		}

		const start = cursor.position;
		if (skipJsonValue(cursor)) {
			const part = bytes.toString('utf8', start, cursor.position);
			values.push({value: JSON.parse(part), text: part, line: getLineNumber(start)});
			continue;
		}

		const {reason, offset} = cursor.error!;
		syntaxErrors.push({
			message: jsonErrorMessages[reason],
			line: getLineNumber(reason === 'end' ? textEnd : offset),
		});
		cursor.error = null;
		cursor.depth = 0;
		cursor.position = findNextJsonValue(bytes, Math.max(offset, start + 1));
	}
};

/** One YAML or JSON document and its 1-based starting line. */
type DocumentText = {readonly text: string; readonly line: number};

/** Valid YAML cannot contain an unindented `---` or `...` inside a document, so splitting there is safe. */
const documentSeparatorPattern = /^(?:---(?=[\t\n\r ]|$)|\.\.\.[\t ]*(?=\r?\n|$))/gmu;

/** Matches a line that is neither blank nor a comment. */
const contentLinePattern = /^[\t ]*[^\s#]/mu;

/**
 * Splits text at document markers so that each document can be parsed independently. Text after `---` on the same line
 * belongs to the new document. Documents with only whitespace and comments are dropped.
 */
const splitDocuments = (text: string): readonly DocumentText[] => {
	const documents: DocumentText[] = [];
	let start = 0;
	let line = 1;
	const addDocument = (end: number): void => {
		const part = text.slice(start, end);
		if (contentLinePattern.test(part)) {
			documents.push({text: part, line});
		}

		line += countLineBreaks(part);
	};

	for (const {index} of text.matchAll(documentSeparatorPattern)) {
		addDocument(index);
		start = index + 3;
	}

	addDocument(text.length);
	return documents;
};

/** A Kubernetes object that is not a release record. */
export type NonRecordObject = {
	readonly apiVersion: string | null;
	readonly kind: string | null;
	readonly namespace: string | null;
	readonly name: string | null;
	readonly value: unknown;
};

/** `line` is relative to the whole file. `record` is the release record named in the invalid document, if any. */
export type DumpParseError = {readonly message: string; readonly line: number; readonly record: string | null};

export type ParsedObjectDump = {
	readonly records: readonly StoredRecord[];
	readonly others: readonly NonRecordObject[];
	readonly syntaxErrors: readonly DumpParseError[];
};

const toStoredRecord = ({value, raw, origin, kindHint}: ExtractedObject): StoredRecord | null => {
	const kind = detectRecordKind(value, kindHint);
	return kind === null
		? null
		: {
				// An object without a name can still contain a release payload. It is identified by its origin instead.
				object:
					parseStoredObject(value, kind, origin) ?? parseStoredObject({metadata: {name: ''}}, kind, origin)!,
				payload: getRecordPayload(value, kind),
				raw: raw(),
			};
};

const toNonRecordObject = ({value, kindHint, versionHint}: ExtractedObject): NonRecordObject | null => {
	const kind = getStringField(value, 'kind') ?? kindHint;
	const metadata = getObjectField(value, 'metadata');
	const apiVersion = getStringField(value, 'apiVersion') ?? versionHint;
	const name = getStringField(metadata, 'name');
	return kind === null && (apiVersion === null || name === null)
		? null
		: {apiVersion, kind, namespace: getStringField(metadata, 'namespace'), name, value};
};

/** Text without any of these keys cannot be a Kubernetes object, so its syntax errors do not matter. */
const kubernetesKeyPattern = /\b(?:apiVersion|kind|metadata|items|data|stringData|release)["']?[\t ]{0,100}:/u;

/** Uses the Helm-compatible parser, because kubectl uses the same YAML library as Helm. */
const readYamlValue = (text: string): ParsedValues => {
	if (!kubernetesKeyPattern.test(text)) {
		return {values: [], syntaxErrors: []};
	}

	const yaml = parseHelmYaml(text);
	if (yaml.ok) {
		return {values: [{value: yaml.value, text, line: 1}], syntaxErrors: []};
	}

	const message = yaml.isTooDeep ? 'it is nested too deeply' : `invalid YAML: ${yaml.message}`;
	return {values: [], syntaxErrors: [{message, line: countLineBreaks(text.trimEnd().slice(0, yaml.offset)) + 1}]};
};

/** Falls back to YAML if JSON parsing fails, because flow-style YAML also starts with a bracket. */
const parseDumpDocument = (text: string): ParsedValues => {
	if (!/^\s*[[{]/u.test(text)) {
		return readYamlValue(text);
	}

	const json = readJsonValues(text);
	const yaml = json.syntaxErrors.length > 0 && json.values.length === 0 ? readYamlValue(text) : json;
	return yaml.syntaxErrors.length === 0 && yaml.values.length > 0 ? yaml : json;
};

const embeddedRecordNamePattern = /sh\.helm\.release\.v\d{1,4}\.[-.0-9a-z]{1,60}\.v\d{1,10}/u;

/** Makes line numbers relative to the file. If the document names a record, the first error is attributed to it. */
const toDumpParseErrors = (
	{syntaxErrors}: ParsedValues,
	text: string,
	firstLine: number,
): readonly DumpParseError[] => {
	const mentionedRecord = syntaxErrors.length === 0 ? undefined : embeddedRecordNamePattern.exec(text)?.[0];
	return syntaxErrors.map(({message, line}, index) => ({
		message,
		line: firstLine + line - 1,
		record: index === 0 ? (mentionedRecord ?? null) : null,
	}));
};

/**
 * Parses YAML or JSON into release records, other objects and parse errors. An invalid document does not affect the
 * others, and values that are not Kubernetes objects are ignored.
 * `origin` names the input; each record adds its document number and list position (`dump.yaml#1/items[3]`). A record's
 * `raw` is the text of its document, or its JSON if it is a list item.
 */
export const parseObjectDump = (text: string, origin: string): ParsedObjectDump =>
	parseDumpSections([{text: text.replace(/^\u{FEFF}/u, ''), line: 1}], origin);

/** Like `parseObjectDump`, for several sections of one file. Documents are numbered across all of them. */
export const parseDumpSections = (sections: readonly DocumentText[], origin: string): ParsedObjectDump => {
	const documents = sections.flatMap(section =>
		splitDocuments(section.text).map(({text, line}) => ({text, line: section.line + line - 1})),
	);
	const candidates: Array<readonly ExtractedObject[]> = [];
	const syntaxErrors: Array<readonly DumpParseError[]> = [];
	let position = 0;
	for (const {text: part, line} of documents) {
		const parsed = parseDumpDocument(part);
		syntaxErrors.push(toDumpParseErrors(parsed, part, line));
		for (const {value, text: raw} of parsed.values) {
			position++;
			candidates.push(
				extractApiObjects(value, {
					raw: () => raw,
					origin: `${origin}#${position}`,
					kindHint: null,
					versionHint: null,
				}),
			);
		}

		// An invalid document still counts toward the numbering.
		position += Number(parsed.values.length === 0 && parsed.syntaxErrors.length > 0);
	}

	const parsed = candidates.flat().map(candidate => ({candidate, record: toStoredRecord(candidate)}));
	return {
		records: parsed.map(({record}) => record).filter(record => record !== null),
		others: parsed
			.filter(({record}) => record === null)
			.map(({candidate}) => toNonRecordObject(candidate))
			.filter(other => other !== null),
		syntaxErrors: syntaxErrors.flat(),
	};
};
