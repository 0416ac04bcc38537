/**
Serializes the payloads that pass between threads.

Most UI calls carry a release history, and copying every revision each time would block the UI. Decoded records are
immutable and cached for the whole session, so each is sent once, in a message of its own, and later referenced by id.
*/
import {randomUUID} from 'node:crypto';
import {deserialize, serialize} from 'node:v8';

type RecordHolder = {decoded: unknown};

type Codec = {
	readonly encode: (value: unknown) => Uint8Array;
	readonly decode: (payload: Uint8Array) => unknown;
	/** Stores a decoded record that the other thread sent. */
	readonly receiveRecord: (id: string, payload: Uint8Array) => void;
};

/** Only these properties are searched for records. A record anywhere else is copied like any other data. */
const searchedKeys = ['value', 'history', 'revisions', 'revision', 'record', 'rows', 'newest'];

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

const findHolders = (value: unknown, found = new Set<RecordHolder>()): Set<RecordHolder> => {
	if (!isObject(value)) {
		return found;
	}

	if (isObject(value['decoded'])) {
		return found.add(value as RecordHolder);
	}

	for (const child of Array.isArray(value) ? value : searchedKeys.map(key => value[key])) {
		findHolders(child, found);
	}

	return found;
};

export const createCodec = (sendRecord: (id: string, payload: Uint8Array) => void): Codec => {
	const ids = new Map<unknown, string>();
	const records = new Map<unknown, unknown>();

	const addRecord = (id: string, record: unknown): void => {
		ids.set(record, id);
		records.set(id, record);
	};

	const restore = (holders: ReadonlySet<RecordHolder>): void => {
		for (const holder of holders) {
			holder.decoded = records.get(holder.decoded);
		}
	};

	return {
		receiveRecord(id, payload) {
			addRecord(id, deserialize(payload));
		},
		encode(value) {
			const holders = findHolders(value);
			for (const {decoded} of holders) {
				if (!ids.has(decoded)) {
					const id = randomUUID();
					sendRecord(id, serialize(decoded));
					addRecord(id, decoded);
				}
			}

			// Swapping in place, and back before returning, preserves object identity within the payload.
			for (const holder of holders) {
				holder.decoded = ids.get(holder.decoded);
			}

			try {
				return serialize([value, holders]);
			} finally {
				restore(holders);
			}
		},
		decode(payload) {
			const [value, holders] = deserialize(payload) as [unknown, Set<RecordHolder>];
			restore(holders);
			return value;
		},
	};
};
