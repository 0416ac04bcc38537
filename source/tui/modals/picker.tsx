import {capitalize} from '../../shared/format.ts';
import {fitToWidth, getDisplayWidth, takeTrailingColumns} from '../../shared/text-layout.ts';
import {createLinesView, renderCursor, renderInputLine} from '../components/lines.tsx';
import {gap, line, piece} from '../components/span.ts';
import {bind} from '../keys/table.ts';
import {flash} from '../state/intent.ts';
import {applyEditEvent, emptyTextInput, splitAtCaret, type TextInput, type CaretSplit} from '../state/line-edit.ts';
import {closeModal, keepModalOpen, type Modal, type ModalEvent, type ModalUpdate} from '../state/screen.ts';
import {clampListPosition, initialListPosition, moveCursor, type ListPosition} from '../state/scroll.ts';

export type Choice = {readonly value: string; readonly label: string; readonly detail: string};

type PickerInput = {
	/** What is being chosen. It is the prompt, and identifies the answer. */
	readonly id: string;
	readonly choices: readonly Choice[];
	readonly current: string | null;
	readonly note?: string;
	/** Input that matches this pattern can be chosen even if it is not listed. */
	readonly unlisted?: RegExp;
};

type PickerState = PickerInput & {readonly kind: 'picker'; readonly input: TextInput; readonly position: ListPosition};

type PickerModel = CaretSplit & {
	readonly prompt: string;
	readonly aside: string;
	readonly note: string;
	readonly rows: ReadonlyArray<{readonly label: string; readonly detail: string; readonly selected: boolean}>;
};

const headerRows = 2;

/** An exact match comes first, so that typing `prod` never selects `preprod`. */
function findChoices({choices, input, unlisted}: PickerState): readonly Choice[] {
	const query = input.text.trim();
	const exact = choices.filter(({label}) => label === query);
	const partial = choices.filter(({label}) => label.toLowerCase().includes(query.toLowerCase()));
	const typed =
		exact.length === 0 && unlisted?.test(query) === true
			? [{value: query, label: query, detail: 'not listed'}]
			: [];
	return [...new Set([...exact, ...partial, ...typed])];
}

/** Replaces the choices of an open picker. A cursor that the user has moved stays on its choice. */
export function replaceChoices(state: PickerState, choices: readonly Choice[]): PickerState {
	const selected = state.position.cursor === 0 ? undefined : findChoices(state)[state.position.cursor];
	const cursor = findChoices({...state, choices}).findIndex(({value}) => value === selected?.value);
	return {...state, choices, position: {...state.position, cursor: Math.max(cursor, 0)}};
}

function updatePicker(state: PickerState, event: ModalEvent, height: number): ModalUpdate<PickerState> {
	if (event.kind !== 'verb') {
		const input = applyEditEvent(state.input, event);
		return keepModalOpen(input === null ? state : {...state, input, position: initialListPosition});
	}

	const choices = findChoices(state);
	if (event.verb === 'open') {
		const choice = choices[state.position.cursor];
		return choice === undefined
			? keepModalOpen(state, flash(`No ${state.id} matches "${state.input.text}".`))
			: closeModal(state, {kind: 'answer', question: state.id, texts: [choice.value]});
	}

	const position = moveCursor(state.position, event.verb, choices.length, height - headerRows);
	return position === null ? closeModal(state) : keepModalOpen({...state, position});
}

function selectPicker(state: PickerState, height: number): PickerModel {
	const choices = findChoices(state);
	const {cursor, top} = clampListPosition(state.position, choices.length, height - headerRows);
	return {
		prompt: `${capitalize(state.id)}:`,
		...splitAtCaret(state.input),
		aside: choices.length === 0 ? 'no match' : `${cursor + 1} of ${choices.length}`,
		note: state.note ?? 'Type to filter.',
		rows: choices
			.slice(top, top + height - headerRows)
			.map(({value, label, detail}, index) => ({
				label,
				detail: value === state.current ? `(current) ${detail}` : detail,
				selected: top + index === cursor,
			})),
	};
}

export const pickerModal: Modal<PickerState, PickerModel, PickerInput> = {
	open: input => ({
		...input,
		kind: 'picker',
		input: emptyTextInput,
		position: {
			top: 0,
			cursor: Math.max(
				input.choices.findIndex(({value}) => value === input.current),
				0,
			),
		},
	}),
	update: updatePicker,
	select: selectPicker,
	bindings: [
		bind('open', {hint: 'select'}),
		{...bind('down', {hint: true}), keys: ['down', 'ctrl-n', 'tab']},
		{...bind('up', {hint: true}), keys: ['up', 'ctrl-p', 'shift-tab']},
		bind('back', {hint: 'cancel'}),
	],
};

export const PickerView = createLinesView<PickerModel>((model, columns, _, glyphs) => {
	const width = Math.min(Math.max(0, ...model.rows.map(({label}) => getDisplayWidth(label))), columns - 15);
	const rows = model.rows.map(({label, detail, selected}) => ({
		selected,
		// Long context and container names differ at the end.
		pieces: [
			...renderCursor(selected, glyphs),
			piece(fitToWidth(takeTrailingColumns(label, width), width + 2)),
			piece(detail, 'quiet'),
		],
	}));
	return [renderInputLine(model, columns, glyphs), line(gap(1), piece(model.note, 'quiet')), ...rows];
});
