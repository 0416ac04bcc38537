import type {ResourceNode} from '../../../../drift/resource-tree.ts';
import type {EffectEvent} from '../../../state/effect.ts';
import {applyEffectReport, notLoaded} from '../../../state/loading.ts';
import {nextState, type ScreenUpdate} from '../../../state/screen.ts';
import {getOlderSelection, getSelectedFinding, type ReleaseState} from '../state.ts';
import {getSelectedLiveRow, listPods, type LiveState} from './state.ts';

type LiveUpdate = ScreenUpdate<ReleaseState>;

export const withLive = (state: ReleaseState, changes: Partial<LiveState>): ReleaseState => ({
	...state,
	live: {...state.live, ...changes},
});

/** The pod whose log the detail pane shows: the selected one, or on the Triage tab that of the finding. */
export function getFocusedPod(state: ReleaseState): ResourceNode | null {
	const {live, tab} = state;
	const resource = getSelectedFinding(state)?.cause?.resource;
	const node =
		tab === 'live'
			? getSelectedLiveRow(live)?.node
			: (live.tree.value?.nodes.find(
					({kind, name, children}) =>
						kind === resource?.kind && name === resource.name && children.length > 0,
				) ?? listPods(live)[0]);
	return node?.kind === 'Pod' ? node : (node?.children[0] ?? null);
}

function ensureLog(state: ReleaseState): LiveUpdate {
	const {log, tree} = state.live;
	const source = getFocusedPod(state)?.log ?? null;
	const key = `${tree.at} ${source?.pod}`;
	if (source === null || log?.key === key) {
		return nextState(state);
	}

	const lines = log?.pod === source.pod ? log.lines : notLoaded;
	return nextState(withLive(state, {log: {key, pod: source.pod, lines}}), [
		{use: 'read-log', input: {source, follow: false, lines: 100}},
	]);
}

/** Reads the tree and the focused log if they are outdated. A read that is running is allowed to finish. */
export function ensureLive(state: ReleaseState): LiveUpdate {
	const {live, opened, release, tab} = state;
	const revision = tab === 'live' ? getOlderSelection(state) : null;
	const isSame = revision === live.revision;
	if (opened.value === null || (isSame && (!live.isOutdated || live.tree.busy))) {
		return ensureLog(state);
	}

	return nextState(withLive(state, {isOutdated: false, revision, tree: isSame ? live.tree : notLoaded}), [
		{use: 'read-resources', input: {...release, revision}},
	]);
}

export function applyLiveEffect(state: ReleaseState, event: EffectEvent, now: number): ReleaseState {
	const {tree, log} = state.live;
	if (event.use === 'read-resources') {
		return withLive(state, {tree: applyEffectReport(tree, event.report, now)});
	}

	return event.use === 'read-log' && log !== null
		? withLive(state, {log: {...log, lines: applyEffectReport(log.lines, event.report, now)}})
		: state;
}
