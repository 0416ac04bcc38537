import {readYaml} from '../manifest/read-yaml.ts';
import {tooDeep} from '../manifest/yaml/compose.ts';
import {objectAt, textAt} from './api-value.ts';
import {storedObjectFromApi} from './from-api.ts';
import {objectsOf, type Candidate} from './objects-of.ts';
import {payloadOf} from './payload-of.ts';
import {readJsonValues, type ReadValues} from './read-json.ts';
import {recordKindOf, type RecordKind} from './record-kind.ts';
import {countLines, splitDocuments, type DocumentText} from './split-documents.ts';
import type {StoredObject, StoredRecord} from './stored-object.ts';

/** A Kubernetes object that is not a release record. */
export type OtherObject = {
	readonly apiVersion: string | null;
	readonly kind: string | null;
	readonly namespace: string | null;
	readonly name: string | null;
	readonly value: unknown;
};

/** `line` is relative to the whole file. `record` is the release record named in the invalid document, if any. */
export type ObjectsFault = {readonly message: string; readonly line: number; readonly record: string | null};

export type ReadObjects = {
	readonly records: readonly StoredRecord[];
	readonly others: readonly OtherObject[];
	readonly faults: readonly ObjectsFault[];
};

/** An object without a name can still contain a release payload. It is identified by its origin instead. */
const nameless = (kind: RecordKind, origin: string): StoredObject => ({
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

const toRecord = ({value, raw, origin, kindHint}: Candidate): StoredRecord | null => {
	const kind = recordKindOf(value, kindHint);
	return kind === null ? null : {object: storedObjectFromApi(value, kind, origin) ?? nameless(kind, origin), payload: payloadOf(value, kind), raw: raw()};
};

const toOther = ({value, kindHint, versionHint}: Candidate): OtherObject | null => {
	const kind = textAt(value, 'kind') ?? kindHint;
	const metadata = objectAt(value, 'metadata');
	const apiVersion = textAt(value, 'apiVersion') ?? versionHint;
	const name = textAt(metadata, 'name');
	return kind === null && (apiVersion === null || name === null)
		? null
		: {
			apiVersion, kind, namespace: textAt(metadata, 'namespace'), name, value,
		};
};

/** Text without any of these keys cannot be a Kubernetes object, so its syntax errors do not matter. */
const objectKey = /\b(?:apiVersion|kind|metadata|items|data|stringData|release)["']?[\t ]{0,100}:/v;

/** Uses the Helm-compatible parser, because kubectl uses the same YAML library as Helm. */
const readYamlValue = (text: string): ReadValues => {
	if (!objectKey.test(text)) {
		return {values: [], faults: []};
	}

	const yaml = readYaml(text);
	return yaml.ok
		? {values: [{value: yaml.value, text, line: 1}], faults: []}
		: {values: [], faults: [{message: yaml.message === tooDeep ? 'it is nested too deeply' : `invalid YAML: ${yaml.message}`, line: countLines(text.trimEnd().slice(0, yaml.offset)) + 1}]};
};

/** Falls back to YAML if JSON parsing fails, because flow-style YAML also starts with a bracket. */
const readDocument = (text: string): ReadValues => {
	if (!/^\s*[\[\{]/v.test(text)) {
		return readYamlValue(text);
	}

	const json = readJsonValues(text);
	const yaml = json.faults.length > 0 && json.values.length === 0 ? readYamlValue(text) : json;
	return yaml.faults.length === 0 && yaml.values.length > 0 ? yaml : json;
};

const recordName = /sh\.helm\.release\.v\d{1,4}\.[\-.0-9a-z]{1,60}\.v\d{1,10}/v;

/** Makes line numbers relative to the file. If the document names a record, the first error is attributed to it. */
const faultsOf = ({faults}: ReadValues, text: string, firstLine: number): readonly ObjectsFault[] => {
	const named = faults.length === 0 ? undefined : recordName.exec(text)?.[0];
	return faults.map(({message, line}, index) => ({message, line: firstLine + line - 1, record: index === 0 ? named ?? null : null}));
};

/**
 * Parses YAML or JSON into release records, other objects and parse errors. An invalid document does not affect the
 * others, and values that are not Kubernetes objects are ignored.
 * `origin` names the input; each record adds its document number and list position (`dump.yaml#1/items[3]`). A record's
 * `raw` is the text of its document, or its JSON if it is a list item.
 */
export const readObjects = (text: string, origin: string): ReadObjects => readSections([{text: text.replace(/^\u{FEFF}/v, ''), line: 1}], origin);

/** Like `parseObjectDump`, for several sections of one file. Documents are numbered across all of them. */
export const readSections = (sections: readonly DocumentText[], origin: string): ReadObjects => {
	const documents = sections.flatMap(section => splitDocuments(section.text).map(({text, line}) => ({text, line: section.line + line - 1})));
	const candidates: Array<readonly Candidate[]> = [];
	const faults: Array<readonly ObjectsFault[]> = [];
	let position = 0;
	for (const {text: part, line} of documents) {
		const read = readDocument(part);
		faults.push(faultsOf(read, part, line));
		for (const {value, text: raw} of read.values) {
			position++;
			candidates.push(objectsOf(value, {raw: () => raw, origin: `${origin}#${position}`, kindHint: null, versionHint: null}));
		}

		// An invalid document still counts toward the numbering.
		position += Number(read.values.length === 0 && read.faults.length > 0);
	}

	const read = candidates.flat().map(candidate => ({candidate, record: toRecord(candidate)}));
	return {
		records: read.map(({record}) => record).filter(record => record !== null),
		others: read.filter(({record}) => record === null).map(({candidate}) => toOther(candidate)).filter(other => other !== null),
		faults: faults.flat(),
	};
};
