import {describe, expect, it} from 'vitest';
import {
	findReachableStatuses,
	getInitialTransition,
	isReachableRecordState,
	statusTransitions,
} from '../../../source/release/history/transitions.ts';
import {releaseStatuses} from '../../../source/release/history/types.ts';

describe('status transitions', () => {
	it('covers every status that Helm writes', () => {
		expect(new Set(statusTransitions.map(({to}) => to))).toEqual(
			new Set([...releaseStatuses.filter(status => status !== 'unknown'), null]),
		);
	});

	it('has no duplicate transitions', () => {
		const keys = statusTransitions.map(({operation, record, from, to, description}) =>
			[operation, record, from, to, description].join(' '),
		);
		expect(new Set(keys).size).toBe(keys.length);
	});

	it('allows a rollback but not an upgrade after a pending revision', () => {
		expect(getInitialTransition('upgrade')?.over).toEqual([
			'deployed',
			'superseded',
			'failed',
			'uninstalling',
			'uninstalled',
		]);
		expect(getInitialTransition('rollback')?.over).toContain('pending-upgrade');
		expect(getInitialTransition('uninstall')).toBeNull();
	});

	it('never moves a finished revision back to pending', () => {
		expect(
			[...findReachableStatuses(['deployed', 'failed', 'superseded', 'uninstalled'])].filter(status =>
				status.startsWith('pending'),
			),
		).toEqual([]);
	});
});

describe('isReachableRecordState', () => {
	it.each([
		['deployed', 'install-complete'],
		['deployed', 'rollback-to'],
		['deployed', 'other'],
		['superseded', 'upgrade-failed'],
		['superseded', 'upgrade-preparing'],
		['superseded', 'deleting'],
		['failed', 'unlocked-by-flux'],
		['failed', 'release-failed'],
		['uninstalled', 'uninstall-complete'],
		['pending-rollback', 'other'],
		['failed', 'other'],
	] as const)('accepts status %s with description %s', (status, descriptionKind) => {
		expect(isReachableRecordState(status, descriptionKind)).toBe(true);
	});

	it.each([
		['deployed', 'upgrade-preparing'],
		['deployed', 'upgrade-failed'],
		['deployed', 'deleting'],
		['failed', 'upgrade-complete'],
		['failed', 'upgrade-preparing'],
		['uninstalled', 'deleting'],
		['pending-upgrade', 'upgrade-complete'],
	] as const)('rejects status %s with description %s', (status, descriptionKind) => {
		expect(isReachableRecordState(status, descriptionKind)).toBe(false);
	});
});
