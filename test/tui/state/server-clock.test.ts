import {describe, expect, it} from 'vitest';
import {estimateServerTime, getServerAgeSeconds} from '../../../source/tui/state/environment.ts';

const noon = Date.parse('2026-11-30T12:00:00Z');

describe('server time estimate', () => {
	it('adds the locally elapsed time to the last server timestamp', () => {
		const clock = {time: noon, floor: false, at: 5000};
		expect(estimateServerTime(clock, 65_000)).toBe(noon + 60_000);
		expect(getServerAgeSeconds('2026-11-30T11:59:00Z', clock, 65_000)).toBe(120);
	});

	it('does not advance for a dump, whose time is only a lower bound', () => {
		expect(estimateServerTime({time: noon, floor: true, at: 5000}, 65_000)).toBe(noon);
	});

	it('returns no age without timestamps, and never a negative age', () => {
		expect(getServerAgeSeconds('2026-11-30T11:59:00Z', {time: null, floor: true, at: 0}, 0)).toBeNull();
		expect(getServerAgeSeconds(null, {time: noon, floor: false, at: 0}, 0)).toBeNull();
		expect(getServerAgeSeconds('2026-11-30T12:00:10Z', {time: noon, floor: false, at: 0}, 0)).toBe(0);
	});
});
