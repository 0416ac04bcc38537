import {formatAuditResult} from '../audit/entries.ts';
import {formatActionScope} from '../audit/scope.ts';
import {formatStateName} from '../health/release-state.ts';
import type {Redactor} from '../redact/types.ts';
import {capitalize, formatCount} from '../shared/format.ts';
import {createMarkdownWriter, type MarkdownWriter} from '../shared/markdown.ts';
import type {SafeText} from '../shared/safe-text.ts';
import {listEvidenceSections} from '../triage/render/sections.ts';
import {listProblems} from '../triage/verdict.ts';
import {
	listOutcomeDetails,
	type IncidentReport,
	type IncidentSummary,
	type ReportedAction,
	type ReportedRevision,
} from './report.ts';

function formatTitle({release, summary, current, now}: IncidentReport): string {
	const name = [release.namespace, release.name].filter(part => part !== null).join('/');
	const state = summary.status === 'ongoing' && current !== null ? ` is ${formatStateName(current.state.name)}` : '';
	return `${name}${state} (${summary.status}, ${now.time.slice(0, 16).replace('T', ' ')} UTC)`;
}

function writeProblem(page: MarkdownWriter, {problem, impact, trigger, otherFindings}: IncidentSummary): void {
	if (problem === null) {
		return;
	}

	page.paragraph(`${problem} ${impact}`);
	page.paragraph(trigger.length === 0 ? 'No change was linked to the problem.' : 'Suspected changes:');
	page.list(trigger);
	page.paragraph(otherFindings.length > 0 ? 'Also found:' : null);
	page.list(otherFindings);
}

/** A fix leaves only the evidence in the snapshot, or the lines that were saved before the first action. */
function writeEvidence(page: MarkdownWriter, {summary, current, earlier}: IncidentReport): void {
	const isFromSnapshot = earlier !== null && listProblems(earlier).length > 0;
	const source = isFromSnapshot ? earlier : current;
	const finding = source?.findings[0];
	if (summary.problem !== null && finding?.title !== summary.problem && summary.evidence.length > 0) {
		page.heading(2, 'Evidence before the response');
		page.list(summary.evidence);
	}

	const labels = ['Evidence', 'Failing', 'Log', 'Settings', 'Beside'] as const;
	for (const {label, lines} of source === null ? [] : listEvidenceSections(source, finding, labels)) {
		page.heading(2, isFromSnapshot ? `${label} (in the snapshot)` : label);
		page.list(lines);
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
	const {cluster, summary, timeline, comparison, now, left: followUps} = report;
	const actions = report.acts.slice(report.acts.length - summary.actionCount);
	const earlierCount = report.older + report.acts.length - actions.length;
	const page = createMarkdownWriter(text);
	page.heading(1, formatTitle(report));
	writeProblem(page, summary);
	page.paragraph(summary.status === 'ongoing' && summary.problem === now.findings[0]?.title ? null : summary.result);
	page.table(
		['Time (UTC)', 'Event'],
		timeline.map(({time, event}) => [time, event]),
	);
	for (const {what, command} of followUps) {
		page.task(what);
		page.commands(command === null ? [] : [command]);
	}

	writeEvidence(page, report);
	if (summary.notChecked.length > 0) {
		page.heading(2, 'Not checked');
		page.list(summary.notChecked);
	}

	if (actions.length > 0) {
		page.heading(2, 'Response');
	}

	for (const action of actions) {
		writeAction(page, action);
	}

	page.paragraph(
		earlierCount === 0 ? null : `helm-triage history lists ${formatCount(earlierCount, 'earlier action')}.`,
	);
	if (comparison !== null) {
		page.heading(2, 'Before and after');
		page.table(
			['', 'Before', 'After'],
			comparison.map(({field, before, after}) => [field, before, after]),
		);
	}

	writeHistory(page, 'History before the response', actions[0]?.before ?? []);
	writeHistory(page, 'Current history', report.after);
	page.paragraph(
		`Cluster: ${[cluster.context, cluster.server].filter(part => part !== null).join(', ') || 'unknown'}`,
	);
	return page.toText();
}
