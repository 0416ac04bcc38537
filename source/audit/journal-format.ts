import {isList, isMapping, parseJson, type JsonValue} from '../shared/json.ts';

/** The command that makes the same request again, without the release and the connection flags. */
export type Invocation = {
	readonly command: string;
	readonly arguments: readonly string[];
	/** The flags that are left out, because their input may be secret or cannot be read again. */
	readonly omitted: readonly string[];
	/** Whether an argument names a file or a chart. */
	readonly readsFiles: boolean;
};

/** What an action set out to do. Compared with its steps, this shows whether it stopped partway. */
export type Intent = {
	/** Absent for the automatic recovery from a failed upgrade. */
	readonly invocation?: Invocation;
	/** The number of steps that write or run Helm. */
	readonly changingSteps: number;
	/** The addresses of the resources that those writes delete. */
	readonly deletes: readonly string[];
	/** Zero if the release had no record. */
	readonly latestRevision: number;
};

/** One line of `journal.jsonl`, recording a change or another audited action. `person` is the user who ran it. */
export type JournalEntry = {
	readonly time: string;
	readonly context: string | null;
	readonly server: string | null;
	readonly person: string | null;
	readonly release: string | null;
	readonly action: string;
	readonly digest: string | null;
	readonly step: string | null;
	readonly result: string;
	readonly reason: string | null;
	/** On an action's last entry: everything the user was told about its outcome, redacted. */
	readonly details?: readonly string[];
	/** On a `recheck` entry: `recovered`, `as-planned`, `not-recovered` or `not-confirmed`. */
	readonly verdict?: string;
	/** On the observation of a failing revision, such as `OOMKilled`. Older journals do not have it. */
	readonly kubernetesReason?: string;
	/** On an action's first entry. Older journals do not have it. */
	readonly intent?: Intent;
	/** The machine and helm-triage process that wrote the entry. Missing in unversioned entries. */
	readonly host?: string;
	readonly pid?: number;
};

/** The `format` of new journal entries. Entries without one are read the same way. */
export const journalFormat = 'helm-triage/journal/v1';

const textOrNull = (value: JsonValue | undefined): string | null => (typeof value === 'string' ? value : null);

const isTextList = (value: JsonValue | undefined): boolean =>
	value !== undefined && isList(value) && value.every(item => typeof item === 'string');

const isInvocation = (value: JsonValue): boolean =>
	isMapping(value) &&
	typeof value['command'] === 'string' &&
	isTextList(value['arguments']) &&
	isTextList(value['omitted']) &&
	typeof value['readsFiles'] === 'boolean';

const isIntent = (value: JsonValue | undefined): boolean =>
	isMapping(value) &&
	typeof value['changingSteps'] === 'number' &&
	typeof value['latestRevision'] === 'number' &&
	isTextList(value['deletes']) &&
	(value['invocation'] === undefined || isInvocation(value['invocation']));

const parseJournalLine = (line: string): JournalEntry | null => {
	const value = parseJson(line);
	if (
		!isMapping(value) ||
		typeof value['time'] !== 'string' ||
		typeof value['action'] !== 'string' ||
		typeof value['result'] !== 'string'
	) {
		return null;
	}

	const {format = journalFormat, details = null, verdict, kubernetesReason, intent, host, pid} = value;
	if (format !== journalFormat) {
		return null;
	}

	return {
		time: value['time'],
		context: textOrNull(value['context']),
		server: textOrNull(value['server']),
		person: textOrNull(value['person']),
		release: textOrNull(value['release']),
		action: value['action'],
		digest: textOrNull(value['digest']),
		step: textOrNull(value['step']),
		result: value['result'],
		reason: textOrNull(value['reason']),
		...(isList(details) && {details: details.filter(detail => typeof detail === 'string')}),
		...(typeof verdict === 'string' && {verdict}),
		...(typeof kubernetesReason === 'string' && {kubernetesReason}),
		...(isIntent(intent) && {intent: intent as Intent}),
		...(typeof host === 'string' && typeof pid === 'number' && {host, pid}),
	};
};

/** Parses JSON lines, oldest first. Lines that are truncated or in an unknown format are counted as unreadable. */
export const parseJournal = (
	text: string,
): {readonly entries: readonly JournalEntry[]; readonly unreadable: number} => {
	const lines = text.split('\n').filter(line => line.trim() !== '');
	const entries = lines.map(line => parseJournalLine(line)).filter(entry => entry !== null);
	return {entries, unreadable: lines.length - entries.length};
};
