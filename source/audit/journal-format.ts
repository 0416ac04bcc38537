import {isList, isMapping, parseJson, type JsonValue} from '../shared/json.ts';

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
	/** The machine and helm-triage process that wrote the entry. Missing in unversioned entries. */
	readonly host?: string;
	readonly pid?: number;
};

/** The `format` of new journal entries. Entries without one are read the same way. */
export const journalFormat = 'helm-triage/journal/v1';

const nullableEntryFields = ['context', 'server', 'person', 'release', 'digest', 'step', 'reason'] as const;

const textOrNull = (value: JsonValue | undefined): string | null => (typeof value === 'string' ? value : null);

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

	const {format = journalFormat, details = null, verdict, host, pid} = value;
	if (format !== journalFormat) {
		return null;
	}

	const {time, action, result} = value as {readonly time: string; readonly action: string; readonly result: string};
	const [context, server, user, release, digest, step, reason] = nullableEntryFields.map(field =>
		textOrNull((value as Readonly<Record<string, JsonValue>>)[field]),
	);
	return {
		time,
		context: context!,
		server: server!,
		person: user!,
		release: release!,
		action,
		digest: digest!,
		step: step!,
		result,
		reason: reason!,
		...(isList(details) && {details: details.filter(detail => typeof detail === 'string')}),
		...(typeof verdict === 'string' && {verdict}),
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
