import {describe, expect, it} from 'vitest';
import {classifyLaterChanges, type ObservedRecord} from '../../source/actions/execute/concurrent-writes.ts';
import {executeUninstall} from '../../source/actions/uninstall/action.ts';
import {planUninstall} from '../../source/actions/uninstall/collect.ts';
import {createReleaseReport} from '../../source/report/collect.ts';
import type {Session} from '../../source/session/types.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {wording} from '../support/wording.ts';
import {createActionFixture, getRollbackPlan, runRollbackPlan, writeAs} from './rollback/setup.ts';
import {confirmUnlock, createUnlockFixture, liveConfigMaps, stuckRevisions, unwrapResult} from './writes/setup.ts';

const {signal} = new AbortController();
const release = {namespace: 'shop', name: 'web'};
const report = async (session: Session) =>
	unwrapResult(await drainSteps(createReleaseReport(session, release, signal)));

describe('changes after an action', () => {
	/** Parses `REVISION:STATUS` items. A trailing `*` marks a record that was saved again. */
	const records = (text: string): ObservedRecord[] =>
		text
			.split(' ')
			.filter(Boolean)
			.map(item => {
				const [name, status] = item.replace('*', '').split(':') as [string, string];
				return {name, uid: name, resourceVersion: item, revision: Number(name), status};
			});

	it.each([
		['a running upgrade', '1:deployed 2:failed', '1:deployed 2:failed 3:pending-upgrade', [3], []],
		['an upgrade that prunes history', '1:deployed 2:failed', '2:failed 3:deployed', [3], []],
		['a failed upgrade', '1:deployed 2:failed', '1:deployed* 2:failed 3:failed', [3], []],
		['an upgrade of a failed install', '1:failed', '1:superseded 2:deployed', [2], []],
		['a reinstall', '', '1:deployed', [1], []],
		['the old client finishing', '1:deployed 2:failed', '1:superseded 2:deployed', [], [1, 2]],
		[
			'the old client finishing after a deploy',
			'1:deployed 2:failed',
			'1:superseded 2:deployed 3:deployed',
			[3],
			[2],
		],
		[
			'the old client rolling back with --atomic',
			'1:deployed 2:failed',
			'1:superseded 2:failed* 3:deployed',
			[3],
			[2],
		],
	])('classifies %s', (...[, before, after, deploys, late]) => {
		expect(classifyLaterChanges(records(before), records(after))).toMatchObject({
			deploys: deploys.map(revision => ({revision})),
			late: late.map(revision => ({revision})),
		});
	});
});

describe('the watch after an unlock', () => {
	it('treats a new deploy as success and records it', async () => {
		const fixture = createUnlockFixture('failed');
		const {session} = fixture;
		const unlock = await confirmUnlock(session, 'failed');
		const {facts} = unwrapResult(
			await unlock.run({
				...session,
				clock: {
					...session.clock,
					async sleep() {
						writeAs(fixture, 'Helm', {...stuckRevisions[1]!, status: 'superseded'});
						writeAs(fixture, 'Helm', {revision: 4, status: 'deployed'});
					},
				},
			}),
		);
		expect(facts).toEqual(wording('revision 4'));
		expect(await report(session)).toMatchObject({acts: [{result: 'succeeded', details: facts}]});
	});

	it('accepts an upgrade that starts before the unlock is checked', async () => {
		const fixture = createUnlockFixture('failed');
		const {session} = fixture;
		const unlock = await confirmUnlock(session, 'failed');
		const {facts} = unwrapResult(
			await unlock.run({
				...session,
				watchFor: 0,
				writer: {
					...session.writer!,
					async rewrite(...write) {
						const written = await session.writer!.rewrite(...write);
						writeAs(fixture, 'Helm', {revision: 4, status: 'pending-upgrade'});
						return written;
					},
				},
			}),
		);
		expect(facts).toEqual(wording('revision 4', 'pending-upgrade'));
	});

	it.each([0, 2, 7])('watches for the duration of --watch-for %is without changing the digest', async watchFor => {
		const {session} = createUnlockFixture('failed');
		const unlock = await confirmUnlock(session, 'failed');
		const start = session.clock.now();
		const {watch} = unwrapResult(await unlock.run({...session, watchFor}));
		expect(watch).toEqual({passed: watchFor, total: watchFor, skipped: watchFor === 0});
		expect(session.clock.now() - start).toBe(watchFor * 1000);
	});
});

describe('report', () => {
	it('includes a concurrent deploy during a successful rollback', async () => {
		const fixture = createActionFixture(stuckRevisions.slice(0, 2));
		const helm = fixture.session.helm!;
		const session: Session = {
			...fixture.session,
			helm: {
				...helm,
				async *run(...command) {
					writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'failed'});
					return yield* helm.run(...command);
				},
			},
		};
		const {result} = await runRollbackPlan({...fixture, session}, await getRollbackPlan(fixture, {to: 1}));
		const {acts} = await report(session);
		expect(acts).toMatchObject([{result: 'succeeded', details: unwrapResult(result).facts}]);
		expect(acts[0]!.why).toEqual(wording('revision 3'));
	});

	it('describes an uninstalled release from the journal and the backup', async () => {
		const {session} = createActionFixture(stuckRevisions.slice(0, 2), {live: liveConfigMaps('web')});
		const plan = unwrapResult(
			await drainSteps(
				planUninstall(session, {...release, keepHistory: false, acknowledge: [], flags: {}}, signal),
			),
		);
		unwrapResult(await drainSteps(executeUninstall(session, {plan}, signal)));
		expect(await report(session)).toMatchObject({
			acts: [{action: 'uninstall', result: 'succeeded', before: [{revision: 2}, {revision: 1}]}],
			after: [],
			left: [],
		});
	});
});
