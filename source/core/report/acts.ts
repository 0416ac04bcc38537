import type {JournalEntry} from '../journal/journal-text.ts';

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
	/** The source and target revisions, and any acknowledged blockers. */
	readonly about: string | null;
	/** The reason given with `--client-dead`, or null if no override was needed. */
	readonly clientDead: string | null;
	/** The ID to pass to `undo`, or null if no backup was made. */
	readonly backupId: string | null;
	/** The journal entries between the action's start and end, oldest first. */
	readonly steps: ReadonlyArray<{readonly time: string; readonly step: string; readonly result: string; readonly reason: string | null}>;
};

/** Returns the action's result, or its last step if no result was recorded. */
export const formatAuditResult = ({result, steps}: Pick<AuditEntry, 'result' | 'steps'>): string => {
	if (result !== null) {
		return result;
	}

	const last = steps.at(-1);
	return last === undefined ? 'no result recorded' : `no result recorded after: ${last.step} ${last.result}`;
};

const startAuditEntry = ({time, person: user, action, digest, reason}: JournalEntry, clientDead: string | null): AuditEntry => ({
	began: time,
	ended: null,
	person: user,
	action,
	digest,
	result: null,
	why: null,
	about: reason,
	clientDead,
	backupId: null,
	steps: [],
});

const continuesAuditEntry = (auditEntry: AuditEntry, {digest, action}: JournalEntry): boolean => auditEntry.ended === null && auditEntry.digest === digest && auditEntry.action === action;

/** The backup ID is the last segment of a POSIX or Windows path. */
const getBackupIdFromPath = (folder: string | null): string | null => folder?.split(/[\/\\]/v).at(-1) ?? null;

const updateAuditEntry = (auditEntry: AuditEntry, {time, step, result, reason, details}: JournalEntry): AuditEntry => step === null
	? {
		...auditEntry,
		ended: time,
		result,
		why: reason,
		...details && {details},
	}
	: {
		...auditEntry,
		backupId: step === 'backup' && result === 'done' ? getBackupIdFromPath(reason) : auditEntry.backupId,
		steps: [...auditEntry.steps, {
			time,
			step,
			result,
			reason,
		}],
	};

/** Converts an action that has only one journal entry, such as revealing or exporting values. */
const createStandaloneAuditEntry = (entry: JournalEntry): AuditEntry => ({
	...startAuditEntry(entry, null),
	ended: entry.time,
	result: entry.result,
	why: entry.reason,
	about: entry.step,
});

/**
 * Groups journal entries into actions, oldest first.
 * An action opens with a `started` entry that has no step, and closes with the next entry that has the same digest and
 * no step. A `client-dead` entry belongs to the action that follows it.
 */
export const buildAuditEntries = (entries: readonly JournalEntry[]): readonly AuditEntry[] => {
	const auditEntries: AuditEntry[] = [];
	const clientDeadReasons = new Map<string | null, string | null>();
	for (const entry of entries) {
		const {action, digest, step, result, reason} = entry;
		if (action === 'client-dead') {
			clientDeadReasons.set(digest, reason);
			continue;
		}

		if (step === null && result === 'started') {
			auditEntries.push(startAuditEntry(entry, clientDeadReasons.get(digest) ?? null));
			clientDeadReasons.delete(digest);
			continue;
		}

		const index = digest === null ? -1 : auditEntries.findLastIndex(auditEntry => continuesAuditEntry(auditEntry, entry));
		if (index === -1) {
			auditEntries.push(createStandaloneAuditEntry(entry));
		} else {
			auditEntries[index] = updateAuditEntry(auditEntries[index]!, entry);
		}
	}

	return auditEntries;
};
