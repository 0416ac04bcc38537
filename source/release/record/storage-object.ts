import {Buffer} from 'node:buffer';
import {
	isRecordKind,
	parseStoredObject,
	type RecordKind,
	type StorageDriver,
	type StoredObject,
	type StoredRecord,
} from '../../kubernetes/object-metadata.ts';
import {getObjectField, getStringField, getStringMapField, isApiObject, type ApiObject} from '../../shared/json.ts';
import type {Helm2Metadata} from './types.ts';

/** The only key in `data` that Helm reads. */
const payloadKey = 'release';

/**
 * Returns the payload of a Secret or ConfigMap as the API would return it, or null if there is none.
 * As on the API server, a Secret's `stringData` overrides `data` and is base64-encoded. Helm does not read a
 * ConfigMap's `binaryData`.
 */
export const getRecordPayload = (value: ApiObject, kind: RecordKind): string | null => {
	const stringDataPayload =
		kind === 'Secret' ? getStringField(getObjectField(value, 'stringData'), payloadKey) : null;
	return stringDataPayload === null
		? getStringField(getObjectField(value, 'data'), payloadKey)
		: Buffer.from(stringDataPayload).toString('base64');
};

type RecordName = {readonly release: string; readonly revision: number};

const helmRecordNamePattern = /^sh\.helm\.release\.v1\.(?<release>.+)\.v(?<revision>[1-9]\d{0,14})$/u;
const tillerRecordNamePattern = /^(?<release>.+)\.v(?<revision>[1-9]\d{0,14})$/u;

const matchRecordName = (pattern: RegExp, name: string): RecordName | null => {
	const groups = pattern.exec(name)?.groups;
	return groups === undefined ? null : {release: groups['release']!, revision: Number(groups['revision'])};
};

/**
 * Parses `sh.helm.release.v1.RELEASE.vREVISION`, or returns null. Splits at the last `.v` because a release name can
 * contain one. Helm never writes leading zeros, so `.v07` is rejected.
 */
export const parseRecordName = (name: string): RecordName | null => matchRecordName(helmRecordNamePattern, name);

/** Also accepts the name as kubectl prints it: `secret/sh.helm.release.v1.api.v3`. */
export function parseRecordReference(text: string): (RecordName & {readonly objectName: string}) | null {
	const objectName = text.replace(/^(?:secrets?|configmaps?|cm)\//u, '');
	const record = parseRecordName(objectName);
	return record && {...record, objectName};
}

/** Parses the Helm 2 format `RELEASE.vREVISION`, or returns null. */
export const parseTillerName = (name: string): RecordName | null => matchRecordName(tillerRecordNamePattern, name);

/** Tiller set these labels on every record, in both ConfigMaps (its default) and Secrets. */
const tillerLabels = ['NAME', 'VERSION', 'STATUS', 'MODIFIED_AT', 'CREATED_AT'];

/** Detects a Helm 2 record by `OWNER=TILLER`, or by a Tiller-style name and at least two other Tiller labels. */
export const isHelm2Record = ({labels, name}: Pick<StoredObject, 'labels' | 'name'>): boolean => {
	const hasTillerName = parseTillerName(name) !== null && labels['owner'] === undefined;
	return (
		labels['OWNER'] === 'TILLER' ||
		(hasTillerName && tillerLabels.filter(label => labels[label] !== undefined).length >= 2)
	);
};

/** Reads a Helm 2 record's labels, falling back to its object name. The protobuf body is not decoded. */
export const readHelm2Metadata = ({labels, name}: StoredObject): Helm2Metadata => {
	const parsed = parseTillerName(name);
	const version = labels['VERSION'] ?? '';
	return {
		name: labels['NAME'] ?? parsed?.release ?? null,
		version: /^\d{1,15}$/u.test(version) ? Number(version) : (parsed?.revision ?? null),
		status: labels['STATUS'] ?? null,
	};
};

/** Every payload written by Helm 3 or 4 starts with the gzip magic bytes, base64-encoded once or twice. */
const base64GzipPattern = /^\s*H4sI/u;
const doubleBase64GzipPattern = /^\s*SDRzS/u;

/** A missing kind or a metadata-only response does not say whether the object is a Secret or a ConfigMap. */
const unspecifiedKinds: ReadonlySet<string | null> = new Set([null, 'PartialObjectMetadata']);

const hasRecordMetadata = (value: ApiObject): boolean => {
	const metadata = getObjectField(value, 'metadata');
	const name = getStringField(metadata, 'name') ?? '';
	const labels = getStringMapField(metadata, 'labels');
	return (
		labels['owner'] === 'helm' ||
		name.startsWith('sh.helm.') ||
		(getStringField(value, 'type') ?? '').startsWith('helm.sh/') ||
		isHelm2Record({labels, name})
	);
};

const isGzipPayload = (payload: string | null): boolean =>
	payload !== null && (base64GzipPattern.test(payload) || doubleBase64GzipPattern.test(payload));

const inferRecordKind = (value: ApiObject): RecordKind =>
	getStringField(value, 'type') === null && base64GzipPattern.test(getRecordPayload(value, 'ConfigMap') ?? '')
		? 'ConfigMap'
		: 'Secret';

/**
 * Returns the storage kind of a release record, or null if the object is not a record.
 * Helm only checks the label `owner=helm`. Records that lost their labels are also recognized, by name, type, Tiller
 * labels or a gzip payload under `release`. If the object has no kind, it is inferred from `kindHint` or the payload.
 */
export const detectRecordKind = (value: ApiObject, kindHint: string | null): RecordKind | null => {
	const kind = getStringField(value, 'kind') ?? kindHint;
	const recordKind = isRecordKind(kind) ? kind : unspecifiedKinds.has(kind) ? inferRecordKind(value) : null;
	return recordKind !== null && (hasRecordMetadata(value) || isGzipPayload(getRecordPayload(value, recordKind)))
		? recordKind
		: null;
};

/** Returns the core API resource that stores release records, for use in RBAC checks. */
export const getStorageResource = (driver: StorageDriver): 'configmaps' | 'secrets' =>
	driver === 'configmap' ? 'configmaps' : 'secrets';

/** Helm 3 and 4 set this type on their Secrets but ignore it when reading. */
export const releaseSecretType = 'helm.sh/release.v1';

/** Extracts a release record from a parsed response whose text is `raw`. Returns null for an unexpected body. */
export const parseRecordResponse = (value: unknown, kindHint: RecordKind, raw: string): StoredRecord | null => {
	const object = parseStoredObject(value, kindHint);
	return object === null || !isApiObject(value) ? null : {object, payload: getRecordPayload(value, object.kind), raw};
};
