import {readFile} from 'node:fs/promises';
import path from 'node:path';
import type {StoredRecord} from '../../kubernetes/object-metadata.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import type {ReleaseStore} from '../../release/storage/types.ts';
import {describeFileError, getFileErrorCode} from '../../shared/files.ts';
import type {JsonValue} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {parseScenarioFacts, type Scenario, type ScenarioMetadata, type ScenarioResource} from '../scenario.ts';
import {createDirectoryCluster} from './cluster.ts';
import {createFolderIndex} from './index.ts';
import {createRecordLimit} from './record-limit.ts';
import {openDumpSource, type DumpSource, type DumpSourceOptions} from './source.ts';
import {createDirectoryReleaseStore} from './storage.ts';

/** A recorded cluster: the contents of `scenario.json` and a loader for its data. */
type Recording = {
	readonly facts: ScenarioMetadata;
	/** Loads the release records and resources into memory. */
	readonly load: (signal: AbortSignal) => Promise<Result<Scenario>>;
};

export type OpenedDump = {
	/** The base name of the path, short enough for the header. */
	readonly name: string;
	readonly store: ReleaseStore;
	/** Presents the dumped resources as a cluster with the given default namespace. */
	readonly cluster: (namespace: string) => Cluster;
	/** Null unless the source is a folder with a `scenario.json`. */
	readonly recording: Recording | null;
};

const loadScenarioFacts = async (folder: string): Promise<Result<ScenarioMetadata | null>> => {
	const file = path.join(folder, 'scenario.json');
	try {
		return await parseScenarioFacts(await readFile(file, 'utf8'), file);
	} catch (error) {
		return getFileErrorCode(error) === 'ENOENT'
			? ok(null)
			: fail('input-unreadable', `Cannot read ${file}: ${describeFileError(error)}.`);
	}
};

const readScenario = async (
	source: DumpSource,
	facts: ScenarioMetadata,
	signal: AbortSignal,
): Promise<Result<Scenario>> => {
	const records: StoredRecord[] = [];
	const objects: ScenarioResource[] = [];
	for await (const entry of source.find(signal)) {
		if (entry.kind === 'problem') {
			return {ok: false, problem: entry.problem};
		}

		const parsed = await source.parse(entry.file, signal);
		if (!parsed.ok) {
			return parsed;
		}

		const [problem] = parsed.value.problems;
		if (problem !== undefined) {
			return {ok: false, problem};
		}

		records.push(...parsed.value.records);
		for (const {apiVersion, kind, namespace, name, value} of parsed.value.others) {
			const objectName = {apiVersion: apiVersion ?? '', kind: kind ?? '', namespace, name: name ?? ''};
			objects.push({...objectName, value: value as JsonValue});
		}
	}

	return ok({...facts, records, objects});
};

/**
 * Opens a resource dump from a folder, a file, a pipe or standard input (`-`).
 * A folder with `scenario.json` is a recorded cluster, and its recorded server time is used instead of the latest
 * timestamp found. Errors: `not-found`, `input-unreadable`.
 */
export const openDirectory = async (inputPath: string, options: DumpSourceOptions): Promise<Result<OpenedDump>> => {
	const source = await openDumpSource(inputPath, options);
	if (!source.ok) {
		return source;
	}

	const facts = source.value.folder === null ? ok(null) : await loadScenarioFacts(source.value.folder);
	if (!facts.ok) {
		return facts;
	}

	const recorded = facts.value;
	const index = createFolderIndex(source.value);
	return ok({
		name: inputPath === '-' ? 'standard input' : path.basename(path.resolve(inputPath)),
		store: createDirectoryReleaseStore(index, recorded?.serverTime ?? null, createRecordLimit(options)),
		cluster: namespace => createDirectoryCluster(index, namespace),
		recording:
			recorded === null
				? null
				: {facts: recorded, load: async signal => readScenario(source.value, recorded, signal)},
	});
};
