import {describe, expect, it} from 'vitest';
import type {ActionOutcome, ActionRequest} from '../../source/actions/action.ts';
import {executeAction} from '../../source/actions/recheck.ts';
import {condensePlanChanges} from '../../source/actions/plan/overview.ts';
import type {Plan} from '../../source/actions/plan/types.ts';
import {planAction} from '../../source/actions/registry.ts';
import {isPodReady} from '../../source/kubernetes/fields.ts';
import {isMapping, type Mapping} from '../../source/shared/json.ts';
import {drainSteps, type AsyncTask} from '../../source/shared/progress.ts';
import {inTrial, sample} from './harness/start-trial.ts';
import {chart, majors, until, type Major, type Trial} from './harness/trial.ts';
import {openTestSession} from './rollback/compare.ts';

const {signal} = new AbortController();

const complete = async <T>(task: AsyncTask<T>): Promise<T> => {
	const result = await drainSteps(task);
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	return result.value;
};

const workload = (kind: string, tag: string, spec: Mapping = {}): Mapping => ({
	apiVersion: 'apps/v1',
	kind,
	metadata: {name: 'db'},
	spec: {
		...spec,
		selector: {matchLabels: {app: 'db'}},
		template: {
			metadata: {labels: {app: 'db'}, ...(tag === 'bad' && {annotations: {fate: 'pull'}})},
			spec: {
				containers: [
					{
						name: 'db',
						image: `registry.example.test/db:${tag}`,
						envFrom: [{configMapRef: {name: 'settings', optional: true}}],
					},
				],
			},
		},
	},
});

const settings = (mode: string): Mapping => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name: 'settings'},
	data: {mode},
});

const openRelease = async (trial: Trial, major: Major) => {
	const {namespace} = trial;
	const session = await openTestSession(trial, major);
	const plan = async (request: ActionRequest): Promise<Plan> =>
		complete(planAction(session, request, {namespace, name: 'app', acknowledge: []}, signal));
	const pods = async (): Promise<readonly Mapping[]> => {
		const listed = await session.cluster!.list(
			{apiVersion: 'v1', kind: 'Pod', namespace, labelSelector: null, fieldSelector: null, limit: null},
			signal,
		);
		return listed.ok ? listed.value.filter(pod => isMapping(pod)) : [];
	};

	const readyPods = async (): Promise<string> => {
		const all = await pods();
		return JSON.stringify(all.filter(pod => isPodReady(pod)));
	};

	const deploy = async (...objects: Mapping[]): Promise<unknown> =>
		trial.helm(major, [
			'upgrade',
			'--install',
			'app',
			chart('raw'),
			`--set-json=objects=${JSON.stringify(objects)}`,
		]);
	const install = async (...objects: Mapping[]): Promise<void> => {
		await deploy(...objects);
		await until('a ready pod', async () => (await readyPods()) !== '[]');
	};

	return {
		session,
		plan,
		deploy,
		install,
		readyPods,
		run: async (request: ActionRequest): Promise<ActionOutcome> =>
			complete(executeAction(session, request, await plan(request), signal)),
		async breakStatefulSet(spec: Mapping = {}): Promise<void> {
			await install(workload('StatefulSet', 'v1', spec));
			await deploy(workload('StatefulSet', 'bad', spec));
			await until('a stuck pod', async () => /ImagePullBackOff|ErrImagePull/v.test(JSON.stringify(await pods())));
		},
	};
};

type Release = Awaited<ReturnType<typeof openRelease>>;

const rollback = {kind: 'rollback', to: 1, flags: {timeout: 30}};
const deletePod = {kind: 'delete-pod', targets: ['db-0']};
const listWrites = ({steps}: Plan): readonly string[] => steps.filter(({id}) => id === 'write').map(({title}) => title);

const cases: Readonly<Record<string, (release: Release, trial: Trial) => Promise<void>>> = {
	async 'a rollback deletes a stuck StatefulSet pod while Helm waits'(release) {
		await release.breakStatefulSet();
		const {facts, recheck} = await release.run(rollback);
		expect(facts).toContain('Deleted Pod/db-0.');
		expect(recheck).toMatchObject({status: 'resolved', findings: []});
		expect(await release.readyPods()).toContain('db:v1');
		expect(listWrites(await release.plan({...rollback, to: 2}))).toEqual([]);
	},
	async 'a rollback recovers a Parallel StatefulSet'(release) {
		await release.breakStatefulSet({podManagementPolicy: 'Parallel'});
		await release.run(rollback);
		expect(await release.readyPods()).toContain('db:v1');
	},
	async 'delete-pod recovers a pod that --keep-pods left stuck'(release) {
		await release.breakStatefulSet();
		const rolledBack = await release.run({...rollback, keepPods: true, flags: {wait: 'hookOnly'}});
		expect(rolledBack.recheck?.status).toMatch(/remains|changed|pending/v);
		expect(await release.readyPods()).toBe('[]');
		const {recheck} = await release.run(deletePod);
		expect(recheck).toMatchObject({status: 'resolved', findings: []});
		expect(await release.readyPods()).toContain('db:v1');
	},
	async 'only delete-pod replaces the ready pod of an OnDelete StatefulSet'(release) {
		const spec = {updateStrategy: {type: 'OnDelete'}};
		await release.install(workload('StatefulSet', 'v1', spec));
		await release.deploy(workload('StatefulSet', 'v2', spec));
		expect(await release.plan({kind: 'restart', targets: ['sts/db']})).toMatchObject({
			reasons: [{code: 'pods-not-replaced'}],
		});
		await release.run(deletePod);
		expect(await release.readyPods()).toContain('db:v2');
		const plan = await release.plan(rollback);
		expect(plan).toMatchObject({rollouts: [], warnings: [expect.stringMatching(/OnDelete.*db-0/v)]});
		expect(listWrites(plan)).toEqual([]);
	},
	async 'restart and rollback both replace pods that read a changed ConfigMap'(release) {
		await release.install(workload('Deployment', 'v1'), settings('blue'));
		await release.deploy(workload('Deployment', 'v1'), settings('green'));
		await release.run({kind: 'restart', targets: ['deployment/db']});
		const [firstRestart] = /restartedAt":"[^"]+/v.exec(await release.readyPods())!;
		const {facts, recheck} = await release.run(rollback);
		expect(facts).toContain('Restarted Deployment/db.');
		expect(recheck).toMatchObject({status: 'resolved', findings: []});
		expect(await release.readyPods()).toContain('restartedAt');
		expect(await release.readyPods()).not.toContain(firstRestart);
	},
	async 'a narrower CRD schema blocks a rollback only if an object loses a field'(release, trial) {
		const group = `${trial.namespace}.example.test`;
		const crd = (properties: Mapping): Mapping => ({
			apiVersion: 'apiextensions.k8s.io/v1',
			kind: 'CustomResourceDefinition',
			metadata: {name: `syncs.${group}`},
			spec: {
				group,
				scope: 'Namespaced',
				names: {kind: 'Sync', plural: 'syncs'},
				versions: [
					{
						name: 'v1',
						served: true,
						storage: true,
						schema: {
							openAPIV3Schema: {type: 'object', properties: {repo: {type: 'string'}, ...properties}},
						},
					},
				],
			},
		});
		trial.atEnd(async () => trial.kubectl(['delete', 'crd', `syncs.${group}`, '--wait=false']));
		await release.deploy(crd({}));
		await release.deploy(crd({paused: {type: 'boolean'}}));
		const harmless = await release.plan(rollback);
		expect(harmless.reasons).toEqual([]);
		expect(condensePlanChanges(harmless, release.session.redactor).resources).toMatchObject([
			{lines: [{text: '    … 1 schema change'}]},
		]);

		const input = JSON.stringify({apiVersion: `${group}/v1`, kind: 'Sync', metadata: {name: 'shop'}, paused: true});
		await until('the CRD is served', async () => {
			const {exitCode} = await trial.kubectl(['create', '-f', '-'], {input, mayFail: true});
			return exitCode === 0;
		});
		const {reasons} = await release.plan(rollback);
		expect(reasons).toMatchObject([{code: 'prunes-fields'}]);
		expect(reasons[0]!.message).toContain('/shop (paused)');
	},
};

describe.each(sample(majors.toReversed()))('Helm %i', major => {
	for (const [title, test] of sample(Object.entries(cases))) {
		it(
			title,
			inTrial(async trial => test(await openRelease(trial, major), trial)),
		);
	}
});
