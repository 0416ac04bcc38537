import {formatPhrases, type ChangePhrase} from '../../diff/revision-changes.ts';
import {withTone, type Glyph, type Tone, type TonedText} from './model.ts';

type ColumnLayout = {
	readonly title: string;
	/**
	 * `number` is right-aligned. `name` is shortened in the middle, and `qualified` loses its namespace first.
	 */
	readonly kind: 'text' | 'number' | 'name' | 'qualified';
	/** The width to which the column may shrink. Without it, the column is as wide as its content. */
	readonly min?: number;
	readonly max?: number;
	/** The content width, if it should not depend on the visible rows. */
	readonly width?: number;
	/** Optional columns appear from left to right, as long as the others keep their `reserved` or full width. */
	readonly isOptional?: boolean;
	readonly reserved?: number;
	/** The width to which the column shrinks before any column shrinks to its `min`. */
	readonly comfortable?: number;
};

/** `groups` of phrases are set apart from each other. `message` is Helm's description of the revision. */
export type ChangeList = {readonly groups: ReadonlyArray<readonly ChangePhrase[]>; readonly message?: string};

type Cell = TonedText & {readonly changes?: ChangeList};

/** A cell that keeps the changed values when it is shortened. */
export function createChangesCell({groups, message}: ChangeList): Cell {
	const texts = [...groups.map(group => formatPhrases(group)), message && `Helm: ${message}`];
	return {...withTone(texts.filter(Boolean).join(' · ')), changes: {groups, message}};
}

export type Column<Row> = Partial<ColumnLayout> & {readonly title: string; readonly cell: (row: Row) => string | Cell};

type RowState = {
	/** The status icon. Null is a neutral dot, and without the property the row has no icon. */
	readonly glyph?: Glyph | null;
	readonly tone?: Tone;
	/** Absent if the cursor skips this row. */
	readonly selected?: boolean;
	readonly marked?: boolean;
	/** Replaces the cells with one text that spans the table. */
	readonly note?: string;
};

export type TableRow = RowState & {readonly cells: readonly Cell[]};

export type TableModel = {readonly columns: readonly ColumnLayout[]; readonly rows: readonly TableRow[]};

export const buildTable = <Row>(
	columns: ReadonlyArray<Column<Row>>,
	rows: readonly Row[],
	getState: (row: Row, index: number) => RowState = () => ({}),
): TableModel => ({
	columns: columns.map(({cell: _cell, kind = 'text', ...layout}) => ({kind, ...layout})),
	rows: rows.map((row, index) => ({
		...getState(row, index),
		cells: columns.map(({cell}) => {
			const value = cell(row);
			return typeof value === 'string' ? withTone(value) : value;
		}),
	})),
});

/** Lists a tree depth first. `prefix` draws the branches in front of each node. */
export const flattenTree = <Node>(
	nodes: readonly Node[],
	getChildren: (node: Node) => readonly Node[],
	indent: string | null = null,
): ReadonlyArray<{readonly node: Node; readonly prefix: string}> =>
	nodes.flatMap((node, index) => {
		const [branch, trunk] = index === nodes.length - 1 ? ['└ ', '  '] : ['├ ', '│ '];
		return [
			{node, prefix: indent === null ? '' : indent + branch},
			...flattenTree(getChildren(node), getChildren, indent === null ? '' : indent + trunk),
		];
	});
