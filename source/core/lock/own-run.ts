import type {JournalEntry} from '../journal/journal-text.ts';
import {parseTimestamp} from '../ledger/times.ts';
import type {MaybeKnown} from '../problem/known.ts';
import {formatAge} from '../text/times.ts';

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

/** A Helm run with no outcome in the journal, because the terminal was lost or helm-triage was killed. */
export type UnfinishedHelmRun = {
	readonly started: number;
	/** When the journal was read. Like `started`, this uses the local clock. */
	readonly seen: number;
	readonly person: string | null;
	readonly action: string;
	/**
	 * The local Helm process, if it is still running. Null does not prove that it exited, since the journal may be
	 * shared between machines.
	 */
	readonly helm: HelmProcess | null;
	/** Set once the outcome has been recovered from Helm's log. */
	readonly outcome?: {readonly result: string; readonly message: string; readonly logFile: string | null};
};

/** The maximum gap between a journal entry and the creation of Helm's log file. */
const startTimeToleranceMs = 10_000;

/** The same limit for runs that are also matched by process ID. */
const maxStartDelayMs = 300_000;

/** Whether a Helm process or log belongs to the journal entry that announced the run. Logs are stamped in whole seconds. */
export const matchesJournalEntry = ({time, pid}: JournalEntry, {started, parentPid}: Pick<HelmProcess, 'started' | 'parentPid'>): boolean => {
	const delay = started - Date.parse(time);
	return parentPid === pid && (pid === undefined ? Math.abs(delay) <= startTimeToleranceMs : delay > -1000 && delay <= maxStartDelayMs);
};

/** Whether this entry was written just before Helm started. */
export const isHelmStartEntry = ({step, result}: JournalEntry): boolean => step === 'run' && result === 'started';

/** Returns a release's last Helm run if it has no recorded outcome. `entries` must be sorted oldest first. */
export const findUnfinishedHelmRun = (entries: readonly JournalEntry[], running: readonly HelmProcess[], readAt: number): UnfinishedHelmRun | null => {
	const index = entries.findLastIndex(entry => isHelmStartEntry(entry));
	const start = entries[index];
	const started = parseTimestamp(start?.time ?? null);
	if (start === undefined || started === null || entries.slice(index + 1).some(({digest, step, result}) => digest === start.digest && (step === 'run' || (step === null && result !== 'started')))) {
		return null;
	}

	return {
		started,
		seen: readAt,
		person: start.person,
		action: start.action,
		helm: running.find(candidate => matchesJournalEntry(start, candidate)) ?? null,
	};
};

export const describeUnfinishedHelmRun = ({started, seen: readAt, person: user, action, helm}: UnfinishedHelmRun): string => {
	const prefix = `helm-triage started ${action === 'rollback' ? 'a rollback' : `an ${action}`} ${formatAge(started, readAt, 'sentence')}${user === null ? '' : ` (${user})`}`;
	return helm === null
		? `${prefix} but recorded no outcome; its Helm process is not running on this machine`
		: `${prefix}, and Helm (process ${helm.pid}) is still running on this machine${helm.lastLine === '' ? '' : `: ${helm.lastLine}`}`;
};

/** Describes the local Helm process that is working on the release, if there is one. */
export const describeRunningHelm = (run: MaybeKnown<UnfinishedHelmRun | null>): string | null => run.known && run.value?.helm ? describeUnfinishedHelmRun(run.value) : null;
