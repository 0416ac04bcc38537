import {describe, expect, it} from 'vitest';
import type {LockClock} from '../../../source/release/history/timeout.ts';
import {affectsSortOrder, sortReleaseRows} from '../../../source/tui/screens/releases/state.ts';
import {createReleaseRow} from '../root/rows.ts';

const clock: LockClock = {now: Date.parse('2026-11-30T02:00:00Z'), nowIsFloor: false, staleAfter: 900};
const row = createReleaseRow('web');

describe('affectsSortOrder', () => {
	it('detects only changes to the field being sorted on', () => {
		const changed = {...row, updated: '2026-11-30T01:30:00Z'};
		expect([
			affectsSortOrder(row, changed, 'worst first', clock),
			affectsSortOrder(row, changed, 'newest first', clock),
			affectsSortOrder(row, changed, 'by name', clock),
		]).toEqual([false, true, false]);
		const failed = {...row, status: 'failed'};
		expect([
			affectsSortOrder(row, failed, 'worst first', clock),
			affectsSortOrder(row, failed, 'newest first', clock),
			affectsSortOrder(row, failed, 'by name', clock),
		]).toEqual([true, false, false]);
	});

	it('detects a decode error when sorting by severity', () => {
		const errors = [{code: 'base64-length', message: 'It ends too early.'}];
		expect(affectsSortOrder(row, {...row, errors}, 'worst first', clock)).toBe(true);
		expect(sortReleaseRows([createReleaseRow('api'), {...row, errors}], 'worst first', clock)[0]?.name).toBe('web');
	});
});
