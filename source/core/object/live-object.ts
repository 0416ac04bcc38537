import {isApiObject, getStringField, getStringMapField} from './api-value.ts';
import type {FieldManagerEntry} from './stored-object.ts';
import {parseFieldManagerEntries} from './writers.ts';

export type LiveObjectMetadata = {
	readonly uid: string | null;
	readonly resourceVersion: string | null;
	readonly labels: Readonly<Record<string, string>>;
	readonly annotations: Readonly<Record<string, string>>;
	readonly writers: readonly FieldManagerEntry[];
};

/** Returns null if the value has no `metadata`. */
export const parseLiveObjectMetadata = (value: unknown): LiveObjectMetadata | null => {
	if (!isApiObject(value) || !isApiObject(value['metadata'])) {
		return null;
	}

	const {metadata} = value;
	return {
		uid: getStringField(metadata, 'uid'),
		resourceVersion: getStringField(metadata, 'resourceVersion'),
		labels: getStringMapField(metadata, 'labels'),
		annotations: getStringMapField(metadata, 'annotations'),
		writers: parseFieldManagerEntries(metadata),
	};
};
