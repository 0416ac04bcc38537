/** Planning checks RBAC permissions so that an action does not start and then fail partway. */
import {describe, expect, it} from 'vitest';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {planUndo} from '../../../source/actions/undo/action.ts';
import {planCancelUninstall} from '../../../source/actions/uninstall/collect.ts';
import {planUnlock} from '../../../source/actions/unlock/action.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {worldOf, type RollbackWorld} from '../rollback/setup.ts';
import {stuck} from '../writes/uninstall-world.ts';
import {confirmUnlock, live, valueIn, worldFor} from '../writes/writes-world.ts';

const {signal} = new AbortController();
const release = {namespace: 'shop', name: 'web', acknowledge: []};

type Case = {
	readonly plan: string;
	readonly make: () => Promise<RollbackWorld>;
	readonly planAction: (session: Session) => Promise<Plan>;
	readonly takes: readonly string[];
};

/** Creates a release that has been unlocked, which leaves a backup to undo. */
const ended = async (): Promise<RollbackWorld> => {
	const world = worldFor('failed');
	const {run} = await confirmUnlock(world.session, 'failed');
	valueIn(await run(world.session));
	return world;
};

const newestBackup = async ({files}: Session): Promise<string> => {
	const [id] = valueIn(await files.listBackups());
	return id!;
};

const cases: readonly Case[] = [
	{
		plan: 'unlock --to failed',
		make: async () => worldFor('failed'),
		planAction: async session =>
			valueIn(await drainSteps(planUnlock(session, {...release, strategy: 'failed'}, signal))),
		takes: ['update secrets'],
	},
	{
		plan: 'unlock --to aside',
		make: async () => worldFor('aside'),
		planAction: async session =>
			valueIn(await drainSteps(planUnlock(session, {...release, strategy: 'aside'}, signal))),
		takes: ['delete secrets'],
	},
	{
		plan: 'undo',
		make: ended,
		planAction: async session =>
			valueIn(await drainSteps(planUndo(session, {id: await newestBackup(session), acknowledge: []}, signal))),
		takes: ['update secrets'],
	},
	{
		plan: 'uninstall --bring-back',
		make: async () => worldOf(stuck, {live: live('web', 'more')}),
		planAction: async session => valueIn(await drainSteps(planCancelUninstall(session, release, signal))),
		takes: ['update secrets'],
	},
];

/** Wraps a session to deny the given permissions and record every access check. */
const without = (
	session: Session,
	denied: readonly string[],
): {readonly session: Session; readonly asked: readonly string[]} => {
	const asked: string[] = [];
	return {
		asked,
		session: {
			...session,
			cluster: {
				...session.cluster!,
				async checkAccess(questions) {
					const words = questions.map(({verb, resource}) => `${verb} ${resource}`);
					asked.push(...words);
					return {ok: true, value: words.map(word => !denied.includes(word))};
				},
			},
		},
	};
};

describe.each(cases)('$plan', ({make, planAction: rehearse, takes}) => {
	it('blocks when a required permission is missing', async () => {
		const {session} = await make();
		const plan = await rehearse(without(session, takes).session);
		expect(plan.reasons.map(({code}) => code)).toContain('may-not-write');
		expect(plan.verdict).toBe('stop');
	});

	it('checks the required permissions and passes when they are granted', async () => {
		const {session} = await make();
		const {session: asking, asked} = without(session, []);
		const plan = await rehearse(asking);
		expect(plan.reasons.map(({code}) => code)).not.toContain('may-not-write');
		expect(
			asked.filter(word => word.endsWith(' secrets') && !word.startsWith('get') && !word.startsWith('list')),
		).toEqual(expect.arrayContaining([...takes]));
	});
});
