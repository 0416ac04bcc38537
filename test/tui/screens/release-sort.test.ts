import {expect, it} from 'vitest';
import type {RowWithHealth} from '../../../source/health/releases/rows.ts';
import {createStateLookup} from '../../../source/tui/screens/releases/row-state.ts';
import {affectsSortOrder, sortReleaseRows} from '../../../source/tui/screens/releases/sort.ts';
import {initialReleases} from '../../../source/tui/screens/releases/state.ts';
import {createReleaseRow} from '../root/rows.ts';

const clock = {now: Date.parse('2026-11-30T02:00:00Z'), nowIsFloor: false, staleAfter: 900};
const getState = createStateLookup(initialReleases, clock);
const row = createReleaseRow('web');

const rows: readonly RowWithHealth[] = [
	{...row, name: 'gone', status: 'uninstalled', created: '2026-11-30T01:40:00Z'},
	{...row, created: '2026-11-30T01:30:00Z'},
	{...row, name: 'api', status: 'failed', created: '2026-11-30T01:10:00Z'},
	{...row, name: 'worker', health: {...row.health, status: 'down'}, updated: null, created: null},
];

it.each([
	['worst first', ['worker', 'api', 'web', 'gone']],
	['newest first', ['gone', 'web', 'api', 'worker']],
	['by name', ['api', 'gone', 'web', 'worker']],
] as const)('sorts %s', (sort, names) => {
	expect(sortReleaseRows(rows, sort, getState).map(({name}) => name)).toEqual(names);
});

it('sorts again only if a decoded record changes the state or the age', () => {
	expect(affectsSortOrder(row, {...row, chart: 'web'}, getState)).toBe(false);
	expect(affectsSortOrder(row, {...row, status: 'failed'}, getState)).toBe(true);
	expect(affectsSortOrder(row, {...row, created: null, updated: '2026-11-30T01:30:00Z'}, getState)).toBe(true);
});
