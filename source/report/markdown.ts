import {formatAuditResult} from '../audit/entries.ts';
import {formatActionScope} from '../audit/scope.ts';
import type {Redactor} from '../redact/types.ts';
import {capitalize, formatCount} from '../shared/format.ts';
import {createMarkdownWriter, type MarkdownWriter} from '../shared/markdown.ts';
import type {SafeText} from '../shared/safe-text.ts';
import {
	listOutcomeDetails,
	type IncidentReport,
	type IncidentSummary,
	type ReportedAction,
	type ReportedRevision,
} from './report.ts';

function writeProblem(page: MarkdownWriter, summary: IncidentSummary): void {
	const {impact, cause, confidence, evidence, otherFindings, trigger, latestChange} = summary;
	page.heading(2, 'Impact');
	page.paragraph(impact);
	page.heading(2, 'Cause');
	page.paragraph(cause);
	page.paragraph(`Confidence: ${confidence?.replace('-', ' ')}. Evidence:`);
	page.list(evidence);
	page.paragraph(otherFindings.length > 0 ? 'Also found:' : null);
	page.list(otherFindings);
	page.heading(2, 'Triggering change');
	page.list(trigger);
	if (trigger.length === 0) {
		page.paragraph(`No change was linked to the problem.${latestChange === null ? '' : ' The latest one was:'}`);
		page.list(latestChange === null ? [] : [latestChange]);
	}
}

/** The journal has triage's reasons and the user's overrides. It does not know why a user chose differently. */
function listReasons({action, scope, seen, clientDead}: ReportedAction): readonly string[] {
	const override =
		clientDead === null ? [] : [`Reason given that the Helm client holding the lock was dead: ${clientDead}.`];
	if (seen === null) {
		return ['The diagnosis from before this action is not available on this machine.', ...override];
	}

	const {recommended, target} = seen;
	const chosen = scope?.to ?? null;
	return [
		recommended === null
			? 'Triage made no recommendation, so the user chose this action.'
			: `Triage recommended: ${recommended.title}. ${recommended.effect ?? ''}`,
		...(action === 'rollback' && chosen !== null
			? [
					chosen === target.revision
						? `Why revision ${chosen}: ${target.why}.`
						: `The user chose revision ${chosen}. Triage's target was ` +
							`${target.revision === null ? 'none' : `revision ${target.revision}`}: ${target.why}.`,
					...target.passedOver.map(({revision, why}) => `Triage skipped revision ${revision}: ${why}.`),
				]
			: []),
		...override,
	];
}

function writeAction(page: MarkdownWriter, entry: ReportedAction): void {
	const {action, about, scope, person, commands, steps, why, recheck, backupId} = entry;
	const details = listOutcomeDetails(entry);
	// After a concurrent deploy, an upgrade gets another number than the planned one.
	const chosen =
		scope === null ? about : formatActionScope({...scope, to: action === 'upgrade' ? null : scope.to}, 'revision ');
	page.heading(3, `${capitalize(action)}: ${formatAuditResult(entry)}`);
	page.list([
		`Chosen by ${person ?? 'an unknown user'}: ${action}${chosen === null ? '' : ` ${chosen}`}.`,
		...listReasons(entry),
	]);
	page.commands(commands);
	page.paragraph('Outcome:');
	page.list([
		...steps
			.filter(({step, result}) => result !== 'started' && (step.includes('/') || result === 'failed'))
			.map(({step, result}) => `${step}: ${result}`),
		...(details.length > 0 ? details : [why ?? formatAuditResult(entry)]),
		...(recheck === undefined ? [] : [recheck.summary, ...recheck.observations]),
		...(backupId === null ? [] : [`Backup: ${backupId}`]),
	]);
}

function writeHistory(page: MarkdownWriter, title: string, revisions: readonly ReportedRevision[]): void {
	if (revisions.length > 0) {
		page.heading(2, title);
		page.table(
			['Revision', 'Status', 'Description'],
			revisions.map(({revision, status, description, decodeError}) => [
				revision,
				status,
				decodeError === null ? description : `unreadable: ${decodeError}`,
			]),
		);
	}
}

/** Writes the incident for a reader who was not there, with the conclusion first. */
export function formatReportMarkdown(report: IncidentReport, {text}: Pick<Redactor, 'text'>): SafeText {
	const {release, cluster, summary, timeline, comparison, now, left: followUps} = report;
	const actions = report.acts.slice(report.acts.length - summary.actionCount);
	const earlierCount = report.older + report.acts.length - actions.length;
	const page = createMarkdownWriter(text);
	page.heading(1, [release.namespace, release.name].filter(part => part !== null).join('/'));
	page.paragraph(summary.problem);
	page.list([
		`Status: ${summary.status} as of ${now.time}`,
		`Cluster: ${[cluster.context, cluster.server].filter(part => part !== null).join(', ') || 'unknown'}`,
	]);
	if (summary.problem !== null) {
		writeProblem(page, summary);
	}

	page.heading(2, 'Timeline');
	page.table(
		['Time (UTC)', 'Event'],
		timeline.map(({time, event}) => [time, event]),
	);
	page.paragraph(timeline.length === 0 ? 'No times were recorded.' : null);
	page.heading(2, 'Response');
	page.paragraph(actions.length === 0 ? 'The journal has no helm-triage actions for this incident.' : null);
	for (const action of actions) {
		writeAction(page, action);
	}

	page.paragraph(
		earlierCount === 0 ? null : `helm-triage history lists ${formatCount(earlierCount, 'earlier action')}.`,
	);
	page.heading(2, 'Result');
	page.paragraph(summary.result);
	page.list(summary.notChecked.map(item => `Not checked: ${item}`));
	if (comparison !== null) {
		page.heading(2, 'Before and after');
		page.table(
			['', 'Before', 'After'],
			comparison.map(({field, before, after}) => [field, before, after]),
		);
	}

	page.heading(2, 'Follow-ups');
	page.paragraph(followUps.length === 0 ? 'No known follow-up tasks.' : null);
	for (const {what, command} of followUps) {
		page.task(what);
		page.commands(command === null ? [] : [command]);
	}

	writeHistory(page, 'History before the response', actions[0]?.before ?? []);
	writeHistory(page, 'Current history', report.after);
	return page.toText();
}
