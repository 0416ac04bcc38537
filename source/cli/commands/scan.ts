import type {Severity} from '../../explain/types.ts';
import {loadKubeconfig, resolveKubeconfigSource} from '../../kubernetes/kubeconfig/load.ts';
import {latestKnownMinor, parseKubeVersion} from '../../scan/api-removals.ts';
import {groupByRule, scanCluster, scanContexts, type ClusterScan, type ScanOptions} from '../../scan/scan.ts';
import {defineBooleanFlag, defineChoiceFlag, defineValueFlag} from '../../shared/flags.ts';
import {createGlob, matchesGlob} from '../../shared/glob.ts';
import {getErrorExitCode} from '../../shared/result.ts';
import type {SessionOptions} from '../../shared/session-options.ts';
import {severitiesDescending} from '../../triage/link/rank.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {toSafeJson} from '../output/output.ts';
import {formatScanFindings, formatScanMarkdown} from '../output/scan-findings.ts';
import {formatScanTable} from '../output/scan-table.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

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

function parseScanOptions({flags, output}: CommandContext): ScanOptions {
	const version = flags.text('kube-version');
	const minor = version === null ? null : unwrap(parseKubeVersion(version));
	if ((minor ?? 0) > latestKnownMinor) {
		output.remark(
			output.line(`Only API removals that were scheduled as of Kubernetes 1.${latestKnownMinor} are known.`),
		);
	}

	return {kubeMinor: minor, sampleLogs: flags.isSet('logs')};
}

async function runScan(context: CommandContext, scanOptions: ScanOptions): Promise<readonly ClusterScan[]> {
	const {positionals, flags, options, open, output, signal} = context;
	checkArgumentCount(positionals, 0, 0, scanCommand);
	if (options.clientDead !== null) {
		throw new CommandError(
			'usage',
			'--client-dead applies to one release.',
			'Use it with `helm-triage triage NAME`.',
		);
	}

	if (flags.given('contexts')) {
		const contexts = matchContexts(flags.list('contexts'), options);
		return output.finish(scanContexts(contexts, async name => open({context: name}), scanOptions, signal));
	}

	const session = unwrap(await open());
	const scan = await output.finish(scanCluster(session, scanOptions, signal));
	return [scan];
}

export const scanCommand: Command = {
	name: 'scan',
	summary: 'Triage every release and list those that need attention',
	usage: ['scan'],
	examples: ['scan', "scan --contexts 'prod-*' --fail-on critical -o markdown", 'scan --kube-version 1.32'],
	notes: [
		'Covers all namespaces unless you pass -n. Exits 3 on findings. Otherwise, if a cluster or release could not ' +
			'be read, exits with the code of that error.',
		'With -o wide or --fail-on info, prints every finding, grouped by rule.',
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
	outputs: ['text', 'json', 'markdown', 'wide'],
	async run(context) {
		const {flags, format, output} = context;
		const scanOptions = parseScanOptions(context);
		const scans = await runScan(context, scanOptions);
		const rules = groupByRule(scans);
		if (format === 'json') {
			const clusters = scans.map(({findings: _findings, ...cluster}) => cluster);
			output.json(toSafeJson({format: 'helm-triage/scan/v1', clusters, rules}, output.name));
		} else if (format === 'markdown') {
			output.print(formatScanMarkdown(scans, output));
		} else if (format === 'wide' || flags.text('fail-on') === 'info') {
			output.print(formatScanFindings(scans, output));
		} else {
			output.print(formatScanTable(scans, output, scanOptions));
		}

		const threshold = severitiesDescending.indexOf((flags.text('fail-on') ?? 'warning') as Severity);
		if (rules.some(({severity}) => severitiesDescending.indexOf(severity) <= threshold)) {
			return 3;
		}

		const [error] = scans.flatMap(({errors}) => errors);
		return error === undefined ? 0 : getErrorExitCode(error);
	},
};
