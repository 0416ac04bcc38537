import {describe, expect, it} from 'vitest';
import {releaseStatuses} from '../../../source/release/history/status.ts';
import {
	findReachableStatuses,
	getInitialTransition,
	isReachableRecordState,
	statusTransitions,
} from '../../../source/release/history/transitions.ts';

describe('the table of transitions', () => {
	it('reaches every status that Helm writes', () => {
		expect(new Set(statusTransitions.map(({to}) => to))).toEqual(
			new Set([...releaseStatuses.filter(status => status !== 'unknown'), null]),
		);
	});

	it('has each write once', () => {
		const keys = statusTransitions.map(({operation, record, from, to, description}) =>
			[operation, record, from, to, description].join(' '),
		);
		expect(new Set(keys).size).toBe(keys.length);
	});

	it('lets an upgrade start over everything but a lock, and a rollback over that too', () => {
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

	it('never makes anything pending that was not', () => {
		expect(
			[...findReachableStatuses(['deployed', 'failed', 'superseded', 'uninstalled'])].filter(status =>
				status.startsWith('pending'),
			),
		).toEqual([]);
	});
});

describe('a status and a text', () => {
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
	] as const)('can stand together: %s, %s', (status, said) => {
		expect(isReachableRecordState(status, said)).toBe(true);
	});

	it.each([
		['deployed', 'upgrade-preparing'],
		['deployed', 'upgrade-failed'],
		['deployed', 'deleting'],
		['failed', 'upgrade-complete'],
		['failed', 'upgrade-preparing'],
		['uninstalled', 'deleting'],
		['pending-upgrade', 'upgrade-complete'],
	] as const)('cannot stand together: %s, %s', (status, said) => {
		expect(isReachableRecordState(status, said)).toBe(false);
	});
});
