import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import type {StorageDriver} from '../../core/object/stored-object.ts';
import {isMapping} from '../../core/record/json-kinds.ts';
import type {Clock} from '../../ports/clock.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {HelmRunner} from '../../ports/helm-runner.ts';
import type {ReleaseStore} from '../../ports/ledger-store.ts';
import type {ReleaseRecordWriter} from '../../ports/ledger-writer.ts';
import type {ResourceWriter} from '../../ports/object-writer.ts';
import type {Scenario, ScenarioResource} from '../../ports/scenario.ts';
import {getChildMapping} from './apply/ground.ts';
import {createMemoryCluster} from './cluster.ts';
import {createMemoryFileSystem, type MemoryFileSystem} from './file-system.ts';
import {createMemoryHelmRunner} from './helm-runner.ts';
import {createIdentifierGenerator, highestResourceVersion} from './identifiers.ts';
import {createMemoryReleaseStore} from './ledger-store.ts';
import {createMemoryReleaseWriter} from './ledger-writer.ts';
import {createLiveObjects, type LiveObjects} from './live-objects.ts';
import {createMemoryObjectWriter} from './object-writer.ts';
import {createMemoryRecordStorage, type MemoryRecordStorage} from './records.ts';
import {createOffsetClock} from './running-clock.ts';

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
	const {uid, resourceVersion} = createIdentifierGenerator('recorded object', highestResourceVersion(objects.map(({value}) => parseLiveObjectMetadata(value) ?? {resourceVersion: null})));
	return objects.map(object => {
		const {value} = object;
		const {uid: existingUid = null, resourceVersion: version = null} = getChildMapping(value, 'metadata');
		return existingUid !== null && version !== null
			? object
			: {...object, value: {...isMapping(value) && value, metadata: {...getChildMapping(value, 'metadata'), uid: existingUid ?? uid(), resourceVersion: version ?? resourceVersion()}}};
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
	const live = createLiveObjects(addMissingIdentifiers(scenario.objects), scenario.kinds, namespace, clock);
	/**
	 * Real Helm uses only the driver in `HELM_DRIVER`. The demo mixes both drivers, so the default is the one that
	 * stores the release.
	 */
	const detectDriver = (releaseNamespace: string, name: string): Exclude<StorageDriver, 'sql'> => {
		const drivers = new Set(records.all().filter(({object}) => object.namespace === releaseNamespace && object.labels['name'] === name).map(({object}) => object.driver));
		return options.driver ?? (drivers.has('configmap') && !drivers.has('secret') ? 'configmap' : 'secret');
	};

	const simulation = {
		records,
		live,
		kinds: scenario.kinds,
		clock,
	};
	return {
		clock,
		store: createMemoryReleaseStore(records, clock),
		writer: createMemoryReleaseWriter(records),
		objects: createMemoryObjectWriter(live, clock),
		cluster: createMemoryCluster(scenario, live, {namespace, isWhole: true}),
		helm: scenario.helmVersion === null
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
