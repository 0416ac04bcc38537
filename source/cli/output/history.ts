import {getRevisionVerdict, type Verdict} from '../../health/verdict.ts';
import {formatChartWithVersion} from '../../release/history/revisions.ts';
import type {History, Lock, Revision} from '../../release/history/types.ts';
import {compact} from '../../shared/compact.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {formatDuration} from '../../shared/time.ts';
import {sanitizeReleaseStatus, type Tone} from './color.ts';
import {
	formatDecodeErrorCell,
	formatReleaseReference,
	serializeDecodeError,
	serializeReleaseReference,
	toUtcTimestamp,
} from './json.ts';
import type {Lines} from './layout.ts';
import type {Output, SafeJson} from './output.ts';
import {
	formatTimeCell,
	createStatusCell,
	createTableCell,
	formatTerminalTable,
	unknownMarker,
	type Cell,
	type Column,
} from './table.ts';

type GetVerdict = (revision: Revision) => Verdict;

export const serializeVerdict = ({status, reason}: Verdict, output: Output): SafeJson => ({
	status: safeLiteral(status),
	reason: output.text(reason),
});

/**
 * The documented format of `history -o json`, newest revision first. Unknown values are null. `believed` has the latest
 * and deployed revisions as Helm sees them.
 */
export const serializeHistory = (
	{release, revisions, helmView, anomalies}: History,
	lock: Lock | null,
	output: Output,
	getVerdict: GetVerdict = revision => getRevisionVerdict(revision, null),
): Readonly<Record<string, SafeJson>> => ({
	release: serializeReleaseReference(release, output),
	revisions: revisions.map(revision => serializeHistoryRevision(revision, getVerdict(revision), output)),
	believed: {last: helmView.last, deployed: helmView.deployed},
	lock: serializeLock(lock, output),
	anomalies: anomalies.map(({code, revisions: numbers, message}) => ({
		code: safeLiteral(code),
		revisions: [...numbers],
		message: output.text(message),
	})),
});

/** Returns null if the release is not locked. */
export const serializeLock = (lock: Lock | null, {text}: Output): SafeJson =>
	lock === null || lock.verdict === 'none'
		? null
		: {
				revision: lock.revision,
				verdict: safeLiteral(lock.verdict),
				since: toUtcTimestamp(lock.since),
				reasons: lock.reasons.map(text),
			};

const serializeHistoryRevision = (revision: Revision, verdict: Verdict, output: Output): SafeJson => ({
	revision: revision.revision,
	status: sanitizeReleaseStatus(revision.status, output),
	description: output.text(revision.description),
	chart: output.name(formatChartWithVersion(revision)),
	appVersion: output.text(revision.appVersion),
	created: toUtcTimestamp(revision.created),
	took: revision.took,
	writer: output.text(revision.writer),
	completed: revision.completed,
	observed: serializeVerdict(verdict, output),
	scar: revision.abandoned === null ? null : {releasedBy: revision.abandoned.releasedBy},
	fault: serializeDecodeError(revision.decodeError, output),
});

export type RevisionRow = Revision & {
	readonly result: {readonly text: string; readonly tone: Tone};
	readonly changes: string;
};

/** `now` is the time that ages are measured from, in epoch milliseconds. */
export function formatRevisionTable(
	rows: readonly RevisionRow[],
	now: number,
	output: Output,
	isWide: boolean,
): SafeText {
	const recordColumns: ReadonlyArray<Column<RevisionRow>> = [
		{title: 'TOOK', align: 'right', cell: ({took}) => formatDuration(took)},
		{title: 'CHART', minWidth: 10, cell: revision => output.line(formatChartWithVersion(revision))},
		{title: 'APP VERSION', minWidth: 8, cell: ({appVersion}) => output.line(appVersion)},
		{title: 'WRITER', minWidth: 4, cell: ({writer}) => output.line(writer)},
		{title: 'DESCRIPTION', minWidth: 20, cell: revision => buildDescriptionCell(revision, output)},
	];
	return formatTerminalTable(
		[
			{title: 'REV', align: 'right', cell: ({revision}) => createTableCell(revision, 'strong')},
			{title: 'HELM', cell: ({status}) => createStatusCell(status, output)},
			{title: 'RESULT', cell: ({result}) => createTableCell(output.line(result.text), result.tone)},
			{
				title: output.isTerminal ? 'AGE' : 'CREATED',
				align: 'right',
				cell: ({created}) => formatTimeCell(created, now, output),
			},
			...(isWide ? recordColumns : []),
			{title: 'CHANGES', minWidth: 20, cell: ({changes}) => output.line(changes)},
		],
		rows,
		output,
	);
}

/** What the table has no room for: why revisions failed, the lock and any inconsistencies. */
export const describeHistory = (history: History, lock: Lock | null, output: Output): Lines => [
	...formatHelmView(history, output),
	...history.revisions.flatMap((revision, index) => formatFailure(revision, index === 0, output)),
	...formatLockLines(lock, output),
	...history.anomalies.map(({code, message}) => safeText`${safeLiteral(code)}: ${output.text(message)}`),
];

const buildDescriptionCell = ({decodeError, abandoned, description}: Revision, {line}: Output): Cell => {
	if (decodeError !== null) {
		return createTableCell(safeText`unreadable: ${formatDecodeErrorCell(decodeError)}`, 'bad');
	}

	const text = description === null ? unknownMarker : line(description);
	return abandoned === null
		? createTableCell(text)
		: createTableCell(safeText`interrupted, unlocked by revision ${abandoned.releasedBy} (${text})`, 'quiet');
};

/** Empty unless Helm sees something else than the table suggests. */
function formatHelmView({release, revisions, helmView: {last, deployed}}: History, output: Output): Lines {
	const name = formatReleaseReference(release, output);
	if (last === null) {
		return [safeText`Helm cannot read any revision of ${name}.`];
	}

	const marked = revisions.filter(({status}) => status === 'deployed');
	if (last === revisions[0]?.revision && marked.length === 1 && marked[0]!.revision === deployed) {
		return [];
	}

	return [
		deployed === null
			? safeText`Helm sees revision ${last} as the latest of ${name}; none is deployed.`
			: safeText`Helm sees revision ${last} as the latest of ${name}; revision ${deployed} is deployed.`,
	];
}

/** Without `--wait`, Helm records a revision as deployed whether or not it works. */
function formatFailure(
	{revision, status, description, seenFailing}: Revision,
	isFirst: boolean,
	{line}: Output,
): Lines {
	return compact([
		isFirst && status === 'failed' && description !== null && line(`Revision ${revision}: ${description}`),
		seenFailing !== undefined && line(`Revision ${revision} was seen failing: ${seenFailing.replace(/\.$/u, '')}.`),
	]);
}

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
