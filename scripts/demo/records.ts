/** Converts recorded release records to demo records by changing their names and timestamps. */
import {gunzipSync} from 'node:zlib';
import {rewriteJson, type JsonChange} from '../../source/release/record/edit-json.ts';
import {encodeRelease} from '../../source/release/record/encode.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import type {SegmentHint} from './moves.ts';
import {replaceRecordedNames} from './names.ts';
import {adaptObject, adaptStrings, type ApiObject, type DemoTransform, type RecordedFieldsEntry} from './objects.ts';

/** The release fields that Helm generates at run time. All other strings come from the chart. */
const generatedFieldPaths: ReadonlyArray<readonly string[]> = [
	['name'],
	['namespace'],
	['manifest'],
	['hooks'],
	['info', 'description'],
	['info', 'notes'],
	['info', 'first_deployed'],
	['info', 'last_deployed'],
	['info', 'deleted'],
];

const getAtPath = (value: JsonValue, path: readonly string[]): JsonValue | undefined => {
	let current: JsonValue | undefined = value;
	for (const key of path) {
		current = (current as Readonly<Record<string, JsonValue>> | undefined)?.[key];
	}

	return current;
};

/** Rewrites the generated fields of a release body and preserves every other byte. */
export const adaptBody = (json: string, adaptation: DemoTransform, segment: number): string => {
	const body = JSON.parse(json) as JsonValue;
	const changes = generatedFieldPaths.flatMap((path): readonly JsonChange[] => {
		const value = getAtPath(body, path);
		if (value === undefined || value === '') {
			return [];
		}

		// `first_deployed` always refers to the first revision.
		const key = path.at(-1)!;
		const adapted = adaptStrings({[key]: value}, adaptation, () => ({
			exactly: key === 'first_deployed' ? 0 : segment,
		})) as Readonly<Record<string, JsonValue>>;
		return [{path, value: adapted[key]!}];
	});
	return rewriteJson(json, changes);
};

/** Removes the Secret's base64 layer, leaving Helm's base64-encoded gzip. */
const getSecretPayload = (record: ApiObject): string => Buffer.from(record.data!['release']!, 'base64').toString();

const adaptPayload = (payload: string, adaptation: DemoTransform, segment: number): string => {
	const encoded = encodeRelease(
		adaptBody(gunzipSync(Buffer.from(payload, 'base64')).toString(), adaptation, segment),
	);
	if (!encoded.ok) {
		throw new RangeError(`The release record of ${adaptation.names.name} is too large: ${encoded.bytes} bytes.`);
	}

	return encoded.payload;
};

/** Uses the label because the body may be corrupt. */
export const getRevisionLabel = (record: ApiObject): number => Number(record.metadata.labels!['version']);

const getStatusLabel = (record: ApiObject): string => record.metadata.labels!['status']!;

const uninstallStatuses: ReadonlySet<string> = new Set(['uninstalling', 'uninstalled']);

/**
 * A record was last written by the uninstall, by the next successful revision if it is superseded, or otherwise by its
 * own operation.
 */
const findLastWriteSegment = (
	record: ApiObject,
	records: readonly ApiObject[],
	{moves: timeShifter}: DemoTransform,
): SegmentHint => {
	const revision = getRevisionLabel(record);
	const status = getStatusLabel(record);
	const successor = Math.min(
		...records
			.filter(
				other =>
					getRevisionLabel(other) > revision &&
					(getStatusLabel(other) === 'superseded' || getStatusLabel(other) === 'deployed'),
			)
			.map(other => getRevisionLabel(other)),
	);
	return {
		isAfter: uninstallStatuses.has(status),
		least: timeShifter.partOf(revision),
		...(status === 'superseded' && successor !== Infinity && {exactly: timeShifter.partOf(successor)}),
	};
};

/** Helm 4 copies the `modifiedAt` label from the previous record, so the label can be older than the record. */
const adaptLabels = (
	record: ApiObject,
	{names, moves: timeShifter}: DemoTransform,
	lastWriteHint: SegmentHint,
): Readonly<Record<string, string>> => {
	const {labels = {}, creationTimestamp} = record.metadata;
	const {createdAt, modifiedAt} = labels;
	const isModifiedSinceCreation = Number(modifiedAt) * 1000 >= Date.parse(creationTimestamp);
	return {
		...labels,
		name: replaceRecordedNames(labels['name']!, names),
		...(createdAt !== undefined && {
			createdAt: timeShifter.seconds(createdAt, {exactly: timeShifter.partOf(getRevisionLabel(record))}),
		}),
		...(modifiedAt !== undefined && {
			modifiedAt: timeShifter.seconds(modifiedAt, isModifiedSinceCreation ? lastWriteHint : {isAfter: false}),
		}),
	};
};

export type AdaptRecordOptions = {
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
const omitTypeField = (entries: readonly RecordedFieldsEntry[]): readonly RecordedFieldsEntry[] =>
	entries.map(({fieldsV1: {'f:type': _, ...fieldsV1}, ...entry}) => ({...entry, fieldsV1}));

/**
 * Converts a release record. A truncated record is rebuilt from an intact equivalent and truncated to the same length.
 */
export const adaptRecord = (
	record: ApiObject,
	adaptation: DemoTransform,
	{body, isConfigMap = false, records}: AdaptRecordOptions,
): ApiObject => {
	const segment = adaptation.moves.partOf(getRevisionLabel(record));
	const recorded = getSecretPayload(record);
	const payload =
		body === undefined
			? adaptPayload(recorded, adaptation, segment)
			: adaptPayload(getSecretPayload(body), adaptation, segment).slice(0, recorded.length);
	const lastWriteHint = findLastWriteSegment(record, records, adaptation);
	const {type, ...adapted} = adaptObject({...record, data: {}}, adaptation, key =>
		key === 'creationTimestamp' ? {exactly: segment} : lastWriteHint,
	);
	const metadata = {...adapted.metadata, labels: adaptLabels(record, adaptation, lastWriteHint)};
	return isConfigMap
		? {
				...adapted,
				kind: 'ConfigMap',
				data: {release: payload},
				metadata: {...metadata, managedFields: omitTypeField(metadata.managedFields ?? [])},
			}
		: {
				...adapted,
				data: {release: Buffer.from(payload).toString('base64')},
				metadata,
				...(type !== undefined && {type}),
			};
};
