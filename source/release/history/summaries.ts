import type {StorageDriver, StoredObject} from '../../kubernetes/object-metadata.ts';
import {compact} from '../../shared/compact.ts';
import {chainComparisons, compareText, formatNumberRanges} from '../../shared/format.ts';
import {formatApiTimestamp, parseTimestamp} from '../../shared/time.ts';
import {isHelm2Record, parseRecordName, releaseSecretType} from '../record/storage-object.ts';
import {
	getLabelStatus,
	getRecordReleaseName,
	getRecordRevision,
	getRevisionFromMetadata,
	matchesHelmSelector,
} from './identity.ts';
import {isPending, isReleaseStatus} from './status.ts';
import {exceedsStaleThreshold, type LockClock} from './timeout.ts';
import type {ReleaseRecord, ReleaseRow, ReleaseSummary} from './types.ts';
import {getLastFieldManager, getLastModifiedTime} from './writers.ts';

/** The records of one release, identified by namespace, name and storage driver. */
type ReleaseRecordGroup = {
	readonly namespace: string | null;
	readonly name: string;
	readonly driver: StorageDriver;
	readonly records: readonly ReleaseRecord[];
};

type ReleaseRowError = ReleaseRow['errors'][number];

const createRowError = (code: string, message: string): ReleaseRowError => ({code, message});

const findRecordMetadataErrors = (object: StoredObject, isBodyLoaded: boolean): readonly ReleaseRowError[] => {
	const {name, version, owner} = object.labels;
	const parsed = parseRecordName(object.name);
	const status = getLabelStatus(object);
	// If the body is loaded, the decoder has already compared it with the labels and object name.
	const comparesLabels = parsed !== null && !isBodyLoaded;
	return compact([
		parsed === null && createRowError('foreign-name', `${object.name} is not a valid release record name`),
		object.type !== null &&
			object.type !== releaseSecretType &&
			createRowError('foreign-type', `type ${object.type} instead of ${releaseSecretType}`),
		owner !== 'helm' && createRowError('label-mismatch', 'missing owner=helm label: Helm ignores this record'),
		name === undefined && createRowError('label-mismatch', 'missing name label: Helm cannot find this record'),
		comparesLabels &&
			name !== undefined &&
			name !== parsed.release &&
			createRowError('label-mismatch', `label name=${name} does not match ${object.name}`),
		comparesLabels &&
			version !== undefined &&
			version !== String(parsed.revision) &&
			createRowError('label-mismatch', `label version=${version} does not match ${object.name}`),
		status === null && createRowError('unknown-status', 'missing status label'),
		status !== null &&
			(!isReleaseStatus(status) || status === 'unknown') &&
			createRowError('unknown-status', `status ${status} is not a valid Helm status`),
	]);
};

const findRecordBodyErrors = ({decoded}: ReleaseRecord): readonly ReleaseRowError[] =>
	compact([
		decoded?.decodeError && createRowError(decoded.decodeError.code, decoded.decodeError.message),
		...(decoded?.mismatches ?? []).map(({field, body, label, object}) =>
			object !== null && body !== null && object !== body && field !== 'status'
				? createRowError('elsewhere', `${field} is ${body} in the body and ${object} in the metadata`)
				: createRowError(
						'label-mismatch',
						`${field} is ${body ?? 'missing'} in the body and ${label ?? 'missing'} in the label`,
					),
		),
	]);

const findMultipleDeployedLabels = ({records}: ReleaseRecordGroup): readonly ReleaseRowError[] => {
	const deployed = records
		.filter(({object}) => object.labels['owner'] === 'helm' && object.labels['status'] === 'deployed')
		.map(({object}) => getRevisionFromMetadata(object) ?? 0);
	return deployed.length < 2
		? []
		: [createRowError('several-deployed', `revisions ${formatNumberRanges(deployed)} are marked deployed`)];
};

const deduplicateRowErrors = (errors: readonly ReleaseRowError[]): readonly ReleaseRowError[] =>
	new Map(errors.map(error => [`${error.code} ${error.message}`, error])).values().toArray();

/** Returns the errors in the latest record, and label conflicts across all records of the release. */
const findReleaseRowErrors = (group: ReleaseRecordGroup, newest: ReleaseRecord): readonly ReleaseRowError[] =>
	isHelm2Record(newest.object)
		? [createRowError('helm2', 'Helm 2 (Tiller) record: Helm 3 and 4 cannot read it')]
		: deduplicateRowErrors([
				...findRecordBodyErrors(newest),
				...findRecordMetadataErrors(newest.object, (newest.decoded?.release ?? null) !== null),
				...findMultipleDeployedLabels(group),
			]);

/**
 * Based on the latest record and on Flux: `broken` needs attention, `running` may have an operation in progress, `fine` is
 * deployed, and `gone` was uninstalled with `--keep-history`.
 */
export type Urgency = 'broken' | 'running' | 'fine' | 'gone';

const urgencySortOrder: readonly Urgency[] = ['broken', 'running', 'fine', 'gone'];

/** These errors do not make a release count as broken. */
const informationalErrorCodes = new Set(['helm2']);

/**
 * A pending or uninstalling release counts as running until the stale threshold has passed since its creation (for
 * `uninstalling`, since its last change). If its age is unknown, it counts as broken.
 */
export const getReleaseUrgency = (row: ReleaseSummary, clock: LockClock): Urgency => {
	if (row.gitOpsProblem !== undefined || row.errors.some(({code}) => !informationalErrorCodes.has(code))) {
		return 'broken';
	}

	if (row.newest === null && row.status === null) {
		return row.standIn ? 'fine' : 'running';
	}

	if (isPending(row.status) || row.status === 'uninstalling') {
		const since = row.status === 'uninstalling' ? row.updated : row.created;
		return exceedsStaleThreshold(parseTimestamp(since), clock) === false ? 'running' : 'broken';
	}

	if (row.status === 'uninstalled') {
		return 'gone';
	}

	return row.status === 'deployed' ? 'fine' : 'broken';
};

const statusSortWeights: Readonly<Record<string, number>> = {
	'pending-upgrade': 0,
	'pending-rollback': 1,
	'pending-install': 2,
	failed: 3,
	uninstalling: 5,
};

/** Orders broken releases: pending, failed, unreadable, uninstalling, then deployed. */
const getStatusSortWeight = (row: ReleaseSummary): number =>
	statusSortWeights[row.status ?? ''] ?? (row.status === 'deployed' ? 6 : 4);

/** Outages come before broken releases, and rollouts rank with running operations. */
const healthSortRanks: Readonly<Record<string, number>> = {down: -2, degraded: -1, progressing: 1};

/** Breaks ties by status, namespace and name, so the order is deterministic. */
export const sortByUrgency = <Row extends ReleaseSummary & {readonly health?: {readonly status: string}}>(
	rows: readonly Row[],
	clock: LockClock,
): readonly Row[] =>
	rows
		.map(row => ({
			row,
			urgency: Math.min(
				urgencySortOrder.indexOf(getReleaseUrgency(row, clock)),
				healthSortRanks[row.health?.status ?? ''] ?? Infinity,
			),
			weight: getStatusSortWeight(row),
		}))
		.toSorted((a, b) =>
			chainComparisons(
				a.urgency - b.urgency,
				a.urgency <= 0 ? a.weight - b.weight : 0,
				compareText(a.row.namespace ?? '', b.row.namespace ?? ''),
				compareText(a.row.name, b.row.name),
				compareText(a.row.driver, b.row.driver),
			),
		)
		.map(({row}) => row);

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
		const isLater = revision === highest && (record.object.createdAt ?? '') > (newest.object.createdAt ?? '');
		if (revision > highest || isLater) {
			newest = record;
			highest = revision;
		}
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
		errors: findReleaseRowErrors(group, newest),
		lastGood: estimateLastGoodRevision(group, revision),
		newest,
		objects: group.records.map(record => record.object),
	};
};

/** Identifies a release across refreshes and re-sorting. */
export const getReleaseRowKey = ({
	namespace,
	name,
	driver,
	standIn,
}: Pick<ReleaseRow, 'namespace' | 'name' | 'driver' | 'standIn'>): string =>
	`${standIn?.type ?? driver}/${namespace ?? ''}/${name}`;

/** Without the current time, every pending release is treated as needing attention. */
const unknownClock: LockClock = {now: null, nowIsFloor: true, staleAfter: 0};

/**
 * Builds the release list, most urgent first. Mislabeled, undecodable and Helm 2 records are listed with their errors.
 * Given a clock, operations that may still be running sort after broken releases.
 */
export const buildReleaseRows = (
	records: readonly ReleaseRecord[],
	clock: LockClock = unknownClock,
): readonly ReleaseRow[] =>
	sortByUrgency(
		groupRecordsByRelease(records).map(group => buildReleaseRow(group)),
		clock,
	);
