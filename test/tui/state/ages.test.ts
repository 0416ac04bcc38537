import {expect, it} from 'vitest';
import {advanceAges} from '../../../source/tui/state/ages.ts';
import {wording} from '../../support/wording.ts';

it.each([
	['started 48 s ago', 5, wording('53')],
	['pending-upgrade for 48 s (server time)', 20, wording('pending-upgrade')],
	['12 errors from 59 min to 3 s ago', 60, '12 errors from 1 h to 1 min ago'],
	['it is considered stale in 14 min', 59, wording('14')],
	['it is considered stale in 14 min', 130, wording('12')],
	['exit code 1 after 3 s; considered stale after 15 min', 600, wording('15')],
])('advances "%s" by %i s', (text, seconds, expected) => {
	expect(advanceAges(text, seconds * 1000)).toEqual(expected);
});
