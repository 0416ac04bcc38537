import type {ReactElement} from 'react';
import {ruleLine} from '../components/header.ts';
import {inputLine} from '../components/input-line.ts';
import {Lines} from '../components/lines.tsx';
import {paragraph} from '../components/paragraph.ts';
import {blankLine, gap, line, piece, type LineSpec} from '../components/piece.ts';
import type {ShownModel, ViewProperties} from '../components/shown-model.ts';
import {bind} from '../keys/binding.ts';
import {aroundCaret, edit, emptyLine, paste, type LineEdit} from '../state/line-edit.ts';
import {close, stay, type Modal, type ModalEvent, type ModalOutcome} from '../state/modal.ts';
import type {Question} from '../state/question.ts';
import {useGlyphs} from '../theme/context.ts';
import type {Glyphs} from '../theme/glyphs.ts';

type AskState = {
	readonly kind: 'ask';
	readonly question: Question;
	/** The answers to the previous steps. */
	readonly given: readonly string[];
	readonly line: LineEdit;
	/** The validation error for the last submitted answer, if any. */
	readonly wrong: string | null;
};

type AskModel = {
	readonly kind: 'ask';
	readonly title: string;
	readonly lines: readonly string[];
	readonly prompt: string;
	readonly before: string;
	readonly after: string;
	readonly wrong: string | null;
	/** Progress such as `1 of 2`, or null if there is only one step. */
	readonly step: string | null;
};

const selectAsk = (state: AskState): AskModel => {
	const {title, lines, steps} = state.question;
	return {
		kind: 'ask',
		title,
		lines,
		prompt: steps[state.given.length]?.prompt ?? '',
		...aroundCaret(state.line),
		wrong: state.wrong,
		step: steps.length > 1 ? `${state.given.length + 1} of ${steps.length}` : null,
	};
};

const answer = (state: AskState): ModalOutcome<AskState> => {
	const step = state.question.steps[state.given.length];
	const text = state.line.text.trim();
	if (step === undefined || text === '') {
		return stay({...state, wrong: 'Type an answer, or press Escape to cancel.'});
	}

	if (step.expected !== null && text !== step.expected) {
		return stay({...state, wrong: `That does not match ${step.expected}. Nothing was changed.`});
	}

	const given = [...state.given, text];
	return given.length === state.question.steps.length
		? close(state, {kind: 'answer', question: state.question.id, texts: given})
		: stay({
			...state, given, line: emptyLine, wrong: null,
		});
};

const updateAsk = (state: AskState, event: ModalEvent): ModalOutcome<AskState> => {
	switch (event.kind) {
		case 'key': {
			const edited = edit(state.line, event.key);
			return stay(edited === null ? state : {...state, line: edited, wrong: null});
		}

		case 'paste': {
			return stay({...state, line: paste(state.line, event.text), wrong: null});
		}

		case 'verb': {
			if (event.verb === 'open') {
				return answer(state);
			}

			return event.verb === 'back' ? close(state, {kind: 'flash', tone: 'said', text: 'Canceled. Nothing was changed.'}) : stay(state);
		}
	}
};

export const askModal: Modal<AskState, AskModel, Pick<AskState, 'question'>> = {
	open: ({question}) => ({
		kind: 'ask', question, given: [], line: emptyLine, wrong: null,
	}),
	update: updateAsk,
	select: selectAsk,
	bindings: [
		bind('open', {hint: 'submit', label: 'submit the answer'}),
		bind('back', {hint: 'cancel', label: 'cancel'}),
	],
	footerRows({question: {title, lines}}, {columns, rows}) {
		const width = Math.max(columns - 3, 20);
		const textRows = [title, ...lines].reduce((sum, text) => sum + Math.max(Math.ceil(text.length / width), 1), 0);
		// The separator, the input and the validation message take one row each.
		return Math.min(textRows + 3, Math.max(Math.floor(rows / 2), 3));
	},
};

/** The explanation is truncated if necessary, so that the input line is always visible. */
const askLines = (model: ShownModel<AskModel>, columns: number, height: number, glyphs: Glyphs): LineSpec[] => {
	const above = [ruleLine(columns, glyphs), ...paragraph(model.title, columns, {tone: 'strong'}), ...model.lines.flatMap(text => paragraph(text, columns))];
	const below = [
		inputLine({
			prompt: model.prompt, before: model.before, after: model.after, aside: model.step,
		}, columns, glyphs),
		model.wrong === null ? blankLine : line(gap(1), piece(model.wrong, 'attention')),
	];
	return [...above.slice(0, Math.max(height - below.length, 1)), ...below];
};

export const AskView = ({model, columns, height}: ViewProperties<AskModel>): ReactElement => <Lines lines={askLines(model, columns, height, useGlyphs())} columns={columns} height={height}/>;
