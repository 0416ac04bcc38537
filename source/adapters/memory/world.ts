import {liveObjectOf} from '../../core/object/live-object.ts';
import type {Driver} from '../../core/object/stored-object.ts';
import {isMapping} from '../../core/record/json-kinds.ts';
import type {Clock} from '../../ports/clock.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {HelmRunner} from '../../ports/helm-runner.ts';
import type {LedgerStore} from '../../ports/ledger-store.ts';
import type {LedgerWriter} from '../../ports/ledger-writer.ts';
import type {ObjectWriter} from '../../ports/object-writer.ts';
import type {Scenario, ScenarioObject} from '../../ports/scenario.ts';
import {mappingAt} from './apply/ground.ts';
import {createMemoryCluster} from './cluster.ts';
import {createMemoryFileSystem, type MemoryFileSystem} from './file-system.ts';
import {createMemoryHelmRunner} from './helm-runner.ts';
import {createIdentifiers, newestVersion} from './identifiers.ts';
import {createMemoryLedgerStore} from './ledger-store.ts';
import {createMemoryLedgerWriter} from './ledger-writer.ts';
import {createLiveObjects, type LiveObjects} from './live-objects.ts';
import {createMemoryObjectWriter} from './object-writer.ts';
import {createRecords, type Records} from './records.ts';
import {createRunningClock} from './running-clock.ts';

export type MemoryWorld = {
	readonly clock: Clock;
	readonly store: LedgerStore;
	readonly writer: LedgerWriter;
	readonly objects: ObjectWriter;
	readonly cluster: Cluster;
	/** Null if the recording has no Helm version. */
	readonly helm: HelmRunner | null;
	readonly files: MemoryFileSystem;
	/** Direct access to the release records, so that tests can simulate concurrent writes. */
	readonly records: Records;
	/** Direct access to the live resources, so that tests can simulate concurrent writes. */
	readonly live: LiveObjects;
};

type MemoryOptions = {
	/** Drives the simulated time, which starts at the scenario's server time. */
	readonly clock: Clock;
	/** The session's namespace. Null selects the namespace of the scenario's context. */
	readonly namespace: string | null;
	/** The storage driver from `HELM_DRIVER`. If null, it is detected per release. */
	readonly driver: Exclude<Driver, 'sql'> | null;
};

/** Generates any missing uid and resourceVersion, because writes use both as preconditions. */
const identified = (objects: readonly ScenarioObject[]): readonly ScenarioObject[] => {
	const {uid, resourceVersion} = createIdentifiers('recorded object', newestVersion(objects.map(({value}) => liveObjectOf(value) ?? {resourceVersion: null})));
	return objects.map(object => {
		const {value} = object;
		const {uid: given = null, resourceVersion: version = null} = mappingAt(value, 'metadata');
		return given !== null && version !== null
			? object
			: {...object, value: {...isMapping(value) && value, metadata: {...mappingAt(value, 'metadata'), uid: given ?? uid(), resourceVersion: version ?? resourceVersion()}}};
	});
};

/**
 * Creates a writable in-memory cluster from a recording, with a simulated Helm and clock. It never touches the disk or
 * the network.
 */
export const createMemoryWorld = (scenario: Scenario, options: MemoryOptions): MemoryWorld => {
	const clock = createRunningClock(scenario.serverTime, options.clock);
	const namespace = options.namespace ?? scenario.namespace;
	const records = createRecords(scenario.records, clock);
	const live = createLiveObjects(identified(scenario.objects), scenario.kinds, namespace, clock);
	/**
	 * Real Helm uses only the driver in `HELM_DRIVER`. The demo mixes both drivers, so the default is the one that
	 * stores the release.
	 */
	const driverOf = (where: string, name: string): Exclude<Driver, 'sql'> => {
		const drivers = new Set(records.all().filter(({object}) => object.namespace === where && object.labels['name'] === name).map(({object}) => object.driver));
		return options.driver ?? (drivers.has('configmap') && !drivers.has('secret') ? 'configmap' : 'secret');
	};

	const world = {
		records,
		live,
		kinds: scenario.kinds,
		clock,
	};
	return {
		clock,
		store: createMemoryLedgerStore(records, clock),
		writer: createMemoryLedgerWriter(records),
		objects: createMemoryObjectWriter(live, clock),
		cluster: createMemoryCluster(scenario, live, {namespace, isWhole: true}),
		helm: scenario.helmVersion === null
			? null
			: createMemoryHelmRunner(world, {
				version: scenario.helmVersion,
				context: scenario.context,
				namespace,
				driverOf,
			}),
		files: createMemoryFileSystem(),
		records,
		live,
	};
};
