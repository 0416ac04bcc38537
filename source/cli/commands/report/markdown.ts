import {formatAuditResult} from '../../../core/report/acts.ts';
import type {FollowUpTask, IncidentReport, ReportedAction, ReportedRevision} from '../../../core/report/report.ts';
import type {SavedDiagnosis, SavedFinding} from '../../../core/report/seen.ts';
import {joinSafeText, safeText, formatSafeNumber, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {formatMarkdownList, formatMarkdownCodeBlock, escapeMarkdownInline, renderSafeMarkdownTable} from '../../output/markdown.ts';
import type {Output} from '../../output/output.ts';
import {formatReleaseReference} from '../../output/release.ts';
import {toUtcTimestamp} from '../../output/time.ts';

const paragraphBreak = safeLiteral('\n\n');
const unknownMarker = safeLiteral('·');

const formatReportTime = (text: string): SafeText => toUtcTimestamp(text) ?? unknownMarker;

const formatReportFinding = ({row: ruleId, severity, confidence, title, meaning, evidence}: SavedFinding, output: Output): SafeText => {
	const escapeText = (text: string): SafeText => escapeMarkdownInline(output.text(text));
	return joinSafeText([
		safeText`- **${escapeText(title)}** (${escapeText(severity)}, ${escapeText(confidence.replace('-', ' '))}, ${escapeMarkdownInline(output.name(ruleId))}) ${escapeText(meaning)}`,
		...evidence.map(({what, where, seen}) => safeText`  - ${safeLiteral(seen ? '' : 'not checked: ')}${escapeText(what)} (${escapeText(where)})`),
	], safeLiteral('\n'));
};

const formatReportFindings = ({findings}: SavedDiagnosis, output: Output): SafeText => findings.length === 0
	? safeLiteral('No action needed.')
	: joinSafeText(findings.map(finding => formatReportFinding(finding, output)), safeLiteral('\n'));

const formatRevisionsTable = (revisions: readonly ReportedRevision[], output: Output): SafeText => revisions.length === 0
	? safeLiteral('No release records.')
	: renderSafeMarkdownTable([safeLiteral('Revision'), safeLiteral('Status'), safeLiteral('Description')], revisions.map(({revision, status, description, fault}) => [
		revision === null ? unknownMarker : formatSafeNumber(revision),
		status === null ? unknownMarker : escapeMarkdownInline(output.text(status)),
		fault === null ? (description === null ? unknownMarker : escapeMarkdownInline(output.text(description))) : safeText`unreadable: ${escapeMarkdownInline(output.text(fault))}`,
	]));

/** Explains the choice of rollback target and why newer revisions were skipped. */
const formatRollbackTarget = ({target: {revision, why, passedOver}}: SavedDiagnosis, output: Output): readonly SafeText[] => [
	revision === null
		? safeText`No revision to roll back to: ${escapeMarkdownInline(output.text(why))}.`
		: safeText`The rollback target is revision **${revision}**: ${escapeMarkdownInline(output.text(why))}.`,
	...passedOver.length === 0 ? [] : [joinSafeText([safeLiteral('Skipped revisions:'), formatMarkdownList(passedOver.map(skipped => safeText`revision ${skipped.revision}: ${escapeMarkdownInline(output.text(skipped.why))}`))], paragraphBreak)],
];

const formatDecision = ({about, clientDead, seen}: ReportedAction, output: Output): readonly SafeText[] => {
	const escapeText = (text: string): SafeText => escapeMarkdownInline(output.text(text));
	return [
		...about === null ? [] : [safeText`Confirmed action: ${escapeText(about)}.`],
		...clientDead === null ? [] : [safeText`Reason given that the Helm client holding the lock was dead: ${escapeText(clientDead)}.`],
		...seen === null
			? []
			: [
				seen.recommended === null ? safeLiteral('Nothing was recommended.') : safeText`Recommendation: ${escapeText(seen.recommended.title)}.`,
				...formatRollbackTarget(seen, output),
			],
	];
};

const formatJournalStep = ({time: at, step, result, reason}: ReportedAction['steps'][number], output: Output): SafeText => {
	const summary = safeText`${formatReportTime(at)} ${escapeMarkdownInline(output.text(step))}: ${escapeMarkdownInline(output.text(result))}`;
	return reason === null || step === 'run' ? summary : safeText`${summary} (${escapeMarkdownInline(output.text(reason))})`;
};

const formatAuditEntry = (entry: ReportedAction, output: Output): readonly SafeText[] => {
	const {began, ended, person: user, action, digest, why, details = [], backupId, commands, steps, seen, before} = entry;
	return [
		safeText`## ${formatReportTime(began)}: ${escapeMarkdownInline(output.text(action))}, ${escapeMarkdownInline(output.line(formatAuditResult(entry)))}`,
		formatMarkdownList([
			safeText`user: ${user === null ? safeLiteral('unknown') : escapeMarkdownInline(output.text(user))}`,
			safeText`ended: ${ended === null ? safeLiteral('not recorded') : formatReportTime(ended)}${why === null ? safeLiteral('') : safeText` (${escapeMarkdownInline(output.text(why))})`}`,
			...digest === null ? [] : [safeText`plan digest: ${output.name(digest)}`],
			...backupId === null ? [] : [safeText`backup: ${escapeMarkdownInline(output.command(backupId))}`],
		]),
		safeLiteral('### Findings before the action'),
		seen === null ? safeLiteral('Not available: no findings were saved with the backup.') : safeText`At ${formatReportTime(seen.time)}:\n\n${formatReportFindings(seen, output)}`,
		safeLiteral('### Decision'),
		...formatDecision(entry, output),
		safeLiteral('### Steps taken'),
		...commands.length === 0 ? [] : [formatMarkdownCodeBlock(commands.map(output.command))],
		steps.length === 0 ? safeLiteral('No steps were recorded.') : formatMarkdownList(steps.map(step => formatJournalStep(step, output))),
		...details.length === 0 ? [] : [safeLiteral('### Outcome'), formatMarkdownList(details.map(detail => escapeMarkdownInline(output.text(detail))))],
		safeLiteral('### History before the action'),
		before === null ? safeLiteral('Not available: there is no readable backup.') : formatRevisionsTable(before, output),
	];
};

const formatFollowUps = (followUps: readonly FollowUpTask[], output: Output): SafeText => followUps.length === 0
	? safeLiteral('No known follow-up tasks.')
	: joinSafeText(followUps.map(({what, command}) => command === null
		? safeText`- [ ] ${escapeMarkdownInline(output.text(what))}`
		: safeText`- [ ] ${escapeMarkdownInline(output.text(what))}\n\n${formatMarkdownCodeBlock([output.command(command)])}`), safeLiteral('\n'));

/** Formats the findings, decision and steps of each action, followed by the current state of the release. */
export const formatReportMarkdown = ({release, cluster, acts: auditEntries, older: omittedCount, now, after, left: followUps}: IncidentReport, output: Output): SafeText => joinSafeText([
	safeText`# ${escapeMarkdownInline(formatReleaseReference(release, output))}`,
	formatMarkdownList([
		safeText`context: ${cluster.context === null ? unknownMarker : escapeMarkdownInline(output.command(cluster.context))}`,
		safeText`server: ${cluster.server === null ? unknownMarker : escapeMarkdownInline(output.text(cluster.server))}`,
		safeText`generated: ${formatReportTime(now.time)}`,
	]),
	...auditEntries.length === 0 ? [safeLiteral('No helm-triage actions were run from this machine.')] : [],
	...omittedCount === 0 ? [] : [safeText`${omittedCount} older actions are omitted; \`helm-triage history\` lists them.`],
	...auditEntries.flatMap(entry => formatAuditEntry(entry, output)),
	safeLiteral('## Current state'),
	after.length === 0 && now.findings.length === 0 ? safeLiteral('The release is not installed.') : formatReportFindings(now, output),
	...now.findings.length === 0 ? [] : formatRollbackTarget(now, output),
	safeLiteral('### Current history'),
	formatRevisionsTable(after, output),
	safeLiteral('## Follow-up tasks'),
	formatFollowUps(followUps, output),
], paragraphBreak);
