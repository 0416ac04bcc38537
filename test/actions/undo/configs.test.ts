import {describe, expect, it} from 'vitest';
import type {ActionRequest} from '../../../source/actions/action.ts';
import {executeAction} from '../../../source/actions/recheck.ts';
import {planAction} from '../../../source/actions/registry.ts';
import type {Session} from '../../../source/session/types.ts';
import {getChildMapping} from '../../../source/shared/json.ts';
import {drainSteps} from '../../../source/shared/progress.ts';
import {fail} from '../../../source/shared/result.ts';
import {buildFieldChange} from '../../../source/actions/plan/writes.ts';
import {buildManifestDocument, ownershipAnnotations} from '../plan/release.ts';
import {createActionFixture} from '../rollback/setup.ts';
import {unwrapResult} from '../writes/setup.ts';
import {wording} from '../../support/wording.ts';

const {signal} = new AbortController();
const secret = {apiVersion: 'v1', kind: 'Secret', namespace: 'shop', name: 'keys'};
const manifest = (mode: string) =>
	buildManifestDocument('v1', 'Secret', 'keys', `data: {master: ""}\nstringData: {mode: ${mode}}\n`);
const rollback = {kind: 'rollback', to: 1};

function setUp(master: string) {
	const metadata = {
		uid: 'u',
		resourceVersion: '7',
		annotations: ownershipAnnotations,
		labels: {'app.kubernetes.io/managed-by': 'Helm'},
	};
	const {session} = createActionFixture(
		[
			{revision: 1, status: 'superseded', manifest: manifest('blue')},
			{revision: 2, status: 'deployed', manifest: manifest('green')},
		],
		{
			live: [{...secret, metadata, rest: {data: {master: btoa(master), mode: btoa('green')}}}],
			session: {watchFor: 0},
		},
	);
	const plan = async (request: ActionRequest, ...acknowledge: string[]) =>
		unwrapResult(
			await drainSteps(planAction(session, request, {namespace: 'shop', name: 'web', acknowledge}, signal)),
		);
	const read = async () => {
		const [result] = await session.cluster!.read([secret], signal);
		const found = unwrapResult(result!);
		return found.found === 'here' ? found.value : null;
	};

	return {
		session,
		plan,
		read,
		readData: async () => getChildMapping(await read(), 'data'),
		run: async (request: ActionRequest, ...acknowledge: string[]) =>
			unwrapResult(
				await drainSteps(executeAction(session, request, await plan(request, ...acknowledge), signal)),
			),
	};
}

describe('Secrets that an action changes', () => {
	it('do not block it if a release record has every value', async () => {
		expect(await setUp('').plan(rollback)).toMatchObject({verdict: 'go'});
	});

	it.each([rollback, {kind: 'uninstall', keepHistory: false, flags: {}}])(
		'block $kind, and undo restores them',
		async request => {
			const {plan, run, readData, session} = setUp('generated-value');
			const before = await readData();
			expect(await plan(request)).toMatchObject({
				reasons: [
					{
						code: 'loses-values',
						acknowledge: 'loses-values',
						message: expect.stringContaining('key master is') as string,
					},
				],
			});
			const {backupId, facts} = await run(request, 'loses-values');
			expect(facts.at(-1)).toContain(`undo ${backupId} --object=Secret/shop/keys`);
			expect(await readData()).not.toEqual(before);
			const undo = {kind: 'undo', backup: backupId};
			await run(undo);
			expect(await readData()).toEqual(before);
			expect(await plan(undo)).toMatchObject({reasons: [{code: 'nothing-to-undo'}]});
			expect(JSON.stringify(await session.files.readJournal())).not.toContain(btoa('generated-value'));
		},
	);

	it('are not restored over a value that was generated since, unless that is acknowledged', async () => {
		const {plan, run, read, readData, session} = setUp('first');
		const {backupId} = await run(rollback, 'loses-values');
		const live = await read();
		await session.objects!.patch(live, {
			changes: [buildFieldChange(live, ['data', 'master'], btoa('second'))!],
			disowned: [],
			owned: [],
		});
		expect(await plan({kind: 'undo', backup: backupId})).toMatchObject({reasons: [{code: 'loses-values'}]});
		await session.clock.sleep(1000, signal);
		const undone = await run({kind: 'undo', backup: backupId}, 'loses-values');
		await session.clock.sleep(1000, signal);
		await run({kind: 'undo', backup: undone.backupId}, 'loses-values');
		expect(await readData()).toMatchObject({master: btoa('second')});
	});

	it('cannot be selected if the backup lacks them', async () => {
		const {run, session} = setUp('');
		const {backupId} = await run(rollback);
		const request = {kind: 'undo', backup: backupId, objects: ['secret/other']};
		expect(
			await drainSteps(planAction(session, request, {namespace: null, name: '', acknowledge: []}, signal)),
		).toMatchObject({problem: {code: 'not-found', hint: wording('Secret/shop/keys')}});
	});
});

it('reports a server error during verification as such, not as a changed plan', async () => {
	const {plan, session} = setUp('');
	const failing: Session = {
		...session,
		cluster: {...session.cluster!, read: async targets => targets.map(() => fail('server-error', 'Status 500.'))},
	};
	expect(await drainSteps(executeAction(failing, rollback, await plan(rollback), signal))).toMatchObject({
		problem: {code: 'server-error', message: wording('500')},
	});
});
