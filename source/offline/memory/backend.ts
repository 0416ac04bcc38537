import {compareBackupFiles, failBackupNotFound, sortBackupsNewestFirst} from '../../audit/backup.ts';
import type {JournalEntry} from '../../audit/journal-format.ts';
import type {FileSystem} from '../../audit/types.ts';
import type {HelmRunner} from '../../helm/types.ts';
import {parseLiveObjectMetadata, type StorageDriver} from '../../kubernetes/object-metadata.ts';
import type {Cluster, ResourceWriter} from '../../kubernetes/types.ts';
import type {ReleaseRecordWriter, ReleaseStore} from '../../release/storage/types.ts';
import type {Clock} from '../../shared/clock.ts';
import {asMapping, getChildMapping} from '../../shared/json.ts';
import {fail, ok} from '../../shared/result.ts';
import type {Scenario, ScenarioResource} from '../scenario.ts';
import {createMemoryCluster, createMemoryObjectWriter} from './cluster.ts';
import {createControllers} from './controllers.ts';
import {createMemoryHelmRunner, describeSimulatedHelm} from './helm-runner.ts';
import {finishRunningUpgrade} from './helm-upgrade.ts';
import {createIdentifierGenerator, createLiveObjects, type LiveObjects} from './objects.ts';
import {isSimulationResource, readSimulation} from './simulation.ts';
import {
	createMemoryRecordStorage,
	createMemoryReleaseStore,
	createMemoryReleaseWriter,
	type MemoryRecordStorage,
} from './storage.ts';

/** The demo's in-memory state directory, with its contents exposed for inspection. */
type MemoryFileSystem = FileSystem & {
	readonly journalled: readonly JournalEntry[];
	/** File contents by backup id, then by file name. */
	readonly backups: ReadonlyMap<string, ReadonlyMap<string, string>>;
	/** Files that the user saved, by path. */
	readonly saved: ReadonlyMap<string, string>;
};

/**
 * Keeps the journal and backups in memory so that the demo writes nothing to disk.
 *
 * `readInput` always fails here; sessions read input files from the real file system.
 */
export const createMemoryFileSystem = (): MemoryFileSystem => {
	const journalled: JournalEntry[] = [];
	const backups = new Map<string, ReadonlyMap<string, string>>();
	const saved = new Map<string, string>();
	return {
		journalled,
		backups,
		saved,
		async journal(entry) {
			journalled.push(entry);
			return ok(null);
		},
		async backup(id, files) {
			if (backups.has(id)) {
				return fail('state-unwritable', `Backup ${id} already exists.`, 'Nothing was changed.');
			}

			backups.set(id, new Map(files.map(({name, content}) => [name, content])));
			return ok(`demo memory, backups/${id}`);
		},
		listBackups: async () => ok(sortBackupsNewestFirst(backups.keys())),
		async readBackup(id) {
			const files = backups.get(id);
			return files === undefined
				? failBackupNotFound(id)
				: ok(Array.from(files, ([name, content]) => ({name, content})).toSorted(compareBackupFiles));
		},
		readJournal: async () => ok({entries: journalled, unreadable: 0}),
		async saveFile(path, content, overwrite) {
			if (saved.has(path) && !overwrite) {
				return fail(
					'usage',
					`${path} already exists in this demo and was not overwritten.`,
					'Choose another file name, or pass --overwrite.',
				);
			}

			saved.set(path, content);
			return ok(`demo memory, ${path}`);
		},
		async readInput(path) {
			return fail('not-found', `File ${path} was not found in the in-memory file system.`);
		},
	};
};

/** Creates a clock that starts at `start` (milliseconds since the epoch) and advances with `base`. */
export const createOffsetClock = (start: number, base: Clock): Clock => {
	const offset = start - base.now();
	return {now: () => base.now() + offset, sleep: async (milliseconds, signal) => base.sleep(milliseconds, signal)};
};

export type MemoryBackend = {
	readonly clock: Clock;
	readonly store: ReleaseStore;
	readonly writer: ReleaseRecordWriter;
	readonly objects: ResourceWriter;
	readonly cluster: Cluster;
	/** Null if the recording has no Helm version. */
	readonly helm: HelmRunner | null;
	readonly files: MemoryFileSystem;
	/** Direct access to the release records, so that tests can simulate concurrent writes. */
	readonly records: MemoryRecordStorage;
	/** Direct access to the live resources, so that tests can simulate concurrent writes. */
	readonly live: LiveObjects;
};

type MemoryBackendOptions = {
	/** Drives the simulated time, which starts at the scenario's server time. */
	readonly clock: Clock;
	/** The session's namespace. Null selects the namespace of the scenario's context. */
	readonly namespace: string | null;
	/** The storage driver from `HELM_DRIVER`. If null, it is detected per release. */
	readonly driver: Exclude<StorageDriver, 'sql'> | null;
};

/** Generates any missing uid and resourceVersion, because writes use both as preconditions. */
const addMissingIdentifiers = (objects: readonly ScenarioResource[]): readonly ScenarioResource[] => {
	const {uid, resourceVersion} = createIdentifierGenerator(
		'recorded object',
		objects.map(({value}) => parseLiveObjectMetadata(value)),
	);
	return objects.map(object => {
		const metadata = getChildMapping(object.value, 'metadata');
		const identifiers = {
			uid: metadata['uid'] ?? uid(),
			resourceVersion: metadata['resourceVersion'] ?? resourceVersion(),
		};
		return {...object, value: {...asMapping(object.value), metadata: {...metadata, ...identifiers}}};
	});
};

/**
 * Creates a writable in-memory cluster from a recording, with a simulated Helm and clock. It never touches the disk or
 * the network.
 */
export const createMemoryBackend = (scenario: Scenario, options: MemoryBackendOptions): MemoryBackend => {
	const clock = createOffsetClock(scenario.serverTime, options.clock);
	const namespace = options.namespace ?? scenario.namespace;
	const records = createMemoryRecordStorage(scenario.records, clock);
	const resources = scenario.objects.filter(resource => !isSimulationResource(resource));
	const live = createLiveObjects(addMissingIdentifiers(resources), scenario.kinds, namespace, clock);
	/**
	 * Real Helm uses only the driver in `HELM_DRIVER`. The demo mixes both drivers, so the default is the one that
	 * stores the release.
	 */
	const detectDriver = (releaseNamespace: string, name: string): Exclude<StorageDriver, 'sql'> => {
		const drivers = new Set(
			records
				.all()
				.filter(({object}) => object.namespace === releaseNamespace && object.labels['name'] === name)
				.map(({object}) => object.driver),
		);
		return options.driver ?? (drivers.has('configmap') && !drivers.has('secret') ? 'configmap' : 'secret');
	};

	const {behaviors, renders, runningUpgrades} = readSimulation(scenario.objects);
	const controllers = behaviors.length === 0 ? null : createControllers(live, behaviors, clock);
	const {major, minor} = describeSimulatedHelm(scenario.helmVersion ?? '');
	const simulation = {records, live, kinds: scenario.kinds, clock, controllers, renders, major, minor};
	let upgrades = runningUpgrades.map(upgrade => ({
		...upgrade,
		driver: detectDriver(upgrade.namespace, upgrade.name),
	}));
	/** Lets the cluster move on before it is read. */
	const afterReconcile =
		<Arguments extends unknown[], T>(read: (...arguments_: Arguments) => T) =>
		(...arguments_: Arguments): T => {
			if (controllers?.reconcile() === true) {
				upgrades = upgrades.filter(upgrade => !finishRunningUpgrade(upgrade, simulation));
			}

			return read(...arguments_);
		};

	const observed = {...live, get: afterReconcile(live.get), all: afterReconcile(live.all)};
	return {
		clock,
		store: createMemoryReleaseStore({...records, all: afterReconcile(records.all)}, clock),
		writer: createMemoryReleaseWriter(records),
		objects: createMemoryObjectWriter(live, clock),
		cluster: createMemoryCluster(scenario, observed, namespace, controllers),
		helm:
			scenario.helmVersion === null
				? null
				: createMemoryHelmRunner(simulation, {
						version: scenario.helmVersion,
						context: scenario.context,
						namespace,
						driverOf: detectDriver,
					}),
		files: createMemoryFileSystem(),
		records,
		live,
	};
};
