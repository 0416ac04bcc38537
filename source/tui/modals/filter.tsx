import {safeLiteral} from '../../shared/safe-text.ts';
import {createLinesView, renderInputLine} from '../components/lines.tsx';
import {bind} from '../keys/table.ts';
import {applyEditEvent, createTextInput, splitAtCaret, type TextInput, type CaretSplit} from '../state/line-edit.ts';
import {closeModal, keepModalOpen, type Modal, type ModalEvent, type ModalUpdate} from '../state/screen.ts';

/** The filter or search input. `before` is the query to restore on cancel. */
type FilterState = {readonly kind: 'filter'; readonly line: TextInput; readonly before: string};

/** Applies each edit to the screen immediately. Enter keeps the query and Escape restores the previous one. */
const updateFilter = (state: FilterState, event: ModalEvent): ModalUpdate<FilterState> => {
	if (event.kind !== 'verb') {
		const line = applyEditEvent(state.line, event) ?? state.line;
		return line.text === state.line.text
			? keepModalOpen({...state, line})
			: keepModalOpen({...state, line}, {kind: 'filtered', text: line.text});
	}

	if (event.verb === 'back') {
		return closeModal(state, {kind: 'filtered', text: state.before});
	}

	return event.verb === 'open' ? closeModal(state) : keepModalOpen(state, event);
};

export const filterModal: Modal<FilterState, CaretSplit, {readonly text: string}> = {
	open: ({text}) => ({kind: 'filter', line: createTextInput(text), before: text}),
	update: updateFilter,
	select: ({line}) => splitAtCaret(line),
	bindings: [
		bind('open', {hint: 'apply', label: 'apply the filter'}),
		bind('back', {hint: 'cancel', label: 'restore the previous filter'}),
		{...bind('down'), keys: ['down']},
		{...bind('up'), keys: ['up']},
	],
	footerRows: () => 1,
};

export const FilterView = createLinesView<CaretSplit>((model, columns, _, glyphs) => [
	renderInputLine({...model, prompt: safeLiteral('/')}, columns, glyphs),
]);
