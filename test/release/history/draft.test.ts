import {describe, expect, it} from 'vitest';
import {didRevisionComplete, type CompletionFacts} from '../../../source/release/history/draft.ts';

const facts = (overrides: Partial<CompletionFacts>): CompletionFacts => ({
	status: 'superseded',
	description: 'Upgrade complete',
	rollbackRevision: null,
	bodyRead: true,
	...overrides,
});

describe('successful revisions', () => {
	it.each([
		['deployed', 'Install complete'],
		['superseded', 'Upgrade complete'],
		['superseded', 'Rollback to 3'],
		['deployed', 'ticket 4711: raise the limits'],
		['deployed', 'Kubernetes deprecated API upgrade - DO NOT rollback from this version'],
		['superseded', null],
		['superseded', 'Upgrade of the base that failed: see ticket'],
	])('accepts status %s with description %j', (status, description) => {
		expect(didRevisionComplete(facts({status, description}), null)).toBe(true);
	});
});

describe('unsuccessful revisions', () => {
	it.each([
		'Upgrade "web" failed: context deadline exceeded',
		'Release "web" failed: failed pre-install: 1 error occurred:\n\t* job x failed: BackoffLimitExceeded\n\n',
		'Rollback "web" failed: cannot patch "web"',
		'Preparing upgrade',
		'Initial install underway',
		'Deletion in progress (or silently failed)',
		"Release unlocked from stale 'pending-upgrade' state",
		'Marked failed by helm-triage at 03:12: runner died',
	])('rejects a superseded revision with description %j', description => {
		expect(didRevisionComplete(facts({description}), null)).toBe(false);
	});

	it.each(['failed', 'pending-upgrade', 'uninstalled', 'uninstalling', 'unknown', 'odd', null])(
		'rejects status %s',
		status => {
			expect(didRevisionComplete(facts({status}), null)).toBe(false);
		},
	);
});

describe('revisions with an unknown outcome', () => {
	it('returns null when the body was not read', () => {
		expect(didRevisionComplete(facts({bodyRead: false}), null)).toBeNull();
	});

	it.each(['superseded by new release', 'Uninstallation complete'])(
		'returns null when the description was overwritten with %j',
		description => {
			expect(didRevisionComplete(facts({description}), null)).toBeNull();
		},
	);

	const failedRollback = facts({status: 'failed', description: 'Rollback "web" failed: cannot patch'});

	it('returns null for a rollback superseded by a failed rollback', () => {
		expect(didRevisionComplete(facts({description: 'Rollback to 1'}), failedRollback)).toBeNull();
	});

	it('returns null even if the failed rollback was superseded too', () => {
		expect(
			didRevisionComplete(facts({description: 'Rollback to 1'}), {...failedRollback, status: 'superseded'}),
		).toBeNull();
	});

	it('recognizes a rollback from rollback_revision alone', () => {
		expect(
			didRevisionComplete(facts({description: 'back to calm', rollbackRevision: 1}), failedRollback),
		).toBeNull();
	});

	it('accepts a rollback followed by a rollback that only timed out', () => {
		expect(
			didRevisionComplete(
				facts({description: 'Rollback to 1'}),
				facts({status: 'failed', description: 'Release "web" failed: context deadline exceeded'}),
			),
		).toBe(true);
	});

	it('accepts a completed upgrade followed by a failed rollback', () => {
		expect(didRevisionComplete(facts({description: 'Upgrade complete'}), failedRollback)).toBe(true);
	});
});
