import type {ObjectDrift} from '../../../drift/types.ts';
import {
	parseLiveObjectMetadata,
	type FieldManagerEntry,
	type StoredObject,
} from '../../../kubernetes/object-metadata.ts';
import {getRecordRevision} from '../../../release/history/identity.ts';
import type {LockSignals} from '../../../release/history/lock.ts';
import type {Revision} from '../../../release/history/types.ts';
import {getLastHelmWriteTime, isHelmRecordManager} from '../../../release/history/writers.ts';
import {chainComparisons, formatCount, formatRecordLabel} from '../../../shared/format.ts';
import type {MaybeKnown} from '../../../shared/result.ts';
import {formatAge, formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {
	describeRunningHelm,
	describeUnfinishedHelmRun,
	wasAbandonedByLocalHelm,
	type UnfinishedHelmRun,
} from './local-helm.ts';
import {startedAfterRecord} from './runner-pods.ts';
import type {
	ActivitySample,
	ObservedChange,
	RunnerPod,
	RunnerSearchResult,
	SampleComparison,
	SampledObject,
} from './types.ts';

/**
 * Matches Helm SDK clients and the Helm CLI. The CLI's field manager is `Helm` on release records, and the binary's
 * name (`helm`, `helm3`, `helm-v4`) on resources.
 */
const isHelmClientManager = (manager: string): boolean =>
	isHelmRecordManager(manager) || /^helm(?:[-.34_].*)?$/u.test(manager);

/** Controllers write continuously, so their activity says nothing about a Helm client. */
const controllerManagerPattern =
	/^kube-|controller|operator|injector|autoscaler|scheduler|kubelet|kwok|keda|karpenter|pilot-discovery|vpa-/u;

/** Ignores status and scale updates, which controllers make whether or not a deploy is running. */
const indicatesClientActivity = ({manager, subresource}: FieldManagerEntry): boolean =>
	isHelmClientManager(manager) || (subresource === null && !controllerManagerPattern.test(manager));

const isSameManagerEntry = (a: FieldManagerEntry, b: FieldManagerEntry): boolean =>
	a.manager === b.manager && a.operation === b.operation && a.subresource === b.subresource && a.time === b.time;

const compareEntriesNewestFirst = (a: FieldManagerEntry, b: FieldManagerEntry): number =>
	(parseTimestamp(b.time) ?? 0) - (parseTimestamp(a.time) ?? 0);

type SampledMetadata = Pick<SampledObject, 'uid' | 'resourceVersion' | 'writers'>;

/**
 * Returns the managedFields entries responsible for a change. No entry is updated if a write only removed fields
 * (verified on 1.37.2) or happened within the same second as the previous one.
 * Such a write is attributed to a controller if there is one, since controllers often remove status fields, and
 * otherwise to the newest entries.
 */
const findResponsibleManagers = (
	before: SampledMetadata | null,
	{writers}: SampledMetadata,
): readonly FieldManagerEntry[] => {
	const newEntries = writers.filter(
		writer => before?.writers.every(known => !isSameManagerEntry(known, writer)) ?? true,
	);
	const [newest] = writers.toSorted(compareEntriesNewestFirst);
	if (newEntries.length > 0 || newest === undefined) {
		return newEntries;
	}

	const controllers = writers.filter(writer => !indicatesClientActivity(writer));
	return controllers.length > 0 ? controllers : writers.filter(({time}) => time === newest.time);
};

const detectChange = (
	subject: string,
	before: SampledMetadata | null | undefined,
	after: SampledMetadata | null | undefined,
): readonly ObservedChange[] => {
	if (before === undefined || after === undefined || (before === null && after === null)) {
		return [];
	}

	if (after === null) {
		return [{what: subject, change: 'taken away', manager: null, at: null, byHelm: false}];
	}

	if (before !== null && before.uid === after.uid && before.resourceVersion === after.resourceVersion) {
		return [];
	}

	const writers = findResponsibleManagers(before, after);
	const clients = writers
		.filter(writer => indicatesClientActivity(writer))
		.toSorted((a, b) =>
			chainComparisons(
				Number(isHelmClientManager(b.manager)) - Number(isHelmClientManager(a.manager)),
				compareEntriesNewestFirst(a, b),
			),
		);
	const [first] = clients;
	return writers.length > 0 && first === undefined
		? []
		: [
				{
					what: subject,
					change: before?.uid === after.uid ? 'written' : 'made',
					manager: first?.manager ?? null,
					at: parseTimestamp(first?.time ?? null),
					byHelm: first !== undefined && isHelmClientManager(first.manager),
				},
			];
};

const formatSampledRecord = (object: StoredObject): string =>
	formatRecordLabel(getRecordRevision({object, decoded: null}), object.name);

const getSampledRecordKey = ({kind, namespace, name}: StoredObject): string => `${kind}/${namespace ?? ''}/${name}`;

const indexSampledRecords = ({records}: ActivitySample): ReadonlyMap<string, StoredObject> =>
	new Map(records.map(record => [getSampledRecordKey(record), record]));

/**
 * Lists the changes between two samples of a release's records and resources, Helm's first. Ignores controller writes
 * and resources that were unreadable in either sample.
 */
export const compareSamples = (before: ActivitySample, after: ActivitySample, seconds: number): SampleComparison => {
	const [first, second] = [indexSampledRecords(before), indexSampledRecords(after)];
	const records = [...new Set([...first.keys(), ...second.keys()])].flatMap(key =>
		detectChange(
			formatSampledRecord((second.get(key) ?? first.get(key))!),
			first.get(key) ?? null,
			second.get(key) ?? null,
		),
	);
	const objects = before.objects
		.keys()
		.filter(address => after.objects.has(address))
		.toArray();
	const changes = [
		...records,
		...objects.flatMap(address => detectChange(address, before.objects.get(address), after.objects.get(address))),
	];
	return {seconds, changes: changes.toSorted((a, b) => Number(b.byHelm) - Number(a.byHelm)), objects: objects.length};
};

/** A write by Helm to the resource `what`. `at` is the server time in epoch milliseconds. */
type HelmResourceWrite = {readonly what: string; readonly manager: string; readonly at: number};

/** `objects` is the number of inspected resources that have managedFields. */
export type HelmWriteSummary = {readonly newest: HelmResourceWrite | null; readonly objects: number};

type ResourceManagers = {readonly address: string; readonly writers: readonly FieldManagerEntry[]};

/** Omits resources that were not read or are not in a manifest. */
export const listResourceManagers = (
	objects: ReadonlyArray<Pick<ObjectDrift, 'address' | 'state' | 'live'>>,
): readonly ResourceManagers[] =>
	objects
		.filter(({state, live}) => state !== 'unlisted' && live !== null)
		.map(({address, live}) => ({address, writers: parseLiveObjectMetadata(live)?.writers ?? []}));

/**
 * A no-op server-side apply does not update the managedFields timestamp (verified on 1.37.2), so an old timestamp does
 * not prove that Helm skipped the resource.
 */
export const findLatestHelmWrite = (objects: readonly ResourceManagers[]): HelmWriteSummary => {
	const writes = objects.flatMap(({address, writers}) =>
		writers.flatMap(({manager, subresource, time}): readonly HelmResourceWrite[] => {
			const at = parseTimestamp(time);
			return at === null || subresource !== null || !isHelmClientManager(manager)
				? []
				: [{what: address, manager, at}];
		}),
	);
	return {
		newest: writes.toSorted((a, b) => b.at - a.at)[0] ?? null,
		objects: objects.filter(({writers}) => writers.length > 0).length,
	};
};

const formatAgeSuffix = (at: number | null, now: number | null): string =>
	at === null || now === null ? '' : `, ${formatAge(at, now, 'sentence')}`;

/** For example, `helm updated ConfigMap/shop/web, 3 s ago`. `now` is the server time in epoch milliseconds. */
export const describeObservedChange = (
	{what: subject, change, manager, at}: ObservedChange,
	now: number | null,
): string =>
	change === 'taken away'
		? `${subject} was deleted`
		: `${manager ?? 'an unknown client'} ${change === 'made' ? 'created' : 'updated'} ${subject}${formatAgeSuffix(at, now)}`;

export const describeRunnerPod = (
	{label, namespace, pod, tie: matchReason, state, started, ended}: RunnerPod,
	now: number | null,
): string => {
	const podLabel = `pod ${namespace}/${pod} (${label})`;
	const matchDescriptions = {
		release: 'targets this release',
		writer: 'wrote the release record',
		time: 'was running when the record was created and may have run Helm',
	};
	return state === 'running'
		? `${podLabel} ${matchDescriptions[matchReason]}; ` +
				'it ' +
				(started === null || now === null
					? 'is running'
					: `has been running for ${formatShortDuration((now - started) / 1000, 'sentence')}`)
		: `${podLabel} ${matchDescriptions[matchReason]}; it terminated${formatAgeSuffix(ended, now)}`;
};

export const describeInactivity = ({seconds, objects}: SampleComparison): string =>
	`no changes to the release records or ${formatCount(objects, 'resource')} in ${seconds} s, but Helm may still be waiting`;

/** Facts collected about a lock, other than its age. */
type LockFacts = {
	readonly samples: MaybeKnown<SampleComparison>;
	readonly runners: MaybeKnown<RunnerSearchResult>;
	readonly localRun: MaybeKnown<UnfinishedHelmRun | null>;
	readonly work: MaybeKnown<HelmWriteSummary>;
	/** Creation times of live hook resources, in epoch milliseconds. */
	readonly hookCreations: ReadonlyArray<{readonly what: string; readonly at: number}>;
};

const getActivitySignal = ({samples}: LockFacts, now: number | null): LockSignals['activity'] => {
	const [first] = samples.known ? samples.value.changes : [];
	return first === undefined
		? null
		: {label: `${describeObservedChange(first, now)}, during the activity check`, byHelm: first.byHelm};
};

/**
 * A job pod that names the release is its client. A controller that restarted after creating the record has abandoned
 * the operation.
 */
const getRunnerSignals = (
	pending: Revision,
	{runners, localRun: unfinishedRun}: LockFacts,
	createdAt: number | null,
	now: number | null,
): Pick<LockSignals, 'alive' | 'ended'> => {
	const found: readonly RunnerPod[] = runners.known ? runners.value.found : [];
	const releaseRunners = found.filter(({tie: matchReason}) => matchReason === 'release');
	const local = describeRunningHelm(unfinishedRun);
	if (local !== null) {
		return {alive: local, ended: null};
	}

	if (unfinishedRun.known && wasAbandonedByLocalHelm(unfinishedRun, pending)) {
		return {alive: null, ended: describeUnfinishedHelmRun(unfinishedRun.value!)};
	}

	const alive = releaseRunners.find(({state}) => state === 'running');
	if (alive !== undefined) {
		return {alive: describeRunnerPod(alive, now), ended: null};
	}

	const terminated = releaseRunners.find(({state}) => state === 'ended');
	const writers = found.filter(({tie: matchReason}) => matchReason === 'writer');
	const restarted =
		createdAt !== null && writers.length > 0 && writers.every(runner => startedAfterRecord(runner, createdAt))
			? writers[0]!
			: null;
	const restartMessage =
		restarted === null
			? null
			: `${describeRunnerPod(restarted, now)}, so it restarted after the record was created and the operation is no longer running`;
	return {alive: null, ended: terminated === undefined ? restartMessage : describeRunnerPod(terminated, now)};
};

const pickLatestWrite = (
	...writes: ReadonlyArray<Omit<HelmResourceWrite, 'manager'> | null>
): LockSignals['lastWrite'] => writes.filter(write => write !== null).toSorted((a, b) => b.at - a.at)[0] ?? null;

/**
 * Gathers evidence of whether the client of a pending revision is still running. Its progress shows in writes to the
 * release record (updated before each hook), manifest resources and hook resources.
 */
export const buildLockSignals = (pending: Revision, facts: LockFacts, now: number | null): LockSignals => {
	const {object} = pending.record;
	const createdAt = parseTimestamp(object.createdAt);
	const writtenAt = getLastHelmWriteTime(object);
	const isLater = ({at}: {readonly at: number}): boolean => createdAt !== null && at >= createdAt;
	return {
		activity: getActivitySignal(facts, now),
		...getRunnerSignals(pending, facts, createdAt, now),
		lastWrite: pickLatestWrite(
			...[
				writtenAt === null ? null : {what: `the record of revision ${pending.revision}`, at: writtenAt},
				facts.work.known ? facts.work.value.newest : null,
				...facts.hookCreations,
			]
				.filter(write => write !== null)
				.filter(write => isLater(write)),
		),
	};
};
