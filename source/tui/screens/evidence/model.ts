/** Everything that is known about a finding or a healthy release, including what the Triage tab has no room for. */
import {getTeamNoteLines, type TeamNotes} from '../../../config/types.ts';
import {compact} from '../../../shared/compact.ts';
import {countHiddenChanges, listRows, type Row} from '../../../triage/render/rows.ts';
import {describeChecks, describeOption, listFindingSections, listOptions} from '../../../triage/render/view.ts';
import type {Finding, Triage} from '../../../triage/types.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import {uiVocabulary} from '../../keys/vocabulary.ts';
import type {ReleaseName} from '../../state/effect.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {bindPaneKeys, type TextModel} from '../../state/text-pane.ts';
import {buildSection, createPage, selectPage, updatePage, type Page} from '../runbook/page.ts';

type EvidenceInput = {readonly release: ReleaseName; readonly triage: Triage; readonly finding: Finding | null};

type EvidenceState = Page & {readonly kind: 'evidence'; readonly release: ReleaseName};

/** A line is redacted as a whole, so nothing follows the text on it: a trailing flag would make that a secret. */
function toLines({age, mark, text, aside}: Row): readonly TonedText[] {
	const marker = {blamed: '> ', failure: '✖ ', none: age === undefined ? '- ' : '  '}[mark ?? 'none'];
	return compact([
		withTone(`${marker}${age?.padEnd(6) ?? ''}${text}`, mark === 'blamed' ? 'strong' : 'plain'),
		aside !== undefined && withTone(`${' '.repeat(age === undefined ? 2 : 8)}${aside}`, 'quiet'),
	]);
}

function listEvidenceLines(triage: Triage, finding: Finding | null): readonly TonedText[] {
	const rows = countHiddenChanges(listRows(triage, finding ?? undefined, true));
	const own = finding === null ? [] : listFindingSections(finding);
	const hasBlamed = rows.some(({mark}) => mark === 'blamed');
	const sections = Map.groupBy(
		[
			...own
				.filter(({label}) => label !== 'Changed' || !hasBlamed)
				.map(({label, lines}) => ({label, lines: lines.map(text => withTone(`- ${text}`))})),
			...rows.map(row => ({label: row.section, lines: toLines(row)})),
		].filter(({lines}) => lines.length > 0),
		({label}) => label,
	);
	return [...sections].flatMap(([label, parts]) => [
		withTone(''),
		withTone(label, 'strong'),
		...parts.flatMap(({lines}) => lines),
	]);
}

function listAdviceLines(finding: Finding, notes: TeamNotes): readonly TonedText[] {
	const note = notes.get(finding.row);
	return [
		...buildSection('Team notes', ...(note === undefined ? [] : getTeamNoteLines(note))),
		...listOptions(finding).flatMap(option => [
			...buildSection(`Option: ${option.heading}`, ...describeOption(option, uiVocabulary)),
			...(option.command === null ? [] : [withTone(`  ${option.command}`, 'accent')]),
		]),
		...buildSection('Avoid', ...finding.avoid),
	];
}

function listLines({triage, finding}: EvidenceInput, notes: TeamNotes): readonly TonedText[] {
	if (finding === null) {
		return [
			...buildSection('Checked', ...compact([describeChecks(triage), ...triage.unproven])),
			...listEvidenceLines(triage, null),
		].slice(1);
	}

	return [
		withTone(finding.title),
		...buildSection('Impact', finding.meaning),
		...listEvidenceLines(triage, finding),
		...listAdviceLines(finding, notes),
	];
}

export const evidenceScreen: Screen<EvidenceState, TextModel, EvidenceInput> = {
	open: (input, {notes}) => ({
		kind: 'evidence',
		release: input.release,
		...createPage('All evidence', listLines(input, notes), input.finding?.row ?? null),
	}),
	update: updatePage,
	select: selectPage,
	bindings: ({pane}) => [...navigationBindings, ...bindPaneKeys(pane), bind('back', {hint: true})],
	helpTitle: () => 'evidence',
	header: ({release}) => ({crumbs: getReleaseBreadcrumbs(release), title: withTone('evidence', 'accent')}),
};
