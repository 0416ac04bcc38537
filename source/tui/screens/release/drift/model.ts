import {formatDriftCounts} from '../../../../core/drift/tell.ts';
import type {KeyCommand} from '../../../keys/table.ts';
import {jumpToChange} from '../../../state/changes.ts';
import type {DriftText, EffectEvent} from '../../../state/effect.ts';
import {applyEffectReport, notLoaded} from '../../../state/loading.ts';
import {withIntents, nextState, type ScreenUpdate} from '../../../state/outcome.ts';
import {getTextViewport} from '../../../state/pane-rows.ts';
import type {ScreenContext} from '../../../state/surroundings.ts';
import {createNotice, type NoticeModel, type TextModel} from '../../../state/text-model.ts';
import {handlePaneCommand, selectPane, revealLine, setPaneLines} from '../../../state/text-pane.ts';
import {diffLineTones} from '../../../state/told-tones.ts';
import {getSelectedRevision, type DriftTabName, type ResourceListState, type ReleaseState} from '../state.ts';
import {getSelectedBlock, buildDriftTabLines} from './lines.ts';

type DriftUpdate = ScreenUpdate<ReleaseState>;

const setDriftView = (state: ReleaseState, tab: DriftTabName, view: ResourceListState): ReleaseState => ({...state, comparison: {...state.comparison, [tab]: view}});

/** Rebuilds the lines of a tab. `keep` preserves the scroll position. */
const rebuildDriftLines = (state: ReleaseState, tab: DriftTabName, view: ResourceListState, keep: boolean): ReleaseState => {
	const {value} = state.comparison.text;
	if (value === null) {
		return state;
	}

	const lines = buildDriftTabLines(value, tab, view);
	return setDriftView(state, tab, {...view, lines, pane: setPaneLines(view.pane, lines.map(({text}) => text), {keep})});
};

/**
 * Starts a drift check if the revision or method changed, or if `force` is set. When the latest revision is selected,
 * the check uses the deployed revision.
 */
export const ensureDriftCheck = (state: ReleaseState, force = false): DriftUpdate => {
	const history = state.opened.value?.history ?? null;
	if (history === null) {
		return nextState(state);
	}

	const {comparison} = state;
	const revision = state.history.cursor === 0 ? null : getSelectedRevision(state)?.revision ?? null;
	const cacheKey = `${revision ?? 'deployed'} ${comparison.server ? 'server' : 'local'}`;
	if (comparison.of === cacheKey && !force) {
		return nextState(state);
	}

	const text = comparison.of === cacheKey ? comparison.text : notLoaded;
	return nextState({...state, comparison: {...comparison, of: cacheKey, text}}, [{
		use: 'read-drift', key: 'drift', mode: 'latest', input: {history, revision, server: comparison.server},
	}]);
};

/** Keeps the cursor on the same line, or moves it to the resource heading if that line was collapsed. */
const applyExpansion = (state: ReleaseState, tab: DriftTabName, view: ResourceListState, context: ScreenContext): ReleaseState => {
	const {pane: {cursor}, lines} = state.comparison[tab];
	const selectedLine = lines[cursor ?? 0];
	const rebuilt = rebuildDriftLines(state, tab, view, true);
	const rebuiltView = rebuilt.comparison[tab];
	const blockLineIndexes = rebuiltView.lines.flatMap((line, index) => line.block === (selectedLine?.block ?? null) ? [index] : []);
	const lineIndex = blockLineIndexes.find(index => rebuiltView.lines[index]!.text === selectedLine?.text) ?? blockLineIndexes[0] ?? 0;
	return setDriftView(rebuilt, tab, {...rebuiltView, pane: revealLine(rebuiltView.pane, lineIndex, getTextViewport(context))});
};

const toggleSelectedBlock = (state: ReleaseState, tab: DriftTabName, context: ScreenContext): ReleaseState => {
	const view = state.comparison[tab];
	const address = getSelectedBlock(state, tab)?.address ?? null;
	const toggled = view.toggled.filter(other => other !== address);
	return address === null ? state : applyExpansion(state, tab, {...view, toggled: toggled.length < view.toggled.length ? toggled : [...toggled, address]}, context);
};

const openSelectedResource = (state: ReleaseState, tab: DriftTabName): DriftUpdate => {
	const {value} = state.comparison.text;
	const object = value?.objects[getSelectedBlock(state, tab)?.object ?? -1];
	return value === null || object === undefined
		? nextState(state)
		: withIntents(state, {
			kind: 'open-object', release: state.release, revision: value.release.revision, object,
		});
};

/** Returns null if the Drift and Live tabs do not handle the command. */
export const handleDriftCommand = (state: ReleaseState, tab: DriftTabName, verb: KeyCommand, context: ScreenContext): DriftUpdate | null => {
	const {comparison} = state;
	const view = comparison[tab];
	const viewport = getTextViewport(context);
	switch (verb) {
		case 'next':
		case 'previous': {
			const {pane, intents} = jumpToChange(view.pane, view.lines, {verb, what: tab === 'drift' ? 'difference' : 'unhealthy resource', room: viewport});
			return pane === null ? withIntents(state, ...intents) : nextState(setDriftView(state, tab, {...view, pane}));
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

export const handleDriftEffect = (state: ReleaseState, event: Extract<EffectEvent, {use: 'read-drift'}>, now: number): ReleaseState => {
	const {comparison} = state;
	const text = applyEffectReport(comparison.text, event.report, now);
	const loaded = {...state, comparison: {...comparison, text}};
	if (text.value === comparison.text.value) {
		return loaded;
	}

	const keep = comparison.text.value !== null;
	const drift = rebuildDriftLines(loaded, 'drift', comparison.drift, keep);
	return rebuildDriftLines(drift, 'live', comparison.live, keep);
};

const formatDriftTitle = ({release, server, summary, ready}: DriftText, tab: DriftTabName): string => tab === 'live'
	? ready
	: `Live vs. revision ${release.revision ?? '·'}${server ? ' (server-side)' : ''}: ${formatDriftCounts(summary)}`;

export const selectDrift = (state: ReleaseState, tab: DriftTabName, context: ScreenContext): TextModel | NoticeModel => {
	const {value, problem, progress, busy} = state.comparison.text;
	if (value === null) {
		return problem === null ? createNotice(`Checking live resources: ${progress?.what ?? 'starting'} …`) : createNotice(problem.message, 'bad', problem.hint);
	}

	const viewport = getTextViewport(context);
	const {pane, lines} = state.comparison[tab];
	const model = selectPane(pane, viewport);
	return {
		kind: 'text',
		title: formatDriftTitle(value, tab),
		where: busy ? 'loading …' : model.where,
		aside: tab === 'drift' && value.summary.changes > 0 ? '- stored  + live' : null,
		pane: model,
		tones: lines.slice(model.top, model.top + viewport.height).map(({role}) => diffLineTones[role]),
	};
};
