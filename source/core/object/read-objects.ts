import {parseHelmYaml} from '../manifest/read-yaml.ts';
import {nestingTooDeepMessage} from '../manifest/yaml/compose.ts';
import {getObjectField, getStringField} from './api-value.ts';
import {parseStoredObject} from './from-api.ts';
import {extractApiObjects, type ExtractedObject} from './objects-of.ts';
import {getRecordPayload} from './payload-of.ts';
import {readJsonValues, type ParsedValues} from './read-json.ts';
import {detectRecordKind, type RecordKind} from './record-kind.ts';
import {countLineBreaks, splitDocuments, type DocumentText} from './split-documents.ts';
import type {StoredObject, StoredRecord} from './stored-object.ts';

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
	readonly faults: readonly DumpParseError[];
};

/** An object without a name can still contain a release payload. It is identified by its origin instead. */
const createUnnamedStoredObject = (kind: RecordKind, origin: string): StoredObject => ({
	driver: kind === 'Secret' ? 'secret' : 'configmap',
	kind,
	namespace: null,
	name: '',
	uid: null,
	resourceVersion: null,
	type: null,
	labels: {},
	annotations: {},
	createdAt: null,
	writers: [],
	origin,
});

const toStoredRecord = ({value, raw, origin, kindHint}: ExtractedObject): StoredRecord | null => {
	const kind = detectRecordKind(value, kindHint);
	return kind === null ? null : {object: parseStoredObject(value, kind, origin) ?? createUnnamedStoredObject(kind, origin), payload: getRecordPayload(value, kind), raw: raw()};
};

const toNonRecordObject = ({value, kindHint, versionHint}: ExtractedObject): NonRecordObject | null => {
	const kind = getStringField(value, 'kind') ?? kindHint;
	const metadata = getObjectField(value, 'metadata');
	const apiVersion = getStringField(value, 'apiVersion') ?? versionHint;
	const name = getStringField(metadata, 'name');
	return kind === null && (apiVersion === null || name === null)
		? null
		: {
			apiVersion, kind, namespace: getStringField(metadata, 'namespace'), name, value,
		};
};

/** Text without any of these keys cannot be a Kubernetes object, so its syntax errors do not matter. */
const kubernetesKeyPattern = /\b(?:apiVersion|kind|metadata|items|data|stringData|release)["']?[\t ]{0,100}:/v;

/** Uses the Helm-compatible parser, because kubectl uses the same YAML library as Helm. */
const readYamlValue = (text: string): ParsedValues => {
	if (!kubernetesKeyPattern.test(text)) {
		return {values: [], faults: []};
	}

	const yaml = parseHelmYaml(text);
	return yaml.ok
		? {values: [{value: yaml.value, text, line: 1}], faults: []}
		: {values: [], faults: [{message: yaml.message === nestingTooDeepMessage ? 'it is nested too deeply' : `invalid YAML: ${yaml.message}`, line: countLineBreaks(text.trimEnd().slice(0, yaml.offset)) + 1}]};
};

/** Falls back to YAML if JSON parsing fails, because flow-style YAML also starts with a bracket. */
const parseDumpDocument = (text: string): ParsedValues => {
	if (!/^\s*[\[\{]/v.test(text)) {
		return readYamlValue(text);
	}

	const json = readJsonValues(text);
	const yaml = json.faults.length > 0 && json.values.length === 0 ? readYamlValue(text) : json;
	return yaml.faults.length === 0 && yaml.values.length > 0 ? yaml : json;
};

const embeddedRecordNamePattern = /sh\.helm\.release\.v\d{1,4}\.[\-.0-9a-z]{1,60}\.v\d{1,10}/v;

/** Makes line numbers relative to the file. If the document names a record, the first error is attributed to it. */
const toDumpParseErrors = ({faults}: ParsedValues, text: string, firstLine: number): readonly DumpParseError[] => {
	const mentionedRecord = faults.length === 0 ? undefined : embeddedRecordNamePattern.exec(text)?.[0];
	return faults.map(({message, line}, index) => ({message, line: firstLine + line - 1, record: index === 0 ? mentionedRecord ?? null : null}));
};

/**
 * Parses YAML or JSON into release records, other objects and parse errors. An invalid document does not affect the
 * others, and values that are not Kubernetes objects are ignored.
 * `origin` names the input; each record adds its document number and list position (`dump.yaml#1/items[3]`). A record's
 * `raw` is the text of its document, or its JSON if it is a list item.
 */
export const parseObjectDump = (text: string, origin: string): ParsedObjectDump => parseDumpSections([{text: text.replace(/^\u{FEFF}/v, ''), line: 1}], origin);

/** Like `parseObjectDump`, for several sections of one file. Documents are numbered across all of them. */
export const parseDumpSections = (sections: readonly DocumentText[], origin: string): ParsedObjectDump => {
	const documents = sections.flatMap(section => splitDocuments(section.text).map(({text, line}) => ({text, line: section.line + line - 1})));
	const candidates: Array<readonly ExtractedObject[]> = [];
	const faults: Array<readonly DumpParseError[]> = [];
	let position = 0;
	for (const {text: part, line} of documents) {
		const parsed = parseDumpDocument(part);
		faults.push(toDumpParseErrors(parsed, part, line));
		for (const {value, text: raw} of parsed.values) {
			position++;
			candidates.push(extractApiObjects(value, {raw: () => raw, origin: `${origin}#${position}`, kindHint: null, versionHint: null}));
		}

		// An invalid document still counts toward the numbering.
		position += Number(parsed.values.length === 0 && parsed.faults.length > 0);
	}

	const parsed = candidates.flat().map(candidate => ({candidate, record: toStoredRecord(candidate)}));
	return {
		records: parsed.map(({record}) => record).filter(record => record !== null),
		others: parsed.filter(({record}) => record === null).map(({candidate}) => toNonRecordObject(candidate)).filter(other => other !== null),
		faults: faults.flat(),
	};
};
