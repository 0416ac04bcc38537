import {describe, expect, it} from 'vitest';
import type {JournalEntry} from '../../../source/audit/journal-format.ts';
import {describeUnfinishedHelmRun, findUnfinishedHelmRun} from '../../../source/triage/facts/locks/local-helm.ts';
import {wording} from '../../support/wording.ts';

const at = (seconds: number): string => new Date(Date.parse('2026-11-30T02:00:00Z') + seconds * 1000).toISOString();

const journalEntry = (seconds: number, step: string | null, result: string, digest = 'a'): JournalEntry => ({
	time: at(seconds),
	context: 'eu',
	server: 'https://10.0.0.1',
	person: 'rita',
	release: 'shop/web',
	action: 'rollback',
	digest,
	step,
	result,
	reason: null,
});

const now = Date.parse(at(120));

const startedEntries = [
	journalEntry(0, null, 'started'),
	journalEntry(1, 'backup', 'done'),
	journalEntry(2, 'run', 'started'),
];

const helmProcess = (seconds: number) => ({
	pid: 4711,
	started: Date.parse(at(seconds)),
	lastLine: 'waiting for Deployment/web',
});

describe('findUnfinishedHelmRun', () => {
	it('matches the journal entry to a running Helm process', () => {
		const run = findUnfinishedHelmRun(startedEntries, [helmProcess(600), helmProcess(3)], now);
		expect(run).toMatchObject({person: 'rita', action: 'rollback', helm: {pid: 4711}});
		expect(describeUnfinishedHelmRun(run!)).toEqual(
			wording('rollback', 'rita', '4711', 'waiting for Deployment/web'),
		);
	});

	it('reports an unfinished run whose process is gone', () => {
		const run = findUnfinishedHelmRun(startedEntries, [helmProcess(600)], now);
		expect(run?.helm).toBeNull();
		expect(describeUnfinishedHelmRun(run!)).toEqual(wording('rollback', 'rita'));
	});

	it.each([
		[
			'the exit code was recorded',
			[...startedEntries, journalEntry(60, 'run', 'exit 0'), journalEntry(61, null, 'succeeded')],
		],
		['Helm was terminated by a signal', [...startedEntries, journalEntry(60, 'run', 'ended by SIGTERM')]],
		['the action was recorded as not run', [...startedEntries, journalEntry(3, null, 'not run')]],
		['Helm was never started', [journalEntry(0, null, 'started'), journalEntry(1, 'backup', 'done')]],
		['there is no journal', []],
	])('returns null when %s', (_, entries) => {
		expect(findUnfinishedHelmRun(entries, [helmProcess(3)], now)).toBeNull();
	});

	it('ignores an exit code that belongs to another plan', () => {
		expect(
			findUnfinishedHelmRun(
				[journalEntry(-100, 'run', 'started', 'b'), ...startedEntries, journalEntry(60, 'run', 'exit 0', 'b')],
				[],
				now,
			),
		).toMatchObject({started: Date.parse(at(2))});
	});
});
