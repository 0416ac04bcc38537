import type {Hook, Release} from '../../helm/types.ts';
import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import {matchesHelmSelector} from '../../release/history/identity.ts';
import {decodeRecord} from '../../release/record/decode-record.ts';
import {rewriteJson, toGoJson} from '../../release/record/edit-json.ts';
import {encodeRelease} from '../../release/record/encode.ts';
import type {Clock} from '../../shared/clock.ts';
import {omitKeys, type JsonValue, type Mapping} from '../../shared/json.ts';
import type {MemoryRecordStorage, RecordWrite, RecordWriteResult} from './storage.ts';

export type ReleaseName = {readonly driver: RecordWrite['driver']; readonly namespace: string; readonly name: string};

/** A decoded release together with the Secret or ConfigMap that stores it. */
export type SimulatedRelease = {readonly object: StoredObject; readonly release: Release; readonly version: number};

/** Limits the decompressed size of a record. Real records are far smaller. */
const decodeLimits = {maxBytes: 64 * 1024 * 1024};

const systemLabels = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];

/**
 * Helm 3's release struct has no `apply_method` field, so it drops the key from every record it writes (verified with
 * 3.22.0 on a record written by 4.3.1).
 */
const removeApplyMethod = (json: string): string => toGoJson(omitKeys(JSON.parse(json) as Mapping, ['apply_method']));

/** Returns the user-defined labels, without the system labels that Helm sets on each write. */
export const getCustomLabels = (object: StoredObject): Readonly<Record<string, string>> =>
	omitKeys(object.labels, systemLabels);

/**
 * Reads and writes the records of one release like Helm's storage drivers (`pkg/storage/driver/{secrets,cfgmaps}.go`).
 * Reads select `name=X,owner=helm` and skip undecodable records. Writes replace the whole object without a precondition
 * and take the status label from the body.
 */
export const createReleaseRecords = (
	records: MemoryRecordStorage,
	clock: Clock,
	{driver, namespace, name}: ReleaseName,
	major: number,
): {
	/** Whether the release has any record, even an undecodable one. */
	readonly exist: () => boolean;
	/** Sorted by the revision in the record body, oldest first. */
	readonly history: () => readonly SimulatedRelease[];
	readonly create: (json: string, labels: Readonly<Record<string, string>>) => RecordWriteResult;
	readonly update: (json: string, labels: Readonly<Record<string, string>>) => RecordWriteResult;
	readonly supersedeDeployed: () => void;
	readonly remove: (loaded: SimulatedRelease) => void;
} => {
	const findRecords = () =>
		records
			.all()
			.filter(
				({object}) =>
					object.driver === driver && object.namespace === namespace && matchesHelmSelector(object, name),
			);
	const getUnixTimestamp = () => String(Math.floor(clock.now() / 1000));

	const buildWrite = (text: string, labels: Readonly<Record<string, string>>): RecordWrite => {
		const json = major === 3 ? removeApplyMethod(text) : text;
		const encoded = encodeRelease(json);
		if (!encoded.ok) {
			throw new RangeError(
				`A release record of ${name} would be ${encoded.bytes} bytes, which exceeds the API server's size limit`,
			);
		}

		const {version, info} = JSON.parse(json) as {
			readonly version: number;
			readonly info: {readonly status: string};
		};
		return {
			driver,
			namespace,
			name: `sh.helm.release.v1.${name}.v${version}`,
			labels: {...labels, name, owner: 'helm', status: info.status, version: String(version)},
			payload: encoded.payload,
			manager: 'Helm',
		};
	};

	const history = (): readonly SimulatedRelease[] =>
		findRecords()
			.flatMap(record => {
				const {ok, release} = decodeRecord(record, decodeLimits);
				return ok && release !== null ? [{object: record.object, release, version: release.version ?? 0}] : [];
			})
			.toSorted((a, b) => a.version - b.version);
	const update = (json: string, labels: Readonly<Record<string, string>>): RecordWriteResult =>
		records.replace(buildWrite(json, {modifiedAt: getUnixTimestamp(), ...labels}));

	return {
		exist: () => findRecords().length > 0,
		history,
		create: (json, labels) => records.create(buildWrite(json, {createdAt: getUnixTimestamp(), ...labels})),
		update,
		supersedeDeployed() {
			for (const {object, release} of history().filter(record => record.object.labels['status'] === 'deployed')) {
				update(setReleaseFields(release.json, {'info.status': 'superseded'}), object.labels);
			}
		},
		remove({object}) {
			records.remove(object);
		},
	};
};

/** Sets fields of a release's JSON by dotted path, adding any that are missing. */
export const setReleaseFields = (json: string, changes: Readonly<Record<string, JsonValue>>): string =>
	rewriteJson(
		json,
		Object.entries(changes).map(([path, value]) => ({path: path.split('.'), value})),
	);

const hookDurationMs = 1100;

type HookContext = {
	readonly hooks: readonly Hook[];
	readonly clock: Clock;
	readonly signal: AbortSignal;
	readonly save: (json: string) => void;
};

/**
 * Simulates the hooks of an event in Helm's order (by weight, then name) and returns the updated release JSON.
 * Helm saves the record with the hook `Running` before each hook, but persists `Succeeded` only with the next write
 * (verified with 3.22.0 and 4.3.1). An interruption leaves the hook `Running`.
 */
export const runHooks = async (event: string, body: string, context: HookContext): Promise<string> => {
	const ordered = context.hooks
		.map((hook, index) => ({hook, index}))
		.filter(({hook}) => hook.events.includes(event))
		.toSorted((a, b) =>
			a.hook.weight === b.hook.weight ? (a.hook.name < b.hook.name ? -1 : 1) : a.hook.weight - b.hook.weight,
		);
	let json = body;
	const setLastRun = (index: number, lastRun: JsonValue): void => {
		json = setReleaseFields(json, {[`hooks.${index}.last_run`]: lastRun});
	};

	for (const {index} of ordered) {
		if (context.signal.aborted) {
			return json;
		}

		const startedAt = new Date(context.clock.now()).toISOString();
		setLastRun(index, {started_at: startedAt, phase: 'Running'});
		context.save(json);
		await context.clock.sleep(hookDurationMs, context.signal);
		if (context.signal.aborted) {
			return json;
		}

		setLastRun(index, {
			started_at: startedAt,
			completed_at: new Date(context.clock.now()).toISOString(),
			phase: 'Succeeded',
		});
	}

	return json;
};
