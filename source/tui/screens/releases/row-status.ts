import {isPending} from '../../../release/history/status.ts';
import {getReleaseUrgency, type Urgency} from '../../../release/history/summaries.ts';
import {exceedsStaleThreshold, getStaleThresholdSeconds, type LockClock} from '../../../release/history/timeout.ts';
import type {ReleaseRow} from '../../../release/history/types.ts';
import {formatDuration, parseTimestamp} from '../../../shared/time.ts';
import type {Glyph} from '../../state/model.ts';

/** The category of a release in the summary line. `needs` means that it needs attention. */
export type ReleaseCategory = 'needs' | 'running' | 'fine' | 'gone' | 'helm2';

type ReleaseRowStatus = {
	readonly kind: ReleaseCategory;
	readonly glyph: Glyph;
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
		: description.replace(/^(?:Release|Upgrade|Rollback) "[^"]*" failed: /v, '').trim();

const formatTimeUntilStale = ({created}: ReleaseRow, {now, staleAfter}: LockClock): string => {
	const since = parseTimestamp(created);
	return since === null || now === null
		? ''
		: `, stale in ${formatDuration(getStaleThresholdSeconds(staleAfter) - (now - since) / 1000)}`;
};

const formatLastGoodRevision = ({lastGood}: ReleaseRow): string => (lastGood === null ? '' : `last OK rev ${lastGood}`);

const joinNonEmpty = (...parts: readonly string[]): string => parts.filter(part => part !== '').join(', ');

const evaluateBrokenRelease = (row: ReleaseRow, clock: LockClock): ReleaseRowStatus => {
	const status = row.status ?? '·';
	const decodeError = row.newest.decoded?.fault ?? null;
	if (decodeError !== null) {
		return {
			kind: 'needs',
			glyph: 'unreadable',
			status: row.newest.decoded?.ok === true ? status : 'unreadable',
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
			what: description === '' ? formatLastGoodRevision(row) : description,
		};
	}

	const [firstError] = row.faults;
	const what =
		firstError?.message ??
		(status === 'uninstalling'
			? 'uninstall incomplete'
			: description === ''
				? `latest revision is ${status}`
				: description);
	return {kind: 'needs', glyph: status === 'uninstalling' ? 'broken' : 'attention', status, what};
};

const isHelm2 = ({faults}: ReleaseRow): boolean => faults.some(({code}) => code === 'helm2');

const categoriesByUrgency: Readonly<Record<Urgency, ReleaseCategory>> = {
	broken: 'needs',
	running: 'running',
	fine: 'fine',
	gone: 'gone',
};

/** Categorizes a release without formatting any text, because this runs for thousands of rows. */
export const categorizeRelease = (row: ReleaseRow, clock: LockClock): ReleaseCategory =>
	isHelm2(row) ? 'helm2' : categoriesByUrgency[getReleaseUrgency(row, clock)];

/**
 * Evaluates a release from its latest record, that record's age on the server clock, and decode errors. It does not
 * check live resources.
 */
export const evaluateReleaseRow = (row: ReleaseRow, clock: LockClock): ReleaseRowStatus => {
	const status = row.status ?? '·';
	if (isHelm2(row)) {
		return {kind: 'helm2', glyph: 'unreadable', status: status.toLowerCase(), what: row.faults[0]!.message};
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
			return {kind: 'fine', glyph: 'fine', status, what: shortenDescription(row.description)};
		}
	}
};
