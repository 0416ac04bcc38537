import type {JournalEntry} from '../../../core/journal/journal-text.ts';
import {formatAuditResult, buildAuditEntries} from '../../../core/report/acts.ts';
import {joinSafeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {createTableCell, formatTerminalTable} from '../../output/table.ts';
import {toUtcTimestamp} from '../../output/time.ts';

const unknownMarker = safeLiteral('·');

const journalColumns = [
	{title: safeLiteral('RUN BY HELM-TRIAGE'), align: 'left', least: null},
	{title: safeLiteral('USER'), align: 'left', least: 6},
	{title: safeLiteral('ACTION'), align: 'left', least: null},
	{title: safeLiteral('RESULT'), align: 'left', least: 10},
	{title: safeLiteral('BACKUP'), align: 'left', least: null},
] as const;

/**
 * Formats a table of the actions that helm-triage ran on the release from this machine, newest first. Returns no lines
 * if there are none.
 */
export const formatJournalTable = async (entries: readonly JournalEntry[], output: Output): Promise<readonly SafeText[]> => {
	const auditEntries = buildAuditEntries(entries).toReversed();
	return auditEntries.length === 0
		? []
		: [await formatTerminalTable(journalColumns, auditEntries.map(entry => [
			createTableCell(toUtcTimestamp(entry.began) ?? unknownMarker),
			createTableCell(entry.person === null ? unknownMarker : output.line(entry.person)),
			createTableCell(output.line(entry.action)),
			createTableCell(output.line(formatAuditResult(entry))),
			createTableCell(entry.backupId === null ? unknownMarker : output.command(entry.backupId)),
		]), output)];
};

/** Keeps the journal's order, oldest first. */
export const serializeJournalEntries = (entries: readonly JournalEntry[], output: Output): SafeJson => entries.map(({time, person, action, digest, step, result, reason, details = []}) => ({
	time: output.text(time),
	person: person === null ? null : output.text(person),
	action: output.text(action),
	digest: digest === null ? null : output.name(digest),
	step: step === null ? null : output.text(step),
	result: output.text(result),
	reason: reason === null ? null : output.text(reason),
	details: details.map(detail => output.text(detail)),
}));

export const joinParagraphs = (texts: readonly SafeText[]): SafeText => joinSafeText(texts, safeLiteral('\n\n'));
