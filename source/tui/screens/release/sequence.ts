import type {EffectEvent} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {applyEffectReport, notLoaded} from '../../state/loading.ts';
import {withTone} from '../../state/model.ts';
import {nextState, type ScreenUpdate} from '../../state/screen.ts';
import {createNotice, diffLineTones, setPaneLines, type NoticeModel, type TextModel} from '../../state/text-pane.ts';
import {selectTextScreen} from '../../state/text-screen.ts';
import {getSelectedRevision, type ReleaseState} from './state.ts';

/** Reads the order again after each reload. The old text stays until then, unless its subject changed. */
export const ensureSequence = (
	state: ReleaseState,
	reverse = state.sequence.request?.reverse ?? false,
): ScreenUpdate<ReleaseState> => {
	const {request: previous, text, pane} = state.sequence;
	const history = state.opened.value?.history;
	const revision = getSelectedRevision(state)?.revision ?? null;
	const isSameSubject = previous?.revision === revision && previous.reverse === reverse;
	if (history === undefined || (isSameSubject && previous.history === history)) {
		return nextState(state);
	}

	const request = {history, revision, reverse};
	return nextState(
		{
			...state,
			sequence: isSameSubject ? {request, text, pane} : {request, text: notLoaded, pane: {...pane, top: 0}},
		},
		[{use: 'read-sequence', key: 'sequence', mode: 'latest', input: request}],
	);
};

export const handleSequenceEffect = (
	state: ReleaseState,
	{report}: Extract<EffectEvent, {use: 'read-sequence'}>,
	now: number,
): ReleaseState => {
	const {sequence} = state;
	const text = applyEffectReport(sequence.text, report, now);
	const pane =
		text.value === sequence.text.value
			? sequence.pane
			: setPaneLines(sequence.pane, text.value?.map(line => line.text) ?? [], {keep: true});
	return {...state, sequence: {...sequence, text, pane}};
};

export const selectSequence = (
	{sequence: {request, text, pane}}: ReleaseState,
	context: ScreenContext,
): TextModel | NoticeModel => {
	if (text.problem !== null) {
		return createNotice(text.problem.message, 'bad', text.problem.hint);
	}

	if (text.value === null) {
		return createNotice('Loading …');
	}

	const lines = text.value.map(line => withTone(line.text, diffLineTones[line.role]));
	return selectTextScreen({pane, lines}, context, `Order of revision ${request?.revision ?? '·'}`);
};
