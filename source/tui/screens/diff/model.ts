import type {History} from '../../../release/history/types.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {DiffText, EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone} from '../../state/model.ts';
import {
	getReleaseBreadcrumbs,
	nextState,
	type Screen,
	type ScreenEvent,
	type ScreenUpdate,
} from '../../state/screen.ts';
import {bindPaneKeys, createLoadingNotice, diffLineTones} from '../../state/text-pane.ts';
import {
	createTextScreenState,
	selectTextScreen,
	updateTextScreen,
	withLines,
	type TextScreenState,
	type TextScreenModel,
} from '../../state/text-screen.ts';

type DiffState = TextScreenState<DiffText> & {
	readonly kind: 'diff';
	readonly release: ReleaseName;
	/** The history at the time of selection. It needs no refresh because the content of a revision does not change. */
	readonly history: History;
	readonly before: number;
	readonly after: number;
	/** Whether the compared values include chart defaults. */
	readonly computed: boolean;
	readonly full: boolean;
};

const layoutDiff = (state: DiffState): DiffState => {
	const lines = state.text.value!.lines.map(line => ({...line, tone: diffLineTones[line.role]}));
	const text = `No differences in chart, ${state.computed ? 'computed' : 'user-supplied'} values, manifest or hooks.`;
	return withLines(state, lines.length > 0 ? lines : [{text, tone: 'fine', change: false}]);
};

const getDiffBindings = ({computed, full, text, pane}: DiffState): readonly Binding[] => {
	const unavailable = text.value === null ? 'the diff has not loaded' : null;
	return [
		...navigationBindings,
		bind('next', {hint: 'next', label: 'next difference', unavailable}),
		bind('previous', {hint: 'previous', label: 'previous difference', unavailable}),
		bind('all', {
			hint: computed ? 'user values' : 'computed values',
			label: computed ? 'compare user-supplied values only' : 'compare computed values, including chart defaults',
			unavailable,
		}),
		bind('fold', {
			hint: full ? 'collapse' : 'expand',
			label: 'expand or collapse long and repeated changes',
			unavailable,
		}),
		...bindPaneKeys(pane),
		bind('back', {hint: true}),
	];
};

const requestDiff = ({history, before, after, computed, full}: DiffState): EffectRequest => ({
	use: 'read-diff',
	input: {history, before, after, all: computed, full},
});

const updateDiff = (state: DiffState, event: ScreenEvent, context: ScreenContext): ScreenUpdate<DiffState> => {
	if (event.kind !== 'verb' || (event.verb !== 'all' && event.verb !== 'fold')) {
		return updateTextScreen(state, event, context, {request: requestDiff(state), layout: layoutDiff});
	}

	const toggled = event.verb === 'fold' ? {...state, full: !state.full} : {...state, computed: !state.computed};
	return nextState(toggled, [requestDiff(toggled)]);
};

const selectDiff = (state: DiffState, context: ScreenContext): TextScreenModel => {
	const {before, after, text} = state;
	const notice = createLoadingNotice(text, text.progress?.what ?? 'comparing two revisions');
	if (text.value === null) {
		return notice;
	}

	const body = selectTextScreen(state, context, `Revision ${before} → ${after}`, text.value.summary);
	return text.busy ? {...body, where: notice.title} : body;
};

export const diffScreen: Screen<
	DiffState,
	TextScreenModel,
	Pick<DiffState, 'release' | 'history' | 'before' | 'after'>
> = {
	open: input => ({...input, ...createTextScreenState({cursor: 0}), kind: 'diff', computed: false, full: false}),
	update: updateDiff,
	select: selectDiff,
	bindings: getDiffBindings,
	helpTitle: () => 'revision diff',
	header: ({release, before, after, text}) => ({
		crumbs: getReleaseBreadcrumbs(release),
		title: withTone(`revision ${before} vs. ${after}`, 'accent'),
		loading: text,
	}),
};
