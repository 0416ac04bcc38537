import type {ResourceNode} from '../../../../drift/resource-tree.ts';
import {bind, type Binding, type KeyCommand} from '../../../keys/table.ts';
import type {EffectEvent} from '../../../state/effect.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {copyToClipboard, type Intent} from '../../../state/intent.ts';
import {applyEffectReport, notLoaded} from '../../../state/loading.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {openPlan} from '../navigation.ts';
import {getSelectedRevision, type ReleaseState} from '../state.ts';
import {getSelectedFinding} from '../triage/model.ts';
import {getLiveCursor, getSelectedLiveRow, listLiveRows, listPods, type LiveRow, type LiveState} from './state.ts';

type LiveUpdate = ScreenUpdate<ReleaseState>;

const withLive = (state: ReleaseState, changes: Partial<LiveState>): ReleaseState => ({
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
		{use: 'read-log', key: 'log', mode: 'latest', input: {source, follow: false, lines: 100}},
	]);
}

/** Reads the tree and the focused log if they are outdated. A read that is running is allowed to finish. */
export function ensureLive(state: ReleaseState): LiveUpdate {
	const {live, opened, release, tab, history} = state;
	const revision = tab === 'live' && history.cursor > 0 ? (getSelectedRevision(state)?.revision ?? null) : null;
	const isSame = revision === live.revision;
	if (opened.value === null || (isSame && (!live.isOutdated || live.tree.busy))) {
		return ensureLog(state);
	}

	return nextState(withLive(state, {isOutdated: false, revision, tree: isSame ? live.tree : notLoaded}), [
		{use: 'read-resources', key: 'resources', mode: 'latest', input: {...release, revision}},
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

export const filterLive = (state: ReleaseState, filter: string): LiveUpdate =>
	ensureLive(
		withLive(state, {filter, selected: filter === '' ? (getSelectedLiveRow(state.live)?.id ?? null) : null}),
	);

/** The intent of each key that acts on a row. Keys that do not apply to the row are absent. */
function listRowIntents(state: ReleaseState, row: LiveRow | null): Partial<Record<KeyCommand, Intent>> {
	if (row === null || row.summary !== undefined) {
		return {};
	}

	const {release, live} = state;
	const {node, owner} = row;
	const workload = `${owner.kind}/${owner.name}`;
	const pod = getFocusedPod(state);
	return {
		events: {
			kind: 'open-events',
			release,
			about: [node, ...node.children].map(({kind, name}) => `${kind}/${name}`),
		},
		copy: copyToClipboard(node.name),
		...(node.live !== null && {
			open: {kind: 'open-yaml', release, name: `${node.kind}/${node.name}`, live: node.live},
		}),
		...(owner.drift !== null && {
			yaml: {kind: 'open-object', release, revision: live.tree.value?.revision ?? null, object: owner.drift},
		}),
		...(pod !== null && {logs: {kind: 'open-logs', release, owners: [workload], pod: pod.name}}),
		...(node.kind === 'Pod' && {'delete-pod': openPlan(state, {kind: 'delete-pod', targets: [node.name]})}),
		...(['Deployment', 'StatefulSet', 'DaemonSet'].includes(owner.kind) && {
			restart: openPlan(state, {kind: 'restart', targets: [`${owner.kind.toLowerCase()}/${owner.name}`]}),
		}),
	};
}

/** Returns null if the Live tab does not handle the command. */
export function handleLiveCommand(state: ReleaseState, verb: KeyCommand, {height}: ScreenContext): LiveUpdate | null {
	const {live} = state;
	const rows = listLiveRows(live);
	const cursor = getLiveCursor(live, rows);
	const select = (row: LiveRow | undefined): LiveUpdate => ensureLive(withLive(state, {selected: row?.id ?? null}));
	const moved = moveCursor({cursor, top: 0}, verb, rows.length, Math.floor(height / 2));
	if (moved !== null) {
		return select(rows[moved.cursor]);
	}

	const intent = listRowIntents(state, rows[cursor] ?? null)[verb];
	if (intent !== undefined) {
		return withIntents(state, intent);
	}

	switch (verb) {
		case 'open':
		case 'fold':
		case 'all': {
			return ensureLive(withLive(state, {isExpanded: !live.isExpanded, selected: rows[cursor]?.id ?? null}));
		}

		case 'next':
		case 'previous': {
			const ahead = verb === 'next' ? rows.slice(cursor + 1) : rows.slice(0, cursor).toReversed();
			const found = ahead.find(({node}) => node.status !== 'ready');
			const text = `No other unhealthy resource ${verb === 'next' ? 'below' : 'above'}.`;
			return found === undefined ? withIntents(state, {kind: 'flash', tone: 'said', text}) : select(found);
		}

		case 'filter': {
			return withIntents(state, {kind: 'filter', text: live.filter, prompt: '/'});
		}

		default: {
			return verb === 'back' && live.filter !== '' ? filterLive(state, '') : null;
		}
	}
}

export function getLiveBindings(state: ReleaseState): readonly Binding[] {
	const row = getSelectedLiveRow(state.live);
	const intents = listRowIntents(state, row);
	const bindRowKey = (verb: KeyCommand, hint: boolean | string, label: string, reason: string): Binding =>
		bind(verb, {hint, label, unavailable: verb in intents ? null : reason});
	return [
		row?.summary === undefined
			? bindRowKey('open', 'yaml', 'show the live YAML', 'there is no live resource to show')
			: bind('open', {hint: 'expand', label: 'list these resources'}),
		bind('logs', {hint: true}),
		bind('events', {hint: true}),
		bindRowKey('delete-pod', true, 'plan deleting the selected pod', 'select a pod first'),
		bindRowKey(
			'restart',
			true,
			'plan restarting the selected workload',
			'select a Deployment, StatefulSet or DaemonSet first',
		),
		bindRowKey('yaml', 'compare', 'compare the stored and live YAML', 'select a resource of the manifest first'),
		bind('filter', {hint: true, label: 'filter by name or status'}),
		bindRowKey('copy', false, 'copy the name', 'select a resource first'),
		bind('next', {label: 'next unhealthy resource'}),
		bind('previous', {label: 'previous unhealthy resource'}),
		{...bind('fold', {label: 'expand or collapse the healthy resources'}), keys: ['z', 'u']},
	];
}
