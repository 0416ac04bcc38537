import type {Result} from '../../shared/result.ts';
import {renderHorizontalRule} from '../components/bars.ts';
import {createLinesView, renderCursor, renderInputLine, renderParagraph} from '../components/lines.tsx';
import {gap, line, piece} from '../components/span.ts';
import {bind} from '../keys/table.ts';
import type {Intent} from '../state/intent.ts';
import {applyEditEvent, createTextInput, splitAtCaret, type TextInput, type CaretSplit} from '../state/line-edit.ts';
import {closeModal, keepModalOpen, type Modal, type ModalEvent} from '../state/screen.ts';

/** A text input, or a choice if `choices` is set. */
export type FormField = {
	readonly label: string;
	readonly value: string;
	readonly help: string;
	readonly choices?: readonly string[];
};

export type Form = {
	readonly title: string;
	readonly fields: readonly FormField[];
	/** Receives the trimmed values in field order. An error keeps the form open. */
	readonly submit: (values: readonly string[]) => Result<Intent>;
};

type FormState<Kind, Input> = {
	readonly kind: Kind;
	readonly input: Input;
	readonly values: readonly TextInput[];
	readonly cursor: number;
	readonly error: string | null;
};

type FormModel = {
	readonly title: string;
	readonly fields: ReadonlyArray<CaretSplit & {readonly label: string; readonly isEditing: boolean}>;
	readonly cursor: number;
	readonly help: string;
	readonly error: string | null;
};

const focusOffsets: Readonly<Record<string, number>> = {down: 1, up: -1, 'next-tab': 1, 'shift-tab': -1};
const choiceOffsets: Readonly<Record<string, number>> = {right: 1, space: 1, left: -1};

const editField = ({choices}: FormField, value: TextInput, event: Exclude<ModalEvent, {kind: 'verb'}>): TextInput => {
	if (choices === undefined) {
		return applyEditEvent(value, event) ?? value;
	}

	const offset = event.kind === 'key' ? (choiceOffsets[event.key.name] ?? 0) : 0;
	return createTextInput(choices.at((choices.indexOf(value.text) + offset) % choices.length)!);
};

/** Creates a modal that edits a few fields below the screen and then plans an action. */
export const createFormModal = <Kind extends string, Input>(
	kind: Kind,
	describe: (input: Input) => Form,
): Modal<FormState<Kind, Input>, FormModel, Input> => ({
	open: input => ({
		kind,
		input,
		values: describe(input).fields.map(({value}) => createTextInput(value)),
		cursor: 0,
		error: null,
	}),
	update(state, event) {
		const {input, values, cursor} = state;
		const {fields, submit} = describe(input);
		const offset =
			event.kind === 'paste' ? undefined : focusOffsets[event.kind === 'key' ? event.key.name : event.verb];
		if (offset !== undefined) {
			return keepModalOpen({...state, cursor: (cursor + offset + fields.length) % fields.length, error: null});
		}

		if (event.kind !== 'verb') {
			const edited = editField(fields[cursor]!, values[cursor]!, event);
			return keepModalOpen({...state, values: values.with(cursor, edited), error: null});
		}

		if (event.verb !== 'open') {
			return closeModal(state);
		}

		const result = submit(values.map(({text}) => text.trim()));
		return result.ok
			? closeModal(state, result.value)
			: keepModalOpen({...state, error: `${result.problem.message} ${result.problem.hint ?? ''}`});
	},
	select({input, values, cursor, error}) {
		const {title, fields} = describe(input);
		const width = Math.max(...fields.map(({label}) => label.length)) + 1;
		return {
			title,
			cursor,
			error,
			help: `${fields[cursor]!.help}${fields[cursor]!.choices === undefined ? '' : ' Space changes it.'}`,
			fields: fields.map(({label, choices}, index) => ({
				label: label.padEnd(width),
				isEditing: index === cursor && choices === undefined,
				...(choices === undefined
					? splitAtCaret(values[index]!)
					: {
							before: choices
								.map(choice => `(${choice === values[index]!.text ? '*' : ' '}) ${choice}`)
								.join('  '),
							after: '',
						}),
			})),
		};
	},
	bindings: [
		bind('open', {hint: 'plan', label: 'plan with these values'}),
		bind('next-tab', {hint: 'next field', label: 'next field'}),
		bind('back', {hint: 'cancel', label: 'cancel'}),
	],
	// The separator and the title take one row each, and the help takes two.
	footerRows: ({values}) => values.length + 4,
});

export const FormView = createLinesView<FormModel>((model, columns, _, glyphs) => [
	renderHorizontalRule(columns, glyphs),
	line(gap(1), piece(model.title, 'strong')),
	...model.fields.map(({label, before, after, isEditing}, index) =>
		line(
			...renderCursor(index === model.cursor, glyphs),
			...(isEditing
				? renderInputLine({prompt: label, before, after}, columns - 3, glyphs).pieces.slice(1)
				: [piece(label, index === model.cursor ? 'accent' : 'quiet'), gap(1), piece(before), piece(after)]),
		),
	),
	...renderParagraph(model.error ?? model.help, columns, {tone: model.error === null ? 'quiet' : 'attention'}),
]);
