import {isHelmStartEntry, matchesJournalEntry, type HelmProcess} from '../../../audit/entries.ts';
import type {JournalEntry} from '../../../audit/journal-format.ts';
import {parseActionScope} from '../../../audit/scope.ts';
import type {Revision} from '../../../release/history/types.ts';
import type {MaybeKnown} from '../../../shared/result.ts';
import {formatAge, parseTimestamp} from '../../../shared/time.ts';

/** A Helm run that died, or that has no outcome in the journal because helm-triage was killed. */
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
	/** Set if helm-triage saw Helm fail. `from` is the revision that was the latest before it ran. */
	readonly exit?: {readonly at: number; readonly result: string; readonly from: number};
	/** Set once the outcome has been recovered from Helm's log. */
	readonly outcome?: {readonly result: string; readonly message: string; readonly logFile: string | null};
};

/** With any of these in its error, a pending record may be that of another client. */
const concurrentClientPattern = /another (?:operation|client)|release: already exists/iu;

const findFailedExit = (run: readonly JournalEntry[]): UnfinishedHelmRun['exit'] => {
	const exit = run.findLast(({step}) => step === 'run');
	const end = run.findLast(({step, action}) => step === null && action === exit?.action);
	const start = run.findLast(({step, result}) => step === null && result === 'started');
	return /^(?:exit [1-9]|ended by)/u.test(exit?.result ?? '') &&
		['failed', 'interrupted'].includes(end?.result ?? '') &&
		!concurrentClientPattern.test(end!.details?.join(' ') ?? '')
		? {at: Date.parse(exit!.time), result: exit!.result, from: parseActionScope(start?.reason ?? null)?.from ?? 0}
		: undefined;
};

/** Returns a release's last Helm run if it died or has no recorded outcome. `entries` must be sorted oldest first. */
export const findUnfinishedHelmRun = (
	entries: readonly JournalEntry[],
	running: readonly HelmProcess[],
	readAt: number,
): UnfinishedHelmRun | null => {
	const index = entries.findLastIndex(entry => isHelmStartEntry(entry));
	const start = entries[index];
	const started = parseTimestamp(start?.time ?? null);
	if (start === undefined || started === null) {
		return null;
	}

	const run = {started, seen: readAt, person: start.person, action: start.action};
	const hasEnded = entries
		.slice(index + 1)
		.some(
			({digest, step, result}) =>
				digest === start.digest && (step === 'run' || (step === null && result !== 'started')),
		);
	if (!hasEnded) {
		return {...run, helm: running.find(candidate => matchesJournalEntry(start, candidate)) ?? null};
	}

	const exit = findFailedExit(entries.filter(({digest}) => digest === start.digest));
	return exit === undefined ? null : {...run, helm: null, exit};
};

/**
 * Whether the Helm process that helm-triage saw exit left this revision unfinished. Helm dates its record by the same
 * clock as the journal.
 */
export function wasAbandonedByLocalHelm(
	run: MaybeKnown<UnfinishedHelmRun | null>,
	{revision, status, record}: Revision,
): boolean {
	const {exit, action, started = 0} = (run.known ? run.value : null) ?? {};
	const release = record.decoded?.release;
	const isUninstall = action === 'uninstall';
	const written = parseTimestamp((isUninstall ? release?.deleted : release?.lastDeployed) ?? null);
	return (
		exit !== undefined &&
		written !== null &&
		status === (isUninstall ? 'uninstalling' : `pending-${action}`) &&
		revision === exit.from + (isUninstall ? 0 : 1) &&
		written >= started - (started % 1000) &&
		written <= exit.at
	);
}

export const describeUnfinishedHelmRun = ({
	started,
	seen: readAt,
	person: user,
	action,
	helm,
	exit,
}: UnfinishedHelmRun): string => {
	const prefix =
		`helm-triage started ${action === 'rollback' ? 'a rollback' : `an ${action}`} ` +
		`${formatAge(started, readAt, 'sentence')}${user === null ? '' : ` (${user})`}`;
	if (exit !== undefined) {
		return `${prefix} and saw its Helm process end (${exit.result})`;
	}

	return helm === null
		? `${prefix} but recorded no outcome; its Helm process is not running on this machine`
		: `${prefix}, and Helm (process ${helm.pid}) is still running on this machine${helm.lastLine === '' ? '' : `: ${helm.lastLine}`}`;
};

/** Describes the local Helm process that is working on the release, if there is one. */
export const describeRunningHelm = (run: MaybeKnown<UnfinishedHelmRun | null>): string | null =>
	run.known && run.value?.helm ? describeUnfinishedHelmRun(run.value) : null;
