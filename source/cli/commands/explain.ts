import {getRule} from '../../explain/catalog/runbook.ts';
import {describeFinding, getCauseConfidence, summarizeCause, type ErrorCause} from '../../explain/causes.ts';
import {explainLogFile} from '../../explain/collect.ts';
import {extractRejectionReason, findFailureOutcome} from '../../explain/error-text.ts';
import type {ExplainedLog, LineError} from '../../explain/line-errors.ts';
import {buildImportCommand} from '../../explain/tool-resources.ts';
import type {ExplainFinding} from '../../explain/types.ts';
import {quoteCommand} from '../../helm/command.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {formatCount} from '../../shared/format.ts';
import {safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import type {Command} from '../command.ts';
import {colorize, severityTones} from '../output/color.ts';
import {wrapLine, joinLines, joinBlocks, getTextWidth, formatSection, type Lines} from '../output/layout.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

/** The documented format of `explain -o json`. Details that are missing from the log are null. */
function serializeLogFindings({findings, otherErrors}: ExplainedLog, output: Output): SafeJson {
	const errors = otherErrors.map(({line, text, cause}) => ({
		line,
		text: output.text(text),
		cause: cause && serializeCause(cause, output),
	}));
	const main = findings.length === 0 ? errors[0] : undefined;
	return {
		findings: findings.map(finding => serializeLogFinding(finding, output)),
		...(errors.length > 0 && {otherErrors: errors}),
		...(main !== undefined && main.cause !== null && {chartError: main.cause}),
		...(main !== undefined && {errorLine: {line: main.line, text: main.text}}),
	};
}

const serializeLogFinding = (finding: ExplainFinding, output: Output): SafeJson => ({
	row: output.name(finding.row),
	confidence: safeLiteral(getCauseConfidence(finding)),
	alternatives: finding.alternatives.map(output.name),
	release: output.name(finding.release),
	namespace: output.name(finding.namespace),
	object: output.text(finding.object && formatResourceAddress(finding.object)),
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

/** Longer messages are truncated in text output, but not in JSON. */
const maxExcerptLength = 1000;

/** One message can reject several resources for the same reason. */
const groupRepeatedFindings = (
	findings: readonly ExplainFinding[],
	output: Output,
): ReadonlyArray<readonly ExplainFinding[]> =>
	Map.groupBy(findings, finding =>
		JSON.stringify([
			finding.text,
			finding.row,
			finding.release,
			finding.toolResource,
			describeFinding(finding, output.text)?.title,
		]),
	)
		.values()
		.toArray();

const hasKnownError = ({findings, otherErrors}: ExplainedLog): boolean =>
	findings.length > 0 || otherErrors.some(({cause}) => cause !== null);

const quoteLine = (label: string, {line, text}: LineError, output: Output): Lines =>
	formatSection(`${label} ${line}`, [truncateExcerpt(output.text(text))], output);

const formatLineError = (error: LineError, output: Output): Lines => [
	...wrapLine(error.cause === null ? 'This error is not recognized.' : summarizeCause(error.cause), output),
	...quoteLine('Line', error, output),
];

function formatLogFindings(log: ExplainedLog, path: string, output: Output): SafeText {
	const {findings, lines} = log;
	const otherErrors = log.otherErrors.toSorted((a, b) => a.line - b.line);
	if (hasKnownError(log)) {
		return joinBlocks(
			...groupRepeatedFindings(findings, output).map(group => formatLogFinding(group, path, output)),
			...otherErrors.map(error => formatLineError(error, output)),
		);
	}

	if (lines === 0) {
		return safeLiteral('The log is empty.');
	}

	const summary = `Not recognized: no known Helm errors in ${formatCount(lines, 'line')}. The log may still contain other errors.`;
	const label = otherErrors.length === 1 ? 'Likeliest error, line' : 'Line';
	return joinLines([...wrapLine(summary, output), ...otherErrors.flatMap(error => quoteLine(label, error, output))]);
}

/** Keeps both ends, because the reason comes last. */
const truncateExcerpt = (text: SafeText): string =>
	text.length > maxExcerptLength
		? `${text.slice(0, maxExcerptLength / 2)} … ${text.slice(-maxExcerptLength / 2)}`
		: text;

function formatLogFinding(group: readonly ExplainFinding[], path: string, output: Output): Lines {
	const finding = group[0]!;
	const {row: id, text, line, alternatives} = finding;
	const rule = getRule(id);
	const cause = describeFinding(finding, output.text);
	const outcome = findFailureOutcome(text);
	const title = safeText`${output.text(cause?.title ?? rule.title)} (${output.name(cause?.code ?? id)}, ${confidenceLabels[getCauseConfidence(finding)]})`;
	const heading = joinLines(wrapText(title, getTextWidth(output)));
	const otherRules = cause === null ? alternatives.map(other => `${getRule(other).title} (${other})`) : [];
	const commands = listNextCommands(group, cause, path);
	return [
		output.color ? colorize(heading, severityTones[rule.severity]) : heading,
		...wrapLine(cause?.meaning ?? rule.page.meaning, output),
		...(outcome === null ? [] : wrapLine(outcome.summary, output)),
		...formatSection(`Line ${line}`, [truncateExcerpt(output.text(text))], output),
		...formatAffected(group, output),
		...formatSection('Other possible causes', otherRules.length === 0 ? [] : [otherRules.join('; ')], output),
		...formatSection('Mitigation', [cause === null ? rule.page.safe : `${cause.fix}.`], output),
		...formatSection('Avoid', cause === null ? [rule.page.dangerous] : [], output),
		...(commands.length === 0 ? [] : [safeLiteral('Next steps')]),
		// Commands are not wrapped, so that they can be copied.
		...commands.map(command => safeText`  ${output.command(quoteCommand(command))}`),
	];
}

function formatAffected(group: readonly ExplainFinding[], output: Output): Lines {
	const {release, namespace} = group[0]!;
	const lines = [
		release && safeText`release ${output.name(release)}`,
		namespace && safeText`namespace ${output.name(namespace)}`,
		...group.flatMap(({object, path, manager}) => [
			object && safeText`resource ${output.text(formatResourceAddress(object))}`,
			path && safeText`field ${output.text(path)}`,
			manager && safeText`managed by ${output.text(manager)}`,
		]),
	].flatMap(text => (text ? wrapText(text, getTextWidth(output) - 2) : []));
	return lines.length === 0 ? [] : [safeLiteral('Affects'), ...indentLines(lines)];
}

const listNextCommands = (
	group: readonly ExplainFinding[],
	cause: ErrorCause | null,
	path: string,
): ReadonlyArray<readonly string[]> => {
	const {release, namespace, row: id, toolResource} = group[0]!;
	const objects = group.flatMap(({object}) => (object === null ? [] : formatResourceAddress(object)));
	const target = release === null || namespace === null ? release : `${namespace}/${release}`;
	return [
		target !== null && objects.length > 0 && id === 'ownership-refused' && cause === null
			? ['helm-triage', 'adopt', target, ...objects, '--dry-run']
			: null,
		cause?.check ?? null,
		[
			'helm-triage',
			'triage',
			`${namespace ?? 'NAMESPACE'}/${release ?? 'RELEASE'}`,
			'--log',
			path === '-' ? 'FILE' : path,
		],
		toolResource === undefined ? null : buildImportCommand(toolResource, {release, namespace}),
		cause === null ? ['helm-triage', 'runbook', id] : null,
	].filter(command => command !== null);
};

export const explainCommand: Command = {
	name: 'explain',
	summary: 'Explain the Helm errors in a log',
	usage: ['explain FILE', 'explain -'],
	examples: ['explain deploy.log'],
	notes: [
		'Reads output from Helm, CI runners, Terraform, Pulumi, Argo CD, Flux or kubectl, including colors, timestamps ' +
			'and wrapped lines. Use - for standard input. Needs no cluster.',
		'Exits 3 if the log contains a known error, otherwise 0.',
	],
	flags: [],
	outputs: ['text', 'json'],
	async run({positionals, output, openLocal, format, signal}) {
		const path = checkArgumentCount(positionals, 1, 1, explainCommand)[0]!;
		const result = await output.finish(explainLogFile(await openLocal(), {path}, signal));

		if (format === 'json') {
			output.json(serializeLogFindings(result, output));
		} else {
			output.print(formatLogFindings(result, path, output));
		}

		if (!result.isWhole) {
			output.remark(safeText`The log contains too many distinct errors, so the rest of it was not analyzed.`);
		}

		return hasKnownError(result) ? 3 : 0;
	},
};
