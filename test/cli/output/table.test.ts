import {describe, expect, it} from 'vitest';
import {createTableCell, formatTerminalTable, type Cell, type Column} from '../../../source/cli/output/table.ts';
import {safeLiteral, type SafeText} from '../../../source/shared/safe-text.ts';
import {getDisplayWidth} from '../../../source/shared/text-layout.ts';

const head: ReadonlyArray<Column<readonly Cell[]>> = [
	{title: 'NAME', minWidth: 6, cell: cells => cells[0]!},
	{title: 'REV', align: 'right', cell: cells => cells[1]!},
	{title: 'WHAT', minWidth: 4, cell: cells => cells[2]!},
];

const row = (...texts: string[]) => texts.map(text => createTableCell(text as SafeText));

describe('formatTerminalTable', () => {
	it('aligns by display width without padding the last column', () => {
		expect(
			formatTerminalTable(head, [row('api', '12', 'fine'), row('日本語-web', '3', '')], {
				columns: null,
				color: false,
			}),
		).toBe(['NAME        REV  WHAT', 'api          12  fine', '日本語-web    3'].join('\n'));
	});

	it('does not truncate when the output is not a terminal', () => {
		const long = 'x'.repeat(500);
		expect(formatTerminalTable(head, [row(long, '1', long)], {columns: null, color: false})).toContain(
			`${long}    1  ${long}`,
		);
	});

	it.each([20, 30, 40])('fits a terminal of %d columns', columns => {
		const text = formatTerminalTable(
			head,
			[row('a-rather-long-release-name', '12', 'what is wrong with it in many words'), row('b', '1', '')],
			{columns, color: false},
		);
		expect(Math.max(...text.split('\n').map(getDisplayWidth))).toBeLessThanOrEqual(columns);
		expect(text).toContain('12');
		expect(text).toContain('…');
	});

	it('keeps minimum column widths on a very narrow terminal', () => {
		expect(formatTerminalTable(head, [row('abcdefghij', '12', 'abcdefghij')], {columns: 5, color: false})).toBe(
			'NAME    REV  WHAT\nabcde…   12  abc…',
		);
	});

	it('applies color after padding', () => {
		const text = formatTerminalTable(
			head,
			[
				[
					createTableCell(safeLiteral('api'), 'bad'),
					createTableCell(safeLiteral('1')),
					createTableCell(safeLiteral(''), 'bad'),
				],
			],
			{columns: 40, color: true},
		);
		expect(text).toContain('\u{1B}[31mapi \u{1B}[39m    1');
	});

	it('prints only the header when there are no rows', () => {
		expect(formatTerminalTable(head, [], {columns: null, color: false})).toBe('NAME  REV  WHAT');
	});
});
