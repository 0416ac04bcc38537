/** Wires up the file-based backends, including the demo. */
import {findSnapshot, type FoundSnapshot} from '../offline/files/find-snapshot.ts';
import {openDirectory} from '../offline/files/open.ts';
import {filterDriver} from '../offline/files/storage.ts';
import {createMemoryBackend} from '../offline/memory/backend.ts';
import {createRecordedCluster} from '../offline/memory/cluster.ts';
import {findDemoFolder} from '../offline/scenario.ts';
import {maxInputBytes} from '../release/input/parse-input.ts';
import type {ReleaseStore} from '../release/storage/types.ts';
import type {Session} from '../session/types.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import type {Backend, LocalServices} from './local.ts';

/**
 * Without `--driver`, both Secrets and ConfigMaps are read. `HELM_DRIVER` is ignored because it describes a cluster,
 * not these files.
 */
const resolveDriverFilter = async ({driver}: SessionOptions): Promise<Result<Session['driver']>> => {
	if (driver === null) {
		return ok(null);
	}

	const {resolveDriver} = await import('../kubernetes/connection/context.ts');
	return resolveDriver(driver, {});
};

const applyDriverFilter = (store: ReleaseStore, driver: Session['driver']): ReleaseStore =>
	driver === null ? store : filterDriver(store, driver);

/** Errors: `driver-unsupported`, `not-found`, `input-unreadable`. */
const openInputPath = async (path: string, options: SessionOptions, {files}: LocalServices) => {
	const driver = await resolveDriverFilter(options);
	if (!driver.ok) {
		return driver;
	}

	const opened = await openDirectory(path, {
		readInput: files.readInput,
		maxFileBytes: maxInputBytes,
		maxDecodedBytes: options.maxDecodedBytes,
	});
	return opened.ok ? ok({...opened.value, driver: driver.value}) : opened;
};

const createSnapshotBackend = async (
	path: string,
	{bytes, skipped}: FoundSnapshot,
	options: SessionOptions,
	services: LocalServices,
): Promise<Result<Backend>> => {
	const driver = await resolveDriverFilter(options);
	if (!driver.ok) {
		return driver;
	}

	const [{unpackSnapshot}, {replaySnapshot}] = await Promise.all([
		import('../report/snapshot/archive.ts'),
		import('../report/snapshot/replay.ts'),
	]);
	const snapshot = bytes.ok ? unpackSnapshot(bytes.value, path) : bytes;
	if (!snapshot.ok) {
		return snapshot;
	}

	const notes = skipped.map(name => `Skipped ${name}: only the snapshot beside it was read.`);
	const warnings = [...snapshot.value.warnings, ...notes];
	const backend = replaySnapshot({...snapshot.value, warnings}, services, options.namespace);
	return ok({...backend, store: applyDriverFilter(backend.store, driver.value), clock: services.clock});
};

/**
 * Opens a snapshot, directory, file or standard input as a read-only backend. Errors: `driver-unsupported`, `not-found`,
 * `input-unreadable`.
 */
export const createFileBackend = async (
	path: string,
	options: SessionOptions,
	services: LocalServices,
): Promise<Result<Backend>> => {
	const snapshot = await findSnapshot(path, services.files);
	if (snapshot !== null) {
		return createSnapshotBackend(path, snapshot, options, services);
	}

	const opened = await openInputPath(path, options, services);
	if (!opened.ok) {
		return opened;
	}

	const {driver, name, store, recording, cluster} = opened.value;
	const namespace = options.namespace ?? recording?.facts.namespace ?? 'default';
	return ok({
		backend: 'folder',
		location: {
			context: recording?.facts.context ?? null,
			server: recording?.facts.server ?? null,
			namespace,
			allNamespaces: options.allNamespaces || options.namespace === null,
			mark: `snapshot of ${name}`,
			helmFlags: [],
		},
		driver,
		store: applyDriverFilter(store, driver),
		writer: null,
		objects: null,
		cluster: recording === null ? cluster(namespace) : createRecordedCluster(recording.load, options.namespace),
		helm: null,
		clock: services.clock,
		files: services.files,
	});
};

/**
 * Loads a recorded cluster into a writable in-memory backend, and also returns its state. Errors: `driver-unsupported`,
 * `not-found`, `input-unreadable`.
 */
export const createScenarioBackend = async (path: string, options: SessionOptions, services: LocalServices) => {
	const opened = await openInputPath(path, options, services);
	if (!opened.ok) {
		return opened;
	}

	const {driver, recording} = opened.value;
	if (driver === 'sql') {
		return fail('driver-unsupported', 'The demo has no SQL database.', 'Remove --driver.');
	}

	if (recording === null) {
		return fail(
			'input-unreadable',
			`${path} is not a cluster recording: scenario.json is missing.`,
			'Open it with --from.',
		);
	}

	const scenario = await recording.load(new AbortController().signal);
	if (!scenario.ok) {
		return scenario;
	}

	const memory = createMemoryBackend(scenario.value, {clock: services.clock, namespace: options.namespace, driver});
	const backend: Backend = {
		backend: 'demo',
		location: {
			context: recording.facts.context,
			server: recording.facts.server,
			namespace: options.namespace ?? recording.facts.namespace,
			allNamespaces: options.allNamespaces || options.namespace === null,
			mark: 'DEMO',
			helmFlags: [],
		},
		driver,
		store: applyDriverFilter(memory.store, driver),
		writer: memory.writer,
		objects: memory.objects,
		cluster: memory.cluster,
		helm: memory.helm,
		clock: memory.clock,
		// The demo reads input files from disk but writes only to memory.
		files: {...memory.files, readInput: services.files.readInput},
	};
	return ok({backend, memory});
};

export const createDemoBackend = async (options: SessionOptions, services: LocalServices): Promise<Result<Backend>> => {
	const folder = options.environment['HELM_TRIAGE_DEMO_DIR'] ?? '';
	const live = await createScenarioBackend(folder === '' ? findDemoFolder() : folder, options, services);
	return live.ok ? ok(live.value.backend) : live;
};
