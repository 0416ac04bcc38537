import type {SideBySideRow} from '../../../drift/side-by-side.ts';
import type {ObjectDrift} from '../../../drift/types.ts';
import {formatCount} from '../../../shared/format.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {ReleaseName, ResourceYaml} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {notLoaded} from '../../state/loading.ts';
import type {Tone} from '../../state/model.ts';
import {getReleaseBreadcrumbs, nextState, type Screen} from '../../state/screen.ts';
import {
	bindPaneKeys,
	createLoadingNotice,
	diffLineTones,
	emptyPane,
	revealLine,
	setPaneLines,
	type NoticeModel,
	type TextModel,
} from '../../state/text-pane.ts';
import {getSplitPaneWidth, getTextViewport, type TextPane} from '../../state/text-rows.ts';
import {selectTextScreen, updateTextScreen, type TextScreenState} from '../../state/text-screen.ts';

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

const yamlDiffMarkers = {
	same: {stored: '  ', live: '  '},
	differs: {stored: '- ', live: '+ '},
	harmless: {stored: '< ', live: '> '},
} as const;

const prefixDiffMarker = (row: SideBySideRow, side: 'stored' | 'live'): string | null =>
	row[side] === null ? null : yamlDiffMarkers[row.mark][side] + row[side];

const yamlDiffTones = {
	same: {stored: 'plain', live: 'plain'},
	differs: {stored: diffLineTones.before, live: diffLineTones.after},
	harmless: {stored: 'quiet', live: 'quiet'},
} as const;

/**
 * Groups consecutive rows with the same diff marker, so that the unified layout can list stored lines before live
 * lines.
 */
const groupIntoHunks = (
	rows: readonly SideBySideRow[],
): ReadonlyArray<{readonly first: number; readonly rows: readonly SideBySideRow[]}> => {
	const groups: Array<{readonly first: number; readonly rows: SideBySideRow[]}> = [];
	for (const [index, row] of rows.entries()) {
		if (index > 0 && rows[index - 1]!.mark === row.mark) {
			groups.at(-1)!.rows.push(row);
		} else {
			groups.push({first: index, rows: [row]});
		}
	}

	return groups;
};

const toUnifiedLines = (rows: readonly SideBySideRow[], first: number): readonly YamlLine[] => {
	const side = (name: 'stored' | 'live'): readonly YamlLine[] =>
		rows.flatMap((row, index) => {
			const text = prefixDiffMarker(row, name);
			return text === null
				? []
				: [{text, beside: null, tone: yamlDiffTones[row.mark][name], change: false, row: first + index}];
		});
	const lines = rows[0]!.mark === 'same' ? side('stored') : [...side('stored'), ...side('live')];
	return rows[0]!.mark === 'differs' ? lines.map((line, index) => ({...line, change: index === 0})) : lines;
};

const toSplitLines = (rows: readonly SideBySideRow[], first: number): readonly YamlLine[] =>
	rows.map((row, index) => ({
		text: prefixDiffMarker(row, 'stored') ?? '',
		beside: prefixDiffMarker(row, 'live') ?? '',
		tone: yamlDiffTones[row.mark].live,
		change: row.mark === 'differs' && index === 0,
		row: first + index,
	}));

const buildYamlLines = (rows: readonly SideBySideRow[], isSplit: boolean): readonly YamlLine[] =>
	groupIntoHunks(rows).flatMap(group =>
		isSplit ? toSplitLines(group.rows, group.first) : toUnifiedLines(group.rows, group.first),
	);

/** The state of the screen that compares the stored and live YAML of one resource. */
type ResourceScreenState = TextScreenState<ResourceYaml, YamlLine> & {
	readonly kind: 'object';
	readonly release: ReleaseName;
	/** The revision whose manifest contains the resource. */
	readonly revision: number | null;
	readonly object: ObjectDrift;
};

const minSplitViewColumns = 120;

const fitsSplitView = ({size}: ScreenContext): boolean => size.columns >= minSplitViewColumns;

const getResourceBindings = ({pane}: ResourceScreenState): readonly Binding[] => [
	...navigationBindings,
	bind('next', {hint: 'next', label: 'next difference'}),
	bind('previous', {hint: 'previous', label: 'previous difference'}),
	...bindPaneKeys(pane),
	bind('back', {hint: true}),
];

/** Lays out the diff for the current terminal width and keeps the cursor on the same row. */
const layoutYamlDiff = (state: ResourceScreenState, context: ScreenContext): ResourceScreenState => {
	const isSplit = fitsSplitView(context);
	const lines = buildYamlLines(state.text.value?.rows ?? [], isSplit);
	const row = state.lines[state.pane.cursor ?? 0]?.row ?? 0;
	const pane: TextPane = setPaneLines(
		state.pane,
		lines.map(({text}) => text),
		{keep: true, beside: isSplit ? lines.map(line => line.beside ?? '') : null},
	);
	return {
		...state,
		lines,
		pane: revealLine(
			pane,
			Math.max(
				lines.findIndex(line => line.row >= row),
				0,
			),
			getTextViewport(context),
		),
	};
};

type ResourceScreenModel = {readonly kind: 'object'; readonly body: TextModel | NoticeModel};

const formatResourceTitle = ({object: {state, changes, address}}: ResourceScreenState): string => {
	const fields = changes.filter(({path}) => path.length > 0).length;
	return (
		`${address}: ` +
		(fields === 0
			? state === 'equal'
				? 'no drift'
				: state
			: `${formatCount(fields, 'field')} ${fields === 1 ? 'differs' : 'differ'}`)
	);
};

const formatYamlLegend = ({revision}: ResourceScreenState, context: ScreenContext): string => {
	const stored = revision === null ? 'stored' : `revision ${revision}`;
	return fitsSplitView(context)
		? // Pad the left legend to the width of the left pane.
			`${` ${stored}: - differs, < ignored`.padEnd(getSplitPaneWidth(getTextViewport(context).columns) + 4)}live, ` +
				'without managedFields: + differs, > ignored'
		: `Drift: - ${stored}, + live. Ignored: < ${stored}, > live.`;
};

const selectResourceScreen = (state: ResourceScreenState, context: ScreenContext): ResourceScreenModel => {
	if (state.text.value === null) {
		return {kind: 'object', body: createLoadingNotice(state.text, 'Formatting the resource')};
	}

	const body = selectTextScreen(state, context, formatResourceTitle(state), formatYamlLegend(state, context));
	return {kind: 'object', body: {...body, pane: {...body.pane, isYaml: true}}};
};

export const resourceScreen: Screen<
	ResourceScreenState,
	ResourceScreenModel,
	Pick<ResourceScreenState, 'release' | 'revision' | 'object'>
> = {
	open: ({release, revision, object}) => ({
		kind: 'object',
		release,
		revision,
		object,
		text: notLoaded,
		lines: [],
		pane: {...emptyPane, wrap: true, cursor: 0},
	}),
	update: (state, event, context) =>
		event.kind === 'resized'
			? nextState(layoutYamlDiff(state, context))
			: updateTextScreen(state, event, context, {
					request: {use: 'read-object', key: 'object', mode: 'latest', input: {object: state.object}},
					layout: loaded => layoutYamlDiff(loaded, context),
				}),
	select: selectResourceScreen,
	bindings: getResourceBindings,
	helpTitle: () => 'resource YAML',
	header: ({release, object}) => ({crumbs: [...getReleaseBreadcrumbs(release), object.address]}),
};
