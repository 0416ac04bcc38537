import {describe, expect, it} from 'vitest';
import {createTextDiffLine} from '../../../source/shared/diff/text.ts';
import {
	emptyPane,
	handlePaneCommand,
	revealNextLine,
	searchPane,
	selectPane,
	setPaneDiff,
	setPaneLines,
	setPaneText,
} from '../../../source/tui/state/text-pane.ts';
import {wording} from '../../support/wording.ts';

const viewport = {height: 10, columns: 40};

const pane = setPaneText(
	emptyPane,
	Array.from({length: 30}, (_, index) => `line ${index}${index % 10 === 4 ? ' image' : ''}`).join('\n'),
);

describe('text pane', () => {
	it('searches case-insensitively and cycles through the matches', () => {
		const found = searchPane(pane, 'IMAGE', viewport);
		expect(found.matches).toEqual([4, 14, 24]);
		expect(selectPane(found, viewport)).toMatchObject({top: 0, matchAt: 4, where: 'match 1 of 3 for IMAGE'});
		const second = handlePaneCommand(found, 'next-match', viewport)!;
		expect(second.match).toBe(1);
		expect(selectPane(second, viewport).lines[selectPane(second, viewport).matchAt!]).toContain('line 14');
		expect(
			handlePaneCommand(handlePaneCommand(second, 'next-match', viewport)!, 'next-match', viewport)!.match,
		).toBe(0);
		expect(handlePaneCommand(found, 'previous-match', viewport)!.match).toBe(2);
	});

	it('reports a search without matches', () => {
		expect(selectPane(searchPane(pane, 'absent', viewport), viewport)).toMatchObject({
			matchAt: null,
			where: wording(),
		});
		expect(handlePaneCommand(searchPane(pane, 'absent', viewport), 'next-match', viewport)!.match).toBeNull();
	});

	it('scrolls horizontally only when wrapping is off', () => {
		const right = handlePaneCommand(pane, 'right', viewport)!;
		expect(right.left).toBe(8);
		const wrapped = handlePaneCommand(right, 'wrap', viewport)!;
		expect(wrapped).toMatchObject({wrap: true, left: 0});
		expect(handlePaneCommand(wrapped, 'right', viewport)!.left).toBe(0);
	});

	it('pages by wrapped rows and reaches the last line', () => {
		const long = {
			...setPaneText(
				emptyPane,
				Array.from({length: 9}, (_, index) => `${index} ${'word '.repeat(20)}`).join('\n'),
			),
			wrap: true,
		};
		// Each line takes up to four rows of forty columns.
		expect(handlePaneCommand(long, 'page-down', viewport)!.top).toBe(1);
		expect(handlePaneCommand(long, 'last', viewport)!.top).toBe(7);
		expect(handlePaneCommand({...long, top: 7}, 'page-up', viewport)!.top).toBe(6);
		expect(handlePaneCommand(pane, 'last', viewport)!.top).toBe(20);
		expect(selectPane(long, viewport).where).toBe('1 to 2 of 9');
	});

	it('keeps the scroll position on reload and resets it for new text', () => {
		const placed = searchPane({...pane, top: 12}, 'image', viewport);
		expect(setPaneText(placed, 'a\nimage\n')).toMatchObject({top: 1, matches: [1], match: null});
	});

	it('reports the visible line range', () => {
		expect(selectPane({...pane, top: 5}, viewport).where).toBe('6 to 15 of 30');
		expect(selectPane(pane, {height: 40, columns: 40}).where).toBe('30 lines');
	});
});

describe('text pane with a cursor', () => {
	const lines = Array.from({length: 30}, (_, index) => (index % 5 === 4 ? '' : `line ${index}`));
	const paneWithCursor = setPaneLines({...emptyPane, cursor: 0}, lines);

	it('skips blank lines and scrolls to follow the cursor', () => {
		const down = handlePaneCommand({...paneWithCursor, cursor: 3}, 'down', viewport)!;
		expect(down).toMatchObject({cursor: 5, top: 0});
		expect(handlePaneCommand(down, 'up', viewport)!.cursor).toBe(3);
		expect(handlePaneCommand({...paneWithCursor, cursor: 8, top: 0}, 'down', viewport)).toMatchObject({
			cursor: 10,
			top: 1,
		});
		expect(handlePaneCommand(paneWithCursor, 'up', viewport)!.cursor).toBe(0);
	});

	it('moves by page and to either end', () => {
		expect(handlePaneCommand(paneWithCursor, 'page-down', viewport)).toMatchObject({cursor: 10, top: 1});
		expect(handlePaneCommand({...paneWithCursor, cursor: 12, top: 8}, 'page-up', viewport)).toMatchObject({
			cursor: 3,
			top: 3,
		});
		// The last line is blank, so the cursor stops on the one before it.
		expect(selectPane(handlePaneCommand(paneWithCursor, 'last', viewport)!, viewport)).toMatchObject({
			top: 20,
			cursorAt: 9,
		});
		expect(handlePaneCommand({...paneWithCursor, cursor: 28, top: 20}, 'first', viewport)).toMatchObject({
			cursor: 0,
			top: 0,
		});
	});

	it('jumps to the next target line, or returns null after the last', () => {
		expect(revealNextLine(paneWithCursor, [2, 16], 1, viewport)).toMatchObject({cursor: 2, top: 0});
		expect(revealNextLine({...paneWithCursor, cursor: 2}, [2, 16], 1, viewport)).toMatchObject({
			cursor: 16,
			top: 13,
		});
		expect(revealNextLine({...paneWithCursor, cursor: 16, top: 13}, [2, 16], 1, viewport)).toBeNull();
		expect(revealNextLine({...paneWithCursor, cursor: 16, top: 13}, [2, 16], -1, viewport)).toMatchObject({
			cursor: 2,
			top: 0,
		});
	});

	it('moves the cursor to a search match without a second marker', () => {
		const found = searchPane(paneWithCursor, 'line 28', viewport);
		expect(found.cursor).toBe(28);
		expect(selectPane(found, viewport)).toMatchObject({
			cursorAt: 8,
			matchAt: null,
			where: 'match 1 of 1 for line 28',
		});
	});

	it('counts both sides of a changed line, unless they are side by side', () => {
		const change = createTextDiffLine({
			before: 'old',
			after: 'other',
			isChanged: true,
			isIgnored: false,
			beforeNumber: 1,
			afterNumber: 1,
			numberWidth: 1,
		});
		const changed = setPaneDiff({...emptyPane, cursor: 0}, lines.map(text => ({text})).with(7, change), false);
		expect(searchPane(changed, 'OTHER', {height: 30, columns: 80}).cursor).toBe(7);
		expect(selectPane(changed, {height: 8, columns: 80}).where).toBe('1 to 7 of 30');
		expect(selectPane(changed, {height: 8, columns: 160}).where).toBe('1 to 8 of 30');
	});
});
