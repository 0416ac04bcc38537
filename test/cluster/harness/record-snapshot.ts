/** Exact copies of release records, for comparison before and after a write. */
import {gunzipSync} from 'node:zlib';
import type {Trial} from './trial.ts';

type Metadata = {
	readonly name: string;
	readonly uid: string;
	readonly resourceVersion: string;
	readonly creationTimestamp: string;
	readonly labels: Readonly<Record<string, string>>;
	readonly annotations?: Readonly<Record<string, string>>;
	readonly managedFields?: ReadonlyArray<{readonly manager: string; readonly [key: string]: unknown}>;
	readonly [key: string]: unknown;
};

export type Snapshot = {
	readonly metadata: Metadata;
	readonly type: string;
	readonly data?: Readonly<Record<string, string>>;
	readonly [key: string]: unknown;
};

/** Returns all records of a release, keyed by Secret name. */
export const snapshotRecords = async (trial: Trial, release: string): Promise<ReadonlyMap<string, Snapshot>> => {
	const {stdout} = await trial.kubectl([
		'get',
		'secrets',
		'-l',
		`owner=helm,name=${release}`,
		'-o',
		'json',
		'--show-managed-fields',
	]);
	const {items} = JSON.parse(stdout) as {items: readonly Snapshot[]};
	return new Map(items.map(item => [item.metadata.name, item]));
};

/** Returns the decompressed JSON text, unparsed. */
export const decodeBody = ({data}: Snapshot): string =>
	gunzipSync(Buffer.from(Buffer.from(data!['release']!, 'base64').toString(), 'base64')).toString();

/** Drops resourceVersion and managedFields, which every write changes. */
export const stripWriteMetadata = ({
	metadata: {resourceVersion, managedFields, ...metadata},
	...rest
}: Snapshot): unknown => ({...rest, metadata});

/** Also drops uid and creationTimestamp, which change when a record is recreated. */
export const stripServerMetadata = ({
	metadata: {resourceVersion, managedFields, uid, creationTimestamp, ...metadata},
	...rest
}: Snapshot): unknown => ({...rest, metadata});

/** Replaces the status and description in `info`, preserving every other byte. */
export const replaceStatus = (
	body: string,
	{status, description}: {readonly status: string; readonly description: string | null},
): string => {
	const start = body.indexOf('"info":{');
	const head = body.slice(0, start);
	// The first match is the right one: `info` precedes the chart, and quotes in its notes are escaped.
	const tail =
		description === null
			? body.slice(start)
			: body
					.slice(start)
					.replace(/"description":"(?:[^"\\]|\\.)*"/v, () => `"description":${JSON.stringify(description)}`);
	return `${head}${tail.replace(/"status":"[\-a-z]+"/v, () => `"status":"${status}"`)}`;
};

/** Recreates all records from a snapshot, which gives them new UIDs and creation times. */
export const restoreSnapshot = async (
	trial: Trial,
	release: string,
	records: ReadonlyMap<string, Snapshot>,
): Promise<void> => {
	await trial.kubectl(['delete', 'secrets', '-l', `owner=helm,name=${release}`]);
	const items = records
		.values()
		.map(record => {
			const {
				metadata: {name, labels, annotations},
				...rest
			} = record;
			return {...rest, metadata: {name, labels, ...(annotations !== undefined && {annotations})}};
		})
		.toArray();
	await trial.kubectl(['create', '-f', '-'], {input: JSON.stringify({apiVersion: 'v1', kind: 'List', items})});
};
