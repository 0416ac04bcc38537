import type {History} from '../../../release/history/types.ts';
import type {StyledLine} from '../../../shared/styled-line.ts';
import {bind, navigationBindings, type Binding, type KeyCommand} from '../../keys/table.ts';
import type {DiffText, EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {applyEffectReport, notLoaded, type LoadState} from '../../state/loading.ts';
import {withTone} from '../../state/model.ts';
import {
	getReleaseBreadcrumbs,
	nextState,
	type Screen,
	type ScreenEvent,
	type ScreenUpdate,
} from '../../state/screen.ts';
import {
	bindPaneKeys,
	createNotice,
	diffLineTones,
	emptyPane,
	handleTextScreenCommand,
	searchPane,
	selectPane,
	setPaneLines,
	type NoticeModel,
	type TextModel,
} from '../../state/text-pane.ts';
import {getTextViewport, type TextPane} from '../../state/text-rows.ts';

type DiffState = {
	readonly kind: 'diff';
	readonly release: ReleaseName;
	/** The history at the time of selection. It needs no refresh because the content of a revision does not change. */
	readonly history: History;
	readonly before: number;
	readonly after: number;
	/** Whether the compared values include chart defaults. */
	readonly computed: boolean;
	readonly full: boolean;
	readonly text: LoadState<DiffText>;
	readonly pane: TextPane;
};

const getDiffLines = ({text: {value}, computed}: DiffState): readonly StyledLine[] => {
	if (value === null) {
		return [];
	}

	return value.lines.length > 0
		? value.lines
		: [
				{
					text: `No differences in chart, ${computed ? 'computed' : 'user-supplied'} values, manifest or hooks.`,
					role: 'good',
					change: false,
				},
			];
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

type DiffUpdate = ScreenUpdate<DiffState>;

const requestDiff = ({history, before, after, computed, full}: DiffState): EffectRequest => ({
	use: 'read-diff',
	key: 'diff',
	mode: 'latest',
	input: {history, before, after, all: computed, full},
});

const handleDiffCommand = (state: DiffState, verb: KeyCommand, context: ScreenContext): DiffUpdate => {
	if (verb !== 'all' && verb !== 'fold') {
		return handleTextScreenCommand(state, getDiffLines(state), verb, context);
	}

	const toggled = verb === 'fold' ? {...state, full: !state.full} : {...state, computed: !state.computed};
	return nextState(toggled, [requestDiff(toggled)]);
};

const updateDiff = (state: DiffState, event: ScreenEvent, context: ScreenContext): DiffUpdate => {
	switch (event.kind) {
		case 'opened': {
			return nextState(state, [requestDiff(state)]);
		}

		case 'effect': {
			if (event.event.use !== 'read-diff') {
				return nextState(state);
			}

			const loaded = {...state, text: applyEffectReport(state.text, event.event.report, context.now)};
			return nextState(
				loaded.text.value === state.text.value
					? loaded
					: {
							...loaded,
							pane: setPaneLines(
								loaded.pane,
								getDiffLines(loaded).map(({text}) => text),
								{keep: true},
							),
						},
			);
		}

		case 'filtered': {
			return nextState({...state, pane: searchPane(state.pane, event.text, getTextViewport(context))});
		}

		case 'verb': {
			return handleDiffCommand(state, event.verb, context);
		}

		default: {
			return nextState(state);
		}
	}
};

type DiffModel = {readonly kind: 'diff'; readonly body: TextModel | NoticeModel};

const selectDiff = (state: DiffState, context: ScreenContext): DiffModel => {
	const {
		before,
		after,
		text: {value, problem, progress, busy},
		pane,
	} = state;
	const progressLabel = `${progress?.what ?? 'comparing two revisions'} …`;
	if (value === null) {
		return {
			kind: 'diff',
			body: problem === null ? createNotice(progressLabel) : createNotice(problem.message, 'bad', problem.hint),
		};
	}

	const model = selectPane(pane, getTextViewport(context));
	return {
		kind: 'diff',
		body: {
			kind: 'text',
			title: `Revision ${before} (-) vs. revision ${after} (+)`,
			where: busy ? progressLabel : model.where,
			aside: value.summary,
			pane: model,
			tones: getDiffLines(state)
				.slice(model.top, model.top + model.lines.length)
				.map(({role}) => diffLineTones[role]),
		},
	};
};

export const diffScreen: Screen<DiffState, DiffModel, Pick<DiffState, 'release' | 'history' | 'before' | 'after'>> = {
	open: ({release, history, before, after}) => ({
		kind: 'diff',
		release,
		history,
		before,
		after,
		computed: false,
		full: false,
		text: notLoaded,
		pane: {...emptyPane, wrap: true, cursor: 0},
	}),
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
