import {getTeamNoteLines, type TeamNotes} from '../../../config/types.ts';
import {getRule, runbookRules} from '../../../explain/catalog/runbook.ts';
import type {Rule} from '../../../explain/catalog/types.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import {uiVocabulary} from '../../keys/vocabulary.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone} from '../../state/model.ts';
import {nextState, withIntents, type Screen, type ScreenEvent, type ScreenUpdate} from '../../state/screen.ts';
import {clampListPosition, initialListPosition, moveCursor, type ListPosition} from '../../state/scroll.ts';
import {buildTable, type TableModel} from '../../state/table.ts';

type RulesState = {
	readonly kind: 'rules';
	readonly query: string;
	readonly rules: readonly Rule[];
	readonly position: ListPosition;
};

export type RulesModel = {
	readonly title: string;
	readonly table: TableModel;
	/** The advice of the selected rule. */
	readonly advice: {readonly safe: string; readonly dangerous: string} | null;
};

const severityTones = {critical: 'bad', warning: 'attention', info: 'quiet'} as const;

/** Leaves two rows for the headings and seven for the advice. */
const getPageSize = ({height}: ScreenContext): number => Math.max(height - 9, 3);

/** Every word must occur in the rule or its team notes. Matches in the visible columns come first. */
function searchRules(query: string, notes: TeamNotes): readonly Rule[] {
	const words = query.toLowerCase().split(/\s+/u);
	const matches = (...texts: readonly string[]): boolean =>
		words.every(word => texts.some(text => text.toLowerCase().includes(word)));
	const inColumns = runbookRules.filter(({id, severity, title}) => matches(id, severity, title));
	const inPages = runbookRules.filter(({id, severity, title, page}) => {
		const note = notes.get(id);
		return matches(id, severity, title, ...Object.values(page).flat(), ...(note ? getTeamNoteLines(note) : []));
	});
	return [...new Set([...inColumns, ...inPages])];
}

const initialState: RulesState = {kind: 'rules', query: '', rules: runbookRules, position: initialListPosition};

function updateRules(state: RulesState, event: ScreenEvent, context: ScreenContext): ScreenUpdate<RulesState> {
	const {query, rules, position} = state;
	if (event.kind === 'filtered') {
		return nextState({...initialState, query: event.text, rules: searchRules(event.text, context.notes)});
	}

	if (event.kind !== 'verb') {
		return nextState(state);
	}

	switch (event.verb) {
		case 'open': {
			return withIntents(state, {kind: 'open-page', row: rules[position.cursor]!.id});
		}

		case 'filter': {
			return withIntents(state, {kind: 'filter', text: query});
		}

		case 'back': {
			return query === '' ? withIntents(state, {kind: 'back'}) : nextState(initialState);
		}

		default: {
			return nextState({
				...state,
				position: moveCursor(position, event.verb, rules.length, getPageSize(context)) ?? position,
			});
		}
	}
}

function selectRules({query, rules, position}: RulesState, context: ScreenContext): RulesModel {
	const {cursor, top} = clampListPosition(position, rules.length, getPageSize(context));
	const page = rules[cursor] && getRule(rules[cursor].id, uiVocabulary).page;
	return {
		title:
			query === ''
				? `Rule ${cursor + 1} of ${rules.length}`
				: `${rules.length} of ${runbookRules.length} rules match "${query}"`,
		table: buildTable<Rule>(
			[
				{title: 'SEVERITY', width: 8, cell: ({severity}) => withTone(severity, severityTones[severity])},
				{
					title: 'SITUATION',
					min: 10,
					width: Math.max(0, ...rules.map(({title}) => title.length)),
					cell: ({title}) => title,
				},
				{
					title: 'RULE',
					isOptional: true,
					width: Math.max(0, ...rules.map(({id}) => id.length)),
					cell: ({id}) => withTone(id, 'quiet'),
				},
			],
			rules.slice(top, top + getPageSize(context)),
			(_, index) => ({selected: top + index === cursor}),
		),
		advice: page === undefined ? null : {safe: page.safe, dangerous: page.dangerous},
	};
}

export const rulesScreen: Screen<RulesState, RulesModel, unknown> = {
	open: () => initialState,
	update: updateRules,
	select: selectRules,
	bindings: ({query, rules}) => [
		...navigationBindings,
		bind('open', {
			hint: true,
			label: 'open the runbook page',
			unavailable: rules.length === 0 ? 'no rule matches' : null,
		}),
		bind('filter', {hint: 'search', label: 'search all runbook pages'}),
		bind('rules', {unavailable: 'the runbook is already open'}),
		bind('back', {hint: query === '' ? true : 'clear search'}),
	],
	helpTitle: () => 'runbook',
	header: () => ({crumbs: ['runbook']}),
};
