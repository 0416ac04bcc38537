import {describe, expect, it} from 'vitest';
import {buildAuditEntries, filterJournalEntries} from '../../source/audit/entries.ts';
import type {JournalEntry} from '../../source/audit/journal-format.ts';

const entry = (second: number, overrides: Partial<JournalEntry>): JournalEntry => ({
	time: `2026-11-02T03:00:${String(second).padStart(2, '0')}.000Z`,
	context: 'kind',
	server: 'https://127.0.0.1:6443',
	person: 'jo@example.test',
	release: 'shop/web',
	action: 'unlock',
	digest: 'd1',
	step: null,
	result: 'started',
	reason: null,
	...overrides,
});

const unlock: readonly JournalEntry[] = [
	entry(0, {action: 'client-dead', result: 'declared', reason: 'the runner was evicted'}),
	entry(1, {reason: 'from 3'}),
	entry(2, {step: 'backup', result: 'done', reason: '/state/backups/20261102T030001-000-shop-web'}),
	entry(3, {step: 'write Secret/shop/v3', result: 'started', reason: 'info.status'}),
	entry(4, {step: 'write Secret/shop/v3', result: 'done'}),
	entry(5, {result: 'succeeded'}),
];

describe('buildAuditEntries', () => {
	it('groups journal lines into one entry that includes the --client-dead reason', () => {
		expect(buildAuditEntries(unlock)).toEqual([
			{
				began: '2026-11-02T03:00:01.000Z',
				ended: '2026-11-02T03:00:05.000Z',
				person: 'jo@example.test',
				action: 'unlock',
				digest: 'd1',
				result: 'succeeded',
				why: null,
				about: 'from 3',
				scope: {from: 3, to: null, acknowledged: []},
				clientDead: 'the runner was evicted',
				backupId: '20261102T030001-000-shop-web',
				steps: [
					{
						time: '2026-11-02T03:00:02.000Z',
						step: 'backup',
						result: 'done',
						reason: '/state/backups/20261102T030001-000-shop-web',
					},
					{
						time: '2026-11-02T03:00:03.000Z',
						step: 'write Secret/shop/v3',
						result: 'started',
						reason: 'info.status',
					},
					{time: '2026-11-02T03:00:04.000Z', step: 'write Secret/shop/v3', result: 'done', reason: null},
				],
			},
		]);
	});

	it('leaves an interrupted action unfinished when the same plan is run again', () => {
		const entries = buildAuditEntries([...unlock.slice(0, 4), entry(9, {}), entry(10, {result: 'succeeded'})]);
		expect(
			entries.map(({began, ended, result}) => [began.slice(17, 19), ended?.slice(17, 19) ?? null, result]),
		).toEqual([
			['01', null, null],
			['09', '10', 'succeeded'],
		]);
	});

	it('separates concurrent actions by digest', () => {
		const entries = buildAuditEntries([
			entry(1, {}),
			entry(2, {digest: 'd2', action: 'undo'}),
			entry(3, {result: 'failed', reason: 'moved'}),
			entry(4, {digest: 'd2', action: 'undo', result: 'succeeded'}),
		]);
		expect(entries.map(({action, result, why}) => [action, result, why])).toEqual([
			['unlock', 'failed', 'moved'],
			['undo', 'succeeded', null],
		]);
	});

	it('turns a standalone journal line into an entry', () => {
		expect(
			buildAuditEntries([
				entry(1, {action: 'reveal', digest: null, step: 'values of revision 2', result: 'shown'}),
			]),
		).toMatchObject([
			{
				action: 'reveal',
				about: 'values of revision 2',
				result: 'shown',
				ended: '2026-11-02T03:00:01.000Z',
				steps: [],
			},
		]);
		expect(buildAuditEntries([entry(1, {result: 'succeeded'})])).toMatchObject([
			{action: 'unlock', result: 'succeeded'},
		]);
	});

	it('extracts the backup ID from a Windows path', () => {
		expect(
			buildAuditEntries([
				entry(1, {}),
				entry(2, {step: 'backup', result: 'done', reason: String.raw`C:\state\backups\2026-shop-web`}),
			]),
		).toMatchObject([{backupId: '2026-shop-web'}]);
	});
});

describe('filterJournalEntries', () => {
	const scope = {context: 'kind', server: 'https://127.0.0.1:6443', namespace: 'shop', name: 'web'};

	it.each<readonly [string, Partial<JournalEntry>, boolean]>([
		['includes the same server under another context name', {context: 'another name of it'}, true],
		['excludes another server with the same context name', {server: 'https://10.0.0.1:6443'}, false],
		['includes the same context when the server is unknown', {server: null}, true],
		['excludes another context when the server is unknown', {server: null, context: 'prod'}, false],
		['excludes an entry without a server or context', {server: null, context: null}, false],
		['excludes another namespace', {release: 'other/web'}, false],
		['excludes another release', {release: 'shop/web2'}, false],
		['excludes an entry without a release', {release: null}, false],
	])('%s: %j', (_, overrides, isIncluded) => {
		expect(filterJournalEntries([entry(1, overrides)], scope)).toHaveLength(isIncluded ? 1 : 0);
	});
});
