import type {JournalEntry} from '../journal/journal-text.ts';
import {millisecondsOf} from '../ledger/times.ts';
import type {Known} from '../problem/known.ts';
import {ago} from '../text/times.ts';

/** A Helm that an earlier start of helm-triage began on this machine, as its output file tells. */
export type HelmProcess = {
	readonly pid: number;
	/** The helm-triage process that started it. Older versions did not record this. */
	readonly parentPid?: number | undefined;
	/** Milliseconds since the epoch, by this machine: when its output file was made. */
	readonly started: number;
	/** The last line that it printed, raw; empty where it printed none. */
	readonly lastLine: string;
};

/** An action of ours that Helm was started for and whose end nobody wrote down: the terminal was lost, or we were killed. */
export type OwnRun = {
	readonly started: number;
	/** When the journal was read: both times are this machine's. */
	readonly seen: number;
	readonly person: string | null;
	readonly action: string;
	/** The Helm that still runs for it on this machine; null where none does, which proves nothing: the journal may be shared between machines. */
	readonly helm: HelmProcess | null;
	/** Set once the outcome has been recovered from Helm's log. */
	readonly outcome?: {readonly result: string; readonly message: string; readonly logFile: string | null};
};

/** Milliseconds that may lie between the journal's line and Helm's output file. */
const slack = 10_000;

/** The same limit for runs that are also matched by process ID. */
const maxStartDelayMs = 300_000;

/** Whether a Helm process or log belongs to the journal entry that announced the run. Logs are stamped in whole seconds. */
export const isRunOf = ({time, pid}: JournalEntry, {started, parentPid}: Pick<HelmProcess, 'started' | 'parentPid'>): boolean => {
	const delay = started - Date.parse(time);
	return parentPid === pid && (pid === undefined ? Math.abs(delay) <= slack : delay > -1000 && delay <= maxStartDelayMs);
};

/** Whether this entry was written just before Helm started. */
export const isStart = ({step, result}: JournalEntry): boolean => step === 'run' && result === 'started';

/**
The last run of Helm that the journal began and did not end, among the entries of one release (oldest first), with the Helm that still runs for it; null where every run has its end.
*/
export const ownRunOf = (entries: readonly JournalEntry[], running: readonly HelmProcess[], seen: number): OwnRun | null => {
	const index = entries.findLastIndex(entry => isStart(entry));
	const start = entries[index];
	const started = millisecondsOf(start?.time ?? null);
	if (start === undefined || started === null || entries.slice(index + 1).some(({digest, step, result}) => digest === start.digest && (step === 'run' || (step === null && result !== 'started')))) {
		return null;
	}

	return {
		started,
		seen,
		person: start.person,
		action: start.action,
		helm: running.find(candidate => isRunOf(start, candidate)) ?? null,
	};
};

/** Says what became of a run of ours. */
export const ownRunInWords = ({started, seen, person, action, helm}: OwnRun): string => {
	const began = `helm-triage began ${action === 'rollback' ? 'a rollback' : `an ${action}`} here ${ago(started, seen, 'sentence')}${person === null ? '' : ` (${person})`}`;
	return helm === null
		? `${began} and did not see its end; no Helm of it runs on this machine`
		: `${began}, and its Helm (process ${helm.pid}) still runs on this machine${helm.lastLine === '' ? '' : `: ${helm.lastLine}`}`;
};

/** Describes the local Helm process that is working on the release, if there is one. */
export const describeRunningHelm = (run: Known<OwnRun | null>): string | null => run.known && run.value?.helm ? ownRunInWords(run.value) : null;
