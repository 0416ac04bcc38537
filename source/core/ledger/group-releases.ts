import type {Group} from './group.ts';
import {isAskedFor, labelStatus, releaseNameOf, revisionOfRecord, storedRevision} from './identity.ts';
import type {LockClock} from './lock-clock.ts';
import {rowFaults} from './row-faults.ts';
import {millisecondsOf, utcOf} from './times.ts';
import type {LedgerRecord, ReleaseRow} from './types.ts';
import {worstFirst} from './urgency.ts';
import {lastChange, lastWriter} from './writers.ts';

type Open = Group & {readonly records: LedgerRecord[]};

const branch = <Key, Inner, Value>(tree: Map<Key, Map<Inner, Value>>, key: Key): Map<Inner, Value> => {
	const inner = tree.get(key) ?? new Map<Inner, Value>();
	tree.set(key, inner);
	return inner;
};

/**
 * Groups records by driver, namespace and release name in one pass. Nested maps avoid building and hashing a composite
 * key for every record in a large cluster.
 */
export const groupRecords = (records: readonly LedgerRecord[]): readonly Group[] => {
	const tree = new Map<Group['driver'], Map<string | null, Map<string, Open>>>();
	const groups: Group[] = [];
	for (const record of records) {
		const {namespace, driver} = record.object;
		const name = releaseNameOf(record.object);
		const named = branch(branch(tree, driver), namespace);
		const group = named.get(name);
		if (group === undefined) {
			const made = {namespace, name, driver, records: [record]};
			named.set(name, made);
			groups.push(made);
		} else {
			group.records.push(record);
		}
	}

	return groups;
};

/** Returns the record with the highest revision, breaking ties by creation time. */
const newestOf = (records: readonly LedgerRecord[]): LedgerRecord => {
	let newest = records[0]!;
	let highest = revisionOfRecord(newest) ?? -1;
	for (const record of records) {
		const revision = revisionOfRecord(record) ?? -1;
		if (!(revision > highest || (revision === highest && (record.object.createdAt ?? '') > (newest.object.createdAt ?? '')))) {
			continue;
		}

		newest = record;
		highest = revision;
	}

	return newest;
};

/** Returns the newest earlier revision labeled deployed or superseded, the best estimate without decoding records. */
const lastGoodOf = ({records, name}: Group, revision: number | null): number | null => {
	let best: number | null = null;
	for (const {object} of records) {
		const status = isAskedFor(object, name) ? labelStatus(object) : null;
		const number = status === 'deployed' || status === 'superseded' ? storedRevision(object) : null;
		if (number !== null && revision !== null && number < revision && (best === null || number > best)) {
			best = number;
		}
	}

	return best;
};

/** Builds a release list row from the latest record, using its body if loaded and its labels otherwise. */
export const rowOf = (group: Group): ReleaseRow => {
	const newest = newestOf(group.records);
	const {object, decoded} = newest;
	const release = decoded?.release ?? null;
	const revision = revisionOfRecord(newest);
	return {
		namespace: group.namespace,
		name: group.name,
		driver: group.driver,
		revision,
		status: release?.status ?? labelStatus(object),
		updated: utcOf(lastChange(object) ?? millisecondsOf(release?.lastDeployed ?? null)),
		created: utcOf(millisecondsOf(object.createdAt)),
		source: decoded?.ok === true ? 'record' : 'label',
		writer: lastWriter(object)?.manager ?? null,
		revisions: group.records.length,
		chart: release?.chart.name ?? null,
		chartVersion: release?.chart.version ?? null,
		appVersion: release?.chart.appVersion ?? null,
		description: release?.description ?? null,
		faults: rowFaults(group, newest),
		lastGood: lastGoodOf(group, revision),
		newest,
	};
};

/** Without the current time, every pending release is treated as needing attention. */
const noClock: LockClock = {now: null, nowIsFloor: true, staleAfter: 0};

/**
 * Builds the release list, most urgent first. Mislabeled, undecodable and Helm 2 records are listed with their errors.
 * Given a clock, operations that may still be running sort after broken releases.
 */
export const groupReleases = (records: readonly LedgerRecord[], clock: LockClock = noClock): readonly ReleaseRow[] => worstFirst(groupRecords(records).map(group => rowOf(group)), clock);

export const filterText = (row: ReleaseRow): string => [`${row.namespace ?? ''}/${row.name}`, row.status, row.chart, row.chartVersion, row.description, ...row.faults.map(({message}) => message)].join('\n').toLowerCase();

export const filterWords = (filter: string): readonly string[] => filter.toLowerCase().split(/\s+/v);

/** Checks that every search term occurs in the row, ignoring case. */
export const matches = (row: ReleaseRow, filter: string): boolean => {
	const text = filterText(row);
	return filterWords(filter).every(word => text.includes(word));
};
