import type {SideRow} from '../../../core/drift/side-by-side.ts';
import type {ObjectDrift} from '../../../core/drift/types.ts';
import {counted} from '../../../core/text/plural.ts';
import {bind, moving, type Binding} from '../../keys/binding.ts';
import type {ObjectText, ReleaseName} from '../../state/effect.ts';
import {follow, notLoaded, type Loading} from '../../state/loading.ts';
import type {Tone} from '../../state/model.ts';
import {next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import {halfOf, textRoom, type TextPane} from '../../state/pane-rows.ts';
import {releaseCrumbs, type Screen} from '../../state/screen.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {said, type SaidModel, type TextModel} from '../../state/text-model.ts';
import {emptyPane, search, selectPane, showLine, withLines} from '../../state/text-pane.ts';
import {onTextVerb} from '../../state/text-screen.ts';
import {toldTones} from '../../state/told-tones.ts';

/** A line of the YAML diff. `beside` is the live side in the split layout and null in the unified layout. */
type YamlLine = {
	readonly text: string;
	readonly beside: string | null;
	readonly tone: Tone;
	/** Whether a difference begins here. */
	readonly change: boolean;
	/** The index of the source row, used to keep the cursor position when the layout changes. */
	readonly row: number;
};

const marks = {
	same: {stored: '  ', live: '  '}, differs: {stored: '- ', live: '+ '}, harmless: {stored: '< ', live: '> '},
} as const;

const marked = (row: SideRow, side: 'stored' | 'live'): string | null => row[side] === null ? null : marks[row.mark][side] + row[side];

const tones = {
	same: {stored: 'plain', live: 'plain'}, differs: {stored: toldTones.before, live: toldTones.after}, harmless: {stored: 'quiet', live: 'quiet'},
} as const;

/**
 * Groups consecutive rows with the same diff marker, so that the unified layout can list stored lines before live
 * lines.
 */
const groupsOf = (rows: readonly SideRow[]): ReadonlyArray<{readonly first: number; readonly rows: readonly SideRow[]}> => {
	const groups: Array<{readonly first: number; readonly rows: SideRow[]}> = [];
	for (const [index, row] of rows.entries()) {
		if (index > 0 && rows[index - 1]!.mark === row.mark) {
			groups.at(-1)!.rows.push(row);
		} else {
			groups.push({first: index, rows: [row]});
		}
	}

	return groups;
};

const below = (rows: readonly SideRow[], first: number): readonly YamlLine[] => {
	const side = (name: 'stored' | 'live'): readonly YamlLine[] => rows.flatMap((row, index) => {
		const text = marked(row, name);
		return text === null
			? []
			: [{
				text, beside: null, tone: tones[row.mark][name], change: false, row: first + index,
			}];
	});
	const lines = rows[0]!.mark === 'same' ? side('stored') : [...side('stored'), ...side('live')];
	return rows[0]!.mark === 'differs' ? lines.map((line, index) => ({...line, change: index === 0})) : lines;
};

const beside = (rows: readonly SideRow[], first: number): readonly YamlLine[] => rows.map((row, index) => ({
	text: marked(row, 'stored') ?? '', beside: marked(row, 'live') ?? '', tone: tones[row.mark].live, change: row.mark === 'differs' && index === 0, row: first + index,
}));

const yamlLines = (rows: readonly SideRow[], wide: boolean): readonly YamlLine[] => groupsOf(rows).flatMap(group => wide ? beside(group.rows, group.first) : below(group.rows, group.first));

/** The state of the screen that compares the stored and live YAML of one resource. */
type ObjectState = {
	readonly kind: 'object';
	readonly release: ReleaseName;
	/** The revision whose manifest contains the resource. */
	readonly revision: number | null;
	readonly object: ObjectDrift;
	readonly text: Loading<ObjectText>;
	readonly lines: readonly YamlLine[];
	readonly pane: TextPane;
};

const wideFrom = 120;

const isWide = ({size}: Surroundings): boolean => size.columns >= wideFrom;

const objectBindings: readonly Binding[] = [
	...moving,
	bind('next', {hint: 'next', label: 'next difference'}),
	bind('previous', {hint: 'previous', label: 'previous difference'}),
	bind('filter', {hint: 'search', label: 'search both sides'}),
	bind('next-match'),
	bind('previous-match'),
	bind('wrap', {hint: true}),
	bind('left'),
	bind('right'),
	bind('back', {hint: true}),
];

type Next = Outcome<ObjectState>;

/** Lays out the diff for the current terminal width and keeps the cursor on the same row. */
const laidOut = (state: ObjectState, surroundings: Surroundings): ObjectState => {
	const wide = isWide(surroundings);
	const lines = yamlLines(state.text.value?.rows ?? [], wide);
	const row = state.lines[state.pane.cursor ?? 0]?.row ?? 0;
	const pane: TextPane = withLines(state.pane, lines.map(({text}) => text), {keep: true, beside: wide ? lines.map(line => line.beside ?? '') : null});
	return {...state, lines, pane: showLine(pane, Math.max(lines.findIndex(line => line.row >= row), 0), textRoom(surroundings))};
};

const updateObject = (state: ObjectState, event: ScreenEvent, surroundings: Surroundings): Next => {
	switch (event.kind) {
		case 'opened': {
			return next(state, [{
				use: 'read-object', key: 'object', mode: 'latest', input: {object: state.object},
			}]);
		}

		case 'effect': {
			if (event.event.use !== 'read-object') {
				return next(state);
			}

			const read = {...state, text: follow(state.text, event.event.report, surroundings.now)};
			return next(read.text.value === state.text.value ? read : laidOut(read, surroundings));
		}

		case 'filtered': {
			return next({...state, pane: search(state.pane, event.text, textRoom(surroundings))});
		}

		case 'resized': {
			return next(laidOut(state, surroundings));
		}

		case 'verb': {
			return onTextVerb(state, state.lines, event.verb, surroundings);
		}

		default: {
			return next(state);
		}
	}
};

type ObjectModel = {readonly kind: 'object'; readonly body: TextModel | SaidModel};

const titleOf = ({object: {state, changes, address}}: ObjectState): string => {
	const fields = changes.filter(({path}) => path.length > 0).length;
	return `${address}: ${fields === 0 ? (state === 'equal' ? 'no drift' : state) : `${counted(fields, 'field')} ${fields === 1 ? 'differs' : 'differ'}`}`;
};

const asideOf = ({revision}: ObjectState, surroundings: Surroundings): string => {
	const stored = revision === null ? 'stored' : `revision ${revision}`;
	return isWide(surroundings)
		// Pad the left legend to the width of the left pane.
		? `${` ${stored}: - differs, < ignored`.padEnd(halfOf(textRoom(surroundings).columns) + 4)}live, without managedFields: + differs, > ignored`
		: `- ${stored} + live: differs · < ${stored} > live: ignored`;
};

const selectObject = (state: ObjectState, surroundings: Surroundings): ObjectModel => {
	const {text: {value, problem}, lines, pane} = state;
	if (value === null) {
		return {kind: 'object', body: problem === null ? said('Formatting the resource …') : said(problem.message, 'bad', problem.hint)};
	}

	const model = selectPane(pane, textRoom(surroundings));
	return {
		kind: 'object',
		body: {
			kind: 'text',
			title: titleOf(state),
			where: model.where,
			aside: asideOf(state, surroundings),
			pane: model,
			tones: lines.slice(model.top, model.top + model.lines.length).map(({tone}) => tone),
		},
	};
};

export const objectScreen: Screen<ObjectState, ObjectModel, Pick<ObjectState, 'release' | 'revision' | 'object'>> = {
	open: ({release, revision, object}) => ({
		kind: 'object', release, revision, object, text: notLoaded, lines: [], pane: {...emptyPane, wrap: true, cursor: 0},
	}),
	update: updateObject,
	select: selectObject,
	bindings: () => objectBindings,
	helpTitle: () => 'resource YAML',
	header: ({release, object}) => ({crumbs: [...releaseCrumbs(release), object.address]}),
};
