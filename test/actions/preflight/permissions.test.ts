/** Planning checks RBAC permissions so that an action does not start and then fail partway. */
import {describe, expect, it} from 'vitest';
import type {Plan} from '../../../source/actions/plan/types.ts';
import {planUndo} from '../../../source/actions/undo/action.ts';
import {planCancelUninstall} from '../../../source/actions/uninstall/collect.ts';
import {planUnlock} from '../../../source/actions/unlock/action.ts';
import type {Session} from '../../../source/session/types.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {createActionFixture, type ActionFixture} from '../rollback/setup.ts';
import {confirmUnlock, createUnlockFixture, liveConfigMaps, unwrapResult} from '../writes/setup.ts';
import {uninstallingRevisions} from '../writes/uninstall-setup.ts';

const {signal} = new AbortController();
const release = {namespace: 'shop', name: 'web', acknowledge: []};

type PermissionCase = {
	readonly plan: string;
	readonly make: () => Promise<ActionFixture>;
	readonly planAction: (session: Session) => Promise<Plan>;
	readonly takes: readonly string[];
};

/** Creates a release that has been unlocked, which leaves a backup to undo. */
const createUnlockedFixture = async (): Promise<ActionFixture> => {
	const fixture = createUnlockFixture('failed');
	const {run} = await confirmUnlock(fixture.session, 'failed');
	unwrapResult(await run(fixture.session));
	return fixture;
};

const newestBackup = async ({files}: Session): Promise<string> => {
	const [id] = unwrapResult(await files.listBackups());
	return id!;
};

const cases: readonly PermissionCase[] = [
	{
		plan: 'unlock --to failed',
		make: async () => createUnlockFixture('failed'),
		planAction: async session =>
			unwrapResult(await drainSteps(planUnlock(session, {...release, strategy: 'failed'}, signal))),
		takes: ['update secrets'],
	},
	{
		plan: 'unlock --to aside',
		make: async () => createUnlockFixture('aside'),
		planAction: async session =>
			unwrapResult(await drainSteps(planUnlock(session, {...release, strategy: 'aside'}, signal))),
		takes: ['delete secrets'],
	},
	{
		plan: 'undo',
		make: createUnlockedFixture,
		planAction: async session =>
			unwrapResult(
				await drainSteps(planUndo(session, {id: await newestBackup(session), acknowledge: []}, signal)),
			),
		takes: ['update secrets'],
	},
	{
		plan: 'uninstall --bring-back',
		make: async () => createActionFixture(uninstallingRevisions, {live: liveConfigMaps('web', 'more')}),
		planAction: async session => unwrapResult(await drainSteps(planCancelUninstall(session, release, signal))),
		takes: ['update secrets'],
	},
];

/** Wraps a session to deny the given permissions and record every access check. */
const denyPermissions = (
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
					const permissions = questions.map(({verb, resource}) => `${verb} ${resource}`);
					asked.push(...permissions);
					return {ok: true, value: permissions.map(permission => !denied.includes(permission))};
				},
			},
		},
	};
};

describe.each(cases)('$plan', ({make, planAction, takes}) => {
	it('blocks when a required permission is missing', async () => {
		const {session} = await make();
		const plan = await planAction(denyPermissions(session, takes).session);
		expect(plan.reasons.map(({code}) => code)).toContain('may-not-write');
		expect(plan.verdict).toBe('stop');
	});

	it('checks the required permissions and passes when they are granted', async () => {
		const {session} = await make();
		const {session: asking, asked} = denyPermissions(session, []);
		const plan = await planAction(asking);
		expect(plan.reasons.map(({code}) => code)).not.toContain('may-not-write');
		expect(
			asked.filter(
				permission =>
					permission.endsWith(' secrets') && !permission.startsWith('get') && !permission.startsWith('list'),
			),
		).toEqual(expect.arrayContaining([...takes]));
	});
});
