import {joinShown, words, type Shown} from '../../core/text/shown.ts';
import {fit, widthOf} from '../../core/text/width.ts';
import {paint, type Tone} from './colour.ts';

export type Column = {
	readonly title: Shown;
	readonly align: 'left' | 'right';
	/** The minimum width on a terminal, or null if the column is never truncated. */
	readonly least: number | null;
};

export type Cell = {readonly text: Shown; readonly tone: Tone};

export const cell = (text: Shown, tone: Tone = 'plain'): Cell => ({text, tone});

const gap = words('  ');

/** Uses a loop because spreading thousands of arguments can overflow the stack. */
const widestOf = (texts: readonly Shown[]): number => {
	let widest = 0;

	for (const text of texts) {
		widest = Math.max(widest, widthOf(text));
	}

	return widest;
};

/** Repeatedly narrows the widest shrinkable column, so that narrow columns stay intact. */
const fitWidths = (natural: readonly number[], columns: readonly Column[], available: number): readonly number[] => {
	const widths = [...natural];
	let over = widths.reduce((sum, width) => sum + width, 0) + (gap.length * (widths.length - 1)) - available;

	while (over > 0) {
		const giving = widths
			.map((width, index) => ({width, index, least: columns[index]!.least}))
			.filter(({width, least}) => least !== null && width > least)
			.toSorted((left, right) => right.width - left.width)[0];

		if (giving === undefined) {
			break;
		}

		widths[giving.index]! -= 1;
		over--;
	}

	return widths;
};

/**
 * Lays out single-line cells by display width, without padding the last column. `columns` is the terminal width. If it
 * is null, nothing is truncated, so that `grep` and `awk` see complete values.
 */
export const table = async (head: readonly Column[], rows: ReadonlyArray<readonly Cell[]>, {columns, colour}: {readonly columns: number | null; readonly colour: boolean}): Promise<Shown> => {
	const lines = [head.map(({title}) => cell(title, 'quiet')), ...rows];
	const natural = head.map((_, index) => widestOf(lines.map(cells => cells[index]!.text)));
	const widths = columns === null ? natural : fitWidths(natural, head, columns);

	const fitted = ({text}: Cell, index: number): Shown => {
		const {align} = head[index]!;
		const isShort = index === head.length - 1 && align === 'left' && widthOf(text) <= widths[index]!;
		return isShort ? text : fit(text, widths[index]!, align);
	};

	const lineOf = (cells: readonly Cell[]): Shown => joinShown(cells.map((one, index) => colour ? paint(fitted(one, index), one.tone) : fitted(one, index)), gap).trimEnd() as Shown;
	return joinShown(lines.map(lineOf), words('\n'));
};
