import {matchesHelmSelector} from '../../core/ledger/identity.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {decodeRecord} from '../../core/record/decode-record.ts';
import {encodeRelease} from '../../core/record/encode.ts';
import {toGoJson} from '../../core/record/go-json.ts';
import {rewriteJson} from '../../core/record/rewrite-json.ts';
import type {JsonValue, Release} from '../../core/record/types.ts';
import type {Clock} from '../../ports/clock.ts';
import type {MemoryRecordStorage, RecordWrite, RecordWriteResult} from './records.ts';

export type ReleaseName = {readonly driver: RecordWrite['driver']; readonly namespace: string; readonly name: string};

/** A decoded release together with the Secret or ConfigMap that stores it. */
export type SimulatedRelease = {
	readonly object: StoredObject;
	readonly release: Release;
	readonly version: number;
};

export type ReleaseJsonChanges = Parameters<typeof rewriteJson>[1];

/** Limits the decompressed size of a record. Real records are far smaller. */
const decodeLimits = {maxBytes: 64 * 1024 * 1024};

const systemLabels = new Set(['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt']);

/**
 * Helm 3's release struct has no `apply_method` field, so it drops the key from every record it writes (verified with
 * 3.22.0 on a record written by 4.3.1).
 */
const removeApplyMethod = (json: string): string => {
	const {apply_method: _, ...body} = JSON.parse(json) as Readonly<Record<string, JsonValue>>;
	return toGoJson(body);
};

/** Returns the user-defined labels, without the system labels that Helm sets on each write. */
export const getCustomLabels = (object: StoredObject): Readonly<Record<string, string>> => Object.fromEntries(Object.entries(object.labels).filter(([label]) => !systemLabels.has(label)));

/**
 * Reads and writes the records of one release like Helm's storage drivers (`pkg/storage/driver/{secrets,cfgmaps}.go`).
 * Reads select `name=X,owner=helm` and skip undecodable records. Writes replace the whole object without a precondition
 * and take the status label from the body.
 */
export const createReleaseRecords = (records: MemoryRecordStorage, clock: Clock, {driver, namespace, name}: ReleaseName, major: number): {
	/** Whether the release has any record, even an undecodable one. */
	readonly exist: () => boolean;
	/** Sorted by the revision in the record body, oldest first. */
	readonly history: () => readonly SimulatedRelease[];
	readonly create: (json: string, labels: Readonly<Record<string, string>>) => RecordWriteResult;
	readonly update: (json: string, labels: Readonly<Record<string, string>>) => RecordWriteResult;
	readonly remove: (loaded: SimulatedRelease) => void;
} => {
	const findRecords = () => records.all().filter(({object}) => object.driver === driver && object.namespace === namespace && matchesHelmSelector(object, name));
	const getUnixTimestamp = () => String(Math.floor(clock.now() / 1000));

	const buildWrite = (text: string, labels: Readonly<Record<string, string>>): RecordWrite => {
		const json = major === 3 ? removeApplyMethod(text) : text;
		const encoded = encodeRelease(json);
		if (!encoded.ok) {
			throw new RangeError(`A release record of ${name} would be ${encoded.bytes} bytes, which exceeds the API server's size limit`);
		}

		const {version, info} = JSON.parse(json) as {readonly version: number; readonly info: {readonly status: string}};
		return {
			driver,
			namespace,
			name: `sh.helm.release.v1.${name}.v${version}`,
			labels: {
				...labels,
				name,
				owner: 'helm',
				status: info.status,
				version: String(version),
			},
			payload: encoded.payload,
			manager: 'Helm',
		};
	};

	return {
		exist: () => findRecords().length > 0,
		history: () => findRecords()
			.flatMap(record => {
				const {ok, release} = decodeRecord(record, decodeLimits);
				return ok && release !== null ? [{object: record.object, release, version: release.version ?? 0}] : [];
			})
			.toSorted((a, b) => a.version - b.version),
		create: (json, labels) => records.create(buildWrite(json, {createdAt: getUnixTimestamp(), ...labels})),
		update: (json, labels) => records.replace(buildWrite(json, {modifiedAt: getUnixTimestamp(), ...labels})),
		remove({object}) {
			records.remove(object);
		},
	};
};

/** Sets fields of a release's JSON by dotted path, adding any that are missing. */
export const setReleaseFields = (json: string, changes: Readonly<Record<string, JsonValue>>): string => rewriteJson(json, Object.entries(changes).map(([path, value]) => ({path: path.split('.'), value})));
