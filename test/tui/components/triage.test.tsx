import {cleanup, render} from 'ink-testing-library';
import {afterEach, describe, expect, it} from 'vitest';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {createModelSanitizer} from '../../../source/tui/frame-model.ts';
import type {TriageModel} from '../../../source/tui/screens/release/triage/select.ts';
import {TriageView} from '../../../source/tui/screens/release/triage/view.tsx';
import {getGlyphs, GlyphProvider} from '../../../source/tui/theme.ts';
import {wording} from '../../support/wording.ts';

afterEach(cleanup);

const item = (text: string, current = false) => ({text, source: '', tone: 'plain', current}) as const;
const option = (title: string, recommended: boolean, current: boolean) =>
	({title, risk: 'low', tone: 'fine', recommended, current}) as const;

const base: TriageModel = {
	kind: 'decision',
	glyph: 'broken',
	tone: 'bad',
	title: 'Deployment/fraud is down',
	aside: '',
	watch: null,
	impactLabel: 'Impact',
	impact: ['0/3 pods ready'],
	changes: ['memory 1Gi → 64Mi'],
	evidence: [item('exit code 137')],
	notes: [],
	options: [option('Roll back', true, true), option('Upgrade', false, false)],
	detail: ['Restores the limit.'],
	command: 'helm rollback fraud 6',
	avoid: [],
	pods: null,
	live: null,
	also: [item('Drift in ConfigMap/fraud')],
};

const draw = (changes: Partial<TriageModel>, height = 19, isUnicode = true): string => {
	const glyphs = getGlyphs(isUnicode);
	const model = createModelSanitizer(createRedactor(new Uint8Array(32)), glyphs.draw).model({...base, ...changes});
	return render(
		<GlyphProvider value={glyphs}>
			<TriageView model={model} columns={60} height={height} />
		</GlyphProvider>,
	).lastFrame()!;
};

describe('TriageView', () => {
	it('shows the answer, then its impact, change, evidence and options', () => {
		expect(
			draw({})
				.replaceAll(/ +/gv, ' ')
				.split('\n')
				.map(line => line.trim())
				.filter(Boolean),
		).toEqual([
			wording('Deployment/fraud'),
			wording('0/3'),
			'Changed memory 1Gi → 64Mi',
			wording('137'),
			'Options Risk',
			wording(),
			'Restores the limit.',
			'helm rollback fraud 6',
			'Upgrade low',
			wording('ConfigMap/fraud'),
		]);
	});

	it.each([12, 19])('keeps the cursor, recommendation and warning within %i rows', height => {
		const filler = 'and so on '.repeat(12);
		for (let cursor = 0; cursor < 12; cursor++) {
			const frame = draw(
				{
					title: filler,
					impact: [filler],
					avoid: ['Do not delete the record.'],
					evidence: [0, 1, 2, 3, 4].map(index => item(`item ${index} ${filler}`, index === cursor)),
					options: [5, 6, 7, 8, 9].map(index =>
						option(`item ${index} ${filler}`, index === 5, index === cursor),
					),
					also: [10, 11].map(index => item(`item ${index} ${filler}`, index === cursor)),
				},
				height,
			);
			expect(frame).toMatch(new RegExp(`▸.*item ${cursor} `, 'v'));
			expect(frame).toEqual(wording());
		}
	});

	it('wraps after converting to ASCII, so that no text is lost', () => {
		expect(draw({changes: ['a → '.repeat(20)]}, 19, false).match(/->/gv)).toHaveLength(20);
	});
});
