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
import {historyOf} from '../plan/release.ts';

const place = {context: 'kind', server: 'https://127.0.0.1:6443'};

const line = (
	release: string,
	result: string,
	reason: string | null,
	{digest = 'first', ...changes}: Partial<JournalEntry> = {},
): JournalEntry => ({
	time: '2026-11-02T03:00:00Z',
	...place,
	person: 'ann',
	release,
	action: 'group-rollback',
	digest,
	step: null,
	result,
	reason,
	...changes,
});

const begun = [line('shop/db', 'started', 'from 3 to 1; 1 of 2'), line('shop/api', 'started', 'from 5 to 4; 2 of 2')];
const both = {action: 'rollback', releases: ['shop/api', 'shop/db'], absent: []} as const;

describe('findPreviousGroupRun', () => {
	it('returns the target and result of each release in the matching run', () => {
		const run = findPreviousGroupRun(
			[...begun, line('shop/db', 'succeeded', null), line('shop/api', 'failed', 'timed out')],
			both,
			place,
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
			findPreviousGroupRun([...begun, line('shop/db', 'succeeded', null)], both, place)?.members.get('shop/api'),
		).toEqual({from: 5, to: 4, ended: null});
	});

	it.each([
		['the journal is empty', []],
		['the run included another release', [...begun, line('shop/web', 'started', 'from 2 to 1; 3 of 3')]],
		[
			'a release was part of a later run',
			[...begun, line('shop/db', 'started', 'from 4 to 2; 1 of 1', {digest: 'second'})],
		],
		['the run was for another action', begun.map(entry => ({...entry, action: 'group-uninstall'}))],
		[
			'the run was on another cluster',
			begun.map(entry => ({...entry, server: 'https://10.0.0.1', context: 'other'})),
		],
		['the releases were rolled back individually', begun.map(entry => ({...entry, action: 'rollback'}))],
	])('finds no previous run when %s', (_, entries) => {
		expect(findPreviousGroupRun(entries, both, place)).toBeNull();
	});

	it.each([
		['done', [...begun, line('shop/db', 'succeeded', null), line('shop/api', 'succeeded', null)]],
		[
			'done or skipped',
			[
				line('shop/db', 'skipped', 'from 4 to 1; 1 of 2', {digest: 'x'}),
				line('shop/api', 'started', 'from 5 to 4; 2 of 2', {digest: 'x'}),
				line('shop/api', 'succeeded', null, {digest: 'x'}),
			],
		],
	])('marks a run complete when every release is %s', (_, entries) => {
		expect(findPreviousGroupRun(entries, both, place)?.complete).toBe(true);
	});

	it('returns the latest of several runs', () => {
		const later = begun.map(entry => ({...entry, digest: 'second', time: '2026-11-02T04:00:00Z'}));
		expect(findPreviousGroupRun([...begun, ...later], both, place)?.began).toBe('2026-11-02T04:00:00Z');
	});

	it('includes uninstalled dependents only if they were part of the run', () => {
		const uninstalls = begun.map(entry => ({...entry, action: 'group-uninstall', reason: 'from 3; 1 of 2'}));
		const run = findPreviousGroupRun(
			uninstalls,
			{action: 'uninstall', releases: ['shop/db'], absent: ['shop/api', 'shop/never']},
			place,
		);
		expect(run?.members.keys().toArray()).toEqual(['shop/db', 'shop/api']);
	});

	it('parses the journal text written by formatMemberJournalReason', () => {
		const member = {release: 'shop/db', from: null, to: 12};
		const words = formatMemberJournalReason(member, {members: [member]});
		expect(words).toBe('from unknown to 12; 1 of 1');
		const run = findPreviousGroupRun(
			[line('shop/db', 'started', words, {action: getGroupJournalAction('rollback')})],
			{action: 'rollback', releases: ['shop/db'], absent: []},
			place,
		);
		expect(run?.members.get('shop/db')).toEqual({from: null, to: 12, ended: null});
	});
});

describe('resuming a group', () => {
	const rolledBack = historyOf(
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'superseded'},
		{revision: 3, status: 'deployed', description: 'Rollback to 1'},
	);
	const failed = historyOf(
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'superseded'},
		{revision: 3, status: 'failed', description: 'Rollback "web" failed: timed out'},
	);
	const upgraded = historyOf(
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'superseded'},
		{revision: 3, status: 'superseded', description: 'Rollback to 1'},
		{revision: 4, status: 'deployed'},
	);
	const past = (changes: Partial<PreviousGroupMember> = {}): PreviousGroupMember => ({
		from: 2,
		to: 1,
		ended: 'succeeded',
		...changes,
	});

	it('skips a release that is already deployed at the target revision', () => {
		expect(getRollbackSkipReason(rolledBack, 1)).toBe('revision 3 is already a deployed rollback to revision 1');
		expect(getRollbackSkipReason(rolledBack, 3)).toBe('revision 3 is already the latest and is deployed');
		expect(getRollbackSkipReason(rolledBack, 2)).toBeNull();
		expect(getRollbackSkipReason(failed, 1)).toBeNull();
		expect(getRollbackSkipReason(upgraded, 1)).toBeNull();
	});

	it('reuses the previous target until another client creates a revision', () => {
		expect(getPreviousRollbackTarget(rolledBack, past())).toBe(1);
		expect(getPreviousRollbackTarget(failed, past({ended: 'failed'}))).toBe(1);
		expect(
			getPreviousRollbackTarget(
				historyOf({revision: 1, status: 'superseded'}, {revision: 2, status: 'failed'}),
				past({ended: 'blocked'}),
			),
		).toBe(1);
		expect(getPreviousRollbackTarget(upgraded, past())).toBeNull();
		expect(
			getPreviousRollbackTarget(
				historyOf({revision: 1, status: 'superseded'}, {revision: 3, status: 'failed'}),
				past(),
			),
		).toBeNull();
		expect(getPreviousRollbackTarget(rolledBack, past({to: null}))).toBeNull();
	});

	it('reuses a previous run if it is incomplete or the releases are unchanged', () => {
		const members = new Map([['shop/web', past()]]);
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
		expect(getUninstallSkipReason(null, past({ended: null}), began)).toContain('its release records are gone');
		const kept = historyOf({revision: 1, status: 'uninstalled'});
		expect(getUninstallSkipReason(kept, past(), began)).toContain('kept its history');
		expect(getUninstallSkipReason(kept, past({ended: 'blocked'}), began)).toBeNull();
		expect(getUninstallSkipReason(rolledBack, past(), began)).toBeNull();
	});
});
