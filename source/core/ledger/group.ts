import type {StorageDriver} from '../object/stored-object.ts';
import type {ReleaseRecord} from './types.ts';

/** The records of one release, identified by namespace, name and storage driver. */
export type ReleaseRecordGroup = {
	readonly namespace: string | null;
	readonly name: string;
	readonly driver: StorageDriver;
	readonly records: readonly ReleaseRecord[];
};
