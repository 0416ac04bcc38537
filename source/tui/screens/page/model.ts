import type {RuleId} from '../../../core/explain/rule-id.ts';
import {rows} from '../../../core/runbook/rows.ts';
import {noteLines, type TeamNote} from '../../../core/runbook/team-note.ts';
import {bind, moving, type Binding} from '../../keys/binding.ts';
import {toned, type Tone, type Toned} from '../../state/model.ts';
import {ask, next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import type {PaneRoom, TextPane} from '../../state/pane-rows.ts';
import type {Screen} from '../../state/screen.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {emptyPane, readOn, search, selectPane, withText, type PaneModel} from '../../state/text-pane.ts';

const section = (title: string, ...texts: readonly string[]): readonly Toned[] => [toned(''), toned(title, 'strong'), ...texts.map(text => toned(text))];

const pageTitle = (id: RuleId): string => rows.find(row => row.id === id)?.title ?? id;

const pageText = (id: RuleId, note: TeamNote | null): readonly Toned[] => {
	const row = rows.find(candidate => candidate.id === id);
	if (row === undefined) {
		return [toned(`The runbook has no rule ${id}.`, 'attention')];
	}

	const {meaning, impact, evidence, safe, dangerous, sources} = row.words;
	return [
		toned(row.id, 'quiet'),
		...note === null ? [] : section('Team notes', ...noteLines(note)),
		...section('Meaning', meaning),
		...section('Impact', impact),
		...section('Evidence', evidence),
		...section('Options', safe),
		...section('Avoid', dangerous),
		...section('Sources', ...sources),
	];
};

type PageState = {readonly kind: 'page'; readonly row: RuleId; readonly note: TeamNote | null; readonly pane: TextPane};

const initialPage = (row: RuleId, note: TeamNote | null): PageState => ({kind: 'page', row, note, pane: withText({...emptyPane, wrap: true}, pageText(row, note).map(({text}) => text).join('\n'))});

/** Longer lines are hard to read. */
const readable = 120;

/** Reserves two rows for the title and three columns for the margins. */
const pageRoom = ({height, size}: Surroundings): PaneRoom => ({height: Math.max(height - 2, 1), columns: Math.min(size.columns, readable) - 3});

const pageBindings: readonly Binding[] = [
	...moving,
	bind('filter', {hint: 'search', label: 'search the page'}),
	bind('next-match'),
	bind('previous-match'),
	bind('wrap'),
	bind('back', {hint: true}),
];

const updatePage = (state: PageState, event: ScreenEvent, surroundings: Surroundings): Outcome<PageState> => {
	const room = pageRoom(surroundings);
	if (event.kind === 'filtered') {
		return next({...state, pane: search(state.pane, event.text, room)});
	}

	if (event.kind !== 'verb') {
		return next(state);
	}

	switch (event.verb) {
		case 'filter': {
			return ask(state, {kind: 'filter', text: state.pane.query, prompt: '/'});
		}

		case 'back': {
			return ask(state, {kind: 'back'});
		}

		default: {
			const pane = readOn(state.pane, event.verb, room);
			return next(pane === null ? state : {...state, pane});
		}
	}
};

export type PageModel = {readonly kind: 'page'; readonly title: string; readonly where: string; readonly pane: PaneModel; readonly tones: readonly Tone[]};

const selectPage = ({row, note, pane}: PageState, surroundings: Surroundings): PageModel => {
	const model = selectPane(pane, pageRoom(surroundings));
	return {
		kind: 'page', title: pageTitle(row), where: model.where, pane: model, tones: pageText(row, note).slice(model.top, model.top + model.lines.length).map(({tone}) => tone),
	};
};

export const pageScreen: Screen<PageState, PageModel, Pick<PageState, 'row'>> = {
	open: ({row}, {notes}) => initialPage(row, notes.get(row) ?? null),
	update: updatePage,
	select: selectPage,
	bindings: () => pageBindings,
	helpTitle: () => 'runbook',
	header: () => ({crumbs: ['runbook']}),
};
