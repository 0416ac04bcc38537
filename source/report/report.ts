import type {SavedDiagnosis} from '../actions/plan/saved-plan.ts';
import type {AuditEntry} from '../audit/entries.ts';
import type {Verdict} from '../health/verdict.ts';
import type {History, ReleaseReference} from '../release/history/types.ts';
import {resumeInstructions, toolDisplayNames, type ExternalOwner} from '../triage/owners.ts';
import type {Triage} from '../triage/types.ts';

/** A revision in the report's before-and-after table. */
export type ReportedRevision = {
	readonly revision: number | null;
	readonly status: string | null;
	readonly description: string | null;
	readonly decodeError: string | null;
};

/**
 * An action with the diagnosis (`seen`) and release history (`before`) that preceded it. Each is null if it cannot be
 * read from the backup.
 */
export type ReportedAction = AuditEntry & {
	readonly commands: readonly string[];
	readonly seen: SavedDiagnosis | null;
	readonly before: readonly ReportedRevision[] | null;
};

/** `command` is null for a manual task. */
export type FollowUpTask = {readonly what: string; readonly command: string | null};

/** The latest incident in a few sentences. The nullable fields are null if there was no finding. */
export type IncidentSummary = {
	readonly status: 'ongoing' | 'resolved' | 'healthy' | 'unverified' | 'uninstalled';
	/** The verdict on the release now. */
	readonly observed: Verdict;
	readonly problem: string | null;
	readonly impact: string | null;
	readonly cause: string | null;
	readonly confidence: string | null;
	readonly evidence: readonly string[];
	readonly otherFindings: readonly string[];
	/** The changes that touch what failed. */
	readonly trigger: readonly string[];
	/** What the latest revision changed, which may be unrelated. */
	readonly latestChange: string | null;
	/** How many of the most recent actions belong to this incident. */
	readonly actionCount: number;
	readonly result: string;
	readonly notChecked: readonly string[];
};

/** `time` is null if none was recorded. */
export type ReportedEvent = {readonly time: string | null; readonly event: string};

export type ComparisonRow = {readonly field: string; readonly before: string | null; readonly after: string | null};

/** The diagnosis, actions and follow-up tasks for a release. Its text must be redacted before display. */
export type IncidentReport = {
	readonly release: ReleaseReference;
	readonly cluster: {readonly context: string | null; readonly server: string | null};
	/** The most recent actions that changed or tried to change the release, oldest first. */
	readonly acts: readonly ReportedAction[];
	/** The number of older actions omitted. */
	readonly older: number;
	readonly now: SavedDiagnosis;
	readonly after: readonly ReportedRevision[];
	readonly left: readonly FollowUpTask[];
	readonly summary: IncidentSummary;
	readonly timeline: readonly ReportedEvent[];
	/** Triage now, or null if the release is not installed. */
	readonly current: Triage | null;
	/** Triage of the snapshot to compare with. */
	readonly earlier: Triage | null;
	readonly comparison: readonly ComparisonRow[] | null;
};

/** Summarizes the release history, newest revision first. */
export const toReportedRevisions = ({revisions}: History): readonly ReportedRevision[] =>
	revisions.map(({revision, status, description, decodeError}) => ({
		revision,
		status,
		description,
		decodeError: decodeError === null ? null : decodeError.message,
	}));

export const listExecutedCommands = ({steps}: AuditEntry): readonly string[] =>
	steps
		.filter(({step, result, reason}) => step === 'run' && result === 'started' && reason !== null)
		.map(({reason}) => reason!);

/** Joins each list to the line that introduces it. */
export const listOutcomeDetails = ({details = []}: AuditEntry): readonly string[] =>
	details.join('\n').replaceAll(':\n- ', ': ').replaceAll('\n- ', '; ').split('\n').filter(Boolean);

const buildUnfinishedActionTasks = ({ended, action, began, backupId}: AuditEntry): readonly FollowUpTask[] =>
	ended === null
		? [
				{
					what:
						`The ${action} that started at ${began} has no result in the journal: ` +
						'it is still running or was killed. Check the release history ' +
						`first${backupId === null ? '' : '; its backup contains the previous state'}.`,
					command: backupId === null ? null : `helm-triage undo ${backupId} --dry-run`,
				},
			]
		: [];

/** Whether a later group action of the same kind resumed this one, and so determines the remaining work. */
const wasResumedLater = ({action}: AuditEntry, later: readonly AuditEntry[]): boolean =>
	action.startsWith('group-') && later.some(auditEntry => auditEntry.action === action);

const buildRecommendedTasks = ({recommended: option, findings}: SavedDiagnosis): readonly FollowUpTask[] =>
	option === null
		? findings
				.filter(({severity}) => severity !== 'info')
				.map(({title}) => ({what: `Decide: ${title}`, command: null}))
		: [
				{
					what: option.needs === null ? option.title : `${option.title} (needs: ${option.needs})`,
					command: option.command,
				},
			];

/** Reminds the user to resume any managing tool that may have been paused for an action. */
const buildResumeTasks = (
	owners: readonly ExternalOwner[],
	auditEntries: readonly AuditEntry[],
): readonly FollowUpTask[] =>
	auditEntries.length === 0
		? []
		: owners.map(({tool}) => ({
				what: `${toolDisplayNames[tool]} manages this release. If it was paused: ${resumeInstructions[tool]}.`,
				command: null,
			}));

/** Lists the remaining tasks, most urgent first. */
export const listFollowUpTasks = (
	diagnosis: SavedDiagnosis,
	owners: readonly ExternalOwner[],
	auditEntries: readonly AuditEntry[],
): readonly FollowUpTask[] => [
	...auditEntries.flatMap((auditEntry, index) =>
		wasResumedLater(auditEntry, auditEntries.slice(index + 1)) ? [] : buildUnfinishedActionTasks(auditEntry),
	),
	...buildRecommendedTasks(diagnosis),
	...diagnosis.findings
		.slice(1)
		.filter(({severity}) => diagnosis.recommended !== null && severity !== 'info')
		.map(({title}) => ({what: `Check afterwards: ${title}`, command: null})),
	...buildResumeTasks(owners, auditEntries),
];
