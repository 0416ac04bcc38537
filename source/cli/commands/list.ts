import type {ApplicationSummary} from '../../gitops/application.ts';
import type {HelmRelease} from '../../gitops/helm-release.ts';
import {getRowVerdict} from '../../health/release-state.ts';
import {buildHealthIndex, formatReadyPods, isUnhealthy} from '../../health/releases/evaluate.ts';
import {collectListFacts} from '../../health/releases/list-status.ts';
import {
	createStatusLookup,
	describeGitOpsStatus,
	listRowsWithoutRecords,
	listGitOpsReadErrors,
	maxReleasesToCheck,
	type ListStatus,
	type RowWithHealth,
} from '../../health/releases/rows.ts';
import {formatChartWithVersion} from '../../release/history/revisions.ts';
import {sortByUrgency} from '../../release/history/summaries.ts';
import type {ReleaseSummary} from '../../release/history/types.ts';
import type {ReleaseRecordListing} from '../../release/storage/types.ts';
import {listReleases} from '../../session/list-releases.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag} from '../../shared/flags.ts';
import type {ExitCode} from '../../shared/result.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {formatShortDuration} from '../../shared/time.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {sanitizeReleaseStatus} from '../output/color.ts';
import {serializeVerdict} from '../output/history.ts';
import {toUtcTimestamp} from '../output/json.ts';
import {joinLines} from '../output/layout.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {
	formatTimeCell,
	createStatusCell,
	createTableCell,
	formatTerminalTable,
	type Cell,
	type Column,
} from '../output/table.ts';
import {checkArgumentCount} from '../parse/arguments.ts';
import {parseReleaseFilters, releaseFilterFlags} from '../parse/release-filters.ts';

const serializeHelmRelease = (helmRelease: HelmRelease, {name, line}: Output): SafeJson => ({
	namespace: name(helmRelease.namespace),
	name: name(helmRelease.name),
	releaseName: name(helmRelease.releaseName),
	storageNamespace: name(helmRelease.storageNamespace),
	targetNamespace: name(helmRelease.targetNamespace),
	state: safeLiteral(helmRelease.state),
	reason: helmRelease.failure && line(helmRelease.failure.reason),
	message: helmRelease.failure && line(helmRelease.failure.message),
});

const serializeApplication = (application: ApplicationSummary, {name, line}: Output): SafeJson => ({
	namespace: name(application.namespace),
	name: name(application.name),
	health: line(application.health),
	sync: line(application.sync),
	errors: application.errors.map(error => line(error)),
});

/** `source` is `record` if the status comes from the decoded record, or `label` if only its label was read. */
const serializeRow = (row: RowWithHealth, output: Output): SafeJson => {
	const {namespace, name, revision, status, updated, source, errors, health, helmRelease, application} = row;
	const problem = health.problem ?? row.gitOpsProblem;
	return {
		namespace: output.name(namespace),
		name: output.name(name),
		revision,
		status: sanitizeReleaseStatus(status, output),
		updated: toUtcTimestamp(updated),
		source: row.newest === null ? null : safeLiteral(source),
		faults: errors.map(({code, message}) => ({code: output.name(code), message: output.text(message)})),
		health: safeLiteral(health.status),
		observed: serializeVerdict(getRowVerdict(row), output),
		verified: health.isVerified,
		readyPods: health.ready,
		desiredPods: health.desired,
		problem: problem === undefined ? null : output.line(problem),
		...(helmRelease && {helmRelease: serializeHelmRelease(helmRelease, output)}),
		...(application && {application: application.status && serializeApplication(application.status, output)}),
	};
};

/** The documented format of `list -o json`. */
const serializeReleaseList = (rows: readonly RowWithHealth[], output: Output): SafeJson => {
	const {
		releases = [],
		helmReleases,
		applications,
	} = Object.groupBy(rows, ({newest, application}) => {
		if (application !== undefined) {
			return 'applications';
		}

		return newest === null ? 'helmReleases' : 'releases';
	});
	return {
		releases: releases.map(row => serializeRow(row, output)),
		...(helmReleases && {helmReleases: helmReleases.map(row => serializeRow(row, output))}),
		...(applications && {applications: applications.map(row => serializeRow(row, output))}),
	};
};

/** The cluster's time in epoch milliseconds, or null if unknown. With `isLowerBound`, it is only a lower bound. */
type ClusterTime = {readonly time: number | null; readonly isFloor: boolean};

/**
 * Formats an age such as ` 41m`. For file input the age is only a lower bound, and is omitted if it is under a minute.
 */
const formatAgeSuffix = (created: string | null, {time, isFloor: isLowerBound}: ClusterTime): string => {
	if (created === null || time === null) {
		return '';
	}

	const seconds = (time - Date.parse(created)) / 1000;
	return isLowerBound
		? seconds < 60
			? ''
			: ` at least ${formatShortDuration(seconds)}`
		: ` ${formatShortDuration(seconds)}`;
};

/**
 * Summarizes a release for the list: its decode errors, lock age or last good revision.
 * It makes no claims that would require decoding more records or reading live resources.
 */
const summarizeReleaseRow = (
	{status, errors, created, updated, lastGood}: ReleaseSummary,
	now: ClusterTime,
): string => {
	if (errors.length > 0 || status === 'deployed') {
		return errors.map(({message}) => message).join('; ');
	}

	const age = formatAgeSuffix(created, now);
	const rollbackHint = lastGood === null ? 'no earlier good revision' : `last good rev ${lastGood}`;

	const summaries = new Map<string | null, string>([
		['pending-install', `install pending${age}`],
		['pending-upgrade', `locked${age}, ${rollbackHint}`],
		['pending-rollback', `locked${age}, ${rollbackHint}`],
		['failed', rollbackHint],
		// An uninstall edits the latest record instead of creating one.
		['uninstalling', `uninstall pending${formatAgeSuffix(updated, now)}`],
		['uninstalled', 'uninstalled, history kept'],
		['superseded', 'latest revision is superseded: nothing is deployed'],
	]);
	return summaries.get(status) ?? 'not a valid Helm status';
};

/**
 * `now` is the cluster's time, which is only a lower bound for file input. `localNow` is the time that ages are measured
 * from, in epoch milliseconds.
 */
type ReleaseTableOptions = {
	readonly isWide: boolean;
	readonly hasHealth: boolean;
	readonly now: ClusterTime;
	readonly localNow: number;
	readonly output: Output;
};

/** Times are shown as ages on a terminal and as RFC 3339 otherwise. Unknown values are shown as `·`. */
function formatReleaseTable(
	rows: readonly RowWithHealth[],
	{isWide, hasHealth, now, localNow, output}: ReleaseTableOptions,
): SafeText {
	const columns: ReadonlyArray<Column<RowWithHealth> | false> = [
		{title: 'NAMESPACE', minWidth: 6, cell: ({namespace}) => output.name(namespace)},
		{title: 'NAME', minWidth: 12, cell: ({name}) => createTableCell(output.name(name), 'strong')},
		{title: 'REV', align: 'right', cell: ({revision}) => revision},
		{
			title: 'STATUS',
			cell: ({status, newest, application}) =>
				application
					? safeLiteral('Argo CD')
					: createStatusCell(status ?? (newest === null ? 'no record' : null), output),
		},
		{title: 'UPDATED', cell: ({updated}) => formatTimeCell(updated, localNow, output)},
		isWide && {title: 'CHART', minWidth: 8, cell: row => output.line(formatChartWithVersion(row))},
		isWide && {title: 'APP VERSION', minWidth: 6, cell: ({appVersion}) => output.line(appVersion)},
		hasHealth && {
			title: 'READY',
			align: 'right',
			cell: ({health}) =>
				createTableCell(output.line(formatReadyPods(health)), isUnhealthy(health) ? 'bad' : 'plain'),
		},
		{title: 'DETAILS', minWidth: 12, cell: row => buildDetailsCell(row, now, output)},
		isWide && {title: 'DESCRIPTION', minWidth: 12, cell: ({description}) => output.line(description)},
	];
	return formatTerminalTable(
		columns.filter(column => column !== false),
		rows,
		output,
	);
}

const buildDetailsCell = (row: RowWithHealth, now: ClusterTime, output: Output): Cell =>
	createTableCell(
		output.line(
			[
				row.health.problem ?? '',
				describeGitOpsStatus(row),
				row.newest === null ? '' : summarizeReleaseRow(row, now),
			]
				.filter(part => part !== '')
				.join(', '),
		),
		row.errors.length > 0 || row.gitOpsProblem !== undefined || isUnhealthy(row.health) ? 'bad' : 'plain',
	);

const statusFilters: readonly string[] = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];

/** Exits 0 whenever the releases can be listed, even if some are unhealthy. */
export const listCommand: Command = {
	name: 'list',
	summary: 'List releases, most urgent first (alias: ls)',
	usage: ['list'],
	examples: ['list -A', 'list -n payments --failed --pending -q'],
	notes: [
		'Lists releases of every status. Status filters can be combined, and apply to the latest revision.',
		`With more than ${maxReleasesToCheck} releases, only the labels of the records are read, unless you pass --check or -o wide.`,
		'READY counts the pods of Deployments, StatefulSets and DaemonSets. Releases with failing pods come first.',
		'Reads no logs, and ready pods do not show that a release works. Use triage or scan --logs for that.',
	],
	flags: [
		defineBooleanFlag('no-health', 'Do not read workloads, pods, HelmReleases and Argo CD applications'),
		defineBooleanFlag('check', 'Verify the latest record of each release against its labels'),
		defineBooleanFlag('all', 'Show releases of every status (the default)', 'a'),
		...statusFilters.map(status => defineBooleanFlag(status, `Show ${status} releases`)),
		...releaseFilterFlags,
		defineBooleanFlag('short', 'Print release names only', 'q'),
	],
	outputs: ['table', 'json', 'wide'],
	run: async context => runList(context),
};

/** Searching a record for secrets costs more than decoding it. The separate cache keeps such records from other uses. */
const skipSecretSearch = (session: Session): Session => ({
	...session,
	cache: new Map(),
	redactor: {...session.redactor, learnRelease: () => undefined},
});

/** Without `-o wide`, only a record's errors and those of Flux can quote its contents. */
const learnQuotedReleases = ({redactor}: Session, rows: readonly RowWithHealth[]): void => {
	for (const {newest, errors, gitOpsProblem} of rows) {
		if (newest?.decoded?.release && (errors.length > 0 || gitOpsProblem !== undefined)) {
			redactor.learnRelease(newest.decoded.release);
		}
	}
};

const printReleases = (
	allRows: readonly RowWithHealth[],
	{output, format, flags}: CommandContext,
	table: ReleaseTableOptions,
): void => {
	const statuses = flags.isSet('all') ? [] : statusFilters.filter(status => flags.isSet(status));
	const rows = allRows.filter(
		({status, gitOpsProblem}) =>
			statuses.length === 0 ||
			statuses.includes(
				status?.replace(/^pending-.*/u, 'pending') ?? (gitOpsProblem === undefined ? '' : 'failed'),
			),
	);
	const names = flags.isSet('short') ? rows.map(({name}) => output.name(name)) : null;

	if (format === 'json') {
		output.json(names ?? serializeReleaseList(rows, output));
	} else if (names) {
		output.print(joinLines(names));
	} else {
		output.print(formatReleaseTable(rows, table));
		if (rows.length > 0 && table.hasHealth && output.isTerminal) {
			output.remark(safeLiteral('Logs were not read, so ready pods may still fail. Use scan --logs.'));
		}
	}

	if (rows.length === 0 && allRows.length > 0 && names === null) {
		output.remark(output.line(`No ${statuses.join(' or ')} releases found.`));
	}
};

const runList = async (context: CommandContext): Promise<ExitCode> => {
	const {output, open, format, flags, signal} = context;
	checkArgumentCount(context.positionals, 0, 0, listCommand);
	const matchesFilters = parseReleaseFilters(flags);
	const session = unwrap(await open());
	const {location, clock, staleAfter} = session;
	const skipsHealth = flags.isSet('no-health') || flags.isSet('short');
	const scope = {
		namespace: location.allNamespaces ? null : location.namespace,
		check: flags.isSet('check') || format === 'wide',
		checkUpTo: skipsHealth ? 0 : maxReleasesToCheck,
		partial: false,
	};
	const healthRead = new AbortController();
	const facts = skipsHealth
		? null
		: collectListFacts(session, scope.namespace, AbortSignal.any([signal, healthRead.signal]));
	const result = await output.drain(listReleases(scope.check ? session : skipSecretSearch(session), scope, signal));

	if (!result.ok) {
		healthRead.abort();
		return output.problem(result.problem);
	}

	const {listing} = result.value;
	const {serverTime: time, serverTimeIsFloor: isLowerBound, narrowedTo} = listing;
	const live = await (facts === null || narrowedTo === null ? facts : collectListFacts(session, narrowedTo, signal));
	const health = live && {...live, index: buildHealthIndex(live.facts, time ?? clock.now())};
	healthRead.abort();
	if (signal.aborted) {
		throw new CommandError('interrupted', 'Listing releases was interrupted.');
	}

	const getStatus = createStatusLookup(health, time ?? clock.now());
	const allRows = sortByUrgency(
		[
			...result.value.rows,
			...listRowsWithoutRecords(result.value.rows, health?.flux, health?.index.applications.items),
		].map(row => ({...row, ...getStatus(row)})),
		{now: time, nowIsFloor: isLowerBound, staleAfter},
	);
	learnQuotedReleases(session, allRows);
	const matching = allRows.filter(row => matchesFilters(row));
	if (matching.length === 0 && allRows.length > 0) {
		output.remark(safeText`No releases match --filter and --selector.`);
	}

	printReleases(matching, context, {
		isWide: format === 'wide',
		hasHealth: health !== null,
		now: {time, isFloor: isLowerBound},
		localNow: isLowerBound ? clock.now() : (time ?? clock.now()),
		output,
	});
	printListWarnings(listing, allRows.length, scope.namespace, output);
	if (health !== null) {
		const isChecked = scope.check || result.value.rows.length <= maxReleasesToCheck;
		printHealthWarnings(health, allRows, isChecked, output);
	}

	return 0;
};

const printHealthWarnings = (
	status: ListStatus,
	rows: readonly RowWithHealth[],
	isChecked: boolean,
	output: Output,
): void => {
	const errors = [...status.index.readErrors, ...listGitOpsReadErrors(status, rows)];
	const messages = new Set(errors.map(({message}) => message));
	if (messages.size > 0) {
		output.remark(output.text(['Health is incomplete. Pass --no-health to skip it.', ...messages].join('\n')));
	}

	if (!isChecked) {
		output.remark(
			safeText`Not checked: deleted workloads and unreadable records. Pass --check to read each record.`,
		);
	}
};

/** Reports what could not be read, so that a partial list is not mistaken for a complete one. */
const printListWarnings = (
	{narrowedTo, readErrors}: ReleaseRecordListing,
	count: number,
	namespace: string | null,
	output: Output,
): void => {
	if (narrowedTo !== null) {
		output.remark(
			safeText`No permission to list release records in all namespaces; showing only namespace ${output.name(narrowedTo)}.`,
		);
	}

	for (const problem of readErrors) {
		output.problem(problem);
	}

	if (count === 0) {
		output.remark(
			namespace === null
				? safeText`No releases found.`
				: safeText`No releases found in namespace ${output.name(namespace)}.`,
		);
	}
};
