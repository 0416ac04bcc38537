import {expect, it} from 'vitest';
import {selectHealth} from '../../../source/tui/screens/plan/progress.ts';

it.each([
	[0, 3, '[────────────────────] 0/3'],
	[1, 2, '[██████████──────────] 1/2'],
	[99, 100, '[███████████████████─] 99/100'],
	[3, 3, '[████████████████████] 3/3'],
])('draws the rollout of %i of %i pods', (ready, total, bar) => {
	expect(selectHealth({pods: {ready, total}}, {ended: false})?.text).toBe(`${bar} pods updated and ready`);
});

it('draws no bar without a rollout or after the run', () => {
	expect(selectHealth({pods: null}, {ended: false})).toBeNull();
	expect(selectHealth({pods: {ready: 1, total: 2}}, {ended: true})).toBeNull();
});
