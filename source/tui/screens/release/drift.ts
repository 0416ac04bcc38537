import {formatDriftCounts} from '../../../drift/format.ts';
import type {LineStyle, StyledLine} from '../../../shared/styled-line.ts';
import type {KeyCommand} from '../../keys/table.ts';
import type {DriftText, EffectEvent, IndexedResourceBlock} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {applyEffectReport, notLoaded} from '../../state/loading.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../state/screen.ts';
import {
	createNotice,
	diffLineTones,
	handlePaneCommand,
	jumpToChange,
	revealLine,
	selectPane,
	setPaneLines,
	type NoticeModel,
	type TextModel,
} from '../../state/text-pane.ts';
import {getTextViewport} from '../../state/text-rows.ts';
import {
	getSelectedRevision,
	type DriftTabName,
	type ReleaseState,
	type ResourceBlockLine,
	type ResourceListState,
} from './state.ts';

const resourceStatusMarkers: Readonly<Partial<Record<LineStyle, string>>> = {good: '✔', attention: '▲', bad: '✖'};

const emptyDriftMessages: Readonly<Record<DriftTabName, string>> = {
	drift: 'No drift: the live resources match the stored manifest.',
	live: 'The stored manifest has no resources.',
};

export const isBlockExpanded = (
	{all, toggled: turned}: Pick<ResourceListState, 'all' | 'toggled'>,
	{address}: IndexedResourceBlock,
): boolean => all !== turned.includes(address);

const formatBlockHeading = ({address, label, counts, role, change}: IndexedResourceBlock): StyledLine => ({
	text: `${resourceStatusMarkers[role] ?? '◆'} ${address}  ${label}${counts === '' ? '' : `: ${counts}`}`,
	role,
	change,
});

const flattenResourceBlocks = (
	blocks: readonly IndexedResourceBlock[],
	view: ResourceListState,
): readonly ResourceBlockLine[] => {
	let wasMultiline = false;
	return blocks.flatMap((block, index) => {
		// Jumping to the next difference skips ignored differences.
		const hidden = isBlockExpanded(view, block) ? block.hidden.map(line => ({...line, change: false})) : [];
		const bodyLines = [...block.body, ...hidden];
		// Only multi-line resources are separated by blank lines.
		const needsSeparator = index > 0 && (wasMultiline || bodyLines.length > 0);
		wasMultiline = bodyLines.length > 0;
		return [
			...(needsSeparator ? [{text: '', role: 'plain', change: false, block: null} as const] : []),
			...[formatBlockHeading(block), ...bodyLines].map(line => ({...line, block: index})),
		];
	});
};

export const getResourceBlocks = ({comparison}: ReleaseState, tab: DriftTabName): readonly IndexedResourceBlock[] =>
	comparison.text.value?.[tab] ?? [];

/**
 * Builds the lines of the Drift or Live tab: resources, unused ignore rules and read errors, plus a message if there is
 * nothing to report.
 */
const buildDriftTabLines = (
	value: DriftText,
	tab: DriftTabName,
	view: ResourceListState,
): readonly ResourceBlockLine[] => {
	const toStandaloneLine = (line: StyledLine): ResourceBlockLine => ({...line, block: null});
	const {
		summary: {differs, missing, foreign, unlisted, unknown},
	} = value;
	const isInSync =
		tab === 'drift' && value.readErrors.length === 0 && differs + missing + foreign + unlisted + unknown === 0;
	const noticeLines =
		isInSync || value[tab].length === 0
			? [{text: emptyDriftMessages[tab], role: 'good', change: false} as const]
			: [];
	const parts = [
		noticeLines.map(line => toStandaloneLine(line)),
		(tab === 'drift' ? value.outcomes : []).map(line => toStandaloneLine(line)),
		flattenResourceBlocks(value[tab], view),
		(tab === 'drift' ? value.rules : []).map(line => toStandaloneLine(line)),
		value.readErrors.map(line => toStandaloneLine(line)),
	].filter(lines => lines.length > 0);
	return parts.flatMap((lines, index) =>
		index === 0 ? lines : [toStandaloneLine({text: '', role: 'plain', change: false}), ...lines],
	);
};

export const getSelectedBlock = (state: ReleaseState, tab: DriftTabName): IndexedResourceBlock | null => {
	const {
		pane: {cursor},
		lines,
	} = state.comparison[tab];
	const blockIndex = lines[cursor ?? 0]?.block ?? null;
	return blockIndex === null ? null : (getResourceBlocks(state, tab)[blockIndex] ?? null);
};

type DriftUpdate = ScreenUpdate<ReleaseState>;

const setDriftView = (state: ReleaseState, tab: DriftTabName, view: ResourceListState): ReleaseState => ({
	...state,
	comparison: {...state.comparison, [tab]: view},
});

/** Rebuilds the lines of a tab. `keep` preserves the scroll position. */
const rebuildDriftLines = (
	state: ReleaseState,
	tab: DriftTabName,
	view: ResourceListState,
	keep: boolean,
): ReleaseState => {
	const {value} = state.comparison.text;
	if (value === null) {
		return state;
	}

	const lines = buildDriftTabLines(value, tab, view);
	const pane = setPaneLines(
		view.pane,
		lines.map(({text}) => text),
		{keep},
	);
	const firstResource = Math.max(
		lines.findIndex(({block}) => block !== null),
		0,
	);
	return setDriftView(state, tab, {...view, lines, pane: keep ? pane : {...pane, cursor: firstResource}});
};

/**
 * Starts a drift check if the release, revision or method changed, or if `force` is set. When the latest revision is selected,
 * the check uses the deployed revision.
 */
export const ensureDriftCheck = (state: ReleaseState, force = false): DriftUpdate => {
	const history = state.opened.value?.history ?? null;
	if (history === null) {
		return nextState(state);
	}

	const {comparison} = state;
	const revision = state.history.cursor === 0 ? null : (getSelectedRevision(state)?.revision ?? null);
	const cacheKey = `${revision ?? 'deployed'} ${comparison.server ? 'server' : 'local'}`;
	if (comparison.of === cacheKey && (comparison.history === history || comparison.text.busy) && !force) {
		return nextState(state);
	}

	const text = comparison.of === cacheKey ? comparison.text : notLoaded;
	return nextState({...state, comparison: {...comparison, of: cacheKey, history, text}}, [
		{use: 'read-drift', key: 'drift', mode: 'latest', input: {history, revision, server: comparison.server}},
	]);
};

/** Keeps the cursor on the same line of the same resource, or moves it to the heading if that line is gone. */
const restoreCursor = (
	before: ReleaseState,
	after: ReleaseState,
	tab: DriftTabName,
	context: ScreenContext,
): ReleaseState => {
	const {pane, lines} = before.comparison[tab];
	const cursor = pane.cursor ?? 0;
	const view = after.comparison[tab];
	const address = getSelectedBlock(before, tab)?.address;
	const block = getResourceBlocks(after, tab).findIndex(candidate => candidate.address === address);
	const indexes = view.lines.flatMap((line, index) => (line.block === block ? [index] : []));
	const sameText = indexes.filter(index => view.lines[index]!.text === lines[cursor]?.text);
	const isUnmoved = sameText.includes(cursor) || (indexes.includes(cursor) && view.lines.length === lines.length);
	const line = isUnmoved ? cursor : (sameText[0] ?? indexes[0] ?? cursor);
	return setDriftView(after, tab, {...view, pane: revealLine(view.pane, line, getTextViewport(context))});
};

const applyExpansion = (
	state: ReleaseState,
	tab: DriftTabName,
	view: ResourceListState,
	context: ScreenContext,
): ReleaseState => restoreCursor(state, rebuildDriftLines(state, tab, view, true), tab, context);

const toggleSelectedBlock = (state: ReleaseState, tab: DriftTabName, context: ScreenContext): ReleaseState => {
	const view = state.comparison[tab];
	const address = getSelectedBlock(state, tab)?.address ?? null;
	const toggled = view.toggled.filter(other => other !== address);
	return address === null
		? state
		: applyExpansion(
				state,
				tab,
				{...view, toggled: toggled.length < view.toggled.length ? toggled : [...toggled, address]},
				context,
			);
};

const openSelectedResource = (state: ReleaseState, tab: DriftTabName): DriftUpdate => {
	const {value} = state.comparison.text;
	const object = value?.objects[getSelectedBlock(state, tab)?.object ?? -1];
	return value === null || object === undefined
		? nextState(state)
		: withIntents(state, {kind: 'open-object', release: state.release, revision: value.release.revision, object});
};

/** Returns null if the Drift and Live tabs do not handle the command. */
export const handleDriftCommand = (
	state: ReleaseState,
	tab: DriftTabName,
	verb: KeyCommand,
	context: ScreenContext,
): DriftUpdate | null => {
	const {comparison} = state;
	const view = comparison[tab];
	const viewport = getTextViewport(context);
	switch (verb) {
		case 'next':
		case 'previous': {
			const {pane, intents} = jumpToChange(view.pane, view.lines, {
				verb,
				what: tab === 'drift' ? 'difference' : 'unhealthy resource',
				room: viewport,
			});
			return pane === null
				? withIntents(state, ...intents)
				: nextState(setDriftView(state, tab, {...view, pane}));
		}

		case 'fold': {
			return nextState(toggleSelectedBlock(state, tab, context));
		}

		case 'all': {
			return nextState(applyExpansion(state, tab, {...view, all: !view.all, toggled: []}, context));
		}

		case 'open':
		case 'yaml': {
			return openSelectedResource(state, tab);
		}

		case 'server': {
			return ensureDriftCheck({...state, comparison: {...comparison, server: !comparison.server}});
		}

		case 'reload': {
			return ensureDriftCheck(state, true);
		}

		default: {
			const pane = handlePaneCommand(view.pane, verb, viewport);
			return pane === null ? null : nextState(setDriftView(state, tab, {...view, pane}));
		}
	}
};

export const handleDriftEffect = (
	state: ReleaseState,
	event: Extract<EffectEvent, {use: 'read-drift'}>,
	context: ScreenContext,
): ReleaseState => {
	const {comparison} = state;
	const text = applyEffectReport(comparison.text, event.report, context.now);
	const loaded = {...state, comparison: {...comparison, text}};
	if (text.value === comparison.text.value) {
		return loaded;
	}

	const refresh = (current: ReleaseState, tab: DriftTabName): ReleaseState =>
		comparison.text.value === null
			? rebuildDriftLines(current, tab, comparison[tab], false)
			: restoreCursor(state, rebuildDriftLines(current, tab, comparison[tab], true), tab, context);
	return refresh(refresh(loaded, 'drift'), 'live');
};

const formatDriftTitle = ({release, server, summary, ready}: DriftText, tab: DriftTabName): string =>
	tab === 'live'
		? ready
		: `Live vs. revision ${release.revision ?? '·'}${server ? ' (server-side)' : ''}: ${formatDriftCounts(summary)}`;

export const selectDrift = (
	state: ReleaseState,
	tab: DriftTabName,
	context: ScreenContext,
): TextModel | NoticeModel => {
	const {value, problem, progress} = state.comparison.text;
	if (value === null) {
		return problem === null
			? createNotice(`Checking live resources: ${progress?.what ?? 'starting'} …`)
			: createNotice(problem.message, 'bad', problem.hint);
	}

	const viewport = getTextViewport(context);
	const {pane, lines} = state.comparison[tab];
	const model = selectPane(pane, viewport);
	return {
		kind: 'text',
		title: formatDriftTitle(value, tab),
		where: problem === null ? model.where : 'refresh failed',
		aside: tab === 'drift' && value.summary.changes > 0 ? '- stored  + live' : null,
		pane: model,
		tones: lines.slice(model.top, model.top + viewport.height).map(({role}) => diffLineTones[role]),
	};
};
