import type {History, ReleaseReference} from '../ledger/types.ts';
import {ownerNames, resumes} from '../ownership/owner-words.ts';
import type {Owner} from '../ownership/types.ts';
import type {Act} from './acts.ts';
import type {Seen} from './seen.ts';

/** A revision in the report's before-and-after table. `fault` is the decode error, if any. */
export type ReportedRevision = {readonly revision: number | null; readonly status: string | null; readonly description: string | null; readonly fault: string | null};

/**
 * An action with the diagnosis (`seen`) and release history (`before`) that preceded it. Each is null if it cannot be
 * read from the backup.
 */
export type ReportedAct = Act & {
	readonly commands: readonly string[];
	readonly seen: Seen | null;
	readonly before: readonly ReportedRevision[] | null;
};

/** `command` is null for a manual task. */
export type LeftToDo = {readonly what: string; readonly command: string | null};

/** The diagnosis, actions and follow-up tasks for a release. Its text must be redacted before display. */
export type Report = {
	readonly release: ReleaseReference;
	readonly cluster: {readonly context: string | null; readonly server: string | null};
	/** The most recent actions that changed or tried to change the release, oldest first. */
	readonly acts: readonly ReportedAct[];
	/** The number of older actions omitted. */
	readonly older: number;
	readonly now: Seen;
	readonly after: readonly ReportedRevision[];
	readonly left: readonly LeftToDo[];
};

/** Summarizes the release history, newest revision first. */
export const reportedRevisions = ({revisions}: History): readonly ReportedRevision[] => revisions.map(({revision, status, description, fault}) => ({
	revision,
	status,
	description,
	fault: fault === null ? null : fault.message,
}));

export const commandsOf = ({steps}: Act): readonly string[] => steps.filter(({step, result, reason}) => step === 'run' && result === 'started' && reason !== null).map(({reason}) => reason!);

/** Read-only actions are omitted from reports. */
export const isMutation = ({action}: Act): boolean => !['reveal', 'recover'].includes(action);

const unfinished = ({ended, action, began, backupId}: Act): readonly LeftToDo[] => ended === null
	? [{
		what: `The ${action} that started at ${began} has no result in the journal: it is still running or was killed. Check the release history first${backupId === null ? '' : '; its backup contains the previous state'}.`,
		command: backupId === null ? null : `helm-triage undo ${backupId} --dry-run`,
	}]
	: [];

/** Whether a later group action of the same kind resumed this one, and so determines the remaining work. */
const isTakenUp = ({action}: Act, later: readonly Act[]): boolean => action.startsWith('group-') && later.some(act => act.action === action);

const recommended = ({recommended: way, findings}: Seen): readonly LeftToDo[] => way === null ? findings.filter(({severity}) => severity !== 'info').map(({title}) => ({what: `Decide: ${title}`, command: null})) : [{what: way.needs === null ? way.title : `${way.title} (needs: ${way.needs})`, command: way.command}];

/** Reminds the user to resume any managing tool that may have been paused for an action. */
const resuming = (owners: readonly Owner[], acts: readonly Act[]): readonly LeftToDo[] => acts.length === 0
	? []
	: owners.map(({tool}) => ({what: `${ownerNames[tool]} manages this release. If it was paused: ${resumes[tool]}.`, command: null}));

/** Lists the remaining tasks, most urgent first. */
export const leftToDo = (now: Seen, owners: readonly Owner[], acts: readonly Act[]): readonly LeftToDo[] => [
	...acts.flatMap((act, index) => isTakenUp(act, acts.slice(index + 1)) ? [] : unfinished(act)),
	...recommended(now),
	...resuming(owners, acts),
];
