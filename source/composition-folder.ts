/** Wires up the file-based backends, including the demo. */
import {demoFolder} from './adapters/directory/demo-folder.ts';
import {filterDriver} from './adapters/directory/filter-driver.ts';
import {openDirectory} from './adapters/directory/open.ts';
import {createRecordedCluster} from './adapters/memory/recorded-cluster.ts';
import {createMemoryWorld} from './adapters/memory/world.ts';
import type {Base} from './composition-local.ts';
import type {World} from './composition-world.ts';
import {fail, ok, type Result} from './core/problem/problem.ts';
import type {LedgerStore} from './ports/ledger-store.ts';
import type {SessionOptions} from './ports/session-options.ts';
import type {Session} from './ports/session.ts';

/** Large enough for a dump of all release records in a cluster. */
const maxFileBytes = 256 * 1024 * 1024;

/**
 * Without `--driver`, both Secrets and ConfigMaps are read. `HELM_DRIVER` is ignored because it describes a cluster,
 * not these files.
 */
const filterOf = async ({driver}: SessionOptions): Promise<Result<Session['driver']>> => {
	if (driver === null) {
		return ok(null);
	}

	const {resolveDriver} = await import('./adapters/kubernetes/driver.ts');
	return resolveDriver(driver, {});
};

const filtered = (store: LedgerStore, driver: Session['driver']): LedgerStore => driver === null ? store : filterDriver(store, driver);

/** Errors: `driver-unsupported`, `not-found`, `input-unreadable`. */
const openPath = async (path: string, options: SessionOptions, {files}: Base) => {
	const driver = await filterOf(options);
	if (!driver.ok) {
		return driver;
	}

	const opened = await openDirectory(path, {readInput: files.readInput, maxFileBytes, maxDecodedBytes: options.maxDecodedBytes});
	return opened.ok ? ok({...opened.value, driver: driver.value}) : opened;
};

/**
 * Opens a directory, file or standard input as a read-only backend. Errors: `driver-unsupported`, `not-found`,
 * `input-unreadable`.
 */
export const folderWorld = async (path: string, options: SessionOptions, base: Base): Promise<Result<World>> => {
	const opened = await openPath(path, options, base);
	if (!opened.ok) {
		return opened;
	}

	const {driver, name, store, recording, cluster} = opened.value;
	const namespace = options.namespace ?? recording?.facts.namespace ?? 'default';
	return ok({
		world: 'folder',
		place: {
			context: recording?.facts.context ?? null,
			server: recording?.facts.server ?? null,
			namespace,
			allNamespaces: options.allNamespaces || options.namespace === null,
			mark: `snapshot of ${name}`,
			helmFlags: [],
		},
		driver,
		store: filtered(store, driver),
		writer: null,
		objects: null,
		cluster: recording === null ? cluster(namespace) : createRecordedCluster(recording.load, base.clock, options.namespace),
		helm: null,
		clock: base.clock,
		files: base.files,
	});
};

/**
 * Loads a recorded cluster into a writable in-memory backend, and also returns its state. Errors: `driver-unsupported`,
 * `not-found`, `input-unreadable`.
 */
export const liveScenario = async (path: string, options: SessionOptions, base: Base) => {
	const opened = await openPath(path, options, base);
	if (!opened.ok) {
		return opened;
	}

	const {driver, recording} = opened.value;
	if (recording === null) {
		return fail('input-unreadable', `${path} is not a cluster recording: scenario.json is missing.`, 'Open it with --from.');
	}

	const scenario = await recording.load(new AbortController().signal);
	if (!scenario.ok) {
		return scenario;
	}

	const memory = createMemoryWorld(scenario.value, {clock: base.clock, namespace: options.namespace, driver});
	const world: World = {
		world: 'demo',
		place: {
			context: recording.facts.context,
			server: recording.facts.server,
			namespace: options.namespace ?? recording.facts.namespace,
			allNamespaces: options.allNamespaces || options.namespace === null,
			mark: 'DEMO',
			helmFlags: [],
		},
		driver,
		store: filtered(memory.store, driver),
		writer: memory.writer,
		objects: memory.objects,
		cluster: memory.cluster,
		helm: memory.helm,
		clock: memory.clock,
		// The demo reads input files from disk but writes only to memory.
		files: {...memory.files, readInput: base.files.readInput},
	};
	return ok({world, memory});
};

export const demoWorld = async (options: SessionOptions, base: Base): Promise<Result<World>> => {
	const live = await liveScenario(demoFolder(), options, base);
	return live.ok ? ok(live.value.world) : live;
};
