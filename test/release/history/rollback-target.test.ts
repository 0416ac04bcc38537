import {describe, expect, it} from 'vitest';
import {recommendRevision} from '../../../source/release/history/rollback-target.ts';
import {
	buildHistory,
	buildHistoryFromRecords,
	buildRecord,
	buildUnread,
	type RecordInput,
} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';

const target = (...inputs: readonly RecordInput[]): ReturnType<typeof recommendRevision> =>
	recommendRevision(buildHistory(...inputs));

describe('recommendRevision', () => {
	it('selects the last successful revision and explains skipped ones', () => {
		expect(
			target(
				{revision: 11, status: 'superseded'},
				{revision: 12},
				{revision: 13, status: 'failed'},
				{revision: 14, status: 'pending-upgrade'},
			),
		).toEqual({revision: 12, why: wording(), passedOver: [{revision: 13, why: 'it failed'}]});
	});

	it('skips superseded failures and interrupted revisions', () => {
		expect(
			target(
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'pending-upgrade'},
				{revision: 3, status: 'superseded', description: 'Rollback "web" failed: x'},
				{revision: 4, status: 'superseded', description: 'Upgrade "web" failed: x'},
				{revision: 5, status: 'failed'},
			),
		).toEqual({
			revision: 1,
			why: wording(),
			passedOver: [
				{revision: 4, why: wording()},
				{revision: 3, why: wording()},
				{revision: 2, why: wording('revision 3')},
			],
		});
	});

	it('skips revisions with the same manifest as the deployed one', () => {
		const manifest = 'same';
		expect(
			target(
				{revision: 1, status: 'superseded', manifest: 'other'},
				{revision: 2, status: 'superseded', manifest},
				{revision: 3, manifest},
			),
		).toEqual({revision: 1, why: wording(), passedOver: [{revision: 2, why: wording('revision 3')}]});
	});

	it('prefers the target of an interrupted rollback', () => {
		expect(
			target(
				{revision: 1, status: 'superseded'},
				{revision: 2},
				{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
			),
		).toEqual({revision: 1, why: wording('revision 1'), passedOver: [{revision: 2, why: wording()}]});
	});

	it("ignores an interrupted rollback's target if it failed or was pruned", () => {
		expect(
			target(
				{revision: 1, status: 'superseded', description: 'Upgrade "web" failed: x'},
				{revision: 2},
				{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
			).revision,
		).toBe(2);
		expect(
			target({revision: 5}, {revision: 6, status: 'pending-rollback', description: 'Rollback to 1'}).revision,
		).toBe(5);
	});

	it('uses a revision with an unknown outcome only as a last resort', () => {
		expect(
			target(
				{revision: 1, status: 'superseded', description: 'superseded by new release'},
				{revision: 2, status: 'failed', description: 'Release "web" failed: x'},
			),
		).toEqual({revision: 1, why: wording(), passedOver: []});
		expect(
			target(
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'superseded', description: 'Rollback to 1'},
				{revision: 3, status: 'failed', description: 'Rollback "web" failed: x'},
			),
		).toMatchObject({revision: 1, passedOver: [{revision: 2, why: wording()}]});
	});

	it('selects the latest revision when its successor was deleted', () => {
		expect(target({revision: 1, status: 'superseded'}, {revision: 2, status: 'superseded'}).revision).toBe(2);
	});

	it('selects the uninstalled revision if it had succeeded', () => {
		const old: RecordInput = {revision: 1, status: 'superseded', created: 0, written: 50};
		const uninstalled: RecordInput = {revision: 2, status: 'uninstalled', created: 40, written: 900};
		expect(target(old, uninstalled)).toMatchObject({revision: 2, why: wording()});
		expect(target({...old, written: 899}, uninstalled)).toMatchObject({revision: 1});
		expect(target({revision: 1, status: 'uninstalling'})).toMatchObject({revision: 1});
	});

	it('explains why there is no rollback target', () => {
		expect(target({revision: 1, status: 'failed'})).toEqual({revision: null, why: wording(), passedOver: []});
		expect(target({revision: 1, status: 'failed'}, {revision: 2, status: 'failed'})).toMatchObject({
			revision: null,
			why: wording(),
			passedOver: [{revision: 1, why: 'it failed'}],
		});
		expect(target({revision: 1, payload: ''})).toMatchObject({revision: null, why: wording()});
	});

	it('skips revisions whose body was not read', () => {
		expect(
			recommendRevision(
				buildHistoryFromRecords(
					buildUnread({revision: 1, status: 'superseded'}),
					buildRecord({revision: 2, status: 'failed'}),
				),
			),
		).toMatchObject({revision: null, passedOver: [{revision: 1, why: wording()}]});
	});

	it('selects nothing when a record was copied from another namespace', () => {
		expect(
			target(
				{revision: 1, status: 'superseded', objectNamespace: 'copy', namespace: 'shop'},
				{revision: 2, status: 'failed'},
			).revision,
		).toBeNull();
	});
});
