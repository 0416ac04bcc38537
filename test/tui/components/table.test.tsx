import {render} from 'ink-testing-library';
import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {safeLiteral} from '../../../source/shared/safe-text.ts';
import {line, piece} from '../../../source/tui/components/span.ts';
import {SplitPane} from '../../../source/tui/components/split-pane.tsx';
import {renderTable} from '../../../source/tui/components/table.ts';
import {createModelSanitizer} from '../../../source/tui/frame-model.ts';
import {buildTable, flattenTree, type Column} from '../../../source/tui/state/table.ts';
import {getGlyphs} from '../../../source/tui/theme.ts';
import {wording} from '../../support/wording.ts';

type Row = {readonly name: string; readonly revision: number; readonly problem: string};

const columns: ReadonlyArray<Column<Row>> = [
	{title: 'RELEASE', kind: 'qualified', min: 10, cell: ({name}) => name},
	{title: 'REV', kind: 'number', cell: ({revision}) => String(revision)},
	{title: 'WRITER', isOptional: true, cell: () => 'helm'},
	{title: 'PROBLEM', min: 8, comfortable: 12, reserved: 20, cell: ({problem}) => problem},
];
const rows = [
	{name: 'payments/fraud', revision: 4, problem: 'readiness probe fails'},
	{name: 'shop/web', revision: 25, problem: ''},
];
const table = createModelSanitizer(createRedactor(new Uint8Array(8))).model(
	buildTable(columns, rows, ({problem}, index) => ({glyph: problem === '' ? null : 'broken', selected: index === 0})),
);
const draw = (width: number): string[] =>
	renderTable(table, width, getGlyphs(true)).map(({pieces}) =>
		pieces
			.map(({text}) => text)
			.join('')
			.trimEnd(),
	);

describe('table', () => {
	it('sizes columns to their content', () => {
		expect(draw(80)).toEqual([
			'   RELEASE         REV  WRITER  PROBLEM',
			wording('payments/fraud'),
			' · shop/web         25  helm',
		]);
	});

	it('hides optional columns before it shortens a name, and the namespace before the name', () => {
		expect(draw(39)[1]).toBe('▸✖ payments/fraud    4  readiness pro…');
		expect(draw(27)[1]).toBe('▸✖ pay…/fraud   4 readine…');
	});
});

it('draws the branches of a tree', () => {
	const children: Record<string, string[]> = {a: ['b', 'd'], b: ['c']};
	expect(flattenTree(['a', 'e'], name => children[name] ?? []).map(({prefix, node}) => prefix + node)).toEqual([
		'a',
		'├ b',
		'│ └ c',
		'└ d',
		'e',
	]);
});

it.each([
	[120, /^main +│detail$/mv],
	[80, /^main\n─+\ndetail$/mv],
])('places the detail pane at %i columns', (width, layout) => {
	const {lastFrame, unmount} = render(
		<SplitPane
			main={() => [line(piece(safeLiteral('main')))]}
			detail={() => [line(piece(safeLiteral('detail')))]}
			detailRows={2}
			columns={width}
			height={4}
		/>,
	);
	expect(lastFrame()).toMatch(layout);
	unmount();
});
