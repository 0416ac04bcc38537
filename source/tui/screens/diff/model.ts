import type {History} from '../../../core/ledger/types.ts';
import type {ToldLine} from '../../../core/print/told.ts';
import {bind, moving, type Binding} from '../../keys/binding.ts';
import type {Verb} from '../../keys/table.ts';
import type {DiffText, EffectRequest, ReleaseName} from '../../state/effect.ts';
import {follow, notLoaded, type Loading} from '../../state/loading.ts';
import {toned} from '../../state/model.ts';
import {next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import {textRoom, type TextPane} from '../../state/pane-rows.ts';
import {releaseCrumbs, type Screen} from '../../state/screen.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {said, type SaidModel, type TextModel} from '../../state/text-model.ts';
import {emptyPane, search, selectPane, withLines} from '../../state/text-pane.ts';
import {onTextVerb} from '../../state/text-screen.ts';
import {toldTones} from '../../state/told-tones.ts';

type DiffState = {
	readonly kind: 'diff';
	readonly release: ReleaseName;
	/** The history at the time of selection. It needs no refresh because the content of a revision does not change. */
	readonly history: History;
	readonly before: number;
	readonly after: number;
	/** Whether the compared values include chart defaults. */
	readonly computed: boolean;
	readonly text: Loading<DiffText>;
	readonly pane: TextPane;
};

const diffLines = ({text: {value}, computed}: DiffState): readonly ToldLine[] => {
	if (value === null) {
		return [];
	}

	return value.lines.length > 0 ? value.lines : [{text: `No differences in chart, ${computed ? 'computed' : 'user-supplied'} values, manifest or hooks.`, role: 'good', change: false}];
};

const diffBindings = ({computed, text}: DiffState): readonly Binding[] => {
	const unavailable = text.value === null ? 'the diff has not loaded' : null;
	return [
		...moving,
		bind('next', {hint: 'next', label: 'next difference', unavailable}),
		bind('previous', {hint: 'previous', label: 'previous difference', unavailable}),
		bind('filter', {hint: 'search', label: 'search the text', unavailable}),
		bind('next-match', {unavailable}),
		bind('previous-match', {unavailable}),
		bind('all', {hint: computed ? 'user values' : 'computed values', label: computed ? 'compare user-supplied values only' : 'compare computed values, including chart defaults', unavailable}),
		bind('wrap', {hint: true, unavailable}),
		bind('left', {unavailable}),
		bind('right', {unavailable}),
		bind('back', {hint: true}),
	];
};

type Next = Outcome<DiffState>;

const reading = ({history, before, after, computed}: DiffState): EffectRequest => ({
	use: 'read-diff', key: 'diff', mode: 'latest', input: {
		history, before, after, all: computed,
	},
});

const onVerb = (state: DiffState, verb: Verb, surroundings: Surroundings): Next => {
	if (verb !== 'all') {
		return onTextVerb(state, diffLines(state), verb, surroundings);
	}

	const turned = {...state, computed: !state.computed};
	return next(turned, [reading(turned)]);
};

const updateDiff = (state: DiffState, event: ScreenEvent, surroundings: Surroundings): Next => {
	switch (event.kind) {
		case 'opened': {
			return next(state, [reading(state)]);
		}

		case 'effect': {
			if (event.event.use !== 'read-diff') {
				return next(state);
			}

			const read = {...state, text: follow(state.text, event.event.report, surroundings.now)};
			return next(read.text.value === state.text.value ? read : {...read, pane: withLines(read.pane, diffLines(read).map(({text}) => text), {keep: true})});
		}

		case 'filtered': {
			return next({...state, pane: search(state.pane, event.text, textRoom(surroundings))});
		}

		case 'verb': {
			return onVerb(state, event.verb, surroundings);
		}

		default: {
			return next(state);
		}
	}
};

type DiffModel = {readonly kind: 'diff'; readonly body: TextModel | SaidModel};

const selectDiff = (state: DiffState, surroundings: Surroundings): DiffModel => {
	const {before, after, text: {value, problem, progress, busy}, pane} = state;
	const what = `${progress?.what ?? 'comparing two revisions'} …`;
	if (value === null) {
		return {kind: 'diff', body: problem === null ? said(what) : said(problem.message, 'bad', problem.hint)};
	}

	const model = selectPane(pane, textRoom(surroundings));
	return {
		kind: 'diff',
		body: {
			kind: 'text',
			title: `Revision ${before} (-) vs. revision ${after} (+)`,
			where: busy ? what : model.where,
			aside: value.summary,
			pane: model,
			tones: diffLines(state).slice(model.top, model.top + model.lines.length).map(({role}) => toldTones[role]),
		},
	};
};

export const diffScreen: Screen<DiffState, DiffModel, Pick<DiffState, 'release' | 'history' | 'before' | 'after'>> = {
	open: ({release, history, before, after}) => ({
		kind: 'diff', release, history, before, after, computed: false, text: notLoaded, pane: {...emptyPane, wrap: true, cursor: 0},
	}),
	update: updateDiff,
	select: selectDiff,
	bindings: diffBindings,
	helpTitle: () => 'revision diff',
	header: ({release, before, after, text}) => ({crumbs: releaseCrumbs(release), title: toned(`revision ${before} vs. ${after}`, 'accent'), loading: text}),
};
