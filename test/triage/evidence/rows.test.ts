import {expect, it} from 'vitest';
import {fitRows, listRows, type Row} from '../../../source/triage/render/rows.ts';
import {workload} from '../../support/builders/manifests.ts';
import {observe, repeat, serve, withEnv} from './scene.ts';

const row = (text: string, priority: number): Row => ({section: 'Log', text, priority});

/** A row is as high as its text is long. */
const fit = (rows: readonly Row[], height: number): readonly string[] =>
	fitRows(rows, height, ({text}) => text.length).map(({text}) => text);

it('keeps the most important rows, in their order', () => {
	expect(fit([row('a', 3), row('b', 2), row('c', 1)], 2)).toEqual(['b', 'c']);
});

it('passes over a row that is too high for one that fits', () => {
	expect(fit([row('a', 1), row('bbb', 2), row('c', 3)], 3)).toEqual(['a', 'c']);
});

it('keeps the first row at any height, and never one that is only for the full output', () => {
	expect(fit([row('aaa', 1), row('b', 2)], 0)).toEqual(['aaa']);
	expect(fit([row('a', Infinity)], 9)).toEqual([]);
});

async function listChangeRows(): Promise<readonly Row[]> {
	const triage = await observe({
		before: [withEnv({A: '1', B: '1', C: '1'})],
		live: serve(withEnv({A: '2', B: '2', C: '2'})),
	});
	return listRows(triage, undefined).filter(({isChange}) => isChange);
}

it('counts the changes that have no room on the last row of their event', async () => {
	const rows = fitRows(await listChangeRows(), 2, () => 1);
	expect(rows.map(({aside}) => aside)).toEqual([undefined, '+1 change']);
});

it('shows no further change without the first row of its event', async () => {
	const rows = [row('a', 0), ...(await listChangeRows())];
	expect(fitRows(rows, 3, ({age}) => (age ? 5 : 1))).toEqual([rows[0]]);
});

it('has every log line in the full output, and the end of a long one on the first screen', async () => {
	const lines = [...repeat('DEBUG tick', 9900), ...repeat(`ERROR ${'and so on, '.repeat(60)}disk is full`, 9900)];
	const triage = await observe({live: serve(workload()), logs: {'web-0': lines.toSorted()}});
	const listLog = (isFull: boolean): readonly Row[] =>
		listRows(triage, triage.findings[0], isFull).filter(({section}) => section === 'Log');
	expect(listLog(true)).toHaveLength(2);
	expect(fitRows(listLog(false), 9, () => 1).map(({text}) => text)).toEqual([
		expect.stringMatching(/….*disk is full$/v),
	]);
});
