import type {SavedDiagnosis, SavedFinding} from '../../actions/plan/saved-plan.ts';
import {formatAuditResult} from '../../audit/entries.ts';
import {createReleaseReport} from '../../report/collect.ts';
import type {FollowUpTask, IncidentReport, ReportedAction, ReportedRevision} from '../../report/report.ts';
import type {ExitCode} from '../../shared/result.ts';
import {
	formatSafeNumber,
	joinSafeText,
	repeatSafeText,
	safeLiteral,
	safeText,
	type SafeText,
} from '../../shared/safe-text.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatReleaseReference, serializeReleaseReference, toUtcTimestamp} from '../output/json.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {resolveReleaseArgument, type ReleaseArgument} from '../parse/arguments.ts';

const serializeReportedRevision = (
	{revision, status, description, fault}: ReportedRevision,
	{text}: Output,
): SafeJson => ({
	revision,
	status: status === null ? null : text(status),
	description: description === null ? null : text(description),
	fault: fault === null ? null : text(fault),
});

const serializeDiagnosis = (
	{time, verdict, findings, recommended, target}: SavedDiagnosis,
	output: Output,
): SafeJson => ({
	time: toUtcTimestamp(time),
	verdict: output.text(verdict),
	findings: findings.map(({row: ruleId, severity, confidence, title, meaning, evidence}) => ({
		row: output.name(ruleId),
		severity: output.text(severity),
		confidence: output.text(confidence),
		title: output.text(title),
		meaning: output.text(meaning),
		evidence: evidence.map(({what, where, seen}) => ({what: output.text(what), where: output.text(where), seen})),
	})),
	recommended:
		recommended === null
			? null
			: {
					title: output.text(recommended.title),
					command: recommended.command === null ? null : output.command(recommended.command),
					needs: recommended.needs === null ? null : output.text(recommended.needs),
				},
	target: {
		revision: target.revision,
		why: output.text(target.why),
		passedOver: target.passedOver.map(({revision, why}) => ({revision, why: output.text(why)})),
	},
});

const serializeAuditEntry = (entry: ReportedAction, output: Output): SafeJson => {
	const sanitizeOptional = (text: string | null): SafeJson => (text === null ? null : output.text(text));
	return {
		began: toUtcTimestamp(entry.began),
		ended: toUtcTimestamp(entry.ended),
		person: sanitizeOptional(entry.person),
		action: output.text(entry.action),
		about: sanitizeOptional(entry.about),
		clientDead: sanitizeOptional(entry.clientDead),
		digest: entry.digest === null ? null : output.name(entry.digest),
		result: sanitizeOptional(entry.result),
		why: sanitizeOptional(entry.why),
		details: (entry.details ?? []).map(detail => output.text(detail)),
		backup: entry.backupId === null ? null : output.command(entry.backupId),
		commands: entry.commands.map(output.command),
		steps: entry.steps.map(({time, step, result, reason}) => ({
			time: toUtcTimestamp(time),
			step: output.text(step),
			result: output.text(result),
			reason: sanitizeOptional(reason),
		})),
		seen: entry.seen === null ? null : serializeDiagnosis(entry.seen, output),
		before: entry.before?.map(revision => serializeReportedRevision(revision, output)) ?? null,
	};
};

/**
 * The documented format of `report -o json`. In `acts` (the audit entries), `result` is null if none was recorded, and
 * `seen` (the diagnosis) and `before` are null if the backup lacks them. `now` and `after` describe the current state.
 */
const serializeReport = (
	{release, cluster, acts: auditEntries, older: omittedCount, now, after, left: followUps}: IncidentReport,
	output: Output,
): SafeJson => ({
	format: safeLiteral('helm-triage/report/v1'),
	release: serializeReleaseReference(release, output),
	cluster: {
		context: cluster.context === null ? null : output.command(cluster.context),
		server: cluster.server === null ? null : output.text(cluster.server),
	},
	acts: auditEntries.map(entry => serializeAuditEntry(entry, output)),
	olderActs: omittedCount,
	now: serializeDiagnosis(now, output),
	after: after.map(revision => serializeReportedRevision(revision, output)),
	left: followUps.map(({what, command}) => ({
		what: output.text(what),
		command: command === null ? null : output.command(command),
	})),
});

/**
 * Escapes Markdown syntax and collapses whitespace to one line. Redact first, since added backslashes could hide a
 * secret from the redactor.
 */
export const escapeMarkdownInline = (text: SafeText): SafeText =>
	text
		.replaceAll(/\s+/gv, ' ')
		.trim()
		.replaceAll('&', '&amp;')
		.replaceAll(/[#*<>\[\\\]_`\{\|\}~]/gv, String.raw`\$&`)
		.replace(/^(?<mark>[+\-]|\d+[\).])(?= )/v, String.raw`\$<mark>`) as SafeText;

/** The fence is longer than any run of backticks in the commands, so none of them can close it. */
export const formatMarkdownCodeBlock = (lines: readonly SafeText[]): SafeText => {
	const longest = Math.max(2, ...lines.flatMap(line => line.match(/`+/gv) ?? []).map(ticks => ticks.length));
	const fence = repeatSafeText(safeLiteral('`'), longest + 1);
	return joinSafeText([safeText`${fence}sh`, ...lines, fence], safeLiteral('\n'));
};

/** Cells must already be escaped with `escapeMarkdownInline`. */
export const renderSafeMarkdownTable = (
	headers: readonly SafeText[],
	rows: ReadonlyArray<readonly SafeText[]>,
): SafeText => {
	const line = (cells: readonly SafeText[]): SafeText => safeText`| ${joinSafeText(cells, safeLiteral(' | '))} |`;
	return joinSafeText(
		[line(headers), line(headers.map(() => safeLiteral('---'))), ...rows.map(row => line(row))],
		safeLiteral('\n'),
	);
};

export const formatMarkdownList = (items: readonly SafeText[]): SafeText =>
	joinSafeText(
		items.map(item => safeText`- ${item}`),
		safeLiteral('\n'),
	);

const paragraphBreak = safeLiteral('\n\n');
const unknownMarker = safeLiteral('·');

const formatReportTime = (text: string): SafeText => toUtcTimestamp(text) ?? unknownMarker;

const formatReportFinding = (
	{row: ruleId, severity, confidence, title, meaning, evidence}: SavedFinding,
	output: Output,
): SafeText => {
	const escapeText = (text: string): SafeText => escapeMarkdownInline(output.text(text));
	return joinSafeText(
		[
			safeText`- **${escapeText(title)}** (${escapeText(severity)}, ${escapeText(confidence.replace('-', ' '))}, ${escapeMarkdownInline(output.name(ruleId))}) ${escapeText(meaning)}`,
			...evidence.map(
				({what, where, seen}) =>
					safeText`  - ${safeLiteral(seen ? '' : 'not checked: ')}${escapeText(what)} (${escapeText(where)})`,
			),
		],
		safeLiteral('\n'),
	);
};

const formatReportFindings = ({findings}: SavedDiagnosis, output: Output): SafeText =>
	findings.length === 0
		? safeLiteral('No action needed.')
		: joinSafeText(
				findings.map(finding => formatReportFinding(finding, output)),
				safeLiteral('\n'),
			);

const formatRevisionsTable = (revisions: readonly ReportedRevision[], output: Output): SafeText =>
	revisions.length === 0
		? safeLiteral('No release records.')
		: renderSafeMarkdownTable(
				[safeLiteral('Revision'), safeLiteral('Status'), safeLiteral('Description')],
				revisions.map(({revision, status, description, fault}) => [
					revision === null ? unknownMarker : formatSafeNumber(revision),
					status === null ? unknownMarker : escapeMarkdownInline(output.text(status)),
					fault === null
						? description === null
							? unknownMarker
							: escapeMarkdownInline(output.text(description))
						: safeText`unreadable: ${escapeMarkdownInline(output.text(fault))}`,
				]),
			);

/** Explains the choice of rollback target and why newer revisions were skipped. */
const formatRollbackTarget = (
	{target: {revision, why, passedOver}}: SavedDiagnosis,
	output: Output,
): readonly SafeText[] => [
	revision === null
		? safeText`No revision to roll back to: ${escapeMarkdownInline(output.text(why))}.`
		: safeText`The rollback target is revision **${revision}**: ${escapeMarkdownInline(output.text(why))}.`,
	...(passedOver.length === 0
		? []
		: [
				joinSafeText(
					[
						safeLiteral('Skipped revisions:'),
						formatMarkdownList(
							passedOver.map(
								skipped =>
									safeText`revision ${skipped.revision}: ${escapeMarkdownInline(output.text(skipped.why))}`,
							),
						),
					],
					paragraphBreak,
				),
			]),
];

const formatDecision = ({about, clientDead, seen}: ReportedAction, output: Output): readonly SafeText[] => {
	const escapeText = (text: string): SafeText => escapeMarkdownInline(output.text(text));
	return [
		...(about === null ? [] : [safeText`Confirmed action: ${escapeText(about)}.`]),
		...(clientDead === null
			? []
			: [safeText`Reason given that the Helm client holding the lock was dead: ${escapeText(clientDead)}.`]),
		...(seen === null
			? []
			: [
					seen.recommended === null
						? safeLiteral('Nothing was recommended.')
						: safeText`Recommendation: ${escapeText(seen.recommended.title)}.`,
					...formatRollbackTarget(seen, output),
				]),
	];
};

const formatJournalStep = (
	{time: at, step, result, reason}: ReportedAction['steps'][number],
	output: Output,
): SafeText => {
	const summary = safeText`${formatReportTime(at)} ${escapeMarkdownInline(output.text(step))}: ${escapeMarkdownInline(output.text(result))}`;
	return reason === null || step === 'run'
		? summary
		: safeText`${summary} (${escapeMarkdownInline(output.text(reason))})`;
};

const formatAuditEntry = (entry: ReportedAction, output: Output): readonly SafeText[] => {
	const {
		began,
		ended,
		person: user,
		action,
		digest,
		why,
		details = [],
		backupId,
		commands,
		steps,
		seen,
		before,
	} = entry;
	return [
		safeText`## ${formatReportTime(began)}: ${escapeMarkdownInline(output.text(action))}, ${escapeMarkdownInline(output.line(formatAuditResult(entry)))}`,
		formatMarkdownList([
			safeText`user: ${user === null ? safeLiteral('unknown') : escapeMarkdownInline(output.text(user))}`,
			safeText`ended: ${ended === null ? safeLiteral('not recorded') : formatReportTime(ended)}${why === null ? safeLiteral('') : safeText` (${escapeMarkdownInline(output.text(why))})`}`,
			...(digest === null ? [] : [safeText`plan digest: ${output.name(digest)}`]),
			...(backupId === null ? [] : [safeText`backup: ${escapeMarkdownInline(output.command(backupId))}`]),
		]),
		safeLiteral('### Findings before the action'),
		seen === null
			? safeLiteral('Not available: no findings were saved with the backup.')
			: safeText`At ${formatReportTime(seen.time)}:\n\n${formatReportFindings(seen, output)}`,
		safeLiteral('### Decision'),
		...formatDecision(entry, output),
		safeLiteral('### Steps taken'),
		...(commands.length === 0 ? [] : [formatMarkdownCodeBlock(commands.map(output.command))]),
		steps.length === 0
			? safeLiteral('No steps were recorded.')
			: formatMarkdownList(steps.map(step => formatJournalStep(step, output))),
		...(details.length === 0
			? []
			: [
					safeLiteral('### Outcome'),
					formatMarkdownList(details.map(detail => escapeMarkdownInline(output.text(detail)))),
				]),
		safeLiteral('### History before the action'),
		before === null
			? safeLiteral('Not available: there is no readable backup.')
			: formatRevisionsTable(before, output),
	];
};

const formatFollowUps = (followUps: readonly FollowUpTask[], output: Output): SafeText =>
	followUps.length === 0
		? safeLiteral('No known follow-up tasks.')
		: joinSafeText(
				followUps.map(({what, command}) =>
					command === null
						? safeText`- [ ] ${escapeMarkdownInline(output.text(what))}`
						: safeText`- [ ] ${escapeMarkdownInline(output.text(what))}\n\n${formatMarkdownCodeBlock([output.command(command)])}`,
				),
				safeLiteral('\n'),
			);

/** Formats the findings, decision and steps of each action, followed by the current state of the release. */
const formatReportMarkdown = (
	{release, cluster, acts: auditEntries, older: omittedCount, now, after, left: followUps}: IncidentReport,
	output: Output,
): SafeText =>
	joinSafeText(
		[
			safeText`# ${escapeMarkdownInline(formatReleaseReference(release, output))}`,
			formatMarkdownList([
				safeText`context: ${cluster.context === null ? unknownMarker : escapeMarkdownInline(output.command(cluster.context))}`,
				safeText`server: ${cluster.server === null ? unknownMarker : escapeMarkdownInline(output.text(cluster.server))}`,
				safeText`generated: ${formatReportTime(now.time)}`,
			]),
			...(auditEntries.length === 0 ? [safeLiteral('No helm-triage actions were run from this machine.')] : []),
			...(omittedCount === 0
				? []
				: [safeText`${omittedCount} older actions are omitted; \`helm-triage history\` lists them.`]),
			...auditEntries.flatMap(entry => formatAuditEntry(entry, output)),
			safeLiteral('## Current state'),
			after.length === 0 && now.findings.length === 0
				? safeLiteral('The release is not installed.')
				: formatReportFindings(now, output),
			...(now.findings.length === 0 ? [] : formatRollbackTarget(now, output)),
			safeLiteral('### Current history'),
			formatRevisionsTable(after, output),
			safeLiteral('## Follow-up tasks'),
			formatFollowUps(followUps, output),
		],
		paragraphBreak,
	);

/** Exits 0 whenever the release can be read, even if it is unhealthy. */
export const reportCommand: Command = {
	name: 'report',
	summary: 'Write an incident report for a release',
	examples: ['report payments/api > incident.md'],
	usage: ['report NAME', 'report NAMESPACE/NAME'],
	notes: [
		'Prints Markdown, or JSON with -o json. Times are in UTC and secrets are redacted.',
		"Combines the current diagnosis with the actions in this machine's journal. " +
			'The findings from before each action come from its backup.',
	],
	flags: [],
	outputs: ['text', 'json'],
	async run(context) {
		const {output} = context;
		const release = resolveReleaseArgument(context, reportCommand, {revisions: 'ignore'});
		return release.ok ? runReport(release.value, context) : output.problem(release.problem);
	},
};

const runReport = async (
	{namespace, name}: ReleaseArgument,
	{output, open, format, signal}: CommandContext,
): Promise<ExitCode> => {
	const session = await open();
	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(createReleaseReport(session.value, {namespace, name}, signal));
	if (!result.ok) {
		return output.problem(result.problem);
	}

	if (format === 'json') {
		output.json(serializeReport(result.value, output));
	} else {
		output.print(formatReportMarkdown(result.value, output));
	}

	return 0;
};
