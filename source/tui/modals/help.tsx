/** A pop-up over the lower part of the screen, with the keys that work now. */
import {safeLiteral} from '../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth} from '../../shared/text-layout.ts';
import {renderPaneTitle} from '../components/bars.ts';
import {createLinesView} from '../components/lines.tsx';
import {gap, line, piece} from '../components/span.ts';
import {
	bind,
	formatKeyName,
	keyGroups,
	keyTable,
	navigationBindings,
	type Binding,
	type KeyCommand,
	type KeyGroup,
} from '../keys/table.ts';
import type {TerminalSize} from '../state/environment.ts';
import type {Modal} from '../state/screen.ts';
import {updateScrollingModal} from '../state/scroll.ts';

/** `bindings` are the key bindings that were active when help was opened. */
type HelpInput = {readonly title: string; readonly bindings: readonly Binding[]};

type HelpState = HelpInput & {readonly kind: 'help'; readonly top: number};

/** `brief` replaces a label that does not fit its cell. */
type HelpEntry = {readonly keys: string; readonly label: string; readonly brief: string};

type HelpRow = {readonly heading: string; readonly cellWidth: number; readonly entries: readonly HelpEntry[]};

type HelpModel = {readonly title: string; readonly rows: readonly HelpRow[]};

/** Keys that are the same everywhere get narrower cells. */
const groupLayouts: Readonly<Record<KeyGroup, {readonly heading: string; readonly minCellWidth: number}>> = {
	look: {heading: 'View', minCellWidth: 35},
	act: {heading: 'Act', minCellWidth: 35},
	move: {heading: 'Move', minCellWidth: 23},
	everywhere: {heading: 'Global', minCellWidth: 23},
};

const headingWidth = 8;

/** Related commands that share one entry. */
const relatedCommands: ReadonlyArray<readonly [string, ...KeyCommand[]]> = [
	['down, up', 'down', 'up'],
	['page', 'page-down', 'page-up'],
	['top, bottom', 'first', 'last'],
	['scroll sideways', 'left', 'right'],
	['cycle', 'next-tab', 'previous-tab'],
	['tabs', 'tab-decision', 'tab-history', 'tab-live', 'tab-drift', 'tab-record'],
	['parts of the record', 'part-manifest', 'part-hooks', 'part-metadata', 'part-order'],
	['next, previous part', 'next-part', 'previous-part'],
	['next, previous', 'next-match', 'previous-match'],
];

function listEntries(bindings: readonly Binding[]): readonly HelpEntry[] {
	const findRelated = (verb: KeyCommand) => relatedCommands.find(([, ...verbs]) => verbs.includes(verb));
	return Array.from(Map.groupBy(bindings, ({verb}) => findRelated(verb) ?? verb).values(), members => {
		const {verb, label, hint} = members[0]!;
		const shared = members.length > 1 ? findRelated(verb)![0] : undefined;
		return {
			keys: members.map(({keys}) => formatKeyName(keys[0]!)).join(' '),
			label: shared ?? label,
			brief: shared ?? hint ?? keyTable[verb].hint,
		};
	});
}

function listRows({bindings}: HelpInput, {columns}: TerminalSize): readonly HelpRow[] {
	const hasMenu = bindings.some(({verb}) => verb === 'actions');
	const isInMenu = ({group, hint, verb}: Binding): boolean =>
		hasMenu && group === 'act' && hint === null && verb !== 'rollback' && verb !== 'actions';
	const working = bindings.filter(
		binding => binding.unavailable === null && binding.keys.length > 0 && !isInMenu(binding),
	);
	return keyGroups.flatMap(group => {
		const {heading, minCellWidth} = groupLayouts[group];
		const width = columns - headingWidth - 1;
		const count = Math.max(Math.floor(width / (columns < 120 ? minCellWidth : 50)), 1);
		const entries = listEntries(working.filter(binding => binding.group === group));
		return Array.from({length: Math.ceil(entries.length / count)}, (_, row) => ({
			heading: row === 0 ? heading : '',
			cellWidth: Math.floor(width / count),
			entries: entries.slice(row * count, (row + 1) * count),
		}));
	});
}

/** The bars of the frame, and one row of the screen behind the pop-up. */
const reservedRows = 6;

const countVisibleRows = (state: HelpState, size: TerminalSize): number =>
	Math.min(listRows(state, size).length, size.rows - reservedRows - 1);

function selectHelp(state: HelpState, _: number, size: TerminalSize): HelpModel {
	const rows = listRows(state, size);
	const count = countVisibleRows(state, size);
	const top = Math.min(state.top, rows.length - count);
	const position = count < rows.length ? ` (lines ${top + 1}-${top + count} of ${rows.length})` : '';
	return {title: `Keys: ${state.title}${position}`, rows: rows.slice(top, top + count)};
}

export const helpModal: Modal<HelpState, HelpModel, HelpInput> = {
	open: ({title, bindings}) => ({kind: 'help', title, bindings, top: 0}),
	update: (state, event, _, size) =>
		updateScrollingModal(state, event, listRows(state, size).length, countVisibleRows(state, size)),
	select: selectHelp,
	bindings: [...navigationBindings, {...bind('back', {hint: 'close'}), keys: ['escape', 'q', '?']}],
	footerRows: (state, size) => countVisibleRows(state, size) + 1,
};

export const HelpView = createLinesView<HelpModel>(({title, rows}, columns) => [
	renderPaneTitle(title, columns),
	...rows.map(({heading, cellWidth, entries}) =>
		line(
			gap(1),
			piece(fitToWidth(heading, headingWidth), 'strong'),
			...entries.flatMap(({keys, label, brief}) => {
				const width = cellWidth - getDisplayWidth(keys) - 2;
				const text = fitToWidth(getDisplayWidth(label) <= width ? label : brief, width);
				return [piece(keys, 'accent'), piece(safeLiteral(' ')), piece(text), gap(1)];
			}),
		),
	),
]);
