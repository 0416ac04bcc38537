import chalk from 'chalk';
import {cleanup, render} from 'ink-testing-library';
import {afterEach, describe, expect, it, onTestFinished} from 'vitest';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {toEvidenceModel, type LabelledRow} from '../../../source/tui/components/evidence.ts';
import {createModelSanitizer} from '../../../source/tui/frame-model.ts';
import type {TriageModel} from '../../../source/tui/screens/release/triage/select.ts';
import {TriageView} from '../../../source/tui/screens/release/triage/view.tsx';
import {getGlyphs, GlyphProvider} from '../../../source/tui/theme.ts';

afterEach(cleanup);

const choice = (title: string, isSelected: boolean) =>
	({title, aside: '', risk: {text: 'low', tone: 'fine'}, isSelected}) as const;

const blamed: LabelledRow = {
	section: 'Timeline',
	priority: 1,
	age: '6m',
	mark: 'blamed',
	text: 'revision 4: resources.limits.memory',
	emphasis: '1Gi → 64Mi',
};

const base: TriageModel = {
	kind: 'decision',
	glyph: 'broken',
	tone: 'bad',
	title: 'Deployment/fraud is down',
	aside: '',
	watch: null,
	evidence: toEvidenceModel([blamed]),
	isUnfixable: false,
	options: [choice('Roll back', true), choice('Upgrade', false)],
	detail: ['Restores the limit.'],
	command: 'helm-triage rollback fraud 3',
	also: [],
	side: null,
};

function draw(changes: Partial<TriageModel>, height = 19, isUnicode = true): string {
	const glyphs = getGlyphs(isUnicode);
	const model = createModelSanitizer(createRedactor(new Uint8Array(32)), glyphs.draw).model({...base, ...changes});
	return render(
		<GlyphProvider value={glyphs}>
			<TriageView model={model} columns={60} height={height} />
		</GlyphProvider>,
	).lastFrame()!;
}

const filler = 'and so on '.repeat(8);

describe('TriageView', () => {
	it('reverses only the blamed value, and marks its row without color too', () => {
		const {level} = chalk;
		chalk.level = 1;
		onTestFinished(() => {
			chalk.level = level;
		});
		const [, ...reversed] = draw({}).split('\u{1B}[7m');
		expect(reversed).toHaveLength(1);
		expect(reversed[0]!.split('\u{1B}[27m')[0]).toContain('1Gi → 64Mi');
		chalk.level = 0;
		expect(draw({})).toMatch(/▸ 6m +revision 4/v);
	});

	it.each([12, 19])('keeps the cursor and the blamed change within %i rows', height => {
		const noise = Array.from({length: 9}, (_, index) => ({section: 'Log', priority: 2 + index, text: filler}));
		for (let cursor = 0; cursor < 7; cursor++) {
			const items = Array.from({length: 7}, (_, index) => choice(`item ${index} ${filler}`, index === cursor));
			const evidence = toEvidenceModel([...noise, blamed]);
			const frame = draw({title: filler, evidence, options: items.slice(0, 5), also: items.slice(5)}, height);
			expect(frame).toContain(`▸ item ${cursor} `);
			expect(frame).toContain('1Gi → 64Mi');
		}
	});

	it('redacts the parts of a row separately', () => {
		const row = {section: 'Log', priority: 1, text: 'web: missing value for --password', aside: '(new)'};
		expect(draw({evidence: toEvidenceModel([row])})).toContain('(new)');
	});

	it('shows a command whole or not at all', () => {
		const command = `helm-triage upgrade fraud ${'--set=a=b '.repeat(30)}--last`;
		expect(draw({command})).toContain('--last');
		expect(draw({command}, 10)).not.toContain('--set');
	});

	it('says when no fix is known', () => {
		expect(draw({isUnfixable: true, options: []})).toContain('No fix is known');
	});

	it('wraps after converting to ASCII, so that no text is lost', () => {
		const evidence = toEvidenceModel([{...blamed, text: `${'a → '.repeat(19)}a`}]);
		expect(draw({evidence}, 19, false).match(/->/gv)).toHaveLength(20);
	});
});
