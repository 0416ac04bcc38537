import {isApiObject, getObjectField} from '../../core/object/api-value.ts';
import type {NonRecordObject} from '../../core/object/read-objects.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';

const parseOptionalTime = (value: unknown): number | null => {
	const time = typeof value === 'string' ? Date.parse(value) : NaN;
	return Number.isNaN(time) ? null : time;
};

/** Ignores nulls, and returns null if no time is known. */
export const findLatestTime = (times: ReadonlyArray<number | null>): number | null => {
	let newest: number | null = null;
	for (const time of times) {
		if (time !== null && (newest === null || time > newest)) {
			newest = time;
		}
	}

	return newest;
};

/**
 * Returns the latest timestamp written by the API server, in epoch milliseconds, or null. It is a lower bound for when
 * the dump was taken.
 * Only creationTimestamp and managedFields times count. Release bodies use the Helm client's clock, and other fields,
 * such as a certificate's expiry, may be in the future. Either could make a lock look older than it is.
 */
export const findLatestServerTime = (records: readonly StoredObject[], others: readonly NonRecordObject[]): number | null => findLatestTime([
	...records.flatMap(object => [object.createdAt, ...object.writers.map(writer => writer.time)]),
	...others.flatMap(({value}) => {
		const metadata = isApiObject(value) ? getObjectField(value, 'metadata') : {};
		const fields: readonly unknown[] = Array.isArray(metadata['managedFields']) ? metadata['managedFields'] : [];
		return [metadata['creationTimestamp'], ...fields.map(field => isApiObject(field) ? field['time'] : null)];
	}),
].map(parseOptionalTime));
