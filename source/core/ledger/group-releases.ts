import type {ReleaseRecordGroup} from './group.ts';
import {matchesHelmSelector, getLabelStatus, getRecordReleaseName, getRecordRevision, getRevisionFromMetadata} from './identity.ts';
import type {LockClock} from './lock-clock.ts';
import {findReleaseRowErrors} from './row-faults.ts';
import {parseTimestamp, formatApiTimestamp} from './times.ts';
import type {ReleaseRecord, ReleaseRow} from './types.ts';
import {sortByUrgency} from './urgency.ts';
import {getLastModifiedTime, getLastFieldManager} from './writers.ts';

type MutableRecordGroup = ReleaseRecordGroup & {readonly records: ReleaseRecord[]};

const getOrCreateNestedMap = <Key, Inner, Value>(tree: Map<Key, Map<Inner, Value>>, key: Key): Map<Inner, Value> => {
	const inner = tree.get(key) ?? new Map<Inner, Value>();
	tree.set(key, inner);
	return inner;
};

/**
 * Groups records by driver, namespace and release name in one pass. Nested maps avoid building and hashing a composite
 * key for every record in a large cluster.
 */
export const groupRecordsByRelease = (records: readonly ReleaseRecord[]): readonly ReleaseRecordGroup[] => {
	const tree = new Map<ReleaseRecordGroup['driver'], Map<string | null, Map<string, MutableRecordGroup>>>();
	const groups: ReleaseRecordGroup[] = [];
	for (const record of records) {
		const {namespace, driver} = record.object;
		const name = getRecordReleaseName(record.object);
		const groupsByName = getOrCreateNestedMap(getOrCreateNestedMap(tree, driver), namespace);
		const group = groupsByName.get(name);
		if (group === undefined) {
			const newGroup = {namespace, name, driver, records: [record]};
			groupsByName.set(name, newGroup);
			groups.push(newGroup);
		} else {
			group.records.push(record);
		}
	}

	return groups;
};

/** Returns the record with the highest revision, breaking ties by creation time. */
const findNewestRecord = (records: readonly ReleaseRecord[]): ReleaseRecord => {
	let newest = records[0]!;
	let highest = getRecordRevision(newest) ?? -1;
	for (const record of records) {
		const revision = getRecordRevision(record) ?? -1;
		if (!(revision > highest || (revision === highest && (record.object.createdAt ?? '') > (newest.object.createdAt ?? '')))) {
			continue;
		}

		newest = record;
		highest = revision;
	}

	return newest;
};

/** Returns the newest earlier revision labeled deployed or superseded, the best estimate without decoding records. */
const estimateLastGoodRevision = ({records, name}: ReleaseRecordGroup, revision: number | null): number | null => {
	let best: number | null = null;
	for (const {object} of records) {
		const status = matchesHelmSelector(object, name) ? getLabelStatus(object) : null;
		const number = status === 'deployed' || status === 'superseded' ? getRevisionFromMetadata(object) : null;
		if (number !== null && revision !== null && number < revision && (best === null || number > best)) {
			best = number;
		}
	}

	return best;
};

/** Builds a release list row from the latest record, using its body if loaded and its labels otherwise. */
export const buildReleaseRow = (group: ReleaseRecordGroup): ReleaseRow => {
	const newest = findNewestRecord(group.records);
	const {object, decoded} = newest;
	const release = decoded?.release ?? null;
	const revision = getRecordRevision(newest);
	return {
		namespace: group.namespace,
		name: group.name,
		driver: group.driver,
		revision,
		status: release?.status ?? getLabelStatus(object),
		updated: formatApiTimestamp(getLastModifiedTime(object) ?? parseTimestamp(release?.lastDeployed ?? null)),
		created: formatApiTimestamp(parseTimestamp(object.createdAt)),
		source: decoded?.ok === true ? 'record' : 'label',
		writer: getLastFieldManager(object)?.manager ?? null,
		revisions: group.records.length,
		chart: release?.chart.name ?? null,
		chartVersion: release?.chart.version ?? null,
		appVersion: release?.chart.appVersion ?? null,
		description: release?.description ?? null,
		faults: findReleaseRowErrors(group, newest),
		lastGood: estimateLastGoodRevision(group, revision),
		newest,
	};
};

/** Without the current time, every pending release is treated as needing attention. */
const unknownClock: LockClock = {now: null, nowIsFloor: true, staleAfter: 0};

/**
 * Builds the release list, most urgent first. Mislabeled, undecodable and Helm 2 records are listed with their errors.
 * Given a clock, operations that may still be running sort after broken releases.
 */
export const buildReleaseRows = (records: readonly ReleaseRecord[], clock: LockClock = unknownClock): readonly ReleaseRow[] => sortByUrgency(groupRecordsByRelease(records).map(group => buildReleaseRow(group)), clock);

export const getReleaseSearchText = (row: ReleaseRow): string => [`${row.namespace ?? ''}/${row.name}`, row.status, row.chart, row.chartVersion, row.description, ...row.faults.map(({message}) => message)].join('\n').toLowerCase();

export const splitFilterTerms = (filter: string): readonly string[] => filter.toLowerCase().split(/\s+/v);

/** Checks that every search term occurs in the row, ignoring case. */
export const matchesReleaseFilter = (row: ReleaseRow, filter: string): boolean => {
	const text = getReleaseSearchText(row);
	return splitFilterTerms(filter).every(term => text.includes(term));
};
