import type {ReactElement} from 'react';
import {inputLine} from '../components/input-line.ts';
import {Lines} from '../components/lines.tsx';
import type {ViewProperties} from '../components/shown-model.ts';
import {bind} from '../keys/binding.ts';
import {aroundCaret, edit, lineOf, paste, type LineEdit} from '../state/line-edit.ts';
import {close, stay, type Modal, type ModalEvent, type ModalOutcome} from '../state/modal.ts';
import {useGlyphs} from '../theme/context.ts';

/** The filter or search input. `before` is the query to restore on cancel. */
type FilterState = {readonly kind: 'filter'; readonly prompt: string; readonly line: LineEdit; readonly before: string};

type FilterModel = {readonly kind: 'filter'; readonly prompt: string; readonly before: string; readonly after: string};

const selectFilter = (state: FilterState): FilterModel => ({kind: 'filter', prompt: state.prompt, ...aroundCaret(state.line)});

const typed = (state: FilterState, line: LineEdit | null): ModalOutcome<FilterState> => line === null
	? stay(state)
	: (line.text === state.line.text ? stay({...state, line}) : stay({...state, line}, {kind: 'filtered', text: line.text}));

/** Applies each edit to the screen immediately. Enter keeps the query and Escape restores the previous one. */
const updateFilter = (state: FilterState, event: ModalEvent): ModalOutcome<FilterState> => {
	if (event.kind === 'key') {
		return typed(state, edit(state.line, event.key));
	}

	if (event.kind === 'paste') {
		return typed(state, paste(state.line, event.text));
	}

	switch (event.verb) {
		case 'open': {
			return close(state);
		}

		case 'back': {
			return close(state, {kind: 'filtered', text: state.before});
		}

		default: {
			return stay(state, {kind: 'verb', verb: event.verb});
		}
	}
};

export const filterModal: Modal<FilterState, FilterModel, {readonly text: string; readonly prompt: string}> = {
	open: ({text, prompt}) => ({
		kind: 'filter', prompt, line: lineOf(text), before: text,
	}),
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
	return <Lines lines={[inputLine({...model, aside: null}, columns, glyphs)]} columns={columns} height={1}/>;
};
