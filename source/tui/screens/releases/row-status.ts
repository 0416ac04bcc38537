import {isUnhealthy} from '../../../health/releases/evaluate.ts';
import {describeFluxStatus, getRowVerdict, type RowWithHealth} from '../../../health/releases/rows.ts';
import {isPending} from '../../../release/history/status.ts';
import {getReleaseUrgency, type Urgency} from '../../../release/history/summaries.ts';
import {exceedsStaleThreshold, getStaleThresholdSeconds, type LockClock} from '../../../release/history/timeout.ts';
import type {ReleaseSummary} from '../../../release/history/types.ts';
import {formatDuration, parseTimestamp} from '../../../shared/time.ts';
import type {Diagnosis} from '../../state/diagnosis.ts';
import type {Glyph} from '../../state/model.ts';

/**
 * The category of a release in the summary line. `needs` needs attention, `findings` works but has a warning,
 * `ready` has ready pods but was not triaged, and `empty` has no workloads.
 */
export type ReleaseCategory =
	| 'needs'
	| 'findings'
	| 'running'
	| 'fine'
	| 'ready'
	| 'unchecked'
	| 'empty'
	| 'gone'
	| 'helm2';

export type ReleaseRowStatus = {
	readonly kind: ReleaseCategory;
	/** Null if nothing is known to be wrong, but no workload was seen to be ready. */
	readonly glyph: Glyph | null;
	readonly status: string;
	readonly what: string;
};

/** Default descriptions in Helm 3 and 4 that add nothing to the status. */
const defaultHelmDescriptions = new Set([
	'Install complete',
	'Upgrade complete',
	'Preparing upgrade',
	'Initial install underway',
	'Uninstallation complete',
	'Deletion in progress (or silently failed)',
]);

/** Removes text that only repeats the release name and status. */
const shortenDescription = (description: string | null): string =>
	description === null || defaultHelmDescriptions.has(description)
		? ''
		: description.replace(/^(?:Release|Upgrade|Rollback) "[^"]*" failed: /u, '').trim();

const formatTimeUntilStale = ({created}: ReleaseSummary, {now, staleAfter}: LockClock): string => {
	const since = parseTimestamp(created);
	return since === null || now === null
		? ''
		: `, stale in ${formatDuration(getStaleThresholdSeconds(staleAfter) - (now - since) / 1000)}`;
};

const formatLastGoodRevision = ({lastGood}: ReleaseSummary): string =>
	lastGood === null ? '' : `last OK rev ${lastGood}`;

const joinNonEmpty = (...parts: readonly string[]): string => parts.filter(part => part !== '').join(', ');

const evaluateBrokenRelease = (row: ReleaseSummary, clock: LockClock): ReleaseRowStatus => {
	const status = row.status ?? '·';
	const decodeError = row.newest?.decoded?.decodeError ?? null;
	if (decodeError !== null) {
		return {
			kind: 'needs',
			glyph: 'unreadable',
			status: row.newest?.decoded?.ok === true ? status : 'unreadable',
			what: decodeError.message,
		};
	}

	const description = shortenDescription(row.description);
	if (isPending(status)) {
		const isStale = exceedsStaleThreshold(parseTimestamp(row.created), clock) === true;
		return {
			kind: 'needs',
			glyph: isStale ? 'broken' : 'attention',
			status,
			what: joinNonEmpty(isStale ? 'stuck' : 'interrupted or still running', formatLastGoodRevision(row)),
		};
	}

	if (status === 'failed') {
		return {
			kind: 'needs',
			glyph: 'broken',
			status,
			what:
				description === ''
					? 'operation failed'
					: /^(?:failed )?(?:pre|post)-\w+(?: hooks failed)?:/u.test(description)
						? 'hook failed'
						: description,
		};
	}

	const [firstError] = row.errors;
	const what =
		firstError?.message ??
		(status === 'uninstalling'
			? 'uninstall incomplete'
			: description === ''
				? `latest revision is ${status}`
				: description);
	return {kind: 'needs', glyph: status === 'uninstalling' ? 'broken' : 'attention', status, what};
};

const isHelm2 = ({errors}: ReleaseSummary): boolean => errors.some(({code}) => code === 'helm2');

const categoriesByUrgency: Readonly<Record<Urgency, ReleaseCategory>> = {
	broken: 'needs',
	running: 'running',
	fine: 'fine',
	gone: 'gone',
};

const healthStyles = {
	down: {kind: 'needs', glyph: 'broken'},
	degraded: {kind: 'needs', glyph: 'broken'},
	progressing: {kind: 'running', glyph: 'progress'},
	unknown: {kind: 'unchecked', glyph: null},
	ready: {kind: 'ready', glyph: null},
	none: {kind: 'empty', glyph: null},
} as const;

/** Ready pods do not rule out a deleted workload or a corrupt record. */
const getHealthStyle = ({health: {status, isVerified}}: RowWithHealth): Pick<ReleaseRowStatus, 'kind' | 'glyph'> =>
	healthStyles[(status === 'ready' || status === 'none') && !isVerified ? 'unknown' : status];

/** Categorizes a release without formatting any text, because this runs for thousands of rows. */
export const categorizeRelease = (row: RowWithHealth, clock: LockClock): ReleaseCategory => {
	const category = isHelm2(row) ? 'helm2' : categoriesByUrgency[getReleaseUrgency(row, clock)];
	return category === 'fine' || isUnhealthy(row.health) ? getHealthStyle(row).kind : category;
};

/**
 * Evaluates a release from its latest record, that record's age on the server clock, and decode errors. It does not
 * check live resources.
 */
const evaluateRecords = (row: ReleaseSummary, clock: LockClock): ReleaseRowStatus => {
	const status = row.status ?? '·';
	if (isHelm2(row)) {
		return {kind: 'helm2', glyph: 'unreadable', status: status.toLowerCase(), what: row.errors[0]!.message};
	}

	switch (getReleaseUrgency(row, clock)) {
		case 'broken': {
			return evaluateBrokenRelease(row, clock);
		}

		case 'running': {
			return {
				kind: 'running',
				glyph: 'progress',
				status,
				what:
					status === 'uninstalling' ? 'may be running' : `may be running${formatTimeUntilStale(row, clock)}`,
			};
		}

		case 'gone': {
			return {kind: 'gone', glyph: 'gone', status, what: 'history kept'};
		}

		case 'fine': {
			return {kind: 'fine', glyph: 'fine', status, what: ''};
		}
	}
};

const evaluateUntriagedRow = (row: RowWithHealth, clock: LockClock): ReleaseRowStatus => {
	const flux = describeFluxStatus(row);
	const stored = evaluateRecords(row, clock);
	const isFluxFirst = row.fluxProblem !== undefined || row.newest === null || (stored.kind === 'fine' && flux !== '');
	const records = isFluxFirst ? {...stored, status: row.status ?? 'no record', what: flux} : stored;
	const {status, problem} = row.health;
	if (records.kind === 'fine') {
		return {...records, ...getHealthStyle(row), what: problem ?? records.what};
	}

	if (!isUnhealthy(row.health)) {
		return records;
	}

	// While some pods still serve, a stale lock matters more, because it blocks the fix.
	const isLockFirst = status === 'degraded' && records.kind === 'needs' && isPending(row.status);
	return {...records, ...healthStyles[status], what: isLockFirst ? records.what : (problem ?? '')};
};

/** Only a diagnosis makes a release `fine`. It can add a problem, but never hides one that the row shows. */
export const evaluateReleaseRow = (
	row: RowWithHealth,
	clock: LockClock,
	diagnosis: Diagnosis | null = null,
): ReleaseRowStatus => {
	const listed = evaluateUntriagedRow(row, clock);
	const {kind, what} = listed;
	if (diagnosis === null || kind === 'helm2' || kind === 'gone') {
		return kind === 'ready' && what === '' ? {...listed, what: getRowVerdict(row).reason} : listed;
	}

	const {glyph, problem} = diagnosis;
	if (glyph === 'broken' || glyph === 'attention') {
		const isListed = kind === 'needs';
		return {
			...listed,
			kind: isListed || glyph === 'broken' ? 'needs' : 'findings',
			glyph: listed.glyph === 'unreadable' ? listed.glyph : glyph,
			what: isListed ? what : problem,
		};
	}

	if (kind === 'needs' || kind === 'running') {
		return listed;
	}

	return {
		...listed,
		kind: glyph === 'fine' ? 'fine' : kind === 'empty' ? kind : 'unchecked',
		glyph,
		what: what === '' ? problem : what,
	};
};
