import {isHelmStartEntry, matchesJournalEntry, type HelmProcess} from '../../../audit/entries.ts';
import type {JournalEntry} from '../../../audit/journal-format.ts';
import type {MaybeKnown} from '../../../shared/result.ts';
import {formatAge, parseTimestamp} from '../../../shared/time.ts';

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

/** Returns a release's last Helm run if it has no recorded outcome. `entries` must be sorted oldest first. */
export const findUnfinishedHelmRun = (
	entries: readonly JournalEntry[],
	running: readonly HelmProcess[],
	readAt: number,
): UnfinishedHelmRun | null => {
	const index = entries.findLastIndex(entry => isHelmStartEntry(entry));
	const start = entries[index];
	const started = parseTimestamp(start?.time ?? null);
	if (
		start === undefined ||
		started === null ||
		entries
			.slice(index + 1)
			.some(
				({digest, step, result}) =>
					digest === start.digest && (step === 'run' || (step === null && result !== 'started')),
			)
	) {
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

export const describeUnfinishedHelmRun = ({
	started,
	seen: readAt,
	person: user,
	action,
	helm,
}: UnfinishedHelmRun): string => {
	const prefix =
		`helm-triage started ${action === 'rollback' ? 'a rollback' : `an ${action}`} ` +
		`${formatAge(started, readAt, 'sentence')}${user === null ? '' : ` (${user})`}`;
	return helm === null
		? `${prefix} but recorded no outcome; its Helm process is not running on this machine`
		: `${prefix}, and Helm (process ${helm.pid}) is still running on this machine${helm.lastLine === '' ? '' : `: ${helm.lastLine}`}`;
};

/** Describes the local Helm process that is working on the release, if there is one. */
export const describeRunningHelm = (run: MaybeKnown<UnfinishedHelmRun | null>): string | null =>
	run.known && run.value?.helm ? describeUnfinishedHelmRun(run.value) : null;
