import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {allocateReleaseColumns, type ReleaseContentWidths} from '../../../source/tui/screens/releases/view.tsx';

const widest: ReleaseContentWidths = {
	status: 16,
	release: 23,
	ready: 3,
	revision: 2,
	age: 5,
	chart: 17,
	app: 6,
	writer: 15,
};

describe('allocateReleaseColumns', () => {
	it('adds the optional columns only on a wide terminal', () => {
		expect(allocateReleaseColumns({columns: 80, mark: 1, besidePreview: false}, widest)).toMatchObject({
			chart: null,
			app: null,
			writer: null,
		});
		expect(allocateReleaseColumns({columns: 130, mark: 1, besidePreview: false}, widest)).toMatchObject({
			chart: 16,
			app: 6,
			writer: 10,
		});
	});

	it('fits the terminal and reserves room for the summary', () => {
		const any = fc.record({
			status: fc.nat(30),
			release: fc.nat(120),
			ready: fc.nat(9),
			revision: fc.nat(8),
			age: fc.nat(8),
			chart: fc.nat(60),
			app: fc.nat(60),
			writer: fc.nat(60),
		});
		fc.assert(
			fc.property(fc.integer({min: 60, max: 300}), any, fc.boolean(), (columns, lengths, besidePreview) => {
				const widths = allocateReleaseColumns({columns, mark: 2, besidePreview}, lengths);
				const optional = [widths.chart, widths.app, widths.writer].filter(width => width !== null);
				const taken =
					3 +
					3 +
					widths.status +
					widths.release +
					widths.revision +
					widths.age +
					widths.ready +
					4 * widths.gap +
					2 +
					optional.reduce((sum, width) => sum + width + widths.gap, 0);
				expect(taken).toBeLessThanOrEqual(columns);
				expect(optional.length === 0 || columns - taken >= 20).toBe(true);
			}),
		);
	});
});
