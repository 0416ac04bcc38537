/** The default output of `scan`: one row for each release that needs attention. */
import {quoteCommand} from '../../helm/command.ts';
import {compareStates, formatStateName, needsAttention, stateNames, stateStyles} from '../../health/release-state.ts';
import type {ClusterScan, ScanFinding, ScanOptions, ScanState} from '../../scan/scan.ts';
import {formatReleaseName} from '../../scan/shared-reads.ts';
import {limitItems} from '../../diff/condense.ts';
import {compact} from '../../shared/compact.ts';
import {safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {joinBlocks, wrapLine} from './layout.ts';
import type {Output} from './output.ts';
import {formatSubject, listGaps, wrapItem, countScanned} from './scan-findings.ts';
import {createTableCell, formatTerminalTable, formatTimeCell} from './table.ts';

type Row = ScanState & Pick<ClusterScan, 'context' | 'time'> & {readonly findings: readonly ScanFinding[]};

const maxListedGaps = 2;

function listRows({context, time, states, findings}: ClusterScan): readonly Row[] {
	const byRelease = Map.groupBy(findings, finding => formatReleaseName(finding));
	return states.map(state => ({...state, context, time, findings: byRelease.get(formatReleaseName(state)) ?? []}));
}

function summarizeScan(scan: ClusterScan): string {
	const {context, states, errors} = scan;
	const hasProblems = states.some(({state}) => needsAttention(state));
	const counts = stateNames
		.filter(name => !hasProblems || name !== 'working')
		.map(name => {
			const count = states.filter(({state}) => state === name).length;
			return count > 0 && `${count} ${formatStateName(name)}`;
		});
	const parts = states.length === 0 && errors.length > 0 ? ['not scanned'] : [countScanned([scan]), ...counts];
	return `${context ?? 'input'}: ${compact(parts).join(', ')}`;
}

function describeProblem({problem, change, findings}: Row): string {
	const problems = findings.filter(({severity}) => severity !== 'info');
	const upstream = problems.find(finding => finding.upstream !== undefined)?.upstream;
	const cause = change ?? (upstream === undefined ? null : `depends on ${formatReleaseName(upstream)}`);
	return compact([
		cause === null ? problem : `${problem}: ${cause}`,
		problems.length > 1 && `(+${problems.length - 1} more)`,
	]).join(' ');
}

const formatRows = (rows: readonly Row[], scans: readonly ClusterScan[], output: Output): SafeText =>
	formatTerminalTable(
		[
			{
				title: 'STATE',
				cell: ({state}) =>
					createTableCell(
						output.line(formatStateName(state)),
						stateStyles[state].tone === 'bad' ? 'bad' : 'attention',
					),
			},
			{
				title: 'RELEASE',
				cell: row =>
					output.line(formatSubject(row, scans) + (row.manager === undefined ? '' : ` (${row.manager})`)),
			},
			{
				title: 'SINCE',
				cell: ({since, time}) =>
					formatTimeCell(since, Date.parse(time ?? ''), {
						...output,
						isTerminal: output.isTerminal && time !== null,
					}),
			},
			{title: 'PROBLEM', minWidth: 20, cell: row => output.line(describeProblem(row))},
		],
		rows,
		output,
	);

/** A removal that only `--kube-version` finds does not change the state of its release. */
const listApiRemovals = (scans: readonly ClusterScan[]): readonly string[] =>
	scans.flatMap(({findings}) =>
		findings.filter(({rule}) => rule === 'removed-api').map(item => `${formatSubject(item, scans)}: ${item.title}`),
	);

/** A Helm release takes precedence over an application of the same name. */
function formatTriageArgument(row: Row, scans: readonly ClusterScan[]): string {
	const name = formatReleaseName(row);
	const namesakes = scans
		.filter(({context}) => context === row.context)
		.flatMap(({states}) => states)
		.filter(other => formatReleaseName(other) === name);
	return row.manager !== undefined && namesakes.length > 1 ? `application.argoproj.io/${row.name}` : name;
}

export function formatScanTable(
	scans: readonly ClusterScan[],
	output: Output,
	{kubeMinor, sampleLogs = false}: ScanOptions,
): SafeText {
	const rows = scans
		.flatMap(scan => listRows(scan))
		.filter(({state}) => needsAttention(state))
		.toSorted((a, b) => compareStates(a.state, b.state));
	const {notScanned, notChecked} = listGaps(scans);
	const sections = Object.entries({
		'Removed APIs': kubeMinor === null ? [] : listApiRemovals(scans),
		'Not scanned': notScanned,
		'Not checked': compact([
			!sampleLogs && scans.some(({states}) => states.length > 0) && 'the logs of ready pods (add --logs)',
			...limitItems(notChecked, maxListedGaps),
		]),
	});
	const [worst] = rows;
	const context = scans.length > 1 && worst?.context ? [`--context=${worst.context}`] : [];
	const hasMore = notChecked.length > maxListedGaps || scans.some(({findings}) => findings.length > 0);
	return joinBlocks(
		scans.flatMap(scan => wrapLine(summarizeScan(scan), output)),
		rows.length === 0 ? [] : [formatRows(rows, scans, output)],
		...sections.map(([title, items]) =>
			items.length === 0 ? [] : [output.line(title), ...items.flatMap(item => wrapItem(item, output))],
		),
		compact([
			hasMore && safeLiteral('Use -o wide to show every finding.'),
			worst !== undefined &&
				output.command(
					`Next: ${quoteCommand(['helm-triage', 'triage', formatTriageArgument(worst, scans), ...context])}`,
				),
		]),
	);
}
