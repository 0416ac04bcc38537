import {renderHorizontalRule} from '../components/bars.ts';
import {createLinesView, renderInputLine, renderParagraph} from '../components/lines.tsx';
import {blankLine, gap, line, piece, type LineSpec, type SafeModel} from '../components/span.ts';
import {bind} from '../keys/table.ts';
import {flash, type Question} from '../state/intent.ts';
import {
	applyEditEvent,
	createTextInput,
	emptyTextInput,
	splitAtCaret,
	type TextInput,
	type CaretSplit,
} from '../state/line-edit.ts';
import {closeModal, keepModalOpen, type Modal, type ModalEvent, type ModalUpdate} from '../state/screen.ts';
import type {Glyphs} from '../theme.ts';

type PromptState = {
	readonly kind: 'ask';
	readonly question: Question;
	/** The answers to the previous steps. */
	readonly given: readonly string[];
	readonly line: TextInput;
	/** The validation error for the last submitted answer, if any. */
	readonly inputError: string | null;
};

type PromptModel = CaretSplit & {
	readonly title: string;
	readonly lines: readonly string[];
	readonly prompt: string;
	readonly inputError: string | null;
	/** Progress such as `step 1 of 2`, or null if there is only one step. */
	readonly aside: string | null;
};

const selectPrompt = (state: PromptState): PromptModel => {
	const {title, lines, steps} = state.question;
	const instruction = steps[state.given.length]?.instruction;
	return {
		title,
		lines: [...lines, ...(instruction === undefined ? [] : [instruction])],
		prompt: steps[state.given.length]?.prompt ?? '',
		...splitAtCaret(state.line),
		inputError: state.inputError,
		aside: steps.length > 1 ? `step ${state.given.length + 1} of ${steps.length}` : null,
	};
};

const submitAnswer = (state: PromptState): ModalUpdate<PromptState> => {
	const step = state.question.steps[state.given.length];
	const text = state.line.text.trim();
	if (step === undefined || text === '') {
		return keepModalOpen({...state, inputError: 'Type an answer, or press Escape to cancel.'});
	}

	if (step.expected !== null && text !== step.expected) {
		return keepModalOpen({...state, inputError: `That does not match ${step.expected}. Nothing was changed.`});
	}

	const given = [...state.given, text];
	return given.length === state.question.steps.length
		? closeModal(state, {kind: 'answer', question: state.question.id, texts: given})
		: keepModalOpen({...state, given, line: emptyTextInput, inputError: null});
};

const updatePrompt = (state: PromptState, event: ModalEvent): ModalUpdate<PromptState> => {
	if (event.kind !== 'verb') {
		const edited = applyEditEvent(state.line, event);
		return keepModalOpen(edited === null ? state : {...state, line: edited, inputError: null});
	}

	if (event.verb === 'back') {
		return closeModal(state, flash('Canceled. Nothing was changed.'));
	}

	return event.verb === 'open' ? submitAnswer(state) : keepModalOpen(state);
};

export const promptModal: Modal<
	PromptState,
	PromptModel,
	Pick<PromptState, 'question'> & {readonly suggestion?: string}
> = {
	open: ({question, suggestion = ''}) => ({
		kind: 'ask',
		question,
		given: [],
		line: createTextInput(suggestion),
		inputError: null,
	}),
	update: updatePrompt,
	select: selectPrompt,
	bindings: [
		bind('open', {hint: 'submit', label: 'submit the answer'}),
		bind('back', {hint: 'cancel', label: 'cancel'}),
	],
	footerRows(state, {columns, rows}) {
		const {title, lines} = selectPrompt(state);
		const width = Math.max(columns - 3, 20);
		const textRows = [title, ...lines].reduce((sum, text) => sum + Math.max(Math.ceil(text.length / width), 1), 0);
		// The separator, the input and the validation message take one row each.
		return Math.min(textRows + 3, Math.max(Math.floor(rows / 2), 3));
	},
};

/** The explanation is truncated if necessary, so that the input line is always visible. */
const renderPrompt = (model: SafeModel<PromptModel>, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const explanationLines = [
		renderHorizontalRule(columns, glyphs),
		...renderParagraph(model.title, columns, {tone: 'strong'}),
		...model.lines.flatMap(text => renderParagraph(text, columns)),
	];
	const inputLines = [
		renderInputLine(model, columns, glyphs),
		model.inputError === null ? blankLine : line(gap(1), piece(model.inputError, 'attention')),
	];
	return [...explanationLines.slice(0, Math.max(height - inputLines.length, 1)), ...inputLines];
};

export const PromptView = createLinesView<PromptModel>(renderPrompt);
