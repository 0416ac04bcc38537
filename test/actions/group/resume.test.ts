import {describe, expect, it} from 'vitest';
import {
	findPreviousGroupRun,
	formatMemberJournalReason,
	getGroupJournalAction,
	getPreviousRollbackTarget,
	getRollbackSkipReason,
	getUninstallSkipReason,
	isPreviousRunApplicable,
	type PreviousGroupMember,
} from '../../../source/actions/group/resume.ts';
import type {JournalEntry} from '../../../source/audit/journal-format.ts';
import {buildTestHistory} from '../plan/release.ts';
import {wording} from '../../support/wording.ts';

const location = {context: 'kind', server: 'https://127.0.0.1:6443'};

const buildEntry = (
	release: string,
	result: string,
	reason: string | null,
	{digest = 'first', ...changes}: Partial<JournalEntry> = {},
): JournalEntry => ({
	time: '2026-11-02T03:00:00Z',
	...location,
	person: 'ann',
	release,
	action: 'group-rollback',
	digest,
	step: null,
	result,
	reason,
	...changes,
});

const startEntries = [
	buildEntry('shop/db', 'started', 'from 3 to 1; 1 of 2'),
	buildEntry('shop/api', 'started', 'from 5 to 4; 2 of 2'),
];
const query = {action: 'rollback', releases: ['shop/api', 'shop/db'], absent: []} as const;

describe('findPreviousGroupRun', () => {
	it('returns the target and result of each release in the matching run', () => {
		const run = findPreviousGroupRun(
			[...startEntries, buildEntry('shop/db', 'succeeded', null), buildEntry('shop/api', 'failed', 'timed out')],
			query,
			location,
		);
		expect(run).toEqual({
			began: '2026-11-02T03:00:00Z',
			complete: false,
			members: new Map([
				['shop/api', {from: 5, to: 4, ended: 'failed'}],
				['shop/db', {from: 3, to: 1, ended: 'succeeded'}],
			]),
		});
	});

	it('returns no result for a release whose run was interrupted', () => {
		expect(
			findPreviousGroupRun(
				[...startEntries, buildEntry('shop/db', 'succeeded', null)],
				query,
				location,
			)?.members.get('shop/api'),
		).toEqual({from: 5, to: 4, ended: null});
	});

	it.each([
		['the journal is empty', []],
		[
			'the run included another release',
			[...startEntries, buildEntry('shop/web', 'started', 'from 2 to 1; 3 of 3')],
		],
		[
			'a release was part of a later run',
			[...startEntries, buildEntry('shop/db', 'started', 'from 4 to 2; 1 of 1', {digest: 'second'})],
		],
		['the run was for another action', startEntries.map(entry => ({...entry, action: 'group-uninstall'}))],
		[
			'the run was on another cluster',
			startEntries.map(entry => ({...entry, server: 'https://10.0.0.1', context: 'other'})),
		],
		['the releases were rolled back individually', startEntries.map(entry => ({...entry, action: 'rollback'}))],
	])('finds no previous run when %s', (_, entries) => {
		expect(findPreviousGroupRun(entries, query, location)).toBeNull();
	});

	it.each([
		[
			'done',
			[...startEntries, buildEntry('shop/db', 'succeeded', null), buildEntry('shop/api', 'succeeded', null)],
		],
		[
			'done or skipped',
			[
				buildEntry('shop/db', 'skipped', 'from 4 to 1; 1 of 2', {digest: 'x'}),
				buildEntry('shop/api', 'started', 'from 5 to 4; 2 of 2', {digest: 'x'}),
				buildEntry('shop/api', 'succeeded', null, {digest: 'x'}),
			],
		],
	])('marks a run complete when every release is %s', (_, entries) => {
		expect(findPreviousGroupRun(entries, query, location)?.complete).toBe(true);
	});

	it('returns the latest of several runs', () => {
		const later = startEntries.map(entry => ({...entry, digest: 'second', time: '2026-11-02T04:00:00Z'}));
		expect(findPreviousGroupRun([...startEntries, ...later], query, location)?.began).toBe('2026-11-02T04:00:00Z');
	});

	it('includes uninstalled dependents only if they were part of the run', () => {
		const uninstalls = startEntries.map(entry => ({...entry, action: 'group-uninstall', reason: 'from 3; 1 of 2'}));
		const run = findPreviousGroupRun(
			uninstalls,
			{action: 'uninstall', releases: ['shop/db'], absent: ['shop/api', 'shop/never']},
			location,
		);
		expect(run?.members.keys().toArray()).toEqual(['shop/db', 'shop/api']);
	});

	it('parses the journal text written by formatMemberJournalReason', () => {
		const member = {release: 'shop/db', from: null, to: 12};
		const journalText = formatMemberJournalReason(member, {members: [member]});
		expect(journalText).toBe('from unknown to 12; 1 of 1');
		const run = findPreviousGroupRun(
			[buildEntry('shop/db', 'started', journalText, {action: getGroupJournalAction('rollback')})],
			{action: 'rollback', releases: ['shop/db'], absent: []},
			location,
		);
		expect(run?.members.get('shop/db')).toEqual({from: null, to: 12, ended: null});
	});
});

describe('resuming a group', () => {
	const rolledBack = buildTestHistory(
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'superseded'},
		{revision: 3, status: 'deployed', description: 'Rollback to 1'},
	);
	const failed = buildTestHistory(
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'superseded'},
		{revision: 3, status: 'failed', description: 'Rollback "web" failed: timed out'},
	);
	const upgraded = buildTestHistory(
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'superseded'},
		{revision: 3, status: 'superseded', description: 'Rollback to 1'},
		{revision: 4, status: 'deployed'},
	);
	const previousMember = (changes: Partial<PreviousGroupMember> = {}): PreviousGroupMember => ({
		from: 2,
		to: 1,
		ended: 'succeeded',
		...changes,
	});

	it('skips a release that is already deployed at the target revision', () => {
		expect(getRollbackSkipReason(rolledBack, 1)).toMatchInlineSnapshot(
			`"revision 3 is already a deployed rollback to revision 1"`,
		);
		expect(getRollbackSkipReason(rolledBack, 3)).toMatchInlineSnapshot(
			`"revision 3 is already the latest and is deployed"`,
		);
		expect(getRollbackSkipReason(rolledBack, 2)).toBeNull();
		expect(getRollbackSkipReason(failed, 1)).toBeNull();
		expect(getRollbackSkipReason(upgraded, 1)).toBeNull();
	});

	it('reuses the previous target until another client creates a revision', () => {
		expect(getPreviousRollbackTarget(rolledBack, previousMember())).toBe(1);
		expect(getPreviousRollbackTarget(failed, previousMember({ended: 'failed'}))).toBe(1);
		expect(
			getPreviousRollbackTarget(
				buildTestHistory({revision: 1, status: 'superseded'}, {revision: 2, status: 'failed'}),
				previousMember({ended: 'blocked'}),
			),
		).toBe(1);
		expect(getPreviousRollbackTarget(upgraded, previousMember())).toBeNull();
		expect(
			getPreviousRollbackTarget(
				buildTestHistory({revision: 1, status: 'superseded'}, {revision: 3, status: 'failed'}),
				previousMember(),
			),
		).toBeNull();
		expect(getPreviousRollbackTarget(rolledBack, previousMember({to: null}))).toBeNull();
	});

	it('reuses a previous run if it is incomplete or the releases are unchanged', () => {
		const members = new Map([['shop/web', previousMember()]]);
		const run = {began: '2026-11-02T03:00:00Z', members, complete: true};
		expect(isPreviousRunApplicable(run, [{release: 'shop/web', history: rolledBack, to: null}], 'rollback')).toBe(
			true,
		);
		expect(isPreviousRunApplicable(run, [{release: 'shop/web', history: upgraded, to: null}], 'rollback')).toBe(
			false,
		);
		expect(isPreviousRunApplicable(run, [{release: 'shop/web', history: null, to: null}], 'rollback')).toBe(false);
		expect(isPreviousRunApplicable(run, [{release: 'shop/web', history: rolledBack, to: 1}], 'rollback')).toBe(
			true,
		);
		expect(isPreviousRunApplicable(run, [{release: 'shop/web', history: rolledBack, to: 2}], 'rollback')).toBe(
			false,
		);
		expect(
			isPreviousRunApplicable(
				{...run, complete: false},
				[{release: 'shop/web', history: upgraded, to: null}],
				'rollback',
			),
		).toBe(true);
		expect(isPreviousRunApplicable(run, [{release: 'shop/web', history: null, to: null}], 'uninstall')).toBe(true);
	});

	it('skips a release that the previous run uninstalled, with or without --keep-history', () => {
		const began = '2026-11-02T03:00:00Z';
		expect(getUninstallSkipReason(null, previousMember({ended: null}), began)).toEqual(wording());
		const kept = buildTestHistory({revision: 1, status: 'uninstalled'});
		expect(getUninstallSkipReason(kept, previousMember(), began)).toEqual(wording());
		expect(getUninstallSkipReason(kept, previousMember({ended: 'blocked'}), began)).toBeNull();
		expect(getUninstallSkipReason(rolledBack, previousMember(), began)).toBeNull();
	});
});
