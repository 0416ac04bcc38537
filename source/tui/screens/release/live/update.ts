import {bind, type Binding, type KeyCommand} from '../../../keys/table.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {flash, copyToClipboard, type Intent} from '../../../state/intent.ts';
import {withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {openPlan} from '../navigation.ts';
import type {ReleaseState} from '../state.ts';
import {ensureLive, getFocusedPod, withLive} from './load.ts';
import {getLiveCursor, getSelectedLiveRow, listLiveRows, type LiveRow} from './state.ts';

type LiveUpdate = ScreenUpdate<ReleaseState>;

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
			return found === undefined ? withIntents(state, flash(text)) : select(found);
		}

		case 'filter': {
			return withIntents(state, {kind: 'filter', text: live.filter});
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
