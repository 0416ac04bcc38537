/** Loads release records written by real Helm. Use `record.ts` for records that Helm would not write. */
import {existsSync, readFileSync} from 'node:fs';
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

/** An incident has a separate Helm 3 recording only if it differs from the Helm 4 one. */
export const findRecording = (incident: string, major: number): string =>
	existsSync(getRecordingPath(`${incident}-helm${major}`)) ? `${incident}-helm${major}` : `${incident}-helm4`;
