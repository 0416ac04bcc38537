import {chainComparisons} from '../ledger/compare.ts';
import {getRecordRevision} from '../ledger/identity.ts';
import {parseTimestamp} from '../ledger/times.ts';
import {formatRecordLabel} from '../ledger/words.ts';
import {isHelmRecordManager} from '../ledger/writers.ts';
import type {StoredObject, FieldManagerEntry} from '../object/stored-object.ts';
import type {ObservedChange, ActivitySample, SampledObject, SampleComparison} from './types.ts';

/**
 * Matches Helm SDK clients and the Helm CLI. The CLI's field manager is `Helm` on release records, and the binary's
 * name (`helm`, `helm3`, `helm-v4`) on resources.
 */
export const isHelmClientManager = (manager: string): boolean => isHelmRecordManager(manager) || /^helm(?:[\-.34_].*)?$/v.test(manager);

/** Controllers write continuously, so their activity says nothing about a Helm client. */
const controllerManagerPattern = /^kube-|controller|operator|injector|autoscaler|scheduler|kubelet|kwok|keda|karpenter|pilot-discovery|vpa-/v;

/** Ignores status and scale updates, which controllers make whether or not a deploy is running. */
const indicatesClientActivity = ({manager, subresource}: FieldManagerEntry): boolean => isHelmClientManager(manager) || (subresource === null && !controllerManagerPattern.test(manager));

const isSameManagerEntry = (a: FieldManagerEntry, b: FieldManagerEntry): boolean => a.manager === b.manager && a.operation === b.operation && a.subresource === b.subresource && a.time === b.time;

const compareEntriesNewestFirst = (a: FieldManagerEntry, b: FieldManagerEntry): number => (parseTimestamp(b.time) ?? 0) - (parseTimestamp(a.time) ?? 0);

type SampledMetadata = Pick<SampledObject, 'uid' | 'resourceVersion' | 'writers'>;

/**
 * Returns the managedFields entries responsible for a change. No entry is updated if a write only removed fields
 * (verified on 1.37.2) or happened within the same second as the previous one.
 * Such a write is attributed to a controller if there is one, since controllers often remove status fields, and
 * otherwise to the newest entries.
 */
const findResponsibleManagers = (before: SampledMetadata | null, {writers}: SampledMetadata): readonly FieldManagerEntry[] => {
	const newEntries = writers.filter(writer => before?.writers.every(known => !isSameManagerEntry(known, writer)) ?? true);
	const [newest] = writers.toSorted(compareEntriesNewestFirst);
	if (newEntries.length > 0 || newest === undefined) {
		return newEntries;
	}

	const controllers = writers.filter(writer => !indicatesClientActivity(writer));
	return controllers.length > 0 ? controllers : writers.filter(({time}) => time === newest.time);
};

const detectChange = (subject: string, before: SampledMetadata | null | undefined, after: SampledMetadata | null | undefined): readonly ObservedChange[] => {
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
	const clients = writers.filter(writer => indicatesClientActivity(writer)).toSorted((a, b) => chainComparisons(Number(isHelmClientManager(b.manager)) - Number(isHelmClientManager(a.manager)), compareEntriesNewestFirst(a, b)));
	const [first] = clients;
	return writers.length > 0 && first === undefined
		? []
		: [{
			what: subject,
			change: before?.uid === after.uid ? 'written' : 'made',
			manager: first?.manager ?? null,
			at: parseTimestamp(first?.time ?? null),
			byHelm: first !== undefined && isHelmClientManager(first.manager),
		}];
};

const formatSampledRecord = (object: StoredObject): string => formatRecordLabel(getRecordRevision({object, decoded: null}), object.name);

const getSampledRecordKey = ({kind, namespace, name}: StoredObject): string => `${kind}/${namespace ?? ''}/${name}`;

const indexSampledRecords = ({records}: ActivitySample): ReadonlyMap<string, StoredObject> => new Map(records.map(record => [getSampledRecordKey(record), record]));

/**
 * Lists the changes between two samples of a release's records and resources, Helm's first. Ignores controller writes
 * and resources that were unreadable in either sample.
 */
export const compareSamples = (before: ActivitySample, after: ActivitySample, seconds: number): SampleComparison => {
	const [first, second] = [indexSampledRecords(before), indexSampledRecords(after)];
	const records = [...new Set([...first.keys(), ...second.keys()])].flatMap(key => detectChange(formatSampledRecord((second.get(key) ?? first.get(key))!), first.get(key) ?? null, second.get(key) ?? null));
	const objects = before.objects.keys().filter(address => after.objects.has(address)).toArray();
	const changes = [...records, ...objects.flatMap(address => detectChange(address, before.objects.get(address), after.objects.get(address)))];
	return {seconds, moved: changes.toSorted((a, b) => Number(b.byHelm) - Number(a.byHelm)), objects: objects.length};
};
