import {getTeamNoteLines, type TeamNote} from '../../../config/types.ts';
import {getRule, listRuleSections} from '../../../explain/catalog/runbook.ts';
import type {RuleId} from '../../../explain/types.ts';
import {capitalize} from '../../../shared/format.ts';
import {describeOption, listFindingSections, listOptions} from '../../../triage/render/view.ts';
import type {Finding} from '../../../triage/types.ts';
import {clampToReadableWidth} from '../../components/span.ts';
import {nameKeys} from '../../keys/name-keys.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import {uiVocabulary} from '../../keys/vocabulary.ts';
import {advanceAges} from '../../state/ages.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {bindPaneKeys, emptyPane, setPaneLines, type TextModel} from '../../state/text-pane.ts';
import type {TextPane} from '../../state/text-rows.ts';
import {selectTextScreen, updatePane} from '../../state/text-screen.ts';

const buildRunbookSection = (title: string, ...texts: readonly string[]): readonly TonedText[] =>
	texts.length === 0 ? [] : [withTone(''), withTone(title, 'strong'), ...texts.map(text => withTone(text))];

const buildRunbookLines = (id: RuleId, note: TeamNote | null): readonly TonedText[] => {
	const rule = getRule(id, uiVocabulary);
	return [
		...(note === null ? [] : buildRunbookSection('Team notes', ...getTeamNoteLines(note))),
		...listRuleSections(rule).flatMap(section => buildRunbookSection(...section)),
		...buildRunbookSection('Sources', ...rule.page.sources),
	].slice(1);
};

/** Everything about a finding, including what the Triage tab has no room for. */
const buildFindingLines = (finding: Finding, note: TeamNote | null): readonly TonedText[] => {
	const {title, meaning, avoid} = finding;
	return [
		withTone(title),
		...buildRunbookSection('Impact', nameKeys(meaning)),
		...listFindingSections(finding).flatMap(({label, lines}) =>
			buildRunbookSection(label, ...lines.map(line => `- ${nameKeys(line)}`)),
		),
		...buildRunbookSection('Team notes', ...(note === null ? [] : getTeamNoteLines(note))),
		...listOptions(finding).flatMap(option => [
			...buildRunbookSection(
				`Option: ${option.heading}`,
				...describeOption(option, uiVocabulary).map(text => nameKeys(text)),
			),
			...(option.command === null ? [] : [withTone(`  ${option.command}`, 'accent')]),
		]),
		...buildRunbookSection('Avoid', ...avoid.map(text => nameKeys(text))),
	];
};

/**
 * With a `finding`, the page shows its details instead of the rule's general advice. Its ages run from `diagnosedAt`,
 * unless that is null.
 */
type RunbookInput = {readonly row: RuleId; readonly finding?: Finding; readonly diagnosedAt?: number | null};

type RunbookState = {
	readonly kind: 'page';
	readonly name: string;
	readonly title: string;
	readonly lines: readonly TonedText[];
	readonly pane: TextPane;
	readonly diagnosedAt: number | null;
};

const createRunbookState = ({row, finding, diagnosedAt = null}: RunbookInput, note: TeamNote | null): RunbookState => {
	const content =
		finding === undefined
			? buildRunbookLines(row, note).flatMap(({text, tone}) => text.split('\n').map(part => withTone(part, tone)))
			: buildFindingLines(finding, note);
	const lines = [
		...content,
		withTone(''),
		withTone(`In the config file and in JSON output, this rule is ${row}.`, 'quiet'),
	];
	return {
		kind: 'page',
		name: finding === undefined ? 'runbook' : 'finding',
		title: finding === undefined ? getRule(row).title : `${capitalize(finding.severity)} finding`,
		lines,
		diagnosedAt,
		pane: setPaneLines(
			{...emptyPane, wrap: true},
			lines.map(({text}) => text),
		),
	};
};

const withReadableWidth = (context: ScreenContext): ScreenContext => ({
	...context,
	size: {...context.size, columns: clampToReadableWidth(context.size.columns)},
});

export const runbookScreen: Screen<RunbookState, TextModel, RunbookInput> = {
	open: (input, {notes}) => createRunbookState(input, notes.get(input.row) ?? null),
	update: (state, event, context) => updatePane(state, event, withReadableWidth(context)),
	select(state, context) {
		const body = selectTextScreen(state, withReadableWidth(context), state.title);
		const elapsedMs = context.now - (state.diagnosedAt ?? context.now);
		const lines = body.pane.lines.map(text => (elapsedMs > 0 ? advanceAges(text, elapsedMs) : text));
		return {...body, pane: {...body.pane, lines}};
	},
	bindings: ({pane}) => [
		...navigationBindings,
		...bindPaneKeys(pane),
		bind('rules', {hint: 'all rules'}),
		bind('back', {hint: true}),
	],
	helpTitle: ({name}) => name,
	header: ({name}) => ({crumbs: [name]}),
};
