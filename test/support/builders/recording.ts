/** Loads release records written by real Helm. Use `record.ts` for records that Helm would not write. */
import {readFileSync} from 'node:fs';
import path from 'node:path';
import type {StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import {parseObjectDump} from '../../../source/release/input/read-objects.ts';

export const getRecordingPath = (name: string): string =>
	path.join(import.meta.dirname, '../../../fixtures/scenarios', name);

/** Reads the records of a recorded scenario (release `api` in namespace `payments`), sorted by revision. */
export const readRecordedRecords = (name: string): readonly StoredRecord[] =>
	parseObjectDump(
		readFileSync(path.join(getRecordingPath(name), 'records.yaml'), 'utf8'),
		'records.yaml',
	).records.toSorted((a, b) => Number(a.object.labels['version']) - Number(b.object.labels['version']));

/** Returns the server time `seconds` after the record was created, in milliseconds. */
export const sinceCreated = ({object}: StoredRecord, seconds: number): number =>
	Date.parse(object.createdAt!) + seconds * 1000;
