import {isWideLayout, type ScreenContext, type TerminalSize} from '../../state/environment.ts';

export type Viewport = Pick<ScreenContext, 'size' | 'height' | 'isScreenReaderEnabled'>;

/** `preview` excludes the rule or wall between the two panes. */
export type ListLayout = {
	readonly list: TerminalSize;
	readonly preview: (TerminalSize & {readonly isBeside: boolean}) | null;
};

const listColumns = 80;

const minColumnsBeside = 140;

const minRowsBelow = 18;

/** Sentences are hard to read on longer lines, and the Triage screen would add panes that the list has no data for. */
const maxPreviewColumns = 110;

export function getListLayout({size: {columns}, height, isScreenReaderEnabled = false}: Viewport): ListLayout {
	if (isScreenReaderEnabled || !isWideLayout({columns}) || (columns < minColumnsBeside && height < minRowsBelow)) {
		return {list: {columns, rows: height}, preview: null};
	}

	if (columns >= minColumnsBeside) {
		const width = Math.max(listColumns, columns - maxPreviewColumns - 1);
		return {
			list: {columns: width, rows: height},
			preview: {columns: columns - width - 1, rows: height, isBeside: true},
		};
	}

	const rows = Math.floor(height * 0.45);
	return {list: {columns, rows}, preview: {columns: maxPreviewColumns, rows: height - rows - 1, isBeside: false}};
}
