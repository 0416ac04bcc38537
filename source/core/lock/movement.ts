import {firstDifference} from '../ledger/compare.ts';
import {revisionOfRecord} from '../ledger/identity.ts';
import {millisecondsOf} from '../ledger/times.ts';
import {recordInWords} from '../ledger/words.ts';
import {writesAsHelm} from '../ledger/writers.ts';
import type {StoredObject, Writer} from '../object/stored-object.ts';
import type {Movement, Sample, SampledObject, Samples} from './types.ts';

/**
 * Matches Helm SDK clients and the Helm CLI. The CLI's field manager is `Helm` on release records, and the binary's
 * name (`helm`, `helm3`, `helm-v4`) on resources.
 */
export const isHelm = (manager: string): boolean => writesAsHelm(manager) || /^helm(?:[\-.34_].*)?$/v.test(manager);

/** Controllers write continuously, so their activity says nothing about a Helm client. */
const controller = /^kube-|controller|operator|injector|autoscaler|scheduler|kubelet|kwok|keda|karpenter|pilot-discovery|vpa-/v;

/** Ignores status and scale updates, which controllers make whether or not a deploy is running. */
const tells = ({manager, subresource}: Writer): boolean => isHelm(manager) || (subresource === null && !controller.test(manager));

const isSame = (a: Writer, b: Writer): boolean => a.manager === b.manager && a.operation === b.operation && a.subresource === b.subresource && a.time === b.time;

const byTime = (a: Writer, b: Writer): number => (millisecondsOf(b.time) ?? 0) - (millisecondsOf(a.time) ?? 0);

type Seen = Pick<SampledObject, 'uid' | 'resourceVersion' | 'writers'>;

/**
 * Returns the managedFields entries responsible for a change. No entry is updated if a write only removed fields
 * (verified on 1.37.2) or happened within the same second as the previous one.
 * Such a write is attributed to a controller if there is one, since controllers often remove status fields, and
 * otherwise to the newest entries.
 */
const newWriters = (before: Seen | null, {writers}: Seen): readonly Writer[] => {
	const fresh = writers.filter(writer => before?.writers.every(known => !isSame(known, writer)) ?? true);
	const [newest] = writers.toSorted(byTime);
	if (fresh.length > 0 || newest === undefined) {
		return fresh;
	}

	const bystanders = writers.filter(writer => !tells(writer));
	return bystanders.length > 0 ? bystanders : writers.filter(({time}) => time === newest.time);
};

const movementOf = (what: string, before: Seen | null | undefined, after: Seen | null | undefined): readonly Movement[] => {
	if (before === undefined || after === undefined || (before === null && after === null)) {
		return [];
	}

	if (after === null) {
		return [{what, change: 'taken away', manager: null, at: null, byHelm: false}];
	}

	if (before !== null && before.uid === after.uid && before.resourceVersion === after.resourceVersion) {
		return [];
	}

	const writers = newWriters(before, after);
	const telling = writers.filter(writer => tells(writer)).toSorted((a, b) => firstDifference(Number(isHelm(b.manager)) - Number(isHelm(a.manager)), byTime(a, b)));
	const [first] = telling;
	return writers.length > 0 && first === undefined
		? []
		: [{
			what,
			change: before?.uid === after.uid ? 'written' : 'made',
			manager: first?.manager ?? null,
			at: millisecondsOf(first?.time ?? null),
			byHelm: first !== undefined && isHelm(first.manager),
		}];
};

const recordName = (object: StoredObject): string => recordInWords(revisionOfRecord({object, decoded: null}), object.name);

const keyOf = ({kind, namespace, name}: StoredObject): string => `${kind}/${namespace ?? ''}/${name}`;

const sampledRecords = ({records}: Sample): ReadonlyMap<string, StoredObject> => new Map(records.map(record => [keyOf(record), record]));

/**
 * Lists the changes between two samples of a release's records and resources, Helm's first. Ignores controller writes
 * and resources that were unreadable in either sample.
 */
export const compareSamples = (before: Sample, after: Sample, seconds: number): Samples => {
	const [first, second] = [sampledRecords(before), sampledRecords(after)];
	const records = [...new Set([...first.keys(), ...second.keys()])].flatMap(key => movementOf(recordName((second.get(key) ?? first.get(key))!), first.get(key) ?? null, second.get(key) ?? null));
	const objects = before.objects.keys().filter(address => after.objects.has(address)).toArray();
	const moved = [...records, ...objects.flatMap(address => movementOf(address, before.objects.get(address), after.objects.get(address)))];
	return {seconds, moved: moved.toSorted((a, b) => Number(b.byHelm) - Number(a.byHelm)), objects: objects.length};
};
