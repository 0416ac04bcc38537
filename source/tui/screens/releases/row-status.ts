import {decideReleaseState, getRowVerdict, isHelm2, type ListedState} from '../../../health/release-state.ts';
import {isUnhealthy} from '../../../health/releases/evaluate.ts';
import {describeFluxStatus, type RowWithHealth} from '../../../health/releases/rows.ts';
import {
	stripFailurePrefix,
	parseDescription,
	isPending,
	type DescriptionKind,
} from '../../../release/history/status.ts';
import {getReleaseUrgency} from '../../../release/history/summaries.ts';
import {exceedsStaleThreshold, getStaleThresholdSeconds, type LockClock} from '../../../release/history/timeout.ts';
import type {ReleaseSummary} from '../../../release/history/types.ts';
import {formatDuration, parseTimestamp} from '../../../shared/time.ts';
import {glyphsByListedState, type Diagnosis} from '../../state/diagnosis.ts';
import type {Glyph} from '../../state/model.ts';

export type ReleaseRowStatus = {
	readonly kind: ListedState;
	/** Null if nothing is known to be wrong, but no workload was seen to be ready. */
	readonly glyph: Glyph | null;
	readonly status: string;
	readonly what: string;
};

/** Default descriptions in Helm 3 and 4 that add nothing to the status. */
const defaultDescriptionKinds: ReadonlySet<DescriptionKind> = new Set([
	'install-complete',
	'upgrade-complete',
	'upgrade-preparing',
	'install-underway',
	'uninstall-complete',
	'deleting',
]);

/** Removes text that only repeats the release name and status. */
const shortenDescription = (description: string | null): string =>
	defaultDescriptionKinds.has(parseDescription(description).kind) ? '' : stripFailurePrefix(description ?? '');

const formatTimeUntilStale = ({created}: ReleaseSummary, {now, staleAfter}: LockClock): string => {
	const since = parseTimestamp(created);
	return since === null || now === null
		? ''
		: `, stale in ${formatDuration(getStaleThresholdSeconds(staleAfter) - (now - since) / 1000)}`;
};

const formatLastGoodRevision = ({lastGood}: ReleaseSummary): string =>
	lastGood === null ? '' : `last OK rev ${lastGood}`;

const joinNonEmpty = (...parts: readonly string[]): string => parts.filter(part => part !== '').join(', ');

type RowText = Omit<ReleaseRowStatus, 'kind'>;

const describeBrokenRecords = (row: ReleaseSummary, clock: LockClock): RowText => {
	const status = row.status ?? '·';
	const decodeError = row.newest?.decoded?.decodeError ?? null;
	if (decodeError !== null) {
		return {
			glyph: 'unreadable',
			status: row.newest?.decoded?.ok === true ? status : 'unreadable',
			what: decodeError.message,
		};
	}

	const description = shortenDescription(row.description);
	if (isPending(status)) {
		const isStale = exceedsStaleThreshold(parseTimestamp(row.created), clock) === true;
		return {
			glyph: isStale ? 'broken' : 'attention',
			status,
			what: joinNonEmpty(isStale ? 'stuck' : 'interrupted or still running', formatLastGoodRevision(row)),
		};
	}

	if (status === 'failed') {
		return {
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
	return {glyph: status === 'uninstalling' ? 'broken' : 'attention', status, what};
};

/** Describes the latest record, its age on the server clock, and decode errors. */
function describeRecords(row: ReleaseSummary, clock: LockClock): RowText {
	const status = row.status ?? '·';
	if (isHelm2(row)) {
		return {glyph: 'unreadable', status: status.toLowerCase(), what: row.errors[0]!.message};
	}

	switch (getReleaseUrgency(row, clock)) {
		case 'broken': {
			return describeBrokenRecords(row, clock);
		}

		case 'running': {
			const deadline = status === 'uninstalling' ? '' : formatTimeUntilStale(row, clock);
			return {glyph: 'progress', status, what: `may be running${deadline}`};
		}

		case 'gone': {
			return {glyph: 'gone', status, what: 'history kept'};
		}

		case 'fine': {
			return {glyph: null, status, what: ''};
		}
	}
}

function describeUntriagedRow(row: RowWithHealth, clock: LockClock, state: ListedState): RowText {
	const flux = describeFluxStatus(row);
	const stored = describeRecords(row, clock);
	const urgency = isHelm2(row) ? null : getReleaseUrgency(row, clock);
	const isFluxFirst = row.fluxProblem !== undefined || row.newest === null || (urgency === 'fine' && flux !== '');
	const records = isFluxFirst ? {...stored, status: row.status ?? 'no record', what: flux} : stored;
	const {status, problem} = row.health;
	if (urgency === 'fine') {
		return {...records, glyph: glyphsByListedState[state], what: problem ?? records.what};
	}

	if (!isUnhealthy(row.health)) {
		return records;
	}

	// While some pods still serve, a stale lock matters more, because it blocks the fix.
	const isLockFirst = status === 'degraded' && urgency === 'broken' && isPending(row.status);
	return {...records, glyph: 'broken', what: isLockFirst ? records.what : (problem ?? '')};
}

export function describeReleaseRow(
	row: RowWithHealth,
	clock: LockClock,
	diagnosis: Diagnosis | null = null,
): ReleaseRowStatus {
	const untriaged = decideReleaseState(row, clock);
	const kind = decideReleaseState(row, clock, diagnosis?.state);
	const listed = {kind, ...describeUntriagedRow(row, clock, untriaged)};
	const {what} = listed;
	if (diagnosis === null || kind === 'helm2' || kind === 'gone') {
		return kind === 'ready' && what === '' ? {...listed, what: getRowVerdict(row).reason} : listed;
	}

	const {state, problem} = diagnosis;
	const glyph = listed.glyph === 'unreadable' ? listed.glyph : glyphsByListedState[state];
	if (state === 'needs' || state === 'findings') {
		return {...listed, glyph, what: untriaged === 'needs' ? what : problem};
	}

	return kind === 'needs' || kind === 'running' ? listed : {...listed, glyph, what: what === '' ? problem : what};
}
