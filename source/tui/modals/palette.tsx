import {safeLiteral, safeText} from '../../shared/safe-text.ts';
import {fitToWidth} from '../../shared/text-layout.ts';
import {createLinesView, renderCursor, renderInputLine, renderParagraph} from '../components/lines.tsx';
import {gap, piece, type LineSpec} from '../components/span.ts';
import {bind, formatKeyName, type Binding} from '../keys/table.ts';
import {allNamespaces, namespacePattern} from '../state/environment.ts';
import {flash} from '../state/intent.ts';
import {applyEditEvent, emptyTextInput, splitAtCaret, type TextInput, type CaretSplit} from '../state/line-edit.ts';
import {
	closeModal,
	keepModalOpen,
	type Modal,
	type ModalEvent,
	type ModalUpdate,
	type ModalIntent,
} from '../state/screen.ts';
import {clampListPosition, initialListPosition, moveCursor, type ListPosition} from '../state/scroll.ts';

/** `bindings` are the commands that were active when the palette was opened. */
type PaletteState = {
	readonly kind: 'palette';
	readonly bindings: readonly Binding[];
	readonly line: TextInput;
	readonly position: ListPosition;
};

/** Scores a greedy subsequence match by the gaps between its letters. Returns null if there is no match. */
const scoreSubsequence = (letters: readonly string[], target: string): number | null => {
	let lastIndex = -1;
	let score = 0;
	for (const letter of letters) {
		const found = target.indexOf(letter, lastIndex + 1);
		if (found === -1) {
			return null;
		}

		const startsWord = found === 0 || target[found - 1] === ' ';
		score += startsWord ? 0 : found === lastIndex + 1 ? 1 : 2 + found - lastIndex;
		lastIndex = found;
	}

	return score;
};

/**
 * Lower is better: an alias such as `(ns)` ranks first, then a word prefix, a substring and a subsequence.
 * Returns null if there is no match.
 */
const scoreFuzzyMatch = (rawQuery: string, text: string): number | null => {
	const query = rawQuery.trim().toLowerCase();
	const target = text.toLowerCase();
	if (target.endsWith(`(${query})`)) {
		return -1;
	}

	if (` ${target.replaceAll('(', '')}`.includes(` ${query}`)) {
		return 0;
	}

	const gapScore = scoreSubsequence([...query.replaceAll(' ', '')], target);
	return gapScore === null ? null : target.includes(query) ? 1 : 2 + gapScore;
};

/** A command matches by its label or its id. */
const scoreCommand = (query: string, {label, verb}: Binding): number | null => {
	const scores = [label, verb.replaceAll('-', ' ')]
		.map(text => scoreFuzzyMatch(query, text))
		.filter(score => score !== null);
	return scores.length === 0 ? null : Math.min(...scores);
};

const switchPattern = /^(?:(?<namespace>ns|namespace)|ctx|context) +(?<name>\S+)$/u;

/** Parses `ns NAME` and `ctx NAME`. */
function parseSwitch(query: string): {readonly verb: 'namespace' | 'context'; readonly name: string} | null {
	const {namespace, name} = switchPattern.exec(query.trim())?.groups ?? {};
	return name === undefined ? null : {verb: namespace === undefined ? 'context' : 'namespace', name};
}

function findCommands({bindings, line: {text}}: PaletteState): readonly Binding[] {
	const target = parseSwitch(text);
	return target === null
		? searchCommands(bindings, text)
		: bindings
				.filter(({verb}) => verb === target.verb)
				.map(binding => ({
					...binding,
					label: `switch to ${target.verb} ${target.name}`,
					unavailable:
						target.verb === 'namespace' && !namespacePattern.test(target.name)
							? 'that is not a valid namespace name'
							: binding.unavailable,
				}));
}

function toIntent({verb}: Binding, query: string): ModalIntent {
	const name = parseSwitch(query)?.name;
	return name === undefined
		? {kind: 'verb', verb}
		: {kind: 'answer', question: verb, texts: [verb === 'namespace' && name === 'all' ? allNamespaces : name]};
}

/** Returns the matching commands, best first. An empty query returns all of them in their original order. */
export const searchCommands = (bindings: readonly Binding[], query: string): readonly Binding[] =>
	bindings
		.flatMap(binding => {
			const score = scoreCommand(query, binding);
			return score === null ? [] : [{binding, score}];
		})
		.toSorted((a, b) => a.score - b.score)
		.map(({binding}) => binding);

type PaletteModel = CaretSplit & {
	readonly aside: string;
	readonly entries: ReadonlyArray<{
		readonly label: string;
		readonly keys: string;
		readonly unavailable: string | null;
		readonly current: boolean;
	}>;
};

const selectPalette = (state: PaletteState, height: number): PaletteModel => {
	const found = findCommands(state);
	const {cursor, top} = clampListPosition(state.position, found.length, height - 1);
	return {
		...splitAtCaret(state.line),
		aside: found.length === 0 ? 'no matching command' : `${found.length} of ${state.bindings.length}`,
		entries: found
			.slice(top, top + height - 1)
			.map(({label, keys, unavailable}, index) => ({
				label,
				keys: keys.map(name => formatKeyName(name)).join(' '),
				unavailable,
				current: top + index === cursor,
			})),
	};
};

const updatePalette = (state: PaletteState, event: ModalEvent, height: number): ModalUpdate<PaletteState> => {
	if (event.kind !== 'verb') {
		const line = applyEditEvent(state.line, event) ?? state.line;
		return keepModalOpen({
			...state,
			line,
			position: line.text === state.line.text ? state.position : initialListPosition,
		});
	}

	const found = findCommands(state);
	if (event.verb !== 'open') {
		const position = moveCursor(state.position, event.verb, found.length, height - 1);
		return position === null ? closeModal(state) : keepModalOpen({...state, position});
	}

	const selected = found[state.position.cursor];
	if (selected === undefined) {
		return keepModalOpen(state);
	}

	return selected.unavailable === null
		? closeModal(state, toIntent(selected, state.line.text))
		: keepModalOpen(state, flash(`Unavailable: ${selected.unavailable}`));
};

export const paletteModal: Modal<PaletteState, PaletteModel, Pick<PaletteState, 'bindings'>> = {
	open: ({bindings}) => ({kind: 'palette', bindings, line: emptyTextInput, position: initialListPosition}),
	update: updatePalette,
	select: selectPalette,
	bindings: [
		{...bind('open', {hint: 'run', label: 'run the command'})},
		{...bind('down'), keys: ['down', 'ctrl-n', 'tab']},
		{...bind('up'), keys: ['up', 'ctrl-p', 'shift-tab']},
		bind('back', {hint: 'cancel'}),
	],
};

const paletteKeyColumnWidth = 16;

export const PaletteView = createLinesView<PaletteModel>((model, columns, _, glyphs) => {
	const entries = model.entries.flatMap(({label, keys, unavailable, current}): LineSpec[] => [
		{
			selected: current,
			pieces: [
				...renderCursor(current, glyphs),
				piece(fitToWidth(keys, paletteKeyColumnWidth), unavailable === null ? 'accent' : 'quiet'),
				gap(1),
				piece(label, unavailable === null ? 'plain' : 'quiet'),
				...(unavailable === null || current
					? []
					: [piece(safeLiteral('  unavailable: '), 'quiet'), piece(unavailable, 'quiet')]),
			],
		},
		...(current && unavailable !== null
			? renderParagraph(safeText`unavailable: ${unavailable}`, columns, {
					indent: paletteKeyColumnWidth + 4,
					tone: 'attention',
				})
			: []),
	]);
	return [renderInputLine({...model, prompt: safeLiteral(':')}, columns, glyphs), ...entries];
});
