import type {History, Revision} from '../../../core/ledger/types.ts';
import {joinSafeText, safeText, formatSafeNumber, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {getStatusTone, sanitizeReleaseStatus} from '../../output/status.ts';
import {createTableCell, formatTerminalTable} from '../../output/table.ts';

const newline = safeLiteral('\n');
const unknownMarker = safeLiteral('·');

const recentHistoryColumns = [
	{title: safeLiteral('REVISION'), align: 'right', least: null},
	{title: safeLiteral('STATUS'), align: 'left', least: null},
	{title: safeLiteral('DESCRIPTION'), align: 'left', least: 20},
] as const;

const buildRecentHistoryRow = ({revision, status, description}: Revision, output: Output) => [
	createTableCell(revision === null ? unknownMarker : formatSafeNumber(revision), 'strong'),
	createTableCell(sanitizeReleaseStatus(status, output) ?? unknownMarker, getStatusTone(status)),
	createTableCell(description === null ? unknownMarker : output.line(description)),
];

const maxListedRevisions = 8;

const formatRecentHistory = async (title: SafeText, {revisions}: History, output: Output): Promise<SafeText> => joinSafeText([
	title,
	revisions.length === 0 ? safeLiteral('none') : await formatTerminalTable(recentHistoryColumns, revisions.slice(0, maxListedRevisions).map(revision => buildRecentHistoryRow(revision, output)), output),
	...revisions.length > maxListedRevisions ? [safeText`and ${revisions.length - maxListedRevisions} older`] : [],
], newline);

/** Formats the release history before and after an action. The second table is omitted until it is known. */
export const formatHistoryBeforeAndAfter = async ({before, after}: {readonly before: History; readonly after: History | null}, output: Output): Promise<SafeText> => joinSafeText([
	safeLiteral(''),
	await formatRecentHistory(safeLiteral('Before'), before, output),
	...after === null ? [] : [safeLiteral(''), await formatRecentHistory(safeLiteral('After'), after, output)],
	safeLiteral(''),
], newline);
