/** Builds release records for tests with the real codec. */
import {Buffer} from 'node:buffer';
import type {
	FieldManagerEntry,
	StorageDriver,
	StoredObject,
	StoredRecord,
} from '../../../source/kubernetes/object-metadata.ts';
import {buildHistory as readHistory} from '../../../source/release/history/build.ts';
import type {History, ReleaseRecord} from '../../../source/release/history/types.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {encodeRelease} from '../../../source/release/record/encode.ts';
import type {JsonValue} from '../../../source/shared/json.ts';

/** The base time of all built records, in milliseconds since the epoch. */
export const start = Date.parse('2026-11-30T02:00:00Z');

/** Returns the RFC 3339 time `seconds` after the base time. */
export const at = (seconds: number): string => new Date(start + seconds * 1000).toISOString().replace('.000Z', 'Z');

export type HookInput = {
	readonly name: string;
	readonly kind?: string;
	readonly events: readonly string[];
	readonly phase?: string;
	readonly startedAt?: string;
	readonly completedAt?: string;
};

/** Omitted fields default to what Helm would write. */
export type RecordInput = {
	readonly revision: number;
	readonly status?: string;
	readonly description?: string;
	readonly name?: string;
	readonly namespace?: string;
	readonly driver?: StorageDriver;
	/** Creation time in seconds after the base time. Null omits the creation time and field managers. */
	readonly created?: number | null;
	/** Time of Helm's last write, in seconds after the base time. Defaults to `created`. */
	readonly written?: number;
	/** Additional field managers, listed after Helm. */
	readonly writers?: readonly FieldManagerEntry[];
	/** Replaces Helm as the record's field manager. */
	readonly manager?: string;
	/** Seconds after the base time on the client's clock. Defaults to `created`. */
	readonly lastDeployed?: number;
	readonly manifest?: string;
	readonly hooks?: readonly HookInput[];
	readonly config?: Readonly<Record<string, JsonValue>>;
	/** The chart's default values. */
	readonly chartValues?: Readonly<Record<string, JsonValue>>;
	/** The text of the chart's only template. */
	readonly template?: string;
	readonly appVersion?: string;
	readonly chartVersion?: string;
	readonly rollbackRevision?: number;
	/** Helm 4 stores this; Helm 3 omits it. */
	readonly applyMethod?: string;
	readonly chartAnnotations?: Readonly<Record<string, string>>;
	/** Overrides Helm's labels. Null removes a label. */
	readonly labels?: Readonly<Record<string, string | null>>;
	readonly objectName?: string;
	readonly objectNamespace?: string | null;
	readonly uid?: string | null;
	readonly origin?: string | null;
	/** A raw payload to store instead of the encoded release. Null omits the data key. */
	readonly payload?: string | null;
	readonly withoutInfo?: boolean;
};

const descriptions: Readonly<Record<string, string>> = {
	'pending-install': 'Initial install underway',
	'pending-upgrade': 'Preparing upgrade',
	'pending-rollback': 'Rollback to 1',
	failed: 'Upgrade "web" failed: context deadline exceeded',
	uninstalling: 'Deletion in progress (or silently failed)',
	uninstalled: 'Uninstallation complete',
};

const getDescription = ({revision, status = 'deployed', description}: RecordInput): string =>
	description ?? descriptions[status] ?? (revision === 1 ? 'Install complete' : 'Upgrade complete');

const hookJson = ({
	name,
	kind = 'Job',
	events,
	phase = '',
	startedAt = '',
	completedAt = '',
}: HookInput): JsonValue => ({
	name,
	kind,
	path: `web/templates/${name}.yaml`,
	manifest: `apiVersion: batch/v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`,
	events,
	last_run: {started_at: startedAt, completed_at: completedAt, phase},
	delete_policies: ['before-hook-creation'],
});

const infoJson = (input: RecordInput): JsonValue => ({
	first_deployed: at(0),
	last_deployed: at(input.lastDeployed ?? input.created ?? 0),
	deleted: '',
	description: getDescription(input),
	status: input.status ?? 'deployed',
	...(input.rollbackRevision !== undefined && {rollback_revision: input.rollbackRevision}),
});

/** Builds the release JSON as Helm writes it. By default each revision has a different manifest. */
export const releaseJson = (input: RecordInput): string =>
	JSON.stringify({
		name: input.name ?? 'web',
		...(input.withoutInfo !== true && {info: infoJson(input)}),
		chart: {
			metadata: {
				name: 'web',
				version: input.chartVersion ?? '0.1.0',
				appVersion: input.appVersion ?? '1.0',
				...(input.chartAnnotations && {annotations: input.chartAnnotations}),
			},
			templates: input.template === undefined ? [] : [{name: 'templates/all.yaml', data: btoa(input.template)}],
			values: input.chartValues ?? {},
		},
		config: input.config ?? {},
		manifest:
			input.manifest ??
			`---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\ndata:\n  revision: "${input.revision}"\n`,
		...(input.hooks && {hooks: input.hooks.map(hook => hookJson(hook))}),
		version: input.revision,
		namespace: input.namespace ?? 'shop',
		...(input.applyMethod !== undefined && {apply_method: input.applyMethod}),
	});

const buildLabels = (input: RecordInput): Readonly<Record<string, string>> => {
	const helmLabels = {
		name: input.name ?? 'web',
		owner: 'helm',
		status: input.status ?? 'deployed',
		version: String(input.revision),
	};
	return Object.fromEntries(
		Object.entries({...helmLabels, ...input.labels}).filter(
			(entry): entry is [string, string] => entry[1] !== null,
		),
	);
};

const buildFieldManagers = ({
	created = 0,
	written,
	manager = 'Helm',
	writers = [],
}: RecordInput): readonly FieldManagerEntry[] =>
	created === null
		? []
		: [{manager, operation: 'Update', subresource: null, time: at(written ?? created)}, ...writers];

/** Builds the metadata of the Secret or ConfigMap that stores a record. */
export const buildObject = (input: RecordInput): StoredObject => {
	const {created = 0, driver = 'secret'} = input;
	const name = input.objectName ?? `sh.helm.release.v1.${input.name ?? 'web'}.v${input.revision}`;
	const namespace = input.objectNamespace === undefined ? (input.namespace ?? 'shop') : input.objectNamespace;
	return {
		driver,
		kind: driver === 'configmap' ? 'ConfigMap' : 'Secret',
		namespace,
		name,
		uid: input.uid === undefined ? `uid-${driver}-${namespace}-${name}` : input.uid,
		resourceVersion: String(100 + input.revision),
		type: driver === 'configmap' ? null : 'helm.sh/release.v1',
		labels: buildLabels(input),
		annotations: {},
		createdAt: created === null ? null : at(created),
		writers: buildFieldManagers(input),
		origin: input.origin ?? null,
	};
};

const buildPayload = (input: RecordInput, {kind}: StoredObject): string | null => {
	if (input.payload !== undefined) {
		return input.payload;
	}

	const encoded = encodeRelease(releaseJson(input));
	if (!encoded.ok) {
		throw new Error(`A record of ${encoded.bytes} bytes does not fit`);
	}

	return kind === 'Secret' ? Buffer.from(encoded.payload).toString('base64') : encoded.payload;
};

/** Builds an encoded record, as a release store returns it. */
export const buildStored = (input: RecordInput): StoredRecord => {
	const object = buildObject(input);
	const payload = buildPayload(input, object);
	return {
		object,
		payload,
		raw: JSON.stringify({
			kind: object.kind,
			metadata: {name: object.name, namespace: object.namespace},
			data: {release: payload},
		}),
	};
};

/** Builds a decoded record. */
export const buildRecord = (input: RecordInput): ReleaseRecord => {
	const stored = buildStored(input);
	return {object: stored.object, decoded: decodeRecord(stored, {maxBytes: 64 * 1024 * 1024})};
};

/** Builds a record whose body has not been read. */
export const buildUnread = (input: RecordInput): ReleaseRecord => ({object: buildObject(input), decoded: null});

/** Builds the history of the first record's release, `web` in `shop` by default. */
export const buildHistory = (...inputs: readonly RecordInput[]): History =>
	buildHistoryFromRecords(...inputs.map(input => buildRecord(input)));

export const buildHistoryFromRecords = (...records: readonly ReleaseRecord[]): History => {
	const object = records[0]?.object;
	return readHistory(
		{
			namespace: object?.namespace ?? 'shop',
			name: object?.labels['name'] ?? 'web',
			revision: null,
			driver: object?.driver ?? 'secret',
		},
		records,
	);
};
