import type {Anomaly, History, Lock, Revision} from '../../../core/ledger/types.ts';
import {joinSafeText, safeText, formatSafeNumber, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {formatAge, formatDuration} from '../../../core/text/times.ts';
import {formatDecodeErrorCell} from '../../output/fault.ts';
import type {Output} from '../../output/output.ts';
import {formatReleaseReference} from '../../output/release.ts';
import {getStatusTone, sanitizeReleaseStatus} from '../../output/status.ts';
import {createTableCell, formatTerminalTable, type Cell} from '../../output/table.ts';
import {toUtcTimestamp} from '../../output/time.ts';
import {formatChartWithVersion} from './json.ts';

const unknownMarker = safeLiteral('·');

const historyColumns = [
	{title: safeLiteral('REV'), align: 'right', least: null},
	{title: safeLiteral('STATUS'), align: 'left', least: null},
	{title: safeLiteral('CREATED'), align: 'left', least: null},
	{title: safeLiteral('TOOK'), align: 'right', least: null},
	{title: safeLiteral('CHART'), align: 'left', least: 10},
	{title: safeLiteral('APP VERSION'), align: 'left', least: 8},
	{title: safeLiteral('WRITER'), align: 'left', least: 4},
	{title: safeLiteral('DESCRIPTION'), align: 'left', least: 20},
] as const;

/**
 * Formats the revision table, newest first, followed by Helm's view of the release, the lock and any inconsistencies.
 */
export const formatHistoryOutput = async (history: History, lock: Lock | null, {localNow: nowMs, output}: {readonly localNow: number; readonly output: Output}): Promise<SafeText> => {
	const rows = history.revisions.map(revision => buildRevisionRow(revision, nowMs, output));
	return joinSafeText([
		await formatTerminalTable(historyColumns, rows, output),
		joinSafeText([formatHelmView(history, output), ...formatLockLines(lock, output), ...history.anomalies.map(anomaly => formatAnomaly(anomaly, output))], safeLiteral('\n')),
	], safeLiteral('\n\n'));
};

const buildRevisionRow = (revision: Revision, nowMs: number, output: Output): readonly Cell[] => {
	const created = toUtcTimestamp(revision.created);
	const chart = formatChartWithVersion(revision);
	return [
		createTableCell(revision.revision === null ? unknownMarker : formatSafeNumber(revision.revision), 'strong'),
		createTableCell(sanitizeReleaseStatus(revision.status, output) ?? unknownMarker, getStatusTone(revision.status)),
		createTableCell(created === null ? unknownMarker : (output.isTerminal ? formatAge(Date.parse(created), nowMs) : created)),
		createTableCell(formatDuration(revision.took)),
		createTableCell(chart === null ? unknownMarker : output.line(chart)),
		createTableCell(revision.appVersion === null ? unknownMarker : output.line(revision.appVersion)),
		createTableCell(revision.writer === null ? unknownMarker : output.line(revision.writer)),
		buildDescriptionCell(revision, output),
	];
};

const buildDescriptionCell = ({fault, scar: abandoned, description}: Revision, {line}: Output): Cell => {
	if (fault !== null) {
		return createTableCell(safeText`unreadable: ${formatDecodeErrorCell(fault)}`, 'bad');
	}

	const text = description === null ? unknownMarker : line(description);
	return abandoned === null ? createTableCell(text) : createTableCell(safeText`interrupted, unlocked by revision ${abandoned.releasedBy} (${text})`, 'quiet');
};

const formatHelmView = ({release, believed: {last, deployed}}: History, output: Output): SafeText => {
	const name = formatReleaseReference(release, output);

	if (last === null) {
		return safeText`Helm cannot read any revision of ${name}.`;
	}

	return deployed === null
		? safeText`Helm sees revision ${last} as the latest of ${name}; none is deployed.`
		: safeText`Helm sees revision ${last} as the latest of ${name}; revision ${deployed} is deployed.`;
};

const lockVerdictLabels: Readonly<Record<Lock['verdict'], SafeText>> = {
	held: safeLiteral('held'),
	stale: safeLiteral('stale'),
	'final-write-lost': safeLiteral('final write lost'),
	'cannot-tell': safeLiteral('may be active or stale'),
	none: safeLiteral('none'),
};

const formatLockLines = (lock: Lock | null, {text}: Output): readonly SafeText[] => {
	if (lock === null || lock.verdict === 'none') {
		return [];
	}

	const since = toUtcTimestamp(lock.since);
	return [
		since === null
			? safeText`Locked by revision ${lock.revision}: ${lockVerdictLabels[lock.verdict]}.`
			: safeText`Locked by revision ${lock.revision} since ${since}: ${lockVerdictLabels[lock.verdict]}.`,
		...lock.reasons.map(reason => safeText`  ${text(reason)}`),
	];
};

const formatAnomaly = ({code, message}: Anomaly, {text}: Output): SafeText => safeText`${safeLiteral(code)}: ${text(message)}`;
