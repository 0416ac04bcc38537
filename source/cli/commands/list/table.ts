import type {ReleaseRow} from '../../../core/ledger/types.ts';
import {joinSafeText, safeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {formatAge} from '../../../core/text/times.ts';
import type {Output} from '../../output/output.ts';
import {getStatusTone, sanitizeReleaseStatus} from '../../output/status.ts';
import {createTableCell, formatTerminalTable, type Cell, type Column} from '../../output/table.ts';
import {toUtcTimestamp} from '../../output/time.ts';
import {summarizeReleaseRow, type ClusterTime} from './what.ts';

const unknownMarker = safeLiteral('·');

const baseListColumns = [
	{title: safeLiteral('NAMESPACE'), align: 'left', least: 6},
	{title: safeLiteral('NAME'), align: 'left', least: 12},
	{title: safeLiteral('REV'), align: 'right', least: null},
	{title: safeLiteral('STATUS'), align: 'left', least: null},
	{title: safeLiteral('UPDATED'), align: 'left', least: null},
] as const;

const detailsColumn = {title: safeLiteral('DETAILS'), align: 'left', least: 12} as const;

const wideListColumns: readonly Column[] = [
	...baseListColumns,
	{title: safeLiteral('CHART'), align: 'left', least: 8},
	{title: safeLiteral('APP VERSION'), align: 'left', least: 6},
	detailsColumn,
	{title: safeLiteral('DESCRIPTION'), align: 'left', least: 12},
];

/**
 * `now` is the cluster's time, which is only a lower bound for file input. `today` is the time that ages are measured
 * from, in epoch milliseconds.
 */
type ReleaseTableOptions = {readonly isWide: boolean; readonly now: ClusterTime; readonly localNow: number; readonly output: Output};

/** Times are shown as ages on a terminal and as RFC 3339 otherwise. Unknown values are shown as `·`. */
export const formatReleaseTable = async (rows: readonly ReleaseRow[], {isWide, now, localNow: today, output}: ReleaseTableOptions): Promise<SafeText> => formatTerminalTable(
	isWide ? wideListColumns : [...baseListColumns, detailsColumn],
	rows.map(row => [...buildBaseCells(row, today, output), ...(isWide ? [...buildChartCells(row, output), buildDetailsCell(row, now, output), buildDescriptionCell(row, output)] : [buildDetailsCell(row, now, output)])]),
	output,
);

const buildBaseCells = ({namespace, name, revision, status, updated}: ReleaseRow, today: number, output: Output): readonly Cell[] => {
	const time = toUtcTimestamp(updated);
	const age = time === null ? unknownMarker : formatAge(Date.parse(time), today);
	return [
		createTableCell(namespace === null ? unknownMarker : output.name(namespace)),
		createTableCell(output.name(name), 'strong'),
		createTableCell(revision === null ? unknownMarker : safeText`${revision}`),
		createTableCell(sanitizeReleaseStatus(status, output) ?? unknownMarker, getStatusTone(status)),
		createTableCell(output.isTerminal ? age : time ?? unknownMarker),
	];
};

const buildDetailsCell = (row: ReleaseRow, now: ClusterTime, output: Output): Cell => createTableCell(output.line(summarizeReleaseRow(row, now)), row.faults.length > 0 ? 'bad' : 'plain');

const buildChartCells = ({chart: name, chartVersion, appVersion}: ReleaseRow, {line}: Output): readonly Cell[] => {
	const parts = [name, chartVersion].filter(part => part !== null);
	return [
		createTableCell(parts.length === 0 ? unknownMarker : joinSafeText(parts.map(line), safeLiteral('-'))),
		createTableCell(appVersion === null ? unknownMarker : line(appVersion)),
	];
};

const buildDescriptionCell = (row: ReleaseRow, {line}: Output): Cell => createTableCell(row.description === null ? unknownMarker : line(row.description));
