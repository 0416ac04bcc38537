import {formatCount} from '../../shared/format.ts';
import type {LineStyle, StyledLine} from '../../shared/styled-line.ts';
import {bind, type Binding, type KeyCommand} from '../keys/table.ts';
import type {ScreenContext} from './environment.ts';
import {flash} from './intent.ts';
import type {LoadState} from './loading.ts';
import type {Tone} from './model.ts';
import {nextState, withIntents, type ScreenUpdate} from './screen.ts';
import {getScrollDistance} from './scroll.ts';
import {
	countFittingLines,
	countFittingLinesBefore,
	getMaxScrollTop,
	getTextViewport,
	type TextPane,
	type Viewport,
} from './text-rows.ts';

export const emptyPane: TextPane = {
	lines: [],
	diffs: [],
	cursor: null,
	top: 0,
	left: 0,
	wrap: false,
	query: '',
	matches: [],
	match: null,
};

const horizontalScrollColumns = 8;

const findMatchingLines = ({lines}: Pick<TextPane, 'lines'>, query: string): number[] => {
	const lowercaseQuery = query.toLowerCase();
	return query === ''
		? []
		: lines.flatMap((line, index) => (line.toLowerCase().includes(lowercaseQuery) ? [index] : []));
};

/** The part of a line that a model needs in order to draw it with `renderDiffRows`. */
export type DiffRow = {readonly text: string; readonly tone: Tone; readonly diff: StyledLine['diff']};

export const toDiffRow = ({text, role, diff}: StyledLine): DiffRow => ({
	text: diff === undefined ? text : '',
	tone: diffLineTones[role],
	diff,
});

/** Replaces the content. The wrap setting, the search query and, as far as possible, the position are kept. */
export const setPaneLines = (pane: TextPane, lines: readonly string[], diffs: TextPane['diffs'] = []): TextPane => {
	const matches = findMatchingLines({lines}, pane.query);
	const last = Math.max(lines.length - 1, 0);
	return {
		...pane,
		lines,
		diffs,
		matches,
		match: pane.match !== null && pane.match < matches.length ? pane.match : null,
		top: Math.min(pane.top, last),
		cursor: pane.cursor === null ? null : Math.min(pane.cursor, last),
	};
};

/** Like `setPaneLines`, for lines that may hold changes. */
export const setPaneDiff = (pane: TextPane, lines: ReadonlyArray<Pick<StyledLine, 'text' | 'diff'>>): TextPane =>
	setPaneLines(
		pane,
		lines.map(({text}) => text),
		lines.map(({diff}) => diff),
	);

export const setPaneText = (pane: TextPane, text: string): TextPane => setPaneLines(pane, text.trimEnd().split('\n'));

const scrollPaneTo = (pane: TextPane, top: number, viewport: Viewport): TextPane => ({
	...pane,
	top: Math.max(0, Math.min(top, getMaxScrollTop(pane, viewport))),
});

/** Clamps the cursor to the content and scrolls it into view. */
const setPaneCursor = (pane: TextPane, line: number, viewport: Viewport): TextPane => {
	const cursor = Math.max(0, Math.min(line, pane.lines.length - 1));
	const minTop = cursor + 1 - countFittingLinesBefore(pane, cursor + 1, viewport);
	return scrollPaneTo({...pane, cursor}, Math.max(Math.min(pane.top, cursor), minTop), viewport);
};

/** Moves the cursor, skipping blank lines. */
const movePaneCursor = (pane: TextPane, lines: number, viewport: Viewport): TextPane => {
	const target = Math.max(0, Math.min((pane.cursor ?? 0) + lines, pane.lines.length - 1));
	const step = Math.sign(lines);
	let cursor = target;
	while (pane.lines[cursor] === '') {
		cursor += step;
	}

	return setPaneCursor(pane, pane.lines[cursor] === undefined ? target : cursor, viewport);
};

/** Scrolls a line into view and selects it if the pane has a cursor. */
export const revealLine = (pane: TextPane, line: number, viewport: Viewport): TextPane => {
	const isVisible = line >= pane.top && line < pane.top + countFittingLines(pane, pane.top, viewport);
	const scrolled = isVisible ? pane : scrollPaneTo(pane, line - Math.floor(viewport.height / 3), viewport);
	return pane.cursor === null ? scrolled : setPaneCursor(scrolled, line, viewport);
};

/** Jumps to the nearest candidate line in the given direction. Returns null if there is none. */
export const revealNextLine = (
	pane: TextPane,
	candidates: readonly number[],
	direction: 1 | -1,
	viewport: Viewport,
): TextPane | null => {
	const from = pane.cursor ?? pane.top;
	const line = direction === 1 ? candidates.find(index => index > from) : candidates.findLast(index => index < from);
	return line === undefined ? null : revealLine(pane, line, viewport);
};

const revealMatch = (pane: TextPane, match: number, viewport: Viewport): TextPane =>
	revealLine({...pane, match}, pane.matches[match] ?? 0, viewport);

/** Searches case-insensitively and jumps to the first match at or after the current position. */
export const searchPane = (pane: TextPane, query: string, viewport: Viewport): TextPane => {
	const matches = findMatchingLines(pane, query);
	const searched = {...pane, query, matches, match: null};
	if (matches.length === 0) {
		return searched;
	}

	const nextMatch = matches.findIndex(line => line >= (pane.cursor ?? pane.top));
	return revealMatch(searched, Math.max(nextMatch, 0), viewport);
};

/** The keys that search, wrap and scroll a pane sideways. */
export const bindPaneKeys = ({query, matches, wrap}: TextPane): readonly Binding[] => {
	const noMatch =
		query === '' ? 'press / to search first' : matches.length === 0 ? 'the search has no matches' : null;
	const wrapped = wrap ? 'lines are wrapped; press w to unwrap them' : null;
	return [
		bind('filter', {hint: 'search', label: 'search the text'}),
		bind('next-match', {unavailable: noMatch}),
		bind('previous-match', {unavailable: noMatch}),
		bind('wrap', {hint: true}),
		bind('left', {unavailable: wrapped}),
		bind('right', {unavailable: wrapped}),
	];
};

/** Returns null if text panes do not handle the command. */
export const handlePaneCommand = (pane: TextPane, verb: KeyCommand, viewport: Viewport): TextPane | null => {
	const countPageLines = verb === 'page-up' ? countFittingLinesBefore : countFittingLines;
	const lines = getScrollDistance(verb, pane.lines.length, countPageLines(pane, pane.cursor ?? pane.top, viewport));
	if (lines !== null) {
		return pane.cursor === null
			? scrollPaneTo(pane, pane.top + lines, viewport)
			: movePaneCursor(pane, lines, viewport);
	}

	switch (verb) {
		case 'left': {
			return {...pane, left: Math.max(pane.left - horizontalScrollColumns, 0)};
		}

		case 'right': {
			return pane.wrap ? pane : {...pane, left: pane.left + horizontalScrollColumns};
		}

		case 'wrap': {
			const toggled = {...pane, wrap: !pane.wrap, left: 0};
			return pane.cursor === null ? toggled : setPaneCursor(toggled, pane.cursor, viewport);
		}

		case 'next-match':
		case 'previous-match': {
			const {length} = pane.matches;
			if (length === 0) {
				return pane;
			}

			const from = pane.match ?? (verb === 'next-match' ? -1 : 0);
			return revealMatch(pane, (from + (verb === 'next-match' ? 1 : -1) + length) % length, viewport);
		}

		default: {
			return null;
		}
	}
};

/** The visible lines of a pane, not yet truncated, and its scroll position. */
export type PaneModel = {
	/** Whether to highlight the lines that have no tone of their own. */
	readonly isYaml?: boolean;
	readonly lines: readonly string[];
	readonly diffs: TextPane['diffs'];
	/** The index of the cursor among the visible lines, or null if the pane has no cursor. */
	readonly cursorAt: number | null;
	/** The index of the first visible line in the full text. */
	readonly top: number;
	readonly left: number;
	readonly wrap: boolean;
	/** The index of the active search match among the visible lines. */
	readonly matchAt: number | null;
	/** The scroll position, such as `12 to 30 of 214`, or the search status. */
	readonly where: string;
};

const formatPanePosition = (pane: TextPane, top: number, viewport: Viewport): string => {
	const {lines, query, matches, match} = pane;
	if (query !== '') {
		return matches.length === 0
			? `no match for ${query}`
			: `match ${match === null ? '·' : match + 1} of ${matches.length} for ${query}`;
	}

	const end = top + countFittingLines(pane, top, viewport);
	return top === 0 && end >= lines.length
		? formatCount(lines.length, 'line')
		: `${top + 1} to ${Math.min(end, lines.length)} of ${lines.length}`;
};

export const selectPane = (pane: TextPane, viewport: Viewport): PaneModel => {
	const top = Math.min(pane.top, getMaxScrollTop(pane, viewport));
	const line = pane.match === null ? null : (pane.matches[pane.match] ?? null);
	return {
		lines: pane.lines.slice(top, top + viewport.height),
		diffs: pane.diffs.slice(top, top + viewport.height),
		cursorAt: pane.cursor === null ? null : pane.cursor - top,
		top,
		left: pane.left,
		wrap: pane.wrap,
		// If the pane has a cursor, it already marks the match.
		matchAt:
			pane.cursor !== null || line === null || line < top || line >= top + viewport.height ? null : line - top,
		where: formatPanePosition(pane, top, viewport),
	};
};

/** Scrollable text with a title. `aside` is an optional legend, and `tones` has the style of each visible line. */
export type TextModel = {
	readonly kind: 'text';
	readonly title: string;
	readonly where: string;
	readonly aside: string | null;
	readonly pane: PaneModel;
	readonly tones: readonly Tone[] | null;
};

/** A loading message or an error that replaces the screen content. */
export type NoticeModel = {
	readonly kind: 'said';
	readonly title: string;
	readonly hint: string | null;
	readonly tone: Tone;
};

export const createNotice = (title: string, tone: Tone = 'quiet', hint: string | null = null): NoticeModel => ({
	kind: 'said',
	title,
	hint,
	tone,
});

/** Stands in for data that is still loading or failed to load. */
export const createLoadingNotice = ({problem}: Pick<LoadState<unknown>, 'problem'>, activity: string): NoticeModel =>
	problem === null ? createNotice(`${activity} …`) : createNotice(problem.message, 'bad', problem.hint);

/** Jumps between changes, searches, scrolls or goes back. Returns null for any other command. */
export const handleTextScreenCommand = <S extends {readonly pane: TextPane}>(
	state: S,
	lines: ReadonlyArray<{readonly change?: boolean}>,
	verb: KeyCommand,
	context: ScreenContext,
): ScreenUpdate<S> | null => {
	const viewport = getTextViewport(context);
	switch (verb) {
		case 'next':
		case 'previous': {
			const changes = lines.flatMap(({change}, index) => (change === true ? [index] : []));
			const pane = revealNextLine(state.pane, changes, verb === 'next' ? 1 : -1, viewport);
			return pane === null
				? withIntents(state, flash(`No other difference ${verb === 'next' ? 'below' : 'above'}.`))
				: nextState({...state, pane});
		}

		case 'filter': {
			return withIntents(state, {kind: 'filter', text: state.pane.query});
		}

		case 'back': {
			return withIntents(state, {kind: 'back'});
		}

		default: {
			const pane = handlePaneCommand(state.pane, verb, viewport);
			return pane && nextState({...state, pane});
		}
	}
};

export const diffLineTones: Readonly<Record<LineStyle, Tone>> = {
	good: 'fine',
	attention: 'attention',
	bad: 'bad',
	quiet: 'quiet',
	strong: 'strong',
	before: 'removed',
	after: 'added',
	plain: 'plain',
};
