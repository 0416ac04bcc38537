import {render} from 'ink-testing-library';
import {describe, expect, it} from 'vitest';
import {safeLiteral, type SafeText} from '../../../source/shared/safe-text.ts';
import {renderHeader, renderHintBar, renderTabBar, type HeaderModel} from '../../../source/tui/components/bars.ts';
import {Line, Lines, renderInputLine, renderPinnedLayout} from '../../../source/tui/components/lines.tsx';
import {
	fitQualifiedName,
	gap,
	justifyLine,
	line,
	measurePieces,
	piece,
	truncatePieces,
	type LineSpec,
	type SafeModel,
} from '../../../source/tui/components/span.ts';
import {renderTextPane} from '../../../source/tui/components/text-pane.tsx';
import {getGlyphs} from '../../../source/tui/theme.ts';
import {wording} from '../../support/wording.ts';

const glyphs = getGlyphs(true);
const text = (raw: string): SafeText => raw as SafeText;
const plain = ({pieces}: LineSpec): string => pieces.map(part => part.text).join('');
const numbered = (count: number, name: string): LineSpec[] =>
	Array.from({length: count}, (_, index) => line(piece(text(`${name} ${index}`))));

describe('Line', () => {
	it('truncates text to the available width', () => {
		const {lastFrame} = render(<Line spec={line(piece(text('payments/api is cut off')))} columns={12} />);
		expect(lastFrame()).toBe('payments/ap…');
	});

	it('fits a selected line to the screen width', () => {
		expect(truncatePieces([piece(text('ab')), piece(text('cdef'))], 4).map(part => part.text)).toEqual([
			'ab',
			'c…',
		]);
		const {lastFrame} = render(<Line spec={{pieces: [piece(text('ab'))], selected: true}} columns={5} />);
		expect(lastFrame()).toMatch(/^ab {0,3}$/v);
	});

	it('right-aligns the right part and truncates the left part', () => {
		const spec = justifyLine([piece(text('a long way to the left'))], [piece(safeLiteral('right'))], 20);
		expect(plain(spec)).toMatchInlineSnapshot(`"a long way to… right"`);
		expect(measurePieces(spec.pieces)).toBe(20);
	});
});

describe('Lines', () => {
	it('renders exactly the requested height', () => {
		const {lastFrame} = render(<Lines lines={numbered(5, 'line')} columns={20} height={3} />);
		expect(lastFrame()?.split('\n')).toHaveLength(3);
		const few = render(<Lines lines={numbered(1, 'line')} columns={20} height={3} />);
		expect(few.lastFrame()?.split('\n')).toHaveLength(3);
	});
});

describe('pinned layout', () => {
	const middle = numbered(20, 'evidence').map((spec, index) => ({...spec, selected: index === 12}));
	const lines = renderPinnedLayout(
		{top: [line(piece(safeLiteral('verdict')))], middle, bottom: [line(piece(safeLiteral('do not')))]},
		8,
	);

	it('keeps the top, the bottom and the selected line visible', () => {
		expect(lines).toHaveLength(8);
		expect(plain(lines[0]!)).toBe('verdict');
		expect(plain(lines.at(-1)!)).toBe('do not');
		expect(lines.map(spec => plain(spec))).toContain('evidence 12');
	});

	it('counts the lines hidden above and below', () => {
		const shown = lines.map(spec => plain(spec).trim());
		expect(shown.filter(row => /^⋮ \d+ more$/v.test(row))).toHaveLength(2);
		const seen = shown.filter(row => row.startsWith('evidence')).length;
		const hidden = shown.flatMap(row => /^⋮ (\d+) more$/v.exec(row)?.[1] ?? []).map(Number);
		expect(seen + hidden.reduce((a, b) => a + b, 0)).toBe(20);
	});
});

describe('header', () => {
	const model: SafeModel<HeaderModel> = {
		crumbs: [text('arn:aws:eks:eu-west-1:123456789012:cluster/prod-eu'), text('payments'), text('api')],
		title: {text: text('14 pending-upgrade'), tone: 'bad'},
		readOnly: safeLiteral('read-only'),
		helm: {text: text('helm 4.3.1'), tone: 'quiet'},
		mark: null,
		fresh: {text: text('read 2 s ago'), tone: 'quiet'},
	};

	it.each([160, 100, 80, 60, 40])('shows the release name and data age at %d columns', columns => {
		const shown = plain(renderHeader(model, columns, glyphs));
		expect(measurePieces(renderHeader(model, columns, glyphs).pieces)).toBe(columns);
		expect(shown).toContain('read-only');
		expect(shown).toContain('read 2 s ago');
		expect(shown).toContain('api');
	});

	it('drops the Helm version before it shortens the breadcrumbs, unless that is a warning', () => {
		expect(plain(renderHeader(model, 80, glyphs))).toMatch(/…\/prod-eu › payments › api(?!.*helm)/v);
		const unsupported = {...model, helm: {text: text('no Helm'), tone: 'attention'}} as const;
		expect(plain(renderHeader(unsupported, 80, glyphs))).toMatch(/› … › api.*no Helm/v);
	});

	it('marks a protected context', () => {
		expect(plain(renderHeader({...model, isProtected: true}, 60, glyphs))).toMatch(/^ PROD /v);
	});
});

describe('hint bar', () => {
	const hint = (key: string, what: string) => ({key: text(key), label: text(what)});

	it('drops trailing hints but keeps help and quit', () => {
		const hints = [hint('⏎', 'open'), hint('/', 'filter'), hint('s', 'sort'), hint('R', 'roll back')];
		const last = [hint('?', 'help'), hint('q', 'quit')];
		expect(plain(renderHintBar(hints, last, 80))).toMatchInlineSnapshot(
			`" ⏎ open  / filter  s sort  R roll back  ? help  q quit"`,
		);
		expect(plain(renderHintBar(hints, last, 40))).toBe(' ⏎ open  / filter  ? help  q quit');
		expect(plain(renderHintBar(hints, last, 20))).toBe(' ? help  q quit');
	});
});

describe('tab bar', () => {
	const tabs = [
		{digit: text('1'), label: text('Decision'), current: false},
		{digit: text('2'), label: text('History'), current: true},
		{digit: text('5'), label: text('Values'), current: false},
	];

	it('labels only the current tab on a narrow screen', () => {
		expect(plain(renderTabBar(tabs, 80))).toBe(' 1 Decision ▸2 History  5 Values');
		expect(plain(renderTabBar(tabs, 20))).toBe(' 1 ▸2 History  5');
	});
});

describe('fitQualifiedName', () => {
	it('truncates the namespace before the release name', () => {
		expect(fitQualifiedName(text('payments'), text('api'), 14)).toBe('payments/api  ');
		expect(fitQualifiedName(text('monitoring'), text('prometheus'), 16)).toBe('moni…/prometheus');
		expect(fitQualifiedName(text('monitoring'), text('a-very-long-release-name'), 12)).toBe('…/a-very-lo…');
		expect(fitQualifiedName(null, text('api'), 5)).toBe('api  ');
	});
});

describe('input line', () => {
	it('scrolls long input to keep the caret visible', () => {
		const shown = plain(
			renderInputLine(
				{
					prompt: safeLiteral('release:'),
					before: text('x'.repeat(60) + 'end'),
					after: safeLiteral(''),
					aside: safeLiteral('1 of 2'),
				},
				40,
				glyphs,
			),
		);
		expect(shown).toHaveLength(40);
		expect(shown).toContain('end▏');
		expect(shown.trimEnd().endsWith('1 of 2')).toBe(true);
	});
});

describe('text pane', () => {
	const pane = {
		lines: [text('key: a value that is long'), text('漢字 and more')],
		diffs: [],
		left: 0,
		wrap: false,
		cursorAt: null,
		matchAt: 1,
		tones: null,
	};

	it('truncates long lines, scrolls horizontally and marks the search match', () => {
		expect(renderTextPane(pane, 15, 5, glyphs).map(spec => plain(spec))).toEqual([
			'  key: a valu…',
			'▸ 漢字 and mo…',
		]);
		expect(plain(renderTextPane({...pane, left: 5, matchAt: null}, 15, 5, glyphs)[0]!)).toMatchInlineSnapshot(
			`"  a value tha…"`,
		);
	});

	it('wraps long lines without exceeding the pane height', () => {
		const rows = renderTextPane({...pane, wrap: true}, 15, 3, glyphs);
		expect(rows).toHaveLength(3);
		expect(rows.map(spec => plain(spec).trim())).toEqual(['key: a value', 'that is long', '▸ 漢字 and']);
	});

	it('highlights every wrapped row of the selected line', () => {
		const rows = renderTextPane({...pane, wrap: true, matchAt: null, cursorAt: 0}, 15, 5, glyphs);
		expect(rows.map(spec => `${spec.selected === true ? 'inverse' : 'plain'} ${plain(spec)}`)).toEqual([
			wording('inverse'),
			wording('inverse'),
			'plain   漢字 and',
			'plain   more',
		]);
	});

	it('keeps diff markers visible when scrolled horizontally', () => {
		const sides = {
			...pane,
			lines: [text('  - spec.replicas: 2'), text('    spec.replicas: 3')],
			matchAt: null,
			cursorAt: 1,
			left: 8,
		};
		expect(renderTextPane(sides, 40, 5, glyphs).map(spec => plain(spec))).toEqual([
			'    - licas: 2',
			'▸   eplicas: 3',
		]);
	});

	it('indents wrapped rows past the diff marker', () => {
		expect(
			renderTextPane(
				{...pane, lines: [text('  - spec.replicas: 2 or more')], wrap: true, matchAt: null},
				24,
				5,
				glyphs,
			).map(spec => plain(spec)),
		).toEqual(['    - spec.replicas: 2', '      or more']);
	});
});

describe('gap', () => {
	it('treats a negative width as zero', () => {
		expect(gap(-3).text).toBe('');
	});
});
