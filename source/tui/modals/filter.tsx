import type {ReactElement} from 'react';
import {Lines, renderInputLine} from '../components/lines.tsx';
import type {ViewProperties} from '../components/span.ts';
import {bind} from '../keys/table.ts';
import {applyEditEvent, createTextInput, splitAtCaret, type TextInput} from '../state/line-edit.ts';
import {closeModal, keepModalOpen, type Modal, type ModalEvent, type ModalUpdate} from '../state/screen.ts';
import {useGlyphs} from '../theme.ts';

/** The filter or search input. `before` is the query to restore on cancel. */
type FilterState = {
	readonly kind: 'filter';
	readonly prompt: string;
	readonly line: TextInput;
	readonly before: string;
};

type FilterModel = {readonly kind: 'filter'; readonly prompt: string; readonly before: string; readonly after: string};

const selectFilter = (state: FilterState): FilterModel => ({
	kind: 'filter',
	prompt: state.prompt,
	...splitAtCaret(state.line),
});

const applyFilterEdit = (state: FilterState, line: TextInput | null): ModalUpdate<FilterState> =>
	line === null
		? keepModalOpen(state)
		: line.text === state.line.text
			? keepModalOpen({...state, line})
			: keepModalOpen({...state, line}, {kind: 'filtered', text: line.text});

/** Applies each edit to the screen immediately. Enter keeps the query and Escape restores the previous one. */
const updateFilter = (state: FilterState, event: ModalEvent): ModalUpdate<FilterState> => {
	if (event.kind !== 'verb') {
		return applyFilterEdit(state, applyEditEvent(state.line, event));
	}

	switch (event.verb) {
		case 'open': {
			return closeModal(state);
		}

		case 'back': {
			return closeModal(state, {kind: 'filtered', text: state.before});
		}

		default: {
			return keepModalOpen(state, {kind: 'verb', verb: event.verb});
		}
	}
};

export const filterModal: Modal<FilterState, FilterModel, {readonly text: string; readonly prompt: string}> = {
	open: ({text, prompt}) => ({kind: 'filter', prompt, line: createTextInput(text), before: text}),
	update: updateFilter,
	select: selectFilter,
	bindings: [
		bind('open', {hint: 'apply', label: 'apply the filter'}),
		bind('back', {hint: 'cancel', label: 'restore the previous filter'}),
		{...bind('down'), keys: ['down']},
		{...bind('up'), keys: ['up']},
	],
	footerRows: () => 1,
};

export const FilterView = ({model, columns}: ViewProperties<FilterModel>): ReactElement => {
	const glyphs = useGlyphs();
	return <Lines lines={[renderInputLine({...model, aside: null}, columns, glyphs)]} columns={columns} height={1} />;
};
