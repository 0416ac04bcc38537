import type {JournalEntry} from '../../../core/journal/journal-text.ts';
import {actEnd, actsOf} from '../../../core/report/acts.ts';
import {joinShown, words, type Shown} from '../../../core/text/shown.ts';
import type {Output} from '../../output/output.ts';
import type {ShownJson} from '../../output/shown-json.ts';
import {cell, table} from '../../output/table.ts';
import {utcTime} from '../../output/time.ts';

const unknown = words('·');

const head = [
	{title: words('RUN BY HELM-TRIAGE'), align: 'left', least: null},
	{title: words('USER'), align: 'left', least: 6},
	{title: words('ACTION'), align: 'left', least: null},
	{title: words('RESULT'), align: 'left', least: 10},
	{title: words('BACKUP'), align: 'left', least: null},
] as const;

/**
 * Formats a table of the actions that helm-triage ran on the release from this machine, newest first. Returns no lines
 * if there are none.
 */
export const journalText = async (entries: readonly JournalEntry[], output: Output): Promise<readonly Shown[]> => {
	const acts = actsOf(entries).toReversed();
	return acts.length === 0
		? []
		: [await table(head, acts.map(act => [
			cell(utcTime(act.began) ?? unknown),
			cell(act.person === null ? unknown : output.line(act.person)),
			cell(output.line(act.action)),
			cell(output.line(actEnd(act))),
			cell(act.backupId === null ? unknown : output.command(act.backupId)),
		]), output)];
};

/** Keeps the journal's order, oldest first. */
export const journalJson = (entries: readonly JournalEntry[], output: Output): ShownJson => entries.map(({time, person, action, digest, step, result, reason, details = []}) => ({
	time: output.text(time),
	person: person === null ? null : output.text(person),
	action: output.text(action),
	digest: digest === null ? null : output.name(digest),
	step: step === null ? null : output.text(step),
	result: output.text(result),
	reason: reason === null ? null : output.text(reason),
	details: details.map(detail => output.text(detail)),
}));

export const paragraphs = (texts: readonly Shown[]): Shown => joinShown(texts, words('\n\n'));
