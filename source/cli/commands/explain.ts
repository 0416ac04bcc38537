import {runbookRules} from '../../explain/catalog/runbook.ts';
import {describeFinding, type ErrorCause} from '../../explain/causes.ts';
import {explainLogFile} from '../../explain/collect.ts';
import {extractRejectionReason, findFailureOutcome} from '../../explain/error-text.ts';
import type {ExplainedLog} from '../../explain/explain-log.ts';
import type {ExplainFinding} from '../../explain/types.ts';
import {quoteCommand} from '../../helm/command.ts';
import {formatSafeCount} from '../../shared/format.ts';
import type {ExitCode} from '../../shared/result.ts';
import {joinSafeText, safeLiteral, safeText, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import type {Command, CommandContext} from '../command.ts';
import {colorize, severityTones} from '../output/color.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

/** The documented format of `explain -o json`. Details that are missing from the log are null. */
const serializeLogFindings = ({findings, chartError, errorLine}: ExplainedLog, output: Output): SafeJson => ({
	findings: findings.map(finding => serializeLogFinding(finding, output)),
	...(chartError !== undefined && {chartError: serializeCause(chartError, output)}),
	...(errorLine !== undefined && {errorLine: {line: errorLine.line, text: output.text(errorLine.text)}}),
});

const serializeLogFinding = (finding: ExplainFinding, output: Output): SafeJson => ({
	row: output.name(finding.row),
	confidence: safeLiteral(finding.confidence),
	alternatives: finding.alternatives.map(output.name),
	release: output.name(finding.release),
	namespace: output.name(finding.namespace),
	object: output.text(finding.object),
	path: output.text(finding.path),
	manager: output.text(finding.manager),
	text: output.text(finding.text),
	line: finding.line,
	...serializeDiagnosis(finding, output),
});

const serializeCause = ({code, title, meaning, fix}: ErrorCause, output: Output): SafeJson => ({
	code: output.name(code),
	summary: output.text(title),
	meaning: output.text(meaning),
	fix: output.text(fix),
});

const serializeDiagnosis = (finding: ExplainFinding, output: Output): Record<string, SafeJson> => {
	const cause = describeFinding(finding, output.text);
	const reason = extractRejectionReason(output.text(finding.clause));
	const outcome = findFailureOutcome(finding.text);
	return {
		cause: cause === null ? null : serializeCause(cause, output),
		reason: output.text(reason),
		outcome: outcome === null ? null : output.name(outcome.code),
	};
};

const confidenceLabels: Readonly<Record<ExplainFinding['confidence'], SafeText>> = {
	certain: safeLiteral('certain'),
	likely: safeLiteral('likely'),
	'cannot-tell': safeLiteral('inconclusive from the log alone'),
};

const newline = safeLiteral('\n');
const emptyText = safeLiteral('');

/** Longer messages are truncated in text output, but not in JSON. */
const maxExcerptLength = 1000;

/** One message can reject several resources for the same reason. */
const groupRepeatedFindings = (
	findings: readonly ExplainFinding[],
	output: Output,
): ReadonlyArray<readonly ExplainFinding[]> =>
	Map.groupBy(findings, finding =>
		JSON.stringify([finding.text, finding.row, finding.release, describeFinding(finding, output.text)?.title]),
	)
		.values()
		.toArray();

const formatLogFindings = ({findings, lines, chartError, errorLine}: ExplainedLog, output: Output): SafeText => {
	if (findings.length > 0) {
		return joinSafeText(
			groupRepeatedFindings(findings, output).map(group => formatLogFinding(group, output)),
			safeLiteral('\n\n'),
		);
	}

	if (lines === 0) {
		return safeLiteral('The log is empty.');
	}

	const [summary, label] =
		chartError === undefined
			? [
					safeText`Not recognized: no known Helm errors in ${formatSafeCount(lines, 'line')}. The log may still contain other errors.`,
					safeLiteral('Likeliest error, line'),
				]
			: [output.text(`${chartError.title}. ${chartError.meaning} ${chartError.fix}.`), safeLiteral('Line')];
	const quote =
		errorLine === undefined
			? []
			: [
					formatFindingSection(
						safeText`${label} ${errorLine.line}`,
						[truncateExcerpt(output.text(errorLine.text))],
						output,
					),
				];
	return joinSafeText([formatFindingSection(null, [summary], output), ...quote], newline);
};

const getWrapWidth = ({columns}: Output): number => Math.min(columns ?? 100, 100);

/** Paragraphs are indented only when there is a title. */
const formatFindingSection = (title: SafeText | null, paragraphs: readonly SafeText[], output: Output): SafeText =>
	joinSafeText(
		[
			...(title === null ? [] : [title]),
			...paragraphs.flatMap(text =>
				title === null
					? wrapText(text, getWrapWidth(output))
					: indentLines(wrapText(text, getWrapWidth(output) - 2)),
			),
		],
		newline,
	);

/** Keeps both ends, because the reason comes last. */
const truncateExcerpt = (text: SafeText): SafeText =>
	text.length > maxExcerptLength
		? safeText`${sliceSafeText(text, 0, maxExcerptLength / 2)} … ${sliceSafeText(text, text.length - maxExcerptLength / 2, text.length)}`
		: text;

const formatLogFinding = (group: readonly ExplainFinding[], output: Output): SafeText => {
	const finding = group[0]!;
	const {row: id, confidence, text, line} = finding;
	const rule = runbookRules.find(candidate => candidate.id === id)!;
	const cause = describeFinding(finding, output.text);
	const outcome = findFailureOutcome(text);
	const heading = joinSafeText(
		wrapText(
			safeText`${output.text(cause?.title ?? rule.title)} (${output.name(cause?.code ?? id)}, ${confidenceLabels[confidence]})`,
			getWrapWidth(output),
		),
		newline,
	);
	const affected = formatAffected(group, output);
	const otherCauses = cause === null ? formatAlternativeCauses(finding, output) : null;
	const commands = listNextCommands(group, cause);
	return joinSafeText(
		[
			output.color ? colorize(heading, severityTones[rule.severity]) : heading,
			formatFindingSection(
				null,
				[
					output.text(cause?.meaning ?? rule.page.meaning),
					...(outcome === null ? [] : [output.text(outcome.summary)]),
				],
				output,
			),
			formatFindingSection(safeText`Line ${line}`, [truncateExcerpt(output.text(text))], output),
			...(affected.length === 0 ? [] : [formatFindingSection(safeLiteral('Affects'), affected, output)]),
			...(otherCauses === null
				? []
				: [formatFindingSection(safeLiteral('Other possible causes'), [otherCauses], output)]),
			formatFindingSection(
				safeLiteral('Mitigation'),
				[output.text(cause === null ? rule.page.safe : `${cause.fix}.`)],
				output,
			),
			...(cause === null
				? [formatFindingSection(safeLiteral('Avoid'), [output.text(rule.page.dangerous)], output)]
				: []),
			...(commands.length === 0 ? [] : [safeLiteral('Next steps')]),
			// Commands are not wrapped, so that they can be copied.
			...commands.map(command => safeText`  ${output.command(quoteCommand(command))}`),
		],
		newline,
	);
};

const formatAffected = (group: readonly ExplainFinding[], output: Output): readonly SafeText[] => {
	const {release, namespace} = group[0]!;
	return [
		release === null ? emptyText : safeText`release ${output.name(release)}`,
		namespace === null ? emptyText : safeText`namespace ${output.name(namespace)}`,
		...group.flatMap(({object, path, manager}) => [
			object === null ? emptyText : safeText`resource ${output.text(object)}`,
			path === null ? emptyText : safeText`field ${output.text(path)}`,
			manager === null ? emptyText : safeText`managed by ${output.text(manager)}`,
		]),
	].filter(line => line !== emptyText);
};

/** Lists the other rules that match the same message. */
const formatAlternativeCauses = ({alternatives}: ExplainFinding, output: Output): SafeText | null =>
	alternatives.length === 0
		? null
		: joinSafeText(
				alternatives.map(id => {
					const rule = runbookRules.find(candidate => candidate.id === id);
					return rule === undefined
						? output.name(id)
						: safeText`${output.text(rule.title)} (${output.name(id)})`;
				}),
				safeLiteral('; '),
			);

/** After these errors there is no release record to triage. */
const missingReleasePattern =
	/continue\s+with\s+install|has\s+been\s+uninstalled|release:\s+(?:\S+\s+)?not\s+found|INSTALLATION\s+FAILED:\s+(?:unable\s+to\s+build|template|execution|parse|YAML|values|chart|Kubernetes)/u;

const listNextCommands = (
	group: readonly ExplainFinding[],
	cause: ErrorCause | null,
): ReadonlyArray<readonly string[]> => {
	const {release, namespace, row: id, text} = group[0]!;
	const objects = group.flatMap(({object}) => object ?? []);
	const target = release === null || namespace === null ? release : `${namespace}/${release}`;
	return [
		target !== null && objects.length > 0 && id === 'ownership-refused' && cause === null
			? ['helm-triage', 'adopt', target, ...objects, '--dry-run']
			: null,
		cause?.check ?? null,
		target === null || missingReleasePattern.test(text) ? null : ['helm-triage', 'triage', target],
		cause === null ? ['helm-triage', 'runbook', id] : null,
	].filter(command => command !== null);
};

export const explainCommand: Command = {
	name: 'explain',
	summary: 'Explain the Helm errors in a log',
	usage: ['explain FILE', 'explain -'],
	examples: ['explain deploy.log'],
	notes: [
		'Reads output from Helm, CI runners, Terraform, Argo CD, Flux or kubectl, including colors, timestamps ' +
			'and wrapped lines. Use - for standard input. Needs no cluster.',
		'Exits 3 if the log contains a known error, otherwise 0.',
	],
	flags: [],
	outputs: ['text', 'json'],
	async run(context) {
		const positionals = checkArgumentCount(context.positionals, 1, 1, explainCommand);
		return runExplain(positionals[0]!, context);
	},
};

const runExplain = async (path: string, {output, openLocal, format, signal}: CommandContext): Promise<ExitCode> => {
	const result = await output.finish(explainLogFile(await openLocal(), {path}, signal));
	const {findings, chartError, isWhole: isComplete} = result;

	if (format === 'json') {
		output.json(serializeLogFindings(result, output));
	} else {
		output.print(formatLogFindings(result, output));
	}

	if (!isComplete) {
		output.remark(safeText`The log contains too many distinct errors, so the rest of it was not analyzed.`);
	}

	return findings.length === 0 && chartError === undefined ? 0 : 3;
};
