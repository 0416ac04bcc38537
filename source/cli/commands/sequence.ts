import {readValuesFiles} from '../../actions/upgrade/inputs.ts';
import {inspectSequence} from '../../drift/inspect-sequence.ts';
import {parseHelmVersion} from '../../helm/binary.ts';
import {captureHelm, templateChart} from '../../helm/render.ts';
import {splitManifest} from '../../manifest/split.ts';
import type {ReleaseReference} from '../../release/history/types.ts';
import {maxInputBytes} from '../../release/input/parse-input.ts';
import {buildSequence} from '../../sequence/build.ts';
import {evaluateSequence} from '../../sequence/evaluate.ts';
import {countLintErrors, formatMermaid, formatSequence, summarizeSequence} from '../../sequence/format.ts';
import {lintSeverities, type ChartTree, type SequenceReport} from '../../sequence/types.ts';
import type {LocalSession} from '../../session/decode-file.ts';
import {loadHistory} from '../../session/load-history.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {decodeTextFile} from '../../shared/read-input.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {wrapText} from '../../shared/text-layout.ts';
import {applyValueChanges} from '../../values/changes.ts';
import {maskQuotedSecrets} from '../../values/secrets.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {renderStyledLines} from '../output/color.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {joinLines} from '../output/layout.ts';
import {toSafeJson, type Output, type SafeJson} from '../output/output.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/arguments.ts';
import {readChartTree} from '../read-chart.ts';

type Report = SequenceReport & {readonly release: ReleaseReference | null};

type LocalManifest = {readonly text: string; readonly file: string; readonly chart: ChartTree | null};

const valueFlags = ['values', 'set'];

const renderChart = async (
	path: string,
	session: LocalSession,
	{flags, options, output, signal}: CommandContext,
): Promise<LocalManifest> => {
	const chart = unwrap(await readChartTree(path));
	const version = await captureHelm(options, ['version'], signal);
	const helmMajor = parseHelmVersion(version.ok ? version.value : '')?.major ?? 4;
	const files = unwrap(await readValuesFiles(session, flags.list('values'), helmMajor, signal));
	for (const warning of files.flatMap(({warnings}) => warnings)) {
		output.remark(output.line(warning));
	}

	const values = unwrap(applyValueChanges({}, {files: files.map(file => file.values), set: flags.list('set')}));
	const rendered = await templateChart(
		options,
		{
			chart: path,
			release: 'release-name',
			namespace: options.namespace ?? 'default',
			values,
			// Only --set gives Helm integers instead of floats.
			flags: flags.list('set').map(value => `--set=${value}`),
		},
		signal,
	);
	if (!rendered.ok) {
		const {code, message, hint} = rendered.problem;
		throw new CommandError(code, maskQuotedSecrets(message, session.redactor, values), hint);
	}

	return {text: rendered.value, file: path, chart};
};

const readManifest = async (path: string, {files}: LocalSession, signal: AbortSignal): Promise<LocalManifest> => {
	const read = unwrap(await files.readInput(path, maxInputBytes, signal));
	return {text: decodeTextFile(read) ?? '', file: path === '-' ? 'stdin' : path, chart: null};
};

const inspectLocal = async (context: CommandContext): Promise<Report> => {
	const {flags, options, signal} = context;
	const session = await context.openLocal();
	const {text, file, chart} = await (flags.given('chart')
		? renderChart(flags.text('chart')!, session, context)
		: readManifest(flags.text('file')!, session, signal));
	const documents = splitManifest(text);
	session.redactor.learnJson(documents.map(({value}) => value));
	if (chart === null && documents.every(({kind}) => kind === null)) {
		const [error] = documents.flatMap(({errors}) => errors);
		throw new CommandError(
			'input-unreadable',
			`${file} contains no Kubernetes resources.` +
				(error === undefined ? '' : ` Line ${error.line}: ${error.message}`),
			'Pass the output of `helm template` or `helm get manifest`, or use --chart for a chart.',
		);
	}

	const operation = flags.isSet('reverse') ? 'delete' : 'install';
	const sequence = buildSequence({documents, file, chart, operation, namespace: options.namespace ?? 'default'});
	const problems = [...sequence.problems];
	if (/^## START resource-group:/mu.test(text)) {
		const message =
			'`helm template --wait=ordered` strips group dependencies, so the order below is incomplete. ' +
			'Use `helm get manifest`, or render with a released Helm.';
		problems.push({code: 'unknown-order', message, source: file});
	}

	return {...evaluateSequence({...sequence, problems}, null), release: null};
};

const inspectRelease = async (context: CommandContext): Promise<Report> => {
	const {output, flags, signal} = context;
	const release = unwrap(resolveReleaseArgument(context, sequenceCommand, {revisions: true}));
	const session = unwrap(await context.open());
	const loaded = await output.finish(loadHistory(session, release, signal));
	const request = {history: loaded.history, revision: release.revision, reverse: flags.isSet('reverse')};
	return output.finish(inspectSequence(session, request, signal));
};

const inspect = async (context: CommandContext): Promise<Report> => {
	const {flags, positionals} = context;
	if ([positionals.length > 0, flags.given('file'), flags.given('chart')].filter(Boolean).length !== 1) {
		throw new CommandError(
			'usage',
			'sequence needs exactly one input.',
			'Pass a release name, --file FILE or --chart PATH.',
		);
	}

	const misplaced = valueFlags.find(name => flags.given(name) && !flags.given('chart'));
	if (misplaced !== undefined) {
		throw new CommandError(
			'usage',
			`--${misplaced} applies only to --chart.`,
			'Remove it: this input is already rendered.',
		);
	}

	if (positionals.length > 0) {
		return inspectRelease(context);
	}

	if (flags.given('revision')) {
		throw new CommandError(
			'usage',
			'--revision applies only to a release.',
			'Remove it, or pass a release name instead.',
		);
	}

	return inspectLocal(context);
};

const serializeReport = (report: Report, output: Output): SafeJson => {
	const {release, sequenced, operation, progress, problems, notes} = report;
	const batches = report.batches.map(({event: _event, ...batch}) => batch);
	return {
		release: release === null ? null : serializeReleaseReference(release, output),
		sequenced,
		operation: safeLiteral(operation),
		progress: safeLiteral(progress),
		summary: output.text(summarizeSequence(report)),
		batches: toSafeJson(
			batches.filter(({number}) => number !== null),
			output.text,
		),
		hooks: toSafeJson(
			batches.filter(({type}) => type === 'hook'),
			output.text,
		),
		problems: toSafeJson(
			problems.map(({members = [], ...problem}) => ({
				...problem,
				severity: lintSeverities[problem.code],
				members,
			})),
			output.text,
		),
		notes: notes.map(note => output.text(note)),
	};
};

const formatText = (report: Report, output: Output): SafeText => {
	const {release} = report;
	const lines = formatSequence(report).flatMap(line =>
		wrapText(output.text(line.text), output.columns ?? Infinity).map(text => ({...line, text})),
	);
	const body = joinLines(renderStyledLines(lines, output));
	return release === null
		? body
		: safeText`${formatReleaseReference(release, output)}, revision ${release.revision ?? 0}\n${body}`;
};

export const sequenceCommand: Command = {
	name: 'sequence',
	summary: 'Show the deploy order and where it is stuck',
	usage: ['sequence NAME[@REVISION]', 'sequence --file FILE', 'sequence --chart PATH'],
	examples: ['sequence payments/api', 'sequence payments/api --reverse -o mermaid'],
	notes: [
		'Shows pre-hooks by weight, resources by kind, then post-hooks. For a release or chart that uses HIP-0025, ' +
			'shows its batches and lints its annotations. No released Helm implements that proposal.',
		'Exits 3 if a batch is not ready or there is a lint error, otherwise 0. Never changes the cluster.',
	],
	flags: [
		revisionFlag,
		defineValueFlag('file FILE', 'text', 'Read a rendered manifest; - reads standard input'),
		defineValueFlag('chart PATH', 'text', 'Render a chart directory or .tgz file with Helm'),
		defineValueFlag('values FILE', 'list', 'Values file for --chart', 'f'),
		defineValueFlag('set KEY=VALUE', 'list', 'Value for --chart'),
		defineBooleanFlag('reverse', 'Show the uninstall order'),
	],
	outputs: ['text', 'json', 'mermaid'],
	async run(context) {
		const {output, format} = context;
		const report = await inspect(context);
		if (format === 'json') {
			output.json(serializeReport(report, output));
		} else if (format === 'mermaid') {
			output.print(formatMermaid(report, output.text) as SafeText);
			for (const {source, message} of report.problems) {
				output.remark(output.line(`${source}: ${message}`));
			}
		} else {
			output.print(formatText(report, output));
		}

		return countLintErrors(report) > 0 || report.batches.some(({current}) => current) ? 3 : 0;
	},
};
