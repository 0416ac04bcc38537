import type {IncidentReport, ReportedAction, ReportedRevision} from '../../../core/report/report.ts';
import type {SavedDiagnosis} from '../../../core/report/seen.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {toUtcTimestamp} from '../../output/time.ts';

const serializeReportedRevision = ({revision, status, description, fault}: ReportedRevision, {text}: Output): SafeJson => ({
	revision,
	status: status === null ? null : text(status),
	description: description === null ? null : text(description),
	fault: fault === null ? null : text(fault),
});

const serializeDiagnosis = ({time, verdict, findings, recommended, target}: SavedDiagnosis, output: Output): SafeJson => ({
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
	recommended: recommended === null
		? null
		: {
			title: output.text(recommended.title),
			command: recommended.command === null ? null : output.command(recommended.command),
			needs: recommended.needs === null ? null : output.text(recommended.needs),
		},
	target: {revision: target.revision, why: output.text(target.why), passedOver: target.passedOver.map(({revision, why}) => ({revision, why: output.text(why)}))},
});

const serializeAuditEntry = (entry: ReportedAction, output: Output): SafeJson => {
	const sanitizeOptional = (text: string | null): SafeJson => text === null ? null : output.text(text);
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
export const serializeReport = ({release, cluster, acts: auditEntries, older: omittedCount, now, after, left: followUps}: IncidentReport, output: Output): SafeJson => ({
	format: safeLiteral('helm-triage/report/v1'),
	release: serializeReleaseReference(release, output),
	cluster: {context: cluster.context === null ? null : output.command(cluster.context), server: cluster.server === null ? null : output.text(cluster.server)},
	acts: auditEntries.map(entry => serializeAuditEntry(entry, output)),
	olderActs: omittedCount,
	now: serializeDiagnosis(now, output),
	after: after.map(revision => serializeReportedRevision(revision, output)),
	left: followUps.map(({what, command}) => ({what: output.text(what), command: command === null ? null : output.command(command)})),
});
