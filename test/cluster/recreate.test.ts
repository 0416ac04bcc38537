import {describe, expect, it} from 'vitest';
import {openChartRelease} from './harness/chart-release.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {apply, majors, until} from './harness/trial.ts';

type Printed = {
	plan: {reasons: Array<{code: string}>; steps: Array<{id: string; title: string}>; rollouts: Array<{pods: number}>};
	outcome: {written: string[]; comparison: {status: string}; recheck: {verdict: string}};
};

const secret = `apiVersion: v1
kind: Secret
metadata: {name: db}
type: {{ .Values.type | default "Opaque" }}
data:
  password: {{ dig "data" "password" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" .Release.Namespace "db") }}`;

const service = `apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  ports:
  - {name: http, port: {{ .Values.port | default 80 }} }
  - {name: tcp, port: 53}
  - {name: udp, port: 53, protocol: UDP}`;

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "example.test/web:{{ .Values.tag | default 1 }}"}]}`;

const hook = `apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "example.test/migrate:1"}]}}}`;

describe.each(isFullRun() ? majors : majors.slice(-1))('predicted writes with Helm %i', major => {
	const withRelease = (test: (release: ReturnType<typeof openChartRelease>) => Promise<void>) =>
		inTrial(async trial => test(openChartRelease(trial, major)));

	it(
		'creates a Secret again before Helm renders, so that lookup keeps its password',
		withRelease(async ({deploy, get, plan, json}) => {
			await deploy([secret]);
			const password = await get('secret/db', '-o=jsonpath={.data.password}');
			const printed = await json<Printed>(
				...(await plan('upgrade', 'web', '--set=type=kubernetes.io/basic-auth', '--recreate=secret/db')),
			);
			const titles = printed.plan.steps.filter(({id}) => id === 'write').map(({title}) => title);
			expect(titles).toHaveLength(2);
			expect(printed.outcome).toMatchObject({written: titles, comparison: {status: 'as-planned'}});
			expect(await get('secret/db', '-o=jsonpath={.type} {.data.password}')).toBe(
				`kubernetes.io/basic-auth ${password}`,
			);
		}),
	);

	it(
		'keeps the cluster IP and the node ports of a recreated Service',
		withRelease(async ({deploy, get, act}) => {
			await deploy([service]);
			const read = async (path: string) => get('service/web', `-o=jsonpath=${path}`);
			const assigned = '{.spec.clusterIP} {.spec.ports[*].nodePort} {.spec.healthCheckNodePort}';
			const [before, uid] = [await read(assigned), await read('{.metadata.uid}')];
			await act('upgrade', 'web', '--set=port=81', '--recreate=service/web', '--wait=hookOnly');
			expect(await read('{.metadata.uid}')).not.toBe(uid);
			expect(await read(`${assigned} {.spec.ports[0].port}`)).toBe(`${before} 81`);
		}),
	);

	it(
		'announces a rollout for a recreated workload only if its template changes',
		withRelease(async ({deploy, json}) => {
			await deploy([deployment], '--wait');
			const countRestarts = async (setting: string) => {
				const {plan} = await json<Printed>('upgrade', 'web', setting, '--recreate=deployment/web', '--dry-run');
				return plan.rollouts.reduce((sum, {pods}) => sum + pods, 0);
			};

			expect([await countRestarts('--set=tag=1'), await countRestarts('--set=tag=2')]).toEqual([0, 2]);
		}),
	);

	it(
		'knows that a recreated DaemonSet keeps the pods of its first template',
		withRelease(async ({deploy, get, json, plan}) => {
			await deploy([deployment.replace('Deployment', 'DaemonSet').replace('  replicas: 2\n', '')], '--wait');
			const listPods = async () => get('pods', '-o=name');
			const before = await listPods();
			const line = await plan('upgrade', 'web', '--set=tag=2', '--recreate=daemonset/web');
			const printed = await json<Printed>(...line.slice(0, -1), '--watch-for=5s');
			expect(printed.plan.rollouts).toMatchObject([{pods: 0}]);
			expect(printed.outcome.recheck.verdict).toBe('not-confirmed');
			expect(await listPods()).toBe(before);
		}),
	);

	it(
		'blocks a recreation that stops a workload while a hook runs',
		withRelease(async ({deploy, json}) => {
			await deploy(
				[deployment.replaceAll('app: web', 'app: {{ .Values.app | default "web" }} '), hook],
				'--wait',
			);
			const listCodes = async (...flags: string[]) => {
				const {plan} = await json<Printed>(
					'upgrade',
					'web',
					'--recreate=deployment/web',
					'--dry-run',
					...flags,
				);
				return plan.reasons.map(({code}) => code).toSorted();
			};

			// With the same selector, the pods are orphaned and keep serving.
			expect(await listCodes()).toEqual([]);
			expect(await listCodes('--set=app=other')).toEqual(['needed-meanwhile', 'reduces-availability']);
			expect(await listCodes('--set=app=other', '--no-hooks')).toEqual(['reduces-availability']);
		}),
	);

	it(
		'blocks a revert that admission would reject, and changes nothing',
		withRelease(async ({trial, deploy, get, run, json, plan}) => {
			const name = trial.namespace;
			await deploy([]);
			await trial.kubectl(['patch', 'configmap/settings', '--patch={"data":{"build":"edited"}}']);
			trial.atEnd(async () =>
				trial.kubectl(['delete', 'validatingadmissionpolicy,validatingadmissionpolicybinding', name]),
			);
			const base = {apiVersion: 'admissionregistration.k8s.io/v1', metadata: {name}};
			const resourceRules = [
				{apiGroups: [''], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['configmaps']},
			];
			const namespaceSelector = {matchLabels: {'kubernetes.io/metadata.name': name}};
			await apply(
				trial,
				{
					...base,
					kind: 'ValidatingAdmissionPolicy',
					spec: {matchConstraints: {resourceRules, namespaceSelector}, validations: [{expression: 'false'}]},
				},
				{
					...base,
					kind: 'ValidatingAdmissionPolicyBinding',
					spec: {policyName: name, validationActions: ['Deny']},
				},
			);
			await until('the policy is enforced', async () => {
				const {exitCode} = await trial.kubectl(['label', 'configmap/settings', 'a=b', '--dry-run=server'], {
					mayFail: true,
				});
				return exitCode !== 0;
			});

			const line = ['repair', 'web', '--fix=drift', '--object=configmap/settings'];
			const printed = await json<Printed>(...line, '--dry-run');
			expect(printed.plan.reasons.map(({code}) => code)).toEqual(['refused']);
			expect(await run(...(await plan(...line)))).toMatchObject({code: 3});
			expect(await get('configmap/settings', '-o=jsonpath={.data.build}')).toBe('edited');
		}),
	);
});
