/** Every finding of a scan, grouped by rule. */
import {groupByRule, type ClusterScan, type RuleGroup} from '../../scan/scan.ts';
import {formatReleaseName} from '../../scan/shared-reads.ts';
import {groupVictims, type Incident} from '../../scan/victims.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {createMarkdownWriter} from '../../shared/markdown.ts';
import {safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {severitiesDescending} from '../../triage/link/rank.ts';
import {colorize} from './color.ts';
import {joinBlocks} from './layout.ts';
import type {Output} from './output.ts';

const maxNamedReleases = 3;
const severityTones = {critical: 'bad', warning: 'attention', info: 'strong'} as const;

function formatTotals(scans: readonly ClusterScan[]): string {
	const releases = countScanned(scans);
	const findings = scans.flatMap(scan => scan.findings);
	const counts = severitiesDescending.map(
		level => `${findings.filter(({severity}) => severity === level).length} ${level}`,
	);
	const reached = scans.filter(scan => scan.states.length > 0 || scan.errors.length === 0).length;
	const location = scans.length === 1 ? (scans[0]!.context ?? 'the input') : `${reached} of ${scans.length} contexts`;
	const none = listGapSections(scans).length === 0 ? 'No findings' : 'No findings in what could be checked';
	return `Scanned ${releases} in ${location}. ${findings.length === 0 ? none : `Findings: ${counts.join(', ')}`}.`;
}

export const formatSubject = (finding: Incident['release'], scans: readonly ClusterScan[]): string =>
	`${scans.length > 1 ? `[${finding.context}] ` : ''}${formatReleaseName(finding)}`;

type FindingGroup = Pick<RuleGroup, 'title' | 'severity' | 'findings'> & {
	readonly heading: string;
	readonly rule?: string;
};

/** A release that breaks others is grouped with them. The remaining findings are grouped by rule. */
function groupFindings(scans: readonly ClusterScan[]): readonly FindingGroup[] {
	const incidents = groupVictims(groupByRule(scans).flatMap(({findings}) => findings)).map(
		({release, findings, victims}) => {
			const count = formatCount(new Set(victims.map(victim => formatReleaseName(victim))).size, 'other release');
			const title = `${formatSubject(release, scans)} affects ${count}`;
			return {title, heading: title, severity: victims[0]!.severity, findings: [...findings, ...victims]};
		},
	);
	const grouped = new Set(incidents.flatMap(({findings}) => findings));
	const rules = groupByRule(
		scans.map(scan => ({...scan, findings: scan.findings.filter(item => !grouped.has(item))})),
	);
	return [...incidents, ...rules.map(group => ({...group, heading: `${group.title} (${group.rule})`}))].toSorted(
		(a, b) => severitiesDescending.indexOf(a.severity) - severitiesDescending.indexOf(b.severity),
	);
}

export function listGaps(
	scans: readonly ClusterScan[],
): Readonly<Record<'notScanned' | 'notChecked', readonly string[]>> {
	const describe = (context: string | null, message: string, releases: readonly string[]): string => {
		const names = releases.length === 0 ? '' : ` (${joinWithAnd(releases, maxNamedReleases)})`;
		return `${scans.length > 1 ? `[${context}] ` : ''}${message}${names}`;
	};

	return {
		notScanned: scans.flatMap(({context, errors}) =>
			errors.map(({message, hint, releases}) => describe(context, `${message} ${hint ?? ''}`.trim(), releases)),
		),
		notChecked: scans.flatMap(({context, notChecked}) =>
			// A missing permission comes first, because the short form lists only a few.
			notChecked
				.toSorted((a, b) => Number(a.verb === null) - Number(b.verb === null))
				.map(({what, verb, releases}) =>
					describe(context, verb === null ? what : `${what} (needs ${verb})`, releases),
				),
		),
	};
}

function listGapSections(scans: readonly ClusterScan[]): ReadonlyArray<{title: string; items: readonly string[]}> {
	const {notScanned, notChecked} = listGaps(scans);
	return [
		{title: 'Not scanned', items: notScanned},
		{title: 'Not checked', items: notChecked},
	].filter(({items}) => items.length > 0);
}

export function wrapItem(text: string, output: Output): readonly SafeText[] {
	const line = output.line(text);
	const [first = line, ...rest] = output.columns === null ? [line] : wrapText(line, output.columns - 4);
	return indentLines([first, ...indentLines(rest)]);
}

export function formatScanFindings(scans: readonly ClusterScan[], output: Output): SafeText {
	const groups = groupFindings(scans);
	const notes = groups
		.filter(({severity}) => severity === 'info')
		.flatMap(({rule, title, findings}) =>
			// The titles of these rules would hide what was found, such as a removal that only --kube-version finds.
			rule === 'removed-api' || rule === 'gitops-managed'
				? findings.map(item => `${formatSubject(item, scans)}: ${item.title}`)
				: [`${title}: ${[...new Set(findings.map(item => formatSubject(item, scans)))].join(', ')}`],
		);
	const sections = [...(notes.length === 0 ? [] : [{title: 'Info', items: notes}]), ...listGapSections(scans)];
	const blocks = [
		...groups
			.filter(({severity}) => severity !== 'info')
			.map(({heading, severity, findings}) => [
				colorize(output.line(heading), output.color ? severityTones[severity] : 'plain'),
				...findings.flatMap(item =>
					wrapItem(`${formatSubject(item, scans)} (${item.severity}): ${item.title}`, output),
				),
			]),
		...sections.map(({title, items}) => [output.line(title), ...items.flatMap(item => wrapItem(item, output))]),
		[
			output.line(formatTotals(scans)),
			...(groups.length === 0
				? []
				: [safeLiteral('Run `helm-triage triage NAMESPACE/NAME` for evidence and options.')]),
		],
	];
	return joinBlocks(...blocks);
}

export function formatScanMarkdown(scans: readonly ClusterScan[], output: Output): SafeText {
	const page = createMarkdownWriter(output.text);
	page.heading(1, 'Helm release scan');
	page.paragraph(formatTotals(scans));
	for (const {heading, findings} of groupFindings(scans)) {
		page.heading(2, heading);
		page.table(
			['Release', 'Revision', 'Severity', 'Finding'],
			findings.map(item => [formatSubject(item, scans), item.revision, item.severity, item.title]),
		);
	}

	for (const {title, items} of listGapSections(scans)) {
		page.heading(2, title);
		page.list(items);
	}

	return page.toText();
}

export function countScanned(scans: readonly ClusterScan[]): string {
	const count = (key: 'releases' | 'applications'): number => scans.reduce((sum, scan) => sum + scan[key], 0);
	const releases = formatCount(count('releases'), 'release');
	return count('applications') === 0
		? releases
		: `${releases} and ${formatCount(count('applications'), 'Argo CD application')}`;
}
