import type {Severity} from '../../explain/types.ts';
import {loadKubeconfig, resolveKubeconfigSource} from '../../kubernetes/kubeconfig/load.ts';
import {latestKnownMinor, parseKubeVersion} from '../../scan/api-removals.ts';
import {groupByRule, scanCluster, scanContexts, type ClusterScan, type RuleGroup} from '../../scan/scan.ts';
import {formatReleaseName} from '../../scan/shared-reads.ts';
import {groupVictims, type Incident} from '../../scan/victims.ts';
import {defineBooleanFlag, defineChoiceFlag, defineValueFlag} from '../../shared/flags.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {createGlob, matchesGlob} from '../../shared/glob.ts';
import {createMarkdownWriter} from '../../shared/markdown.ts';
import {getErrorExitCode} from '../../shared/result.ts';
import {safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import type {SessionOptions} from '../../shared/session-options.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {severitiesDescending} from '../../triage/link/rank.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {colorize} from '../output/color.ts';
import {joinBlocks} from '../output/layout.ts';
import {toSafeJson, type Output} from '../output/output.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

const maxNamedReleases = 3;
const severityTones = {critical: 'bad', warning: 'attention', info: 'strong'} as const;

function matchContexts(patterns: readonly string[], options: SessionOptions): readonly string[] {
	const {demo, from, context, kubeconfig, environment} = options;
	if (demo || from !== null || context !== null) {
		throw new CommandError(
			'usage',
			'--contexts cannot be used with --context, --from or --demo.',
			'Remove one of the flags.',
		);
	}

	const override = ['HELM_KUBEAPISERVER', 'HELM_KUBETOKEN'].find(name => (environment[name] ?? '') !== '');
	if (override !== undefined) {
		throw new CommandError(
			'usage',
			`${override} is for one cluster, but would apply to every context.`,
			'Unset it to use --contexts.',
		);
	}

	const loaded = unwrap(loadKubeconfig(resolveKubeconfigSource(kubeconfig, environment)));
	const names = [...loaded.config.contexts.keys()].toSorted();
	const match = (pattern: string): string[] => names.filter(name => matchesGlob(createGlob(pattern), name));
	const unmatched = patterns.find(pattern => match(pattern).length === 0);
	if (unmatched !== undefined) {
		throw new CommandError(
			'usage',
			`No kubeconfig context matches "${unmatched}".`,
			`Available contexts: ${names.join(', ') || 'none'}.`,
		);
	}

	return [...new Set(patterns.flatMap(pattern => match(pattern)))];
}

async function runScan(context: CommandContext): Promise<readonly ClusterScan[]> {
	const {positionals, flags, options, open, output, signal} = context;
	checkArgumentCount(positionals, 0, 0, scanCommand);
	if (options.clientDead !== null) {
		throw new CommandError(
			'usage',
			'--client-dead applies to one release.',
			'Use it with `helm-triage triage NAME`.',
		);
	}

	const version = flags.text('kube-version');
	const minor = version === null ? null : unwrap(parseKubeVersion(version));
	if ((minor ?? 0) > latestKnownMinor) {
		output.remark(
			output.line(`Only API removals that were scheduled as of Kubernetes 1.${latestKnownMinor} are known.`),
		);
	}

	const scanOptions = {kubeMinor: minor, sampleLogs: flags.isSet('logs')};
	if (flags.given('contexts')) {
		const contexts = matchContexts(flags.list('contexts'), options);
		return output.finish(scanContexts(contexts, async name => open({context: name}), scanOptions, signal));
	}

	const session = unwrap(await open());
	const scan = await output.finish(scanCluster(session, scanOptions, signal));
	return [scan];
}

function formatTotals(scans: readonly ClusterScan[]): string {
	const releases = formatCount(
		scans.reduce((sum, scan) => sum + scan.releases, 0),
		'release',
	);
	const findings = scans.flatMap(scan => scan.findings);
	const counts = severitiesDescending.map(
		level => `${findings.filter(({severity}) => severity === level).length} ${level}`,
	);
	const reached = scans.filter(scan => scan.releases > 0 || scan.errors.length === 0).length;
	const location = scans.length === 1 ? (scans[0]!.context ?? 'the input') : `${reached} of ${scans.length} contexts`;
	const none = listGaps(scans).length === 0 ? 'No findings' : 'No findings in what could be checked';
	return `Scanned ${releases} in ${location}. ${findings.length === 0 ? none : `Findings: ${counts.join(', ')}`}.`;
}

const formatSubject = (finding: Incident['release'], scans: readonly ClusterScan[]): string =>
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

function listGaps(scans: readonly ClusterScan[]): ReadonlyArray<{title: string; items: readonly string[]}> {
	const describe = (context: string | null, message: string, releases: readonly string[]): string => {
		const names = releases.length === 0 ? '' : ` (${joinWithAnd(releases, maxNamedReleases)})`;
		return `${scans.length > 1 ? `[${context}] ` : ''}${message}${names}`;
	};

	return [
		{
			title: 'Not scanned',
			items: scans.flatMap(({context, errors}) =>
				errors.map(({message, hint, releases}) =>
					describe(context, `${message} ${hint ?? ''}`.trim(), releases),
				),
			),
		},
		{
			title: 'Not checked',
			items: scans.flatMap(({context, notChecked}) =>
				notChecked.map(({what, verb, releases}) =>
					describe(
						context,
						verb === null || what.includes(verb) ? what : `${what} (needs ${verb})`,
						releases,
					),
				),
			),
		},
	].filter(({items}) => items.length > 0);
}

function formatText(scans: readonly ClusterScan[], output: Output): SafeText {
	const wrap = (text: string): readonly SafeText[] => {
		const line = output.line(text);
		const [first = line, ...rest] = output.columns === null ? [line] : wrapText(line, output.columns - 4);
		return indentLines([first, ...indentLines(rest)]);
	};

	const groups = groupFindings(scans);
	const notes = groups
		.filter(({severity}) => severity === 'info')
		.flatMap(({rule, title, findings}) =>
			// The titles of these rules would hide what was found, such as a removal that only --kube-version finds.
			rule === 'removed-api' || rule === 'gitops-managed'
				? findings.map(item => `${formatSubject(item, scans)}: ${item.title}`)
				: [`${title}: ${[...new Set(findings.map(item => formatSubject(item, scans)))].join(', ')}`],
		);
	const sections = [...(notes.length === 0 ? [] : [{title: 'Info', items: notes}]), ...listGaps(scans)];
	const blocks = [
		...groups
			.filter(({severity}) => severity !== 'info')
			.map(({heading, severity, findings}) => [
				colorize(output.line(heading), output.color ? severityTones[severity] : 'plain'),
				...findings.flatMap(item => wrap(`${formatSubject(item, scans)} (${item.severity}): ${item.title}`)),
			]),
		...sections.map(({title, items}) => [output.line(title), ...items.flatMap(item => wrap(item))]),
		[
			output.line(formatTotals(scans)),
			...(groups.length === 0
				? []
				: [safeLiteral('Run `helm-triage triage NAMESPACE/NAME` for evidence and options.')]),
		],
	];
	return joinBlocks(...blocks);
}

function formatMarkdown(scans: readonly ClusterScan[], output: Output): SafeText {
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

	for (const {title, items} of listGaps(scans)) {
		page.heading(2, title);
		page.list(items);
	}

	return page.toText();
}

export const scanCommand: Command = {
	name: 'scan',
	summary: 'Triage every release and group the findings by rule',
	usage: ['scan'],
	examples: ['scan', "scan --contexts 'prod-*' --fail-on critical -o markdown", 'scan --kube-version 1.32'],
	notes: [
		'Covers all namespaces unless you pass -n. Exits 3 on findings. Otherwise, if a cluster or release could not ' +
			'be read, exits with the code of that error.',
	],
	flags: [
		{
			...defineChoiceFlag(
				'fail-on',
				[...severitiesDescending, 'never'],
				'Lowest severity that exits 3: critical, warning, info or never (default warning)',
			),
			value: 'SEVERITY',
		},
		defineBooleanFlag('logs', 'Also look for errors in the logs of ready pods (slower)'),
		defineValueFlag('kube-version VERSION', 'text', 'Also find stored APIs that this Kubernetes version removes'),
		defineValueFlag('contexts GLOB', 'list', 'Scan every kubeconfig context that matches; can be repeated'),
	],
	outputs: ['text', 'json', 'markdown'],
	async run(context) {
		const {flags, format, output} = context;
		const scans = await runScan(context);
		const rules = groupByRule(scans);
		if (format === 'json') {
			const clusters = scans.map(({findings: _findings, ...cluster}) => cluster);
			output.json(toSafeJson({format: 'helm-triage/scan/v1', clusters, rules}, output.name));
		} else {
			output.print((format === 'markdown' ? formatMarkdown : formatText)(scans, output));
		}

		const threshold = severitiesDescending.indexOf((flags.text('fail-on') ?? 'warning') as Severity);
		if (rules.some(({severity}) => severitiesDescending.indexOf(severity) <= threshold)) {
			return 3;
		}

		const [error] = scans.flatMap(({errors}) => errors);
		return error === undefined ? 0 : getErrorExitCode(error);
	},
};
