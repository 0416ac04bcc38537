import {expect, it} from 'vitest';
import {advanceAges} from '../../../source/tui/state/ages.ts';

it.each([
	['started 48 s ago', 5, 'started 53 s ago'],
	['pending-upgrade for 48 s (server time)', 20, 'pending-upgrade for 1 min (server time)'],
	['12 errors from 59 min to 3 s ago', 60, '12 errors from 1 h to 1 min ago'],
	['it is considered stale in 14 min', 59, 'it is considered stale in 14 min'],
	['it is considered stale in 14 min', 130, 'it is considered stale in 12 min'],
	[
		'exit code 1 after 3 s; considered stale after 15 min',
		600,
		'exit code 1 after 3 s; considered stale after 15 min',
	],
])('advances "%s" by %i s', (text, seconds, expected) => {
	expect(advanceAges(text, seconds * 1000)).toBe(expected);
});
