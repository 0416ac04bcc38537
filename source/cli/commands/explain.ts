import {explainLogFile} from '../../explain/collect.ts';
import type {ExplainedLog} from '../../explain/explain-log.ts';
import type {ExplainFinding, RuleId} from '../../explain/types.ts';
import {formatSafeCount} from '../../shared/format.ts';
import type {ExitCode} from '../../shared/result.ts';
import {joinSafeText, safeLiteral, safeText, sliceSafeText, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {runbookRules} from '../../triage/rules/registry.ts';
import type {Rule, Severity} from '../../triage/types.ts';
import type {Command, CommandContext} from '../command.ts';
import {colorize, type Tone} from '../output/color.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

/** The documented format of `explain -o json`. Details that are missing from the log are null. */
const serializeLogFindings = (findings: readonly ExplainFinding[], output: Output): SafeJson => ({
	findings: findings.map(finding => serializeLogFinding(finding, output)),
});

const serializeLogFinding = (
	{row: ruleId, confidence, alternatives, release, namespace, object, path, manager, text, line}: ExplainFinding,
	output: Output,
): SafeJson => ({
	row: output.name(ruleId),
	confidence: safeLiteral(confidence),
	alternatives: alternatives.map(output.name),
	release: release === null ? null : output.name(release),
	namespace: namespace === null ? null : output.name(namespace),
	object: object === null ? null : output.text(object),
	path: path === null ? null : output.text(path),
	manager: manager === null ? null : output.text(manager),
	text: output.text(text),
	line,
});

const severityTones: Readonly<Record<Severity, Tone>> = {critical: 'bad', warning: 'attention', info: 'plain'};
const confidenceLabels: Readonly<Record<ExplainFinding['confidence'], SafeText>> = {
	certain: safeLiteral('certain'),
	likely: safeLiteral('likely'),
	'cannot-tell': safeLiteral('inconclusive from the log alone'),
};

const newline = safeLiteral('\n');
const emptyText = safeLiteral('');

/** Longer messages are truncated in text output, but not in JSON. */
const maxExcerptLength = 1000;

const formatLogFindings = ({findings, lines}: ExplainedLog, output: Output): SafeText =>
	findings.length === 0
		? formatFindingSection(
				null,
				[
					lines === 0
						? safeLiteral('The log is empty.')
						: safeText`No known Helm errors found in ${formatSafeCount(lines, 'line')}. The log may contain errors that the runbook does not cover.`,
				],
				output,
			)
		: joinSafeText(
				findings.map(finding => formatLogFinding(finding, output)),
				safeLiteral('\n\n'),
			);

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

/** Falls back to the rule ID if the runbook has no page for it. */
const formatRuleTitle = (rule: Rule | undefined, id: RuleId, output: Output): SafeText =>
	rule === undefined ? output.name(id) : output.text(rule.title);

const truncateExcerpt = (text: SafeText): SafeText =>
	text.length > maxExcerptLength ? safeText`${sliceSafeText(text, 0, maxExcerptLength)} …` : text;

const formatLogFinding = (finding: ExplainFinding, output: Output): SafeText => {
	const {row: id, confidence, text, line} = finding;
	const rule = runbookRules.find(candidate => candidate.id === id);
	const heading = joinSafeText(
		wrapText(
			safeText`${formatRuleTitle(rule, id, output)} (${output.name(id)}, ${confidenceLabels[confidence]})`,
			getWrapWidth(output),
		),
		newline,
	);
	const affected = formatAffected(finding, output);
	const otherCauses = formatAlternativeCauses(finding, output);
	return joinSafeText(
		[
			output.color ? colorize(heading, rule === undefined ? 'strong' : severityTones[rule.severity]) : heading,
			...(rule === undefined ? [] : [formatFindingSection(null, [output.text(rule.page.meaning)], output)]),
			formatFindingSection(safeText`Line ${line}`, [truncateExcerpt(output.text(text))], output),
			...(affected.length === 0 ? [] : [formatFindingSection(safeLiteral('Affects'), affected, output)]),
			...(otherCauses === null
				? []
				: [formatFindingSection(safeLiteral('Other possible causes'), [otherCauses], output)]),
			...(rule === undefined
				? []
				: [
						formatFindingSection(safeLiteral('Mitigation'), [output.text(rule.page.safe)], output),
						formatFindingSection(safeLiteral('Avoid'), [output.text(rule.page.dangerous)], output),
					]),
			...formatNextSteps(finding, rule, output),
		],
		newline,
	);
};

const formatAffected = (
	{release, namespace, object, path, manager}: ExplainFinding,
	output: Output,
): readonly SafeText[] =>
	[
		release === null ? emptyText : safeText`release ${output.name(release)}`,
		namespace === null ? emptyText : safeText`namespace ${output.name(namespace)}`,
		object === null ? emptyText : safeText`resource ${output.text(object)}`,
		path === null ? emptyText : safeText`field ${output.text(path)}`,
		manager === null ? emptyText : safeText`managed by ${output.text(manager)}`,
	].filter(line => line !== emptyText);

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

/** Each command gets its own unwrapped line so that it can be copied. */
const formatNextSteps = (
	{release, namespace, row: id}: ExplainFinding,
	rule: Rule | undefined,
	output: Output,
): readonly SafeText[] => {
	const commands = [
		...(release === null ? [] : [`helm-triage triage ${namespace === null ? '' : `${namespace}/`}${release}`]),
		...(rule === undefined ? [] : [`helm-triage runbook ${id}`]),
	];
	return commands.length === 0
		? []
		: [
				joinSafeText(
					[safeLiteral('Next steps'), ...commands.map(command => safeText`  ${output.command(command)}`)],
					newline,
				),
			];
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
		return positionals.ok
			? runExplain(positionals.value[0]!, context)
			: context.output.problem(positionals.problem);
	},
};

const runExplain = async (path: string, {output, openLocal, format, signal}: CommandContext): Promise<ExitCode> => {
	const result = await output.drain(explainLogFile(await openLocal(), {path}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {findings, isWhole: isComplete} = result.value;

	if (format === 'json') {
		output.json(serializeLogFindings(findings, output));
	} else {
		output.print(formatLogFindings(result.value, output));
	}

	if (!isComplete) {
		output.remark(safeText`The log contains too many distinct errors, so the rest of it was not analyzed.`);
	}

	return findings.length === 0 ? 0 : 3;
};
