import {isApiObject, textAt, textsAt} from './api-value.ts';
import type {Writer} from './stored-object.ts';
import {writersOf} from './writers.ts';

export type LiveObject = {
	readonly uid: string | null;
	readonly resourceVersion: string | null;
	readonly labels: Readonly<Record<string, string>>;
	readonly annotations: Readonly<Record<string, string>>;
	readonly writers: readonly Writer[];
};

/** Returns null if the value has no `metadata`. */
export const liveObjectOf = (value: unknown): LiveObject | null => {
	if (!isApiObject(value) || !isApiObject(value['metadata'])) {
		return null;
	}

	const {metadata} = value;
	return {
		uid: textAt(metadata, 'uid'),
		resourceVersion: textAt(metadata, 'resourceVersion'),
		labels: textsAt(metadata, 'labels'),
		annotations: textsAt(metadata, 'annotations'),
		writers: writersOf(metadata),
	};
};
