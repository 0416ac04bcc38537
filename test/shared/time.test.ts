import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
	formatAge,
	formatDuration,
	formatLocalTime,
	formatShortDuration,
	formatUtcTime,
	parseDuration,
} from '../../source/shared/time.ts';
import {wording} from '../support/wording.ts';

describe('parseDuration', () => {
	it.each([
		['15m', 900],
		['1h30m', 5400],
		['90s', 90],
		['1.5h', 5400],
		['250ms', 0.25],
		['1h2m3s', 3723],
		['0', 0],
		['0s', 0],
		['2562047h', 9_223_369_200],
	])('parses %s as %d seconds', (text, seconds) => {
		expect(parseDuration(text)).toBe(seconds);
	});

	it.each(['', '15', 'm', '-15m', '15 m', '15x', '1h30', '1.h', '15M', 'forever', '2562048h'])('rejects %j', text => {
		expect(parseDuration(text)).toBeNull();
	});

	it('never throws or returns a negative duration', () => {
		fc.assert(
			fc.property(fc.string(), text => {
				expect(parseDuration(text) ?? 0).toBeGreaterThanOrEqual(0);
			}),
		);
	});
});

const now = Date.UTC(2026, 10, 30, 2, 12, 5);

describe('formatAge', () => {
	it.each([
		[14, '14s', wording('14')],
		[59.9, '59s', wording('59')],
		[60, '1m', '1 min ago'],
		[41 * 60, '41m', '41 min ago'],
		[7200, '2h', '2 h ago'],
		[3 * 86_400 + 5, '3d', '3 d ago'],
		[400 * 86_400, '400d', '400 d ago'],
		[0, '0s', wording()],
		[-30, '0s', wording()],
	])('formats an age of %d seconds', (seconds, table, sentence) => {
		expect(formatAge(now - seconds * 1000, now)).toBe(table);
		expect(formatAge(now - seconds * 1000, now, 'sentence')).toEqual(sentence);
	});

	it('shows a placeholder for an unknown time', () => {
		expect(formatAge(null, now)).toBe('·');
		expect(formatAge(NaN, now)).toBe('·');
		expect(formatShortDuration(null, 'sentence')).toBe('·');
	});

	it('formats a duration for use in a sentence', () => {
		expect(formatShortDuration(41 * 60, 'sentence')).toBe('41 min');
	});
});

describe('formatDuration', () => {
	it.each([
		[0, '0s'],
		[0.4, '0s'],
		[48, '48s'],
		[300, '5m 0s'],
		[7385, '2h 3m'],
		[86_400, '1d 0h'],
		[null, '·'],
	])('formats %j seconds', (seconds, expected) => {
		expect(formatDuration(seconds)).toBe(expected);
	});
});

describe('absolute times', () => {
	it('formats UTC times as RFC 3339', () => {
		expect(formatUtcTime(now)).toBe('2026-11-30T02:12:05Z');
		expect(formatUtcTime(now + 250)).toBe('2026-11-30T02:12:05.250Z');
		expect(formatUtcTime(NaN)).toBe('·');
	});

	it.each([
		[60, '03:12 +0100'],
		[0, '02:12 +0000'],
		[-210, '22:42 -0330'],
		[345, '07:57 +0545'],
	])('formats local time at a UTC offset of %i minutes', (offset, expected) => {
		expect(formatLocalTime(now, offset)).toBe(expected);
	});
});
