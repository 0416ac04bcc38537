/** Converts recorded release records to demo records by changing their names and timestamps. */
import {gunzipSync} from 'node:zlib';
import {encodeRelease} from '../../source/core/record/encode.ts';
import {rewriteJson, type JsonChange} from '../../source/core/record/rewrite-json.ts';
import type {JsonValue} from '../../source/core/record/types.ts';
import type {Hint} from './moves.ts';
import {renameText} from './names.ts';
import {adaptObject, adaptTexts, type Adaptation, type ApiObject, type FieldsEntry} from './objects.ts';

/** The release fields that Helm generates at run time. All other strings come from the chart. */
const places: ReadonlyArray<readonly string[]> = [['name'], ['namespace'], ['manifest'], ['hooks'], ['info', 'description'], ['info', 'notes'], ['info', 'first_deployed'], ['info', 'last_deployed'], ['info', 'deleted']];

const at = (value: JsonValue, path: readonly string[]): JsonValue | undefined => {
	let inner: JsonValue | undefined = value;
	for (const key of path) {
		inner = (inner as Readonly<Record<string, JsonValue>> | undefined)?.[key];
	}

	return inner;
};

/** Rewrites the generated fields of a release body and preserves every other byte. */
export const adaptBody = (json: string, adaptation: Adaptation, part: number): string => {
	const body = JSON.parse(json) as JsonValue;
	const changes = places.flatMap((path): readonly JsonChange[] => {
		const value = at(body, path);
		if (value === undefined || value === '') {
			return [];
		}

		// `first_deployed` always refers to the first revision.
		const key = path.at(-1)!;
		const adapted = adaptTexts({[key]: value}, adaptation, () => ({exactly: key === 'first_deployed' ? 0 : part})) as Readonly<Record<string, JsonValue>>;
		return [{path, value: adapted[key]!}];
	});
	return rewriteJson(json, changes);
};

/** Removes the Secret's base64 layer, leaving Helm's base64-encoded gzip. */
const payloadOf = (record: ApiObject): string => Buffer.from(record.data!['release']!, 'base64').toString();

const adaptPayload = (payload: string, adaptation: Adaptation, part: number): string => {
	const encoded = encodeRelease(adaptBody(gunzipSync(Buffer.from(payload, 'base64')).toString(), adaptation, part));
	if (!encoded.ok) {
		throw new RangeError(`The release record of ${adaptation.names.name} is too large: ${encoded.bytes} bytes.`);
	}

	return encoded.payload;
};

/** Uses the label because the body may be corrupt. */
export const revisionOf = (record: ApiObject): number => Number(record.metadata.labels!['version']);

const statusOf = (record: ApiObject): string => record.metadata.labels!['status']!;

const removals: ReadonlySet<string> = new Set(['uninstalling', 'uninstalled']);

/**
 * A record was last written by the uninstall, by the next successful revision if it is superseded, or otherwise by its
 * own operation.
 */
const lastWrite = (record: ApiObject, records: readonly ApiObject[], {moves}: Adaptation): Hint => {
	const revision = revisionOf(record);
	const status = statusOf(record);
	const successor = Math.min(...records
		.filter(other => revisionOf(other) > revision && (statusOf(other) === 'superseded' || statusOf(other) === 'deployed'))
		.map(other => revisionOf(other)));
	return {
		isAfter: removals.has(status),
		least: moves.partOf(revision),
		...(status === 'superseded' && successor !== Infinity && {exactly: moves.partOf(successor)}),
	};
};

/** Helm 4 copies the `modifiedAt` label from the previous record, so the label can be older than the record. */
const adaptLabels = (record: ApiObject, {names, moves}: Adaptation, written: Hint): Readonly<Record<string, string>> => {
	const {labels = {}, creationTimestamp} = record.metadata;
	const {createdAt, modifiedAt} = labels;
	const isOwn = Number(modifiedAt) * 1000 >= Date.parse(creationTimestamp);
	return {
		...labels,
		name: renameText(labels['name']!, names),
		...(createdAt !== undefined && {createdAt: moves.seconds(createdAt, {exactly: moves.partOf(revisionOf(record))})}),
		...(modifiedAt !== undefined && {modifiedAt: moves.seconds(modifiedAt, isOwn ? written : {isAfter: false})}),
	};
};

export type RecordChange = {
	/**
	 * An intact record that supplies the body for a corrupt one. The body is truncated to the corrupt payload's length.
	 */
	readonly body?: ApiObject;
	/** Stores the record in a ConfigMap, as `HELM_DRIVER=configmap` does. */
	readonly isConfigMap?: boolean;
	/** All records of the release. */
	readonly records: readonly ApiObject[];
};

/** Only Secrets have a type. */
const withoutType = (entries: readonly FieldsEntry[]): readonly FieldsEntry[] => entries.map(({fieldsV1: {'f:type': _, ...fieldsV1}, ...entry}) => ({...entry, fieldsV1}));

/**
 * Converts a release record. A truncated record is rebuilt from an intact equivalent and truncated to the same length.
 */
export const adaptRecord = (record: ApiObject, adaptation: Adaptation, {body, isConfigMap = false, records}: RecordChange): ApiObject => {
	const part = adaptation.moves.partOf(revisionOf(record));
	const recorded = payloadOf(record);
	const payload = body === undefined ? adaptPayload(recorded, adaptation, part) : adaptPayload(payloadOf(body), adaptation, part).slice(0, recorded.length);
	const written = lastWrite(record, records, adaptation);
	const {type, ...adapted} = adaptObject({...record, data: {}}, adaptation, key => key === 'creationTimestamp' ? {exactly: part} : written);
	const metadata = {...adapted.metadata, labels: adaptLabels(record, adaptation, written)};
	return isConfigMap
		? {...adapted, kind: 'ConfigMap', data: {release: payload}, metadata: {...metadata, managedFields: withoutType(metadata.managedFields ?? [])}}
		: {
			...adapted,
			data: {release: Buffer.from(payload).toString('base64')},
			metadata,
			...(type !== undefined && {type}),
		};
};
