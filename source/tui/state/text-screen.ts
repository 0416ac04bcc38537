/** The behavior shared by screens that load one text and show it in a pane. */
import type {StyledLine} from '../../shared/styled-line.ts';
import type {EffectRequest} from './effect.ts';
import type {ScreenContext} from './environment.ts';
import {notLoaded, applyEffectReport, type LoadState} from './loading.ts';
import type {TonedText} from './model.ts';
import {isReloadEvent, nextState, type ScreenEvent, type ScreenUpdate} from './screen.ts';
import {
	emptyPane,
	handleTextScreenCommand,
	searchPane,
	selectPane,
	setPaneDiff,
	type TextModel,
	type NoticeModel,
} from './text-pane.ts';
import {getTextViewport, type TextPane} from './text-rows.ts';

type TextScreenLine = TonedText & Partial<Pick<StyledLine, 'change' | 'diff'>>;

export type TextScreenModel = TextModel | NoticeModel;

export type TextScreenState<Value> = {
	readonly text: LoadState<Value>;
	readonly lines: readonly TextScreenLine[];
	readonly pane: TextPane;
};

export const createTextScreenState = (pane: Partial<TextPane> = {}): TextScreenState<never> => ({
	text: notLoaded,
	lines: [],
	pane: {...emptyPane, wrap: true, ...pane},
});

export const withLines = <State extends TextScreenState<unknown>>(state: State, lines: State['lines']): State => ({
	...state,
	lines,
	pane: setPaneDiff(state.pane, lines),
});

/** `request` is the screen's only effect, and `layout` turns each value that it loads into lines. */
export const updateTextScreen = <State extends TextScreenState<unknown>>(
	state: State,
	event: ScreenEvent,
	context: ScreenContext,
	{request, layout}: {readonly request: EffectRequest; readonly layout: (loaded: State) => State},
): ScreenUpdate<State> => {
	if (isReloadEvent(event)) {
		return nextState(state, event.kind === 'changed' && state.text.busy ? [] : [request]);
	}

	if (event.kind === 'effect') {
		const loaded = {...state, text: applyEffectReport(state.text, event.event.report, context.now)};
		return nextState(loaded.text.value === state.text.value ? loaded : layout(loaded));
	}

	return updatePane(state, event, context);
};

type PaneState = Omit<TextScreenState<unknown>, 'text'>;

export const updatePane = <State extends PaneState>(
	state: State,
	event: ScreenEvent,
	context: ScreenContext,
): ScreenUpdate<State> => {
	if (event.kind === 'filtered') {
		return nextState({...state, pane: searchPane(state.pane, event.text, getTextViewport(context))});
	}

	return (
		(event.kind === 'verb' ? handleTextScreenCommand(state, state.lines, event.verb, context) : null) ??
		nextState(state)
	);
};

export const selectTextScreen = (
	state: PaneState,
	context: ScreenContext,
	title: string,
	aside: string | null = null,
): TextModel => {
	const pane = selectPane(state.pane, getTextViewport(context));
	const tones = state.lines.slice(pane.top, pane.top + pane.lines.length).map(({tone}) => tone);
	return {kind: 'text', title, aside, where: pane.where, pane, tones};
};
