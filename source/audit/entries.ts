import type {Intent, JournalEntry} from './journal-format.ts';
import {parseActionScope, type ActionScope} from './scope.ts';

/** A local Helm process started by an earlier helm-triage run, identified by its log file. */
export type HelmProcess = {
	readonly pid: number;
	/** The helm-triage process that started it. Older versions did not record this. */
	readonly parentPid?: number | undefined;
	/** When the log file was created, in epoch milliseconds on the local clock. */
	readonly started: number;
	/** The last line of output, unredacted. Empty if there was none. */
	readonly lastLine: string;
};

/** The maximum gap between a journal entry and the creation of Helm's log file. */
const startTimeToleranceMs = 10_000;

/** The same limit for runs that are also matched by process ID. */
const maxStartDelayMs = 300_000;

/**
 * Whether a Helm process or log belongs to the journal entry that announced the run. Logs are stamped in whole seconds.
 */
export const matchesJournalEntry = (
	{time, pid}: JournalEntry,
	{started, parentPid}: Pick<HelmProcess, 'started' | 'parentPid'>,
): boolean => {
	const delay = started - Date.parse(time);
	return (
		parentPid === pid &&
		(pid === undefined ? Math.abs(delay) <= startTimeToleranceMs : delay > -1000 && delay <= maxStartDelayMs)
	);
};

export const isHelmStartEntry = ({step, result}: JournalEntry): boolean => step === 'run' && result === 'started';

const maxHelmErrorLines = 20;

/**
 * Returns Helm's output from the last `Error:` line onward, because Helm 4 watcher errors and Helm 3 hook errors span
 * several lines. Falls back to the last few lines, or null for empty output.
 */
export const extractHelmError = (output: string): string | null => {
	const lines = output.trimEnd().split('\n');
	const errorIndex = lines.findLastIndex(line => line.startsWith('Error: '));
	const error = (errorIndex === -1 ? lines.slice(-5) : lines.slice(errorIndex))
		.slice(0, maxHelmErrorLines)
		.join('\n')
		.replace(/^Error: /u, '')
		.trim();
	return error === '' ? null : error;
};

/** One helm-triage action, assembled from its journal entries. `person` is the user who ran it. */
export type AuditEntry = {
	/** The start time, in RFC 3339 UTC. */
	readonly began: string;
	/** Null if the action is still running or its process was killed. */
	readonly ended: string | null;
	readonly person: string | null;
	readonly action: string;
	readonly digest: string | null;
	/**
	 * A journal result such as `succeeded`, `failed`, `not run`, `late write` or `interrupted`. Null if none was
	 * recorded.
	 */
	readonly result: string | null;
	/** The reason recorded with the result. */
	readonly why: string | null;
	/** What the user was told about the outcome. Older journals do not have it. */
	readonly details?: readonly string[];
	/** What triage found after the action. */
	readonly recheck?: {
		readonly time: string;
		readonly status: string;
		readonly summary: string;
		readonly verdict: string | null;
		readonly observations: readonly string[];
	};
	readonly intent?: Intent;
	/** The source and target revisions, and any acknowledged blockers. */
	readonly about: string | null;
	/** The same as data. Null if the action has no revisions. */
	readonly scope: ActionScope | null;
	/** The reason given with `--client-dead`, or null if no override was needed. */
	readonly clientDead: string | null;
	/** The ID to pass to `undo`, or null if no backup was made. */
	readonly backupId: string | null;
	/** The journal entries between the action's start and end, oldest first. */
	readonly steps: ReadonlyArray<{
		readonly time: string;
		readonly step: string;
		readonly result: string;
		readonly reason: string | null;
	}>;
};

/** Returns the action's result, or its last step if no result was recorded. */
export const formatAuditResult = ({result, steps}: Pick<AuditEntry, 'result' | 'steps'>): string => {
	if (result !== null) {
		return result;
	}

	const last = steps.at(-1);
	return last === undefined ? 'no result recorded' : `no result recorded after: ${last.step} ${last.result}`;
};

const startAuditEntry = (
	{time, person: user, action, digest, reason, intent}: JournalEntry,
	clientDead: string | null,
): AuditEntry => ({
	began: time,
	ended: null,
	person: user,
	action,
	digest,
	result: null,
	why: null,
	about: reason,
	...(intent && {intent}),
	scope: parseActionScope(reason),
	clientDead,
	backupId: null,
	steps: [],
});

const continuesAuditEntry = (auditEntry: AuditEntry, {digest, action}: JournalEntry): boolean =>
	auditEntry.ended === null && auditEntry.digest === digest && auditEntry.action === action;

/** Introduces an upgrade's value changes in `details`. Reports look for it in the journal. */
export const commitReminder = 'Commit this to your repository, or the next pipeline run will revert it:';

/** Introduces the command that shows what a concurrent deploy lost. Reports look for it too. */
export const overwriteReminder = 'Review the lost changes with';

/** The backup ID is the last segment of a POSIX or Windows path. */
const getBackupIdFromPath = (folder: string | null): string | null => folder?.split(/[/\\]/u).at(-1) ?? null;

const updateAuditEntry = (auditEntry: AuditEntry, {time, step, result, reason, details}: JournalEntry): AuditEntry =>
	step === null
		? {...auditEntry, ended: time, result, why: reason, ...(details && {details})}
		: {
				...auditEntry,
				backupId: step === 'backup' && result === 'done' ? getBackupIdFromPath(reason) : auditEntry.backupId,
				steps: [...auditEntry.steps, {time, step, result, reason}],
			};

/** Converts an action that has only one journal entry, such as revealing or exporting values. */
const createStandaloneAuditEntry = (entry: JournalEntry): AuditEntry => ({
	...startAuditEntry(entry, null),
	ended: entry.time,
	result: entry.result,
	why: entry.reason,
	about: entry.step,
	scope: null,
});

/** The `result` of an action that Helm completed, but whose effect could not be read. */
export const notConfirmed = 'not confirmed';

/** The `action` of an entry that records whether a revision worked. It belongs to no action. */
export const observationAction = 'observe';

/**
 * Groups journal entries into actions, oldest first.
 * An action opens with a `started` entry that has no step, and closes with the next entry that has the same digest and
 * no step. A `client-dead` entry belongs to the action that follows it, and a `recheck` to the one before it.
 */
export const buildAuditEntries = (entries: readonly JournalEntry[]): readonly AuditEntry[] => {
	const auditEntries: AuditEntry[] = [];
	const clientDeadReasons = new Map<string | null, string | null>();
	for (const entry of entries.filter(({action}) => action !== observationAction)) {
		const {action, digest, step, result, reason} = entry;
		if (action === 'client-dead') {
			clientDeadReasons.set(digest, reason);
			continue;
		}

		if (action === 'recheck') {
			const checked = auditEntries.findLastIndex(auditEntry => auditEntry.digest === digest);
			if (checked !== -1) {
				const recheck = {
					time: entry.time,
					status: result,
					summary: reason ?? result,
					verdict: entry.verdict ?? null,
					observations: entry.details ?? [],
				};
				auditEntries[checked] = {...auditEntries[checked]!, recheck};
			}

			continue;
		}

		if (step === null && result === 'started') {
			auditEntries.push(startAuditEntry(entry, clientDeadReasons.get(digest) ?? null));
			clientDeadReasons.delete(digest);
			continue;
		}

		const index =
			digest === null ? -1 : auditEntries.findLastIndex(auditEntry => continuesAuditEntry(auditEntry, entry));
		if (index === -1) {
			auditEntries.push(createStandaloneAuditEntry(entry));
		} else {
			auditEntries[index] = updateAuditEntry(auditEntries[index]!, entry);
		}
	}

	return auditEntries;
};

export type JournalScope = Pick<JournalEntry, 'context' | 'server'> & {
	readonly namespace: string;
	readonly name: string;
};

/** Compares server addresses if both are known, and context names otherwise. */
export const matchesCluster = (
	{server, context}: Pick<JournalEntry, 'server' | 'context'>,
	scope: Pick<JournalScope, 'server' | 'context'>,
): boolean =>
	server !== null && scope.server !== null ? server === scope.server : context !== null && context === scope.context;

/** Selects the entries for one release in one cluster. The local journal is shared by all clusters. */
export const filterJournalEntries = (entries: readonly JournalEntry[], scope: JournalScope): readonly JournalEntry[] =>
	entries.filter(entry => entry.release === `${scope.namespace}/${scope.name}` && matchesCluster(entry, scope));

/** Read-only actions are omitted from reports. */
export const isMutation = ({action}: AuditEntry): boolean => !['reveal', 'recover'].includes(action);
