import type {StorageDriver, StoredObject, StoredRecord} from '../../core/object/stored-object.ts';
import type {Clock} from '../../ports/clock.ts';
import {serializeStoredRecord} from './api-text.ts';
import {createIdentifierGenerator, highestResourceVersion, formatServerTimestamp} from './identifiers.ts';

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

export type RecordWriteResult = {readonly ok: true; readonly record: StoredRecord} | {readonly ok: false; readonly status: 404 | 409};

export type MemoryRecordStorage = {
	readonly all: () => readonly StoredRecord[];
	readonly get: (object: Pick<StoredObject, 'kind' | 'namespace' | 'name'>) => StoredRecord | null;
	/** Fails with 409 if the name is taken. */
	readonly create: (write: RecordWrite) => RecordWriteResult;
	/**
	 * Replaces the whole object as Helm does, dropping annotations added by others. Fails with 404 if the record is
	 * missing, or 409 if the precondition is not met.
	 */
	readonly replace: (write: RecordWrite, precondition?: Precondition) => RecordWriteResult;
	readonly remove: (object: Pick<StoredObject, 'kind' | 'namespace' | 'name'>, precondition?: Precondition) => RecordWriteResult;
};

type RecordStorageKey = Pick<StoredObject, 'kind' | 'namespace' | 'name'>;

const formatRecordKey = ({kind, namespace, name}: RecordStorageKey): string => `${kind}/${namespace ?? ''}/${name}`;

const getKindForDriver = (driver: RecordWrite['driver']): StoredObject['kind'] => driver === 'secret' ? 'Secret' : 'ConfigMap';

const meetsPrecondition = (object: StoredObject, precondition: Precondition | undefined): boolean => precondition === undefined
	|| ((precondition.uid ?? object.uid) === object.uid && (precondition.resourceVersion ?? object.resourceVersion) === object.resourceVersion);

/**
 * In-memory storage for release records. Sets uid, resourceVersion, creation time and managedFields as the API server
 * does.
 */
export const createMemoryRecordStorage = (recorded: readonly StoredRecord[], clock: Clock): MemoryRecordStorage => {
	const {uid, resourceVersion} = createIdentifierGenerator('record', highestResourceVersion(recorded.map(({object}) => object)));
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
		const writer = {
			manager: write.manager,
			operation: 'Update',
			subresource: null,
			time: now,
		};
		const object: StoredObject = {
			driver: write.driver,
			kind: getKindForDriver(write.driver),
			namespace: write.namespace,
			name: write.name,
			uid: previous?.uid ?? uid(),
			resourceVersion: resourceVersion(),
			type: write.driver === 'secret' ? 'helm.sh/release.v1' : null,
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
		create: write => get({...write, kind: getKindForDriver(write.driver)}) === null ? store(write, null) : {ok: false, status: 409},
		replace(write, precondition) {
			const previous = get({...write, kind: getKindForDriver(write.driver)});
			if (previous === null) {
				return {ok: false, status: 404};
			}

			return meetsPrecondition(previous.object, precondition) ? store(write, previous.object) : {ok: false, status: 409};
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
