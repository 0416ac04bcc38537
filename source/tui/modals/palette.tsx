import type {ReactElement} from 'react';
import {shown, words} from '../../core/text/shown.ts';
import {fit} from '../../core/text/width.ts';
import {inputLine} from '../components/input-line.ts';
import {Lines} from '../components/lines.tsx';
import {paragraph} from '../components/paragraph.ts';
import {gap, piece, type LineSpec} from '../components/piece.ts';
import type {ViewProperties} from '../components/shown-model.ts';
import {bind, keyLabel, type Binding} from '../keys/binding.ts';
import {aroundCaret, edit, emptyLine, paste, type LineEdit} from '../state/line-edit.ts';
import {close, stay, type Modal, type ModalEvent, type ModalOutcome} from '../state/modal.ts';
import {atTop, moveCursor, settle, type ListPosition} from '../state/scroll.ts';
import {useGlyphs} from '../theme/context.ts';

/** `bindings` are the commands that were active when the palette was opened. */
type PaletteState = {readonly kind: 'palette'; readonly bindings: readonly Binding[]; readonly line: LineEdit; readonly position: ListPosition};

/** Scores a greedy subsequence match by the gaps between its letters. Returns null if there is no match. */
const scattered = (letters: readonly string[], target: string): number | null => {
	let at = -1;
	let score = 0;
	for (const letter of letters) {
		const found = target.indexOf(letter, at + 1);
		if (found === -1) {
			return null;
		}

		const startsWord = found === 0 || target[found - 1] === ' ';
		score += startsWord ? 0 : (found === at + 1 ? 1 : 2 + found - at);
		at = found;
	}

	return score;
};

/**
 * Lower is better: a word prefix ranks first, then a substring, then a subsequence. Returns null if there is no match.
 */
const fuzzyScore = (wanted: string, text: string): number | null => {
	const typed = wanted.trim().toLowerCase();
	const target = text.toLowerCase();
	if (` ${target}`.includes(` ${typed}`)) {
		return 0;
	}

	const apart = scattered([...typed.replaceAll(' ', '')], target);
	return apart === null ? null : (target.includes(typed) ? 1 : 2 + apart);
};

/** A command matches by its label or its id. */
const scoreOf = (typed: string, {label, verb}: Binding): number | null => {
	const scores = [label, verb.replaceAll('-', ' ')].map(text => fuzzyScore(typed, text)).filter(score => score !== null);
	return scores.length === 0 ? null : Math.min(...scores);
};

/** Returns the matching commands, best first. An empty query returns all of them in their original order. */
export const matching = (bindings: readonly Binding[], typed: string): readonly Binding[] => bindings
	.map((binding, index) => ({binding, index, score: scoreOf(typed, binding)}))
	.filter((entry): entry is typeof entry & {score: number} => entry.score !== null)
	.toSorted((a, b) => a.score === b.score ? a.index - b.index : a.score - b.score)
	.map(({binding}) => binding);

type PaletteModel = {
	readonly kind: 'palette';
	readonly before: string;
	readonly after: string;
	readonly count: string;
	readonly entries: ReadonlyArray<{readonly label: string; readonly keys: string; readonly unavailable: string | null; readonly current: boolean}>;
};

const selectPalette = (state: PaletteState, height: number): PaletteModel => {
	const found = matching(state.bindings, state.line.text);
	const {cursor, top} = settle(state.position, found.length, height - 1);
	return {
		kind: 'palette',
		...aroundCaret(state.line),
		count: found.length === 0 ? 'no matching command' : `${found.length} of ${state.bindings.length}`,
		entries: found.slice(top, top + height - 1).map(({label, keys, unavailable}, index) => ({
			label, keys: keys.map(name => keyLabel(name)).join(' '), unavailable, current: top + index === cursor,
		})),
	};
};

const retyped = (state: PaletteState, line: LineEdit | null): ModalOutcome<PaletteState> =>
	stay(line === null ? state : {...state, line, position: line.text === state.line.text ? state.position : atTop});

const updatePalette = (state: PaletteState, event: ModalEvent, height: number): ModalOutcome<PaletteState> => {
	if (event.kind === 'key') {
		return retyped(state, edit(state.line, event.key));
	}

	if (event.kind === 'paste') {
		return retyped(state, paste(state.line, event.text));
	}

	const found = matching(state.bindings, state.line.text);
	switch (event.verb) {
		case 'back': {
			return close(state);
		}

		case 'open': {
			const chosen = found[state.position.cursor];
			if (chosen === undefined) {
				return stay(state);
			}

			return chosen.unavailable === null ? close(state, {kind: 'verb', verb: chosen.verb}) : stay(state, {kind: 'flash', tone: 'said', text: `Unavailable: ${chosen.unavailable}`});
		}

		default: {
			return stay({...state, position: moveCursor(state.position, event.verb, found.length, height - 1) ?? state.position});
		}
	}
};

export const paletteModal: Modal<PaletteState, PaletteModel, Pick<PaletteState, 'bindings'>> = {
	open: ({bindings}) => ({
		kind: 'palette', bindings, line: emptyLine, position: atTop,
	}),
	update: updatePalette,
	select: selectPalette,
	bindings: [
		{...bind('open', {hint: 'run', label: 'run the command'})},
		{...bind('down'), keys: ['down', 'ctrl-n', 'tab']},
		{...bind('up'), keys: ['up', 'ctrl-p', 'shift-tab']},
		bind('back', {hint: 'cancel'}),
	],
};

const keysWidth = 16;

export const PaletteView = ({model, columns, height}: ViewProperties<PaletteModel>): ReactElement => {
	const glyphs = useGlyphs();
	const entries = model.entries.flatMap(({label, keys, unavailable, current}): LineSpec[] => [{
		selected: current,
		pieces: [
			gap(1),
			current ? piece(glyphs.cursor) : gap(1),
			gap(1),
			piece(fit(keys, keysWidth), unavailable === null ? 'accent' : 'quiet'),
			gap(1),
			piece(label, unavailable === null ? 'plain' : 'quiet'),
			...unavailable === null || current ? [] : [piece(words('  unavailable: '), 'quiet'), piece(unavailable, 'quiet')],
		],
	}, ...current && unavailable !== null ? paragraph(shown`unavailable: ${unavailable}`, columns, {indent: keysWidth + 4, tone: 'attention'}) : []]);
	const input = inputLine({
		prompt: words(':'), before: model.before, after: model.after, aside: model.count,
	}, columns, glyphs);
	return <Lines lines={[input, ...entries]} columns={columns} height={height}/>;
};
