import {getTeamNoteLines, type TeamNote} from '../../../config/types.ts';
import {getRule, listRuleSections} from '../../../explain/catalog/runbook.ts';
import type {RuleId} from '../../../explain/types.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import {uiVocabulary} from '../../keys/vocabulary.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {bindPaneKeys, type TextModel} from '../../state/text-pane.ts';
import {buildSection, createPage, selectPage, updatePage, type Page} from './page.ts';

function buildRunbookLines(id: RuleId, note: TeamNote | undefined): readonly TonedText[] {
	const rule = getRule(id, uiVocabulary);
	return [
		...(note === undefined ? [] : buildSection('Team notes', ...getTeamNoteLines(note))),
		...listRuleSections(rule).flatMap(section => buildSection(...section)),
		...buildSection('Sources', ...rule.page.sources),
	]
		.slice(1)
		.flatMap(({text, tone}) => text.split('\n').map(part => withTone(part, tone)));
}

export const runbookScreen: Screen<Page & {readonly kind: 'page'}, TextModel, {readonly row: RuleId}> = {
	open: ({row}, {notes}) => ({
		kind: 'page',
		...createPage(getRule(row).title, buildRunbookLines(row, notes.get(row)), row),
	}),
	update: updatePage,
	select: selectPage,
	bindings: ({pane}) => [
		...navigationBindings,
		...bindPaneKeys(pane),
		bind('rules', {hint: 'all rules'}),
		bind('back', {hint: true}),
	],
	helpTitle: () => 'runbook',
	header: () => ({crumbs: ['runbook']}),
};
