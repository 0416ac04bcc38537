import {Buffer} from 'node:buffer';
import {
	describeStoredObject,
	recordKindsByDriver,
	triageFieldManager,
	type StorageDriver,
	type StoredObject,
	type StoredRecord,
} from '../../kubernetes/object-metadata.ts';
import {isRecordInScope} from '../../release/history/identity.ts';
import {releaseSecretType} from '../../release/record/storage-object.ts';
import type {
	ReleaseRecordFilter,
	ReleaseRecordListing,
	ReleaseRecordWriter,
	ReleaseStore,
} from '../../release/storage/types.ts';
import type {Clock} from '../../shared/clock.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {createIdentifierGenerator, formatServerTimestamp} from './objects.ts';

/** The `fieldsV1` set that the API server records for a release record's field manager. */
const buildRecordFieldsV1 = (object: StoredObject): unknown => ({
	'f:data': {'.': {}, 'f:release': {}},
	'f:metadata': {
		'f:labels': {'.': {}, ...Object.fromEntries(Object.keys(object.labels).map(label => [`f:${label}`, {}]))},
	},
	...(object.kind === 'Secret' && {'f:type': {}}),
});

/** Serializes a release record as the API server does, on one line of JSON. Backups store this text. */
const serializeStoredRecord = (object: StoredObject, payload: string): string =>
	JSON.stringify({
		kind: object.kind,
		apiVersion: 'v1',
		metadata: {
			name: object.name,
			namespace: object.namespace,
			uid: object.uid,
			resourceVersion: object.resourceVersion,
			creationTimestamp: object.createdAt,
			labels: object.labels,
			managedFields: object.writers.map(({manager, operation, time}) => ({
				manager,
				operation,
				apiVersion: 'v1',
				time,
				fieldsType: 'FieldsV1',
				fieldsV1: buildRecordFieldsV1(object),
			})),
		},
		data: {release: payload},
		...(object.kind === 'Secret' && {type: object.type}),
	});

/** The fields of a release record that the client sends. The API server sets the rest. */
export type RecordWrite = {
	readonly driver: Exclude<StorageDriver, 'sql'>;
	readonly namespace: string;
	readonly name: string;
	readonly labels: Readonly<Record<string, string>>;
	/** Helm sends no annotations, so its updates remove them. */
	readonly annotations?: Readonly<Record<string, string>>;
	/** The payload in base64, without a Secret's outer base64. */
	readonly payload: string;
	/** The field manager: `Helm` for Helm's own writes (seen on 3.22.0 and 4.3.1). */
	readonly manager: string;
};

/** A write fails with 409 Conflict unless the stored record still has these values. */
type Precondition = {readonly uid: string | null; readonly resourceVersion: string | null};

export type RecordWriteResult =
	| {readonly ok: true; readonly record: StoredRecord}
	| {readonly ok: false; readonly status: 404 | 409};

export type MemoryRecordStorage = {
	readonly all: () => readonly StoredRecord[];
	readonly get: (object: RecordStorageKey) => StoredRecord | null;
	/** Fails with 409 if the name is taken. */
	readonly create: (write: RecordWrite) => RecordWriteResult;
	/**
	 * Replaces the whole object as Helm does, dropping annotations added by others. Fails with 404 if the record is
	 * missing, or 409 if the precondition is not met.
	 */
	readonly replace: (write: RecordWrite, precondition?: Precondition) => RecordWriteResult;
	readonly remove: (object: RecordStorageKey, precondition?: Precondition) => RecordWriteResult;
};

type RecordStorageKey = Pick<StoredObject, 'kind' | 'namespace' | 'name'>;

const formatRecordKey = ({kind, namespace, name}: RecordStorageKey): string => `${kind}/${namespace ?? ''}/${name}`;

const meetsPrecondition = (object: StoredObject, precondition: Precondition | undefined): boolean =>
	precondition === undefined ||
	((precondition.uid ?? object.uid) === object.uid &&
		(precondition.resourceVersion ?? object.resourceVersion) === object.resourceVersion);

/**
 * In-memory storage for release records. Sets uid, resourceVersion, creation time and managedFields as the API server
 * does.
 */
export const createMemoryRecordStorage = (recorded: readonly StoredRecord[], clock: Clock): MemoryRecordStorage => {
	const {uid, resourceVersion} = createIdentifierGenerator(
		'record',
		recorded.map(({object}) => object),
	);
	const recordsByKey = new Map<string, StoredRecord>();
	for (const record of recorded) {
		const object: StoredObject = {
			...record.object,
			uid: record.object.uid ?? uid(),
			resourceVersion: record.object.resourceVersion ?? resourceVersion(),
			origin: null,
		};
		recordsByKey.set(formatRecordKey(object), {...record, object});
	}

	const store = (write: RecordWrite, previous: StoredObject | null): RecordWriteResult => {
		const now = formatServerTimestamp(clock.now());
		const writer = {manager: write.manager, operation: 'Update', subresource: null, time: now};
		const object: StoredObject = {
			driver: write.driver,
			kind: recordKindsByDriver[write.driver],
			namespace: write.namespace,
			name: write.name,
			uid: previous?.uid ?? uid(),
			resourceVersion: resourceVersion(),
			type: write.driver === 'secret' ? releaseSecretType : null,
			labels: write.labels,
			annotations: write.annotations ?? {},
			createdAt: previous === null ? now : previous.createdAt,
			writers: [...(previous?.writers ?? []).filter(({manager}) => manager !== write.manager), writer],
			origin: null,
		};
		const payload = write.driver === 'secret' ? Buffer.from(write.payload).toString('base64') : write.payload;
		const record: StoredRecord = {object, payload, raw: serializeStoredRecord(object, payload)};
		recordsByKey.set(formatRecordKey(object), record);
		return {ok: true, record};
	};

	const get = (key: RecordStorageKey): StoredRecord | null => recordsByKey.get(formatRecordKey(key)) ?? null;

	return {
		all: () => recordsByKey.values().toArray(),
		get,
		create: write =>
			get({...write, kind: recordKindsByDriver[write.driver]}) === null
				? store(write, null)
				: {ok: false, status: 409},
		replace(write, precondition) {
			const previous = get({...write, kind: recordKindsByDriver[write.driver]});
			if (previous === null) {
				return {ok: false, status: 404};
			}

			return meetsPrecondition(previous.object, precondition)
				? store(write, previous.object)
				: {ok: false, status: 409};
		},
		remove(key, precondition) {
			const record = get(key);
			if (record === null) {
				return {ok: false, status: 404};
			}

			if (!meetsPrecondition(record.object, precondition)) {
				return {ok: false, status: 409};
			}

			recordsByKey.delete(formatRecordKey(key));
			return {ok: true, record};
		},
	};
};

/**
 * Reads in-memory release records in the same order as the Kubernetes store: metadata first, with superseded records
 * last, then payloads on demand.
 */
export const createMemoryReleaseStore = (records: MemoryRecordStorage, clock: Clock): ReleaseStore => {
	const buildListing = (objects: readonly StoredObject[]): ReleaseRecordListing => ({
		objects,
		// The HTTP `Date` header has a resolution of one second.
		serverTime: Math.floor(clock.now() / 1000) * 1000,
		serverTimeIsFloor: false,
		narrowedTo: null,
		readErrors: [],
		others: 0,
	});

	async function* list(scope: ReleaseRecordFilter, signal: AbortSignal): AsyncTask<ReleaseRecordListing> {
		if (signal.aborted) {
			return fail('interrupted', 'Listing release records was interrupted.');
		}

		const objects = records
			.all()
			.map(({object}) => object)
			.filter(object => isRecordInScope(object, scope));
		yield {kind: 'partial', value: buildListing(objects.filter(({labels}) => labels['status'] !== 'superseded'))};
		return signal.aborted
			? fail('interrupted', 'Listing release records was interrupted.')
			: ok(buildListing(objects));
	}

	return {
		list,
		async read(object, signal) {
			if (signal.aborted) {
				return fail('interrupted', 'Reading a release record was interrupted.');
			}

			const record = records.get(object);
			return record === null || (object.uid !== null && record.object.uid !== object.uid)
				? fail('not-found', `${describeStoredObject(object)} no longer exists.`, 'Reload the release.')
				: ok(record);
		},
	};
};

const failRecordChanged = (object: StoredObject, status: number): ReturnType<typeof fail> =>
	fail(
		'moved',
		`${describeStoredObject(object)} was ${status === 404 ? 'deleted' : 'modified'} after it was read.`,
		'Nothing was written. Reload the release and review the new plan.',
	);

const toRecordResult = (written: RecordWriteResult, object: StoredObject): Result<StoredRecord> =>
	written.ok ? ok(written.record) : failRecordChanged(object, written.status);

/**
 * Writes in-memory release records. Like the Kubernetes writer, it uses uid and resourceVersion preconditions and
 * preserves annotations.
 */
export const createMemoryReleaseWriter = (records: MemoryRecordStorage): ReleaseRecordWriter => {
	const buildWrite = (object: StoredObject, payload: string, labels: RecordWrite['labels']): RecordWrite => ({
		driver: object.kind === 'Secret' ? 'secret' : 'configmap',
		namespace: object.namespace ?? '',
		name: object.name,
		labels,
		annotations: object.annotations,
		payload: object.kind === 'Secret' ? Buffer.from(payload, 'base64').toString() : payload,
		manager: triageFieldManager,
	});

	return {
		rewrite: async ({object}, {payload, labels}) =>
			toRecordResult(records.replace(buildWrite(object, payload, labels), object), object),
		async remove(object) {
			const removed = records.remove(object, object);
			return removed.ok ? ok(null) : failRecordChanged(object, removed.status);
		},
		restore: async ({object, payload}) =>
			toRecordResult(records.create(buildWrite(object, payload ?? '', object.labels)), object),
	};
};
