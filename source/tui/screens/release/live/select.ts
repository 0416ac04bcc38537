import type {ResourceNode} from '../../../../drift/resource-tree.ts';
import {formatAge, parseTimestamp} from '../../../../shared/time.ts';
import type {LogSource} from '../../../../health/types.ts';
import {formatCount} from '../../../../shared/format.ts';
import {estimateServerTime, type ScreenContext} from '../../../state/environment.ts';
import type {LoadState} from '../../../state/loading.ts';
import {withTone, type TonedText} from '../../../state/model.ts';
import {buildTable, type TableModel} from '../../../state/table.ts';
import {createLoadingNotice, type NoticeModel} from '../../../state/text-pane.ts';
import {getLogLineTone} from '../../logs/model.ts';
import type {ReleaseState} from '../state.ts';
import {getResourceIcon, resourceColumns, type ResourceRow} from './columns.ts';
import {getFocusedPod} from './load.ts';
import {getLiveCursor, listLiveRows, type LiveRow} from './state.ts';

export type LogModel = {readonly title: string; readonly lines: readonly TonedText[]};

/** What the detail pane shows of the selected resource. */
export type DetailModel = {
	readonly details: readonly string[];
	readonly events: readonly string[];
	readonly log: LogModel | null;
};

export type LiveModel = DetailModel & {
	readonly kind: 'live';
	readonly notices: readonly string[];
	readonly table: TableModel;
	/** The numbers of rows that are too far from the cursor to be in `table`. */
	readonly omitted: {readonly above: number; readonly below: number};
	readonly title: string;
};

const getTreeTime = ({live: {tree}}: ReleaseState, {now, backend}: ScreenContext): number | null =>
	estimateServerTime({time: tree.value?.now ?? null, floor: backend === 'folder', at: tree.at ?? now}, now);

export function toLogModel(
	source: LogSource,
	{value, problem}: LoadState<readonly string[]>,
	height: number,
): LogModel {
	const notice = problem?.message ?? (value === null ? 'Loading …' : 'No logs.');
	return {
		title: `Log of ${source.pod}/${source.container}${source.previous ? ' (previous run)' : ''}`,
		lines:
			value === null || value.length === 0
				? [withTone(notice, 'quiet')]
				: value.slice(-height).map(text => withTone(text, getLogLineTone(text))),
	};
}

/** The pane is about one resource, so its events need not name the pod. `now` is the server time. */
export const formatWarnings = ({warnings}: ResourceNode, now: number | null): readonly string[] =>
	warnings.map(({reason, message, count, time}) => {
		const at = parseTimestamp(time);
		const age = at === null || now === null ? '' : `${formatAge(at, now)} ago: `;
		const text = message.replace(/ in pod \S+_\S+\([\da-f-]+\)/u, '');
		return `${age}${text} (${reason}${count > 1 ? `, ${count} times` : ''})`;
	});

function selectLog(state: ReleaseState, height: number): LogModel | null {
	const source = getFocusedPod(state)?.log ?? null;
	const {log} = state.live;
	return source === null || log?.pod !== source.pod ? null : toLogModel(source, log.lines, height);
}

/** On the Triage tab, the table has no cursor. */
export function selectLive(state: ReleaseState, context: ScreenContext): LiveModel | NoticeModel {
	const {live, tab} = state;
	const {value, problem} = live.tree;
	if (value === null) {
		return createLoadingNotice(live.tree, 'Reading the live resources');
	}

	const isActive = tab === 'live';
	const rows = listLiveRows(isActive ? live : {...live, filter: '', isExpanded: false});
	const cursor = isActive ? getLiveCursor(live, rows) : 0;
	const from = Math.max(cursor - context.height, 0);
	const visible = rows.slice(from, cursor + context.height + 1);
	const now = getTreeTime(state, context);
	const selected = rows[cursor];
	const isRemoved = ({node}: LiveRow): boolean =>
		node.live === null &&
		node.drift?.state === 'missing' &&
		node.drift.isUnsaved !== true &&
		state.opened.value?.history.revisions[0]?.status === 'uninstalled';
	return {
		kind: 'live',
		notices: [
			...(problem === null ? [] : [`Refresh failed: ${problem.message}`]),
			...(live.revision === null
				? []
				: [`These are the resources of revision ${live.revision}, selected in History.`]),
			...(isActive && live.filter !== ''
				? [`/ ${live.filter}: ${formatCount(rows.length, 'match', 'matches')}`]
				: []),
			...(value.nodes.length === 0 ? ['The stored manifest has no resources.'] : []),
			...(value.notChecked.length === 0 ? [] : [`Not checked: ${value.notChecked.join('; ')}`]),
		],
		table: buildTable<ResourceRow & LiveRow>(
			resourceColumns,
			visible.map(row => ({
				...row,
				now,
				...(isRemoved(row) && {node: {...row.node, status: 'unknown', label: 'uninstalled'}}),
			})),
			({node, summary, id}) => ({
				...getResourceIcon(node),
				...(isActive && {selected: id === selected?.id}),
				...(summary !== undefined && {note: summary}),
			}),
		),
		omitted: {above: from, below: rows.length - from - visible.length},
		title: selected === undefined ? '' : (selected.summary ?? `${selected.node.kind}/${selected.node.name}`),
		details: selected?.node.details ?? [],
		events: selected === undefined ? [] : formatWarnings(selected.node, now),
		log: selectLog(state, context.height),
	};
}
