import {existsSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import path from 'node:path';
import type {LogSource} from '../health/types.ts';
import type {StoredRecord} from '../kubernetes/object-metadata.ts';
import type {KindVersion, ObjectName} from '../kubernetes/resource-name.ts';
import type {ServedKind} from '../kubernetes/types.ts';
import {asNonEmptyString, isApiObject, parseJson, type JsonValue} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';

/** Candidate locations relative to the bundle's entry point, its chunks and the source tree. */
const demoFolderCandidates = ['demo', '../demo', '../../fixtures/demo/recording'];

/** Throws if the demo is missing, which indicates a broken build. */
export const findDemoFolder = (): string => {
	const found = demoFolderCandidates
		.map(candidate => path.join(import.meta.dirname, candidate))
		.find(folder => existsSync(path.join(folder, 'scenario.json')));
	if (found === undefined) {
		throw new Error('The demo data is missing from this installation. Reinstall helm-triage.');
	}

	return found;
};

/** A recorded resource, exactly as the API returned it. */
export type ScenarioResource = ObjectName & {readonly value: JsonValue};

/** The last lines of a container's log, oldest first. */
export type ScenarioLog = LogSource & {readonly lines: readonly string[]};

/** A kind whose resources were all recorded in these namespaces. */
export type FullyRecordedKind = KindVersion & {readonly namespaces: readonly string[]};

/** The contents of `scenario.json`: information about the cluster that its resources do not contain. */
export type ScenarioMetadata = {
	/** A short name for the UI header. */
	readonly name: string;
	/** Server time of the recording, milliseconds since the epoch. */
	readonly serverTime: number;
	readonly context: string | null;
	/** The address of the API server; null when the recording left it out. */
	readonly server: string | null;
	/** The namespace of the context. */
	readonly namespace: string;
	/** The UID of the `kube-system` namespace. */
	readonly clusterUid: string | null;
	/** For example `v4.3.1`. Null if it was not recorded. */
	readonly helmVersion: string | null;
	/** For example `v1.37.2`. */
	readonly kubernetesVersion: string | null;
	/** The result of API discovery. */
	readonly kinds: readonly ServedKind[];
	/**
	 * The kinds and namespaces that were recorded in full. Within them, a resource missing from the recording did not
	 * exist.
	 */
	readonly listed: readonly FullyRecordedKind[];
	/** The logs that were recorded; most recordings have none. */
	readonly logs: readonly ScenarioLog[];
};

/**
 * A recorded cluster: a directory of resource dumps plus `scenario.json`. Used for test fixtures, the demo and
 * screenshots.
 */
export type Scenario = ScenarioMetadata & {
	readonly records: readonly StoredRecord[];
	readonly objects: readonly ScenarioResource[];
};

const parseServedKind = (value: unknown): ServedKind | null => {
	const {apiVersion, kind, plural, namespaced} = isApiObject(value) ? value : {};
	return typeof apiVersion === 'string' &&
		typeof kind === 'string' &&
		typeof plural === 'string' &&
		typeof namespaced === 'boolean'
		? {apiVersion, kind, plural, namespaced}
		: null;
};

const parseListedKind = (value: unknown): FullyRecordedKind | null => {
	const {apiVersion, kind, namespaces} = isApiObject(value) ? value : {};
	return typeof apiVersion === 'string' && typeof kind === 'string' && Array.isArray(namespaces)
		? {apiVersion, kind, namespaces: namespaces.map(String)}
		: null;
};

const parseRecordedLog = (value: unknown): ScenarioLog | null => {
	const {namespace, pod, container, previous, lines} = isApiObject(value) ? value : {};
	return typeof namespace === 'string' &&
		typeof pod === 'string' &&
		typeof container === 'string' &&
		Array.isArray(lines)
		? {namespace, pod, container, previous: previous === true, lines: lines.map(String)}
		: null;
};

/** An unreadable file yields one invalid entry, so that it is reported like other invalid kinds. */
const readSharedKinds = async (relativePath: unknown, scenarioFile: string): Promise<readonly unknown[]> => {
	if (typeof relativePath !== 'string') {
		return [];
	}

	const file = path.join(path.dirname(scenarioFile), relativePath);
	const kinds = file.endsWith('.json') ? parseJson(await readFile(file, 'utf8').catch(() => '')) : null;
	return Array.isArray(kinds) ? (kinds as unknown[]) : [null];
};

/**
 * Parses a `scenario.json`.
 * `serverTime` (RFC 3339) is required to compute ages, and `kinds` to plan actions. `logs` and `listed` (the kinds that
 * were recorded in full) are optional, as is `kindsFrom`, a JSON file with kinds that several recordings share.
 * An `input-unreadable` error lists the missing fields.
 */
export const parseScenarioFacts = async (json: string, file: string): Promise<Result<ScenarioMetadata>> => {
	const value = parseJson(json);
	if (!isApiObject(value)) {
		return fail(
			'input-unreadable',
			`${file} is not a JSON object.`,
			'Remove the file to open the folder as a plain resource dump.',
		);
	}

	const serverTime = Date.parse(asNonEmptyString(value['serverTime']) ?? '');
	const kinds = Array.isArray(value['kinds'])
		? [...(await readSharedKinds(value['kindsFrom'], file)), ...(value['kinds'] as unknown[])].map(kind =>
				parseServedKind(kind),
			)
		: [null];
	const logs = Array.isArray(value['logs']) ? value['logs'].map(parseRecordedLog) : [];
	const listed = Array.isArray(value['listed']) ? value['listed'].map(parseListedKind) : [];
	const missing = [
		...(Number.isNaN(serverTime) ? ['serverTime (such as 2026-11-02T03:14:09Z)'] : []),
		...(kinds.includes(null)
			? ['kinds (each with apiVersion, kind, plural and namespaced) or the file in kindsFrom']
			: []),
		...(listed.includes(null) ? ['listed (each with apiVersion, kind and namespaces)'] : []),
		...(logs.includes(null) ? ['logs (each with namespace, pod, container, previous and lines)'] : []),
	];
	return missing.length > 0
		? fail(
				'input-unreadable',
				`${file} has missing or invalid fields: ${missing.join(', ')}.`,
				'Remove the file to open the folder as a plain resource dump.',
			)
		: ok({
				name: asNonEmptyString(value['name']) ?? 'recorded cluster',
				serverTime,
				context: asNonEmptyString(value['context']),
				server: asNonEmptyString(value['server']),
				namespace: asNonEmptyString(value['namespace']) ?? 'default',
				clusterUid: asNonEmptyString(value['clusterUid']),
				helmVersion: asNonEmptyString(value['helmVersion']),
				kubernetesVersion: asNonEmptyString(value['kubernetesVersion']),
				kinds: kinds.filter(kind => kind !== null),
				listed: listed.filter(kind => kind !== null),
				logs: logs.filter(log => log !== null),
			});
};
