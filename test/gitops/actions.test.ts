import {describe, expect, it} from 'vitest';
import type {Plan} from '../../source/actions/plan/types.ts';
import type {Mapping} from '../../source/shared/json.ts';
import {fail} from '../../source/shared/result.ts';
import {runConfirmed} from '../cli/command-line.ts';
import {wording} from '../support/wording.ts';
import {openRecording, withSpec, type Variation} from './recordings.ts';

const preview = async (name: string, line: string, variation?: Variation): Promise<Plan> => {
	const {json} = await openRecording(name, variation);
	const {plan} = await json<{plan: Plan}>(`${line} --dry-run`);
	return plan;
};

const suspendSetBy = (manager: string, annotations: Mapping = {}): Variation => ({
	patches: {
		'HelmRelease/web': {
			metadata: {annotations, managedFields: [{manager, fieldsV1: {'f:spec': {'f:suspend': {}}}}]},
		},
	},
});

describe('rollback', () => {
	it('suspends before Helm runs, and names the object that holds the value', async () => {
		const {verdict, steps, warnings} = await preview('failed-upgrade', 'rollback web --suspend');
		expect([verdict, ...steps.map(({id}) => id)]).toEqual(['go', 'backup', 'write', 'run', 'check']);
		expect(warnings).toEqual(wording('1.0', 'values.yaml', 'ConfigMap', 'shop/values'));
	});

	it.each<[string, string, string, Variation?]>([
		['failed-upgrade', 'rollback web', 'owned-elsewhere'],
		['failed-upgrade', 'rollback web --suspend', 'owned-elsewhere', {denied: 'HelmRelease'}],
		['target-namespace-failed', 'rollback apps/web --suspend', 'record-elsewhere'],
		['target-namespace', 'uninstall web', 'record-elsewhere'],
		['target-namespace', 'upgrade web --set=tag=2', 'record-elsewhere'],
		['retry-loop', 'rollback web --suspend', 'lock-not-stale'],
	])('%s: blocks "%s" with %s', async (name, line, code, variation) => {
		const {reasons} = await preview(name, line, variation);
		expect(reasons.map(reason => reason.code)).toContain(code);
	});

	it('respects a Flux timeout that is longer than --stale-after', async () => {
		const {clock, run} = await openRecording('controller-killed', withSpec({timeout: '2h'}));
		await clock.pass(3_600_000);
		expect(await run('rollback web 1 --suspend --dry-run')).toMatchObject({
			code: 3,
			stdout: expect.stringContaining('lock-not-stale') as string,
		});
	});

	it('does not run Helm if the suspension is rejected', async () => {
		const {session, triage} = await openRecording('failed-upgrade');
		const objects = {...session.objects!, patch: async () => fail('forbidden', 'Denied by a webhook.')};
		const {stderr} = await runConfirmed(['rollback', 'web', '--suspend'], {session: {...session, objects}});
		expect(stderr).toContain('Denied by a webhook');
		expect(await triage()).toMatchObject({release: {revision: 2}});
	});

	it.each<[Variation, boolean]>([
		[{}, false],
		[suspendSetBy('kustomize-controller'), true],
		[suspendSetBy('kustomize-controller', {'kustomize.toolkit.fluxcd.io/reconcile': 'disabled'}), false],
	])('warns about a Kustomization only if it resets spec.suspend (%#)', async (variation, warns) => {
		const {warnings} = await preview('failed-upgrade', 'rollback web --suspend', variation);
		expect(String(warnings).includes('Kustomization flux-system/apps will undo')).toBe(warns);
	});

	it('reports a suspension by kubectl that a Kustomization will remove', async () => {
		const {run} = await openRecording('suspended', suspendSetBy('kubectl-patch'));
		expect(await run('triage web')).toMatchObject({
			code: 3,
			stdout: expect.stringContaining('will undo') as string,
		});
	});
});

describe('flux', () => {
	const fromSecret = {
		...withSpec({valuesFrom: [{kind: 'Secret', name: 'image', valuesKey: 'tag', targetPath: 'tag'}]}),
		added: [
			{
				apiVersion: 'v1',
				kind: 'Secret',
				metadata: {namespace: 'shop', name: 'image'},
				data: {tag: btoa('missing')},
			},
		],
	};

	it.each<[string, Variation, RegExp]>([
		['is unchanged', {}, /still has the change of revision 2.*tag 1\.0 → missing/v],
		['is fixed', {patches: {'ConfigMap/values': {data: {'values.yaml': 'tag: "2.0"'}}}}, /^$/v],
		['is overridden inline', withSpec({values: {tag: '1.0'}}), /^$/v],
		['is unreadable', {denied: 'ConfigMap'}, /may still have/v],
		['comes from a Secret', fromSecret, /still has .*tag ⟨#\w+⟩ → ⟨#\w+⟩/v],
	])('checks a resume when the failed value %s', async (_, variation, warning) => {
		const {warnings = []} = await preview('suspended', 'flux web resume', variation);
		expect(warnings.join('\n')).toMatch(warning);
	});

	it('suspends, journals and resumes', async () => {
		const backend = await openRecording('ignored-drift');
		expect(await runConfirmed(['flux', 'web', 'suspend'], backend)).toMatchObject({code: 0});
		expect(await backend.run('list')).toMatchObject({stdout: expect.stringContaining('Flux suspended') as string});
		expect(JSON.stringify(await backend.memory.files.readJournal())).toContain('spec.suspend');
		await backend.clock.pass(1000);
		expect(await runConfirmed(['flux', 'web', 'resume'], backend)).toMatchObject({code: 0});
		expect(await backend.run('list')).toMatchObject({stdout: expect.not.stringContaining('suspended') as string});
	});

	it('rejects a resume if the spec changed after the preview', async () => {
		const {digest} = await preview('suspended', 'flux web resume');
		const {run} = await openRecording('suspended', withSpec({values: {tag: '3.0'}}));
		expect(await run(`flux web resume --confirm=web --digest=${digest}`)).toMatchObject({code: 7});
	});

	it.each([
		['failed-upgrade', ['suspend', 'delete', 'resume']],
		['suspended', ['delete', 'resume']],
	])('%s: deletes a resource only while Flux is suspended', async (name, verbs) => {
		const {steps, verdict} = await preview(name, 'flux web reset --recreate=deployment/web');
		expect(verdict).toBe('go');
		expect(steps.filter(({id}) => id === 'write').map(({title}) => title.split(' ', 1)[0])).toEqual(verbs);
	});

	it.each([
		['retry-loop', 'deployment/web', 'lock-not-stale'],
		['no-revision', 'deployment/web', 'not-upgradable'],
		['failed-upgrade', 'deployment/other', 'object-missing'],
	])('%s: blocks the recreation of %s with %s', async (name, resource, code) => {
		const {reasons} = await preview(name, `flux web reset --recreate=${resource}`);
		expect(reasons.map(reason => reason.code)).toContain(code);
	});

	it('suspends for a repair and resumes, with a warning if that deploys a failed change', async () => {
		const line = 'repair web --fix=keep --object=Deployment.apps/shop/web';
		expect(await preview('retries-exhausted', line)).toMatchObject({
			reasons: [{code: 'owned-elsewhere', message: expect.stringContaining('Add --suspend') as string}],
		});
		const {steps, verdict, warnings} = await preview('retries-exhausted', `${line} --suspend`);
		expect([verdict, steps[1]?.title, steps.at(-2)?.title]).toEqual([
			'go',
			'suspend HelmRelease shop/web',
			wording('HelmRelease', 'shop/web'),
		]);
		expect(warnings?.join(' ')).toEqual(wording());
	});

	it('plans for a HelmRelease without records', async () => {
		expect(await preview('no-revision', 'flux cart reset')).toMatchObject({verdict: 'go'});
	});

	it.each([
		['flux resume web', wording()],
		['flux web resume --recreate=deployment/web', wording()],
		['flux web suspend', wording('already suspended')],
		['flux other reset', wording('HelmRelease', 'shop/other')],
	])('rejects "%s"', async (line, message) => {
		const {run} = await openRecording('suspended');
		expect(await run(`${line} --dry-run`)).toMatchObject({stderr: message});
	});
});

it('does not adopt a resource whose release keeps its records in another namespace', async () => {
	const {verdict, reasons} = await preview('target-namespace', 'adopt apps/other deployment/web');
	expect(verdict).toBe('stop');
	expect(reasons.some(({acknowledge}) => acknowledge === null)).toBe(true);
});
