import type {SavedDiagnosis} from '../../actions/plan/saved-plan.ts';
import {createReleaseReport} from '../../report/collect.ts';
import {formatReportMarkdown} from '../../report/markdown.ts';
import type {IncidentReport, ReportedAction, ReportedRevision} from '../../report/report.ts';
import {defineValueFlag} from '../../shared/flags.ts';
import {safeLiteral} from '../../shared/safe-text.ts';
import {unwrap} from '../command-error.ts';
import type {Command} from '../command.ts';
import {serializeEvidence} from '../output/evidence.ts';
import {serializeRollbackTarget} from '../output/findings.ts';
import {serializeReleaseReference, toUtcTimestamp} from '../output/json.ts';
import {toSafeJson, type Output, type SafeJson} from '../output/output.ts';
import {resolveReleaseArgument} from '../parse/arguments.ts';

const serializeReportedRevision = (
	{revision, status, description, decodeError}: ReportedRevision,
	{text}: Output,
): SafeJson => ({revision, status: text(status), description: text(description), fault: text(decodeError)});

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
	recommended: recommended && {
		title: output.text(recommended.title),
		command: output.command(recommended.command),
		needs: output.text(recommended.needs),
	},
	target: serializeRollbackTarget(target, output),
});

const serializeAuditEntry = (entry: ReportedAction, output: Output): SafeJson => ({
	began: toUtcTimestamp(entry.began),
	ended: toUtcTimestamp(entry.ended),
	person: output.text(entry.person),
	action: output.text(entry.action),
	about: output.text(entry.about),
	clientDead: output.text(entry.clientDead),
	digest: output.name(entry.digest),
	result: output.text(entry.result),
	why: output.text(entry.why),
	details: (entry.details ?? []).map(detail => output.text(detail)),
	backup: output.command(entry.backupId),
	commands: entry.commands.map(output.command),
	steps: entry.steps.map(({time, step, result, reason}) => ({
		time: toUtcTimestamp(time),
		step: output.text(step),
		result: output.text(result),
		reason: output.text(reason),
	})),
	seen: entry.seen === null ? null : serializeDiagnosis(entry.seen, output),
	before: entry.before?.map(revision => serializeReportedRevision(revision, output)) ?? null,
	recheck: toSafeJson(entry.recheck ?? null, output.text),
});

/**
 * The documented format of `report -o json`. In `acts` (the audit entries), `result` is null if none was recorded, and
 * `seen` (the diagnosis) and `before` are null if the backup lacks them. `now` and `after` describe the current state.
 */
const serializeReport = (report: IncidentReport, output: Output): SafeJson => ({
	format: safeLiteral('helm-triage/report/v1'),
	release: serializeReleaseReference(report.release, output),
	cluster: {context: output.command(report.cluster.context), server: output.text(report.cluster.server)},
	acts: report.acts.map(entry => serializeAuditEntry(entry, output)),
	olderActs: report.older,
	now: serializeDiagnosis(report.now, output),
	after: report.after.map(revision => serializeReportedRevision(revision, output)),
	left: report.left.map(({what, command}) => ({what: output.text(what), command: output.command(command)})),
	state: toSafeJson(report.current?.state ?? null, output.text),
	summary: toSafeJson(report.summary, output.text),
	timeline: toSafeJson(report.timeline, output.text),
	evidence: report.current && serializeEvidence(report.current.evidence, output),
	earlierEvidence: report.earlier && serializeEvidence(report.earlier.evidence, output),
	comparison: toSafeJson(report.comparison, output.text),
});

/** Exits 0 whenever the release can be read, even if it is unhealthy. */
export const reportCommand: Command = {
	name: 'report',
	summary: 'Write an incident report for a release',
	examples: ['report payments/api > incident.md', 'report payments/api --compare before.tar.gz'],
	usage: ['report NAME', 'report NAMESPACE/NAME'],
	notes: [
		'Prints Markdown, or JSON with -o json. Times are in UTC and secrets are redacted.',
		"Combines the current diagnosis with the actions in this machine's journal. " +
			'The findings from before each action come from its backup.',
	],
	flags: [
		defineValueFlag('compare SNAPSHOT', 'text', 'Show the release before and after, using an earlier snapshot'),
	],
	outputs: ['text', 'json'],
	async run(context) {
		const {flags, output, open, format, signal} = context;
		const {namespace, name} = unwrap(resolveReleaseArgument(context, reportCommand, {revisions: 'ignore'}));
		// Open the snapshot first, because output uses the redactor of the session opened last.
		const earlier = flags.given('compare')
			? unwrap(await open({from: flags.text('compare'), demo: false, trace: null}))
			: undefined;
		const session = unwrap(await open());
		const result = await output.finish(createReleaseReport(session, {namespace, name, earlier}, signal));
		if (format === 'json') {
			output.json(serializeReport(result, output));
		} else {
			output.print(formatReportMarkdown(result, output));
		}

		return 0;
	},
};
