import type {ResourceTree} from '../../../../drift/collect-tree.ts';
import type {ResourceNode} from '../../../../drift/resource-tree.ts';
import {formatCount} from '../../../../shared/format.ts';
import {notLoaded, type LoadState} from '../../../state/loading.ts';
import {flattenTree} from '../../../state/table.ts';

export type LiveState = {
	readonly tree: LoadState<ResourceTree>;
	/** Whether the release was read again after the tree was. */
	readonly isOutdated: boolean;
	/** The revision that was requested, or null for the latest. */
	readonly revision: number | null;
	/** The id of the selected row. Until the user moves the cursor, it is on the least healthy pod. */
	readonly selected: string | null;
	readonly isExpanded: boolean;
	readonly filter: string;
	/** The log in the detail pane. `key` changes when it must be read again. */
	readonly log: {readonly key: string; readonly pod: string; readonly lines: LoadState<readonly string[]>} | null;
};

export const initialLiveState: LiveState = {
	tree: notLoaded,
	isOutdated: true,
	revision: null,
	selected: null,
	isExpanded: false,
	filter: '',
	log: null,
};

/** `owner` is the top-level resource of `node`. A row with a `summary` stands for several healthy resources. */
export type LiveRow = {
	readonly id: string;
	readonly node: ResourceNode;
	readonly owner: ResourceNode;
	readonly label: string;
	readonly summary?: string;
};

const toLiveRows = (owner: ResourceNode): readonly LiveRow[] =>
	flattenTree([owner], ({children}) => children).map(({node, prefix}) => ({
		id: node.id,
		node,
		owner,
		label: prefix + (node === owner ? `${node.kind}/${node.name}${node.isHook ? ' (hook)' : ''}` : node.name),
	}));

const isUnremarkable = ({status, label, ready, details, warnings, children}: ResourceNode): boolean =>
	status === 'ready' && label === 'ready' && ready === '' && details.length + warnings.length + children.length === 0;

/** Resources that have nothing to report share one row, unless they are expanded or searched. */
export function listLiveRows({tree, isExpanded, filter}: LiveState): readonly LiveRow[] {
	const nodes = tree.value?.nodes ?? [];
	const quiet = isExpanded || filter !== '' ? [] : nodes.filter(node => isUnremarkable(node));
	if (quiet.length < 2) {
		return nodes
			.flatMap(node => toLiveRows(node))
			.filter(({label, node}) => `${label} ${node.label}`.toLowerCase().includes(filter.toLowerCase()));
	}

	const summary = Array.from(
		Map.groupBy(quiet, ({kind}) => kind),
		([kind, {length}]) =>
			formatCount(
				length,
				kind,
				`${kind
					.replace(/(?<![aeiou])y$/u, 'ie')
					.replace(/ss$/u, 'sse')
					.replace(/ts$/u, 't')}s`,
			),
	).join(', ');
	return [
		...nodes.filter(node => !isUnremarkable(node)).flatMap(node => toLiveRows(node)),
		{...toLiveRows(quiet[0]!)[0]!, summary},
	];
}

export function getLiveCursor({selected}: LiveState, rows: readonly LiveRow[]): number {
	const index = rows.findIndex(({id}) => id === selected);
	if (index !== -1) {
		return index;
	}

	// When the selected pod is gone, the cursor moves to its workload and not to another pod.
	const owner = rows.findIndex(({id}) => selected?.startsWith(`${id} `) === true);
	return owner === -1 ? Number(rows[1]?.owner === rows[0]?.node && rows[1]?.node.status === 'failed') : owner;
}

export function getSelectedLiveRow(live: LiveState): LiveRow | null {
	const rows = listLiveRows(live);
	return rows[getLiveCursor(live, rows)] ?? null;
}

/** Lists all pods, those of the least healthy workload first. */
export const listPods = ({tree}: Pick<LiveState, 'tree'>): readonly ResourceNode[] =>
	(tree.value?.nodes ?? []).flatMap(node => (node.kind === 'Pod' ? [node] : node.children));
