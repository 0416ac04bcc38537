import {getTeamNoteLines, type TeamNote} from '../../../config/types.ts';
import type {RuleId} from '../../../explain/types.ts';
import {runbookRules} from '../../../triage/rules/registry.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone, type Tone, type TonedText} from '../../state/model.ts';
import {nextState, withIntents, type Screen, type ScreenEvent, type ScreenUpdate} from '../../state/screen.ts';
import {
	emptyPane,
	handlePaneCommand,
	searchPane,
	selectPane,
	setPaneText,
	type PaneModel,
} from '../../state/text-pane.ts';
import type {TextPane, Viewport} from '../../state/text-rows.ts';

const buildRunbookSection = (title: string, ...texts: readonly string[]): readonly TonedText[] => [
	withTone(''),
	withTone(title, 'strong'),
	...texts.map(text => withTone(text)),
];

const getRuleTitle = (id: RuleId): string => runbookRules.find(rule => rule.id === id)?.title ?? id;

const buildRunbookLines = (id: RuleId, note: TeamNote | null): readonly TonedText[] => {
	const rule = runbookRules.find(candidate => candidate.id === id);
	if (rule === undefined) {
		return [withTone(`The runbook has no rule ${id}.`, 'attention')];
	}

	const {meaning, impact, evidence, safe, dangerous, sources} = rule.page;
	return [
		withTone(rule.id, 'quiet'),
		...(note === null ? [] : buildRunbookSection('Team notes', ...getTeamNoteLines(note))),
		...buildRunbookSection('Meaning', meaning),
		...buildRunbookSection('Impact', impact),
		...buildRunbookSection('Diagnosis', evidence),
		...buildRunbookSection('Mitigation', safe),
		...buildRunbookSection('Avoid', dangerous),
		...buildRunbookSection('Sources', ...sources),
	];
};

type RunbookState = {
	readonly kind: 'page';
	readonly row: RuleId;
	readonly note: TeamNote | null;
	readonly pane: TextPane;
};

const createRunbookState = (rule: RuleId, note: TeamNote | null): RunbookState => ({
	kind: 'page',
	row: rule,
	note,
	pane: setPaneText(
		{...emptyPane, wrap: true},
		buildRunbookLines(rule, note)
			.map(({text}) => text)
			.join('\n'),
	),
});

/** Longer lines are hard to read. */
const maxRunbookColumns = 120;

/** Reserves two rows for the title and three columns for the margins. */
const getRunbookViewport = ({height, size}: ScreenContext): Viewport => ({
	height: Math.max(height - 2, 1),
	columns: Math.min(size.columns, maxRunbookColumns) - 3,
});

const runbookBindings: readonly Binding[] = [
	...navigationBindings,
	bind('filter', {hint: 'search', label: 'search the page'}),
	bind('next-match'),
	bind('previous-match'),
	bind('wrap'),
	bind('back', {hint: true}),
];

const updateRunbook = (state: RunbookState, event: ScreenEvent, context: ScreenContext): ScreenUpdate<RunbookState> => {
	const viewport = getRunbookViewport(context);
	if (event.kind === 'filtered') {
		return nextState({...state, pane: searchPane(state.pane, event.text, viewport)});
	}

	if (event.kind !== 'verb') {
		return nextState(state);
	}

	switch (event.verb) {
		case 'filter': {
			return withIntents(state, {kind: 'filter', text: state.pane.query, prompt: '/'});
		}

		case 'back': {
			return withIntents(state, {kind: 'back'});
		}

		default: {
			const pane = handlePaneCommand(state.pane, event.verb, viewport);
			return nextState(pane === null ? state : {...state, pane});
		}
	}
};

export type RunbookModel = {
	readonly kind: 'page';
	readonly title: string;
	readonly where: string;
	readonly pane: PaneModel;
	readonly tones: readonly Tone[];
};

const selectRunbook = ({row: rule, note, pane}: RunbookState, context: ScreenContext): RunbookModel => {
	const model = selectPane(pane, getRunbookViewport(context));
	return {
		kind: 'page',
		title: getRuleTitle(rule),
		where: model.where,
		pane: model,
		tones: buildRunbookLines(rule, note)
			.slice(model.top, model.top + model.lines.length)
			.map(({tone}) => tone),
	};
};

export const runbookScreen: Screen<RunbookState, RunbookModel, Pick<RunbookState, 'row'>> = {
	open: ({row: rule}, {notes}) => createRunbookState(rule, notes.get(rule) ?? null),
	update: updateRunbook,
	select: selectRunbook,
	bindings: () => runbookBindings,
	helpTitle: () => 'runbook',
	header: () => ({crumbs: ['runbook']}),
};
