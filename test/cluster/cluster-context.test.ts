import {afterAll, beforeAll, describe, expect, inject, it} from 'vitest';
import {createCachedSession} from '../../source/session/cache.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import {readRelatedClusterFacts} from '../../source/triage/collect/cluster.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import type {Facts, Triage} from '../../source/triage/types.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {openClusterSession} from './harness/session.ts';
import {isOwnCluster, startTrial} from './harness/start-trial.ts';
import {apply, chart, until, type Trial} from './harness/trial.ts';

const {signal} = new AbortController();
let trial: Trial;

beforeAll(async () => {
	trial = await startTrial();
	await trial.helm(4, ['install', 'api', chart('web')]);
});

afterAll(async () => {
	await trial.end();
});

const runTriage = async (kubeconfig: string, name: string, namespace = trial.namespace): Promise<Triage> => {
	const {triage} = await valueOf(
		triageRelease(await openClusterSession(kubeconfig, {namespace}), {namespace, name, live: true}, signal),
	);
	return triage;
};

const readContext = async (): Promise<Facts['clusterContext']> => {
	const session = await openClusterSession(trial.kubeconfig, {namespace: trial.namespace});
	const loaded = await valueOf(loadHistory(session, {namespace: trial.namespace, name: 'api'}, signal));
	const facts = await readRelatedClusterFacts(createCachedSession(session), loaded, signal);
	return facts.clusterContext;
};

const rbac = 'rbac.authorization.k8s.io';

describe('cluster context', () => {
	it.runIf(isOwnCluster())(
		'lists the permissions that a restricted user lacks and prints a Role that grants them',
		async () => {
			await apply(
				trial,
				{
					apiVersion: `${rbac}/v1`,
					kind: 'Role',
					metadata: {name: 'few', namespace: trial.namespace},
					rules: [
						{apiGroups: [''], resources: ['secrets', 'configmaps', 'services'], verbs: ['get', 'list']},
						{apiGroups: ['apps'], resources: ['deployments'], verbs: ['get', 'list']},
						{apiGroups: [''], resources: ['events'], verbs: ['list']},
					],
				},
				{
					apiVersion: `${rbac}/v1`,
					kind: 'RoleBinding',
					metadata: {name: 'few', namespace: trial.namespace},
					roleRef: {apiGroup: rbac, kind: 'Role', name: 'few'},
					subjects: [{apiGroup: rbac, kind: 'User', name: 'nobody'}],
				},
			);
			const {nobody} = inject('cluster').kubeconfigs;
			const session = await openClusterSession(nobody!, {namespace: trial.namespace});
			await until('the RoleBinding to take effect', async () => {
				const answer = await session.cluster!.checkAccess(
					[{verb: 'list', group: '', resource: 'events', namespace: trial.namespace}],
					signal,
				);
				return answer.ok && answer.value[0] === true;
			});
			const {findings, unknown} = await runTriage(nobody!, 'api');
			const found = findings.find(({row}) => row === 'forbidden');
			expect(found).toMatchObject({
				severity: 'info',
				title: `You cannot list pods in ${trial.namespace}, and 1 more permission is missing.`,
			});
			expect(found?.options[0]?.effect).toContain(
				'"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["list"]},{"apiGroups":[""],"resources":["pods/log"],"verbs":["get"]}]',
			);
			const verbs = unknown.map(({verb}) => verb);
			expect(verbs).toEqual(
				expect.arrayContaining([
					'list pods',
					'get pods/log',
					'get namespaces',
					'list resourcequotas',
					'list validatingwebhookconfigurations.admissionregistration.k8s.io',
					'create secrets',
				]),
			);
			expect(verbs).not.toContain('list secrets');
			expect(verbs).not.toContain('get deployments.apps');
			// The API server must accept the printed Role.
			const role = /\{"apiVersion".*\}\}?/v.exec(found?.options[0]?.effect ?? '')?.[0] ?? '';
			await trial.kubectl(['apply', '-f', '-', '--dry-run=server'], {input: role});
		},
	);

	it.runIf(isOwnCluster())('reports no missing permissions or cluster problems for an administrator', async () => {
		const {unknown, findings} = await runTriage(trial.kubeconfig, 'api');
		expect(unknown.filter(({verb}) => verb !== null)).toEqual([]);
		expect(findings.filter(({row}) => row === 'forbidden' || row === 'cluster-blocks')).toEqual([]);
	});

	it.runIf(isOwnCluster())('warns about a webhook whose Service has no endpoints', async () => {
		await trial.kubectl(['label', 'namespace', trial.namespace, `guarded=${trial.namespace}`]);
		await apply(
			trial,
			{
				apiVersion: 'v1',
				kind: 'Service',
				metadata: {name: 'guard', namespace: trial.namespace},
				spec: {selector: {app: 'guard'}, ports: [{port: 443}]},
			},
			{
				apiVersion: 'admissionregistration.k8s.io/v1',
				kind: 'ValidatingWebhookConfiguration',
				metadata: {name: trial.namespace},
				webhooks: [
					{
						name: 'guard.example.test',
						admissionReviewVersions: ['v1'],
						sideEffects: 'None',
						clientConfig: {service: {namespace: trial.namespace, name: 'guard', path: '/'}},
						namespaceSelector: {matchLabels: {guarded: trial.namespace}},
						rules: [
							{
								apiGroups: ['apps'],
								apiVersions: ['v1'],
								operations: ['CREATE', 'UPDATE'],
								resources: ['deployments'],
							},
						],
					},
				],
			},
		);
		trial.atEnd(async () =>
			trial.kubectl(['delete', 'validatingwebhookconfiguration', trial.namespace, '--ignore-not-found']),
		);
		expect(await readContext()).toMatchObject({
			known: true,
			value: {
				webhooks: {
					known: true,
					value: [
						{
							configuration: `ValidatingWebhookConfiguration/${trial.namespace}`,
							service: `${trial.namespace}/guard`,
							why: 'no-endpoints',
							kinds: ['Deployment'],
						},
					],
				},
			},
		});
		const {findings} = await runTriage(trial.kubeconfig, 'api');
		expect(findings[0]).toMatchObject({row: 'cluster-blocks', severity: 'warning'});
		await trial.kubectl(['delete', 'validatingwebhookconfiguration', trial.namespace]);
		expect(await readContext()).toMatchObject({known: true, value: {webhooks: {known: true, value: []}}});
	});

	it.runIf(isOwnCluster())('finds the resources of a release whose records were deleted', async () => {
		await trial.helm(3, ['install', 'lost', chart('web')]);
		await trial.kubectl(['delete', 'secret', '-l', 'owner=helm,name=lost']);
		const {findings, release} = await runTriage(trial.kubeconfig, 'lost');
		expect(findings[0]).toMatchObject({
			row: 'history-hole',
			recommended: 'upgrade',
			title: 'lost has no release records, but 4 of its resources still exist.',
		});
		expect(release).toEqual({namespace: trial.namespace, name: 'lost', revision: null, driver: 'secret'});
		// The recommended fix resolves the finding.
		await trial.helm(3, ['upgrade', '--install', 'lost', chart('web')]);
		const again = await runTriage(trial.kubeconfig, 'lost');
		expect(again.findings.filter(({row}) => row === 'history-hole' || row === 'stolen-object')).toEqual([]);
	});

	it.runIf(isOwnCluster())('names the finalizer that keeps a namespace terminating', async () => {
		const namespace = `${trial.namespace}-copy`;
		await trial.kubectl(['create', 'namespace', namespace]);
		await trial.helm(4, ['install', 'held', chart('web')], {namespace});
		const setFinalizers = async (finalizers: string): Promise<void> => {
			for (const object of ['configmap/held-config', 'secret/sh.helm.release.v1.held.v1']) {
				await trial.kubectl(
					[
						'patch',
						object,
						'-n',
						namespace,
						'--type=merge',
						'-p',
						`{"metadata":{"finalizers":${finalizers}}}`,
					],
					{mayFail: true},
				);
			}
		};

		await setFinalizers('["example.test/guard"]');
		trial.atEnd(async () => setFinalizers('null'));

		await trial.kubectl(['delete', 'namespace', namespace, '--wait=false']);
		await until('the namespace to report remaining finalizers', async () => {
			const {stdout} = await trial.kubectl([
				'get',
				'namespace',
				namespace,
				'-o',
				'jsonpath={.status.conditions[?(@.type=="NamespaceFinalizersRemaining")].status}',
			]);
			return stdout === 'True';
		});
		const {findings} = await runTriage(trial.kubeconfig, 'held', namespace);
		const [first] = findings;
		expect(first).toMatchObject({
			row: 'cluster-blocks',
			confidence: 'certain',
			recommended: null,
			title: expect.stringContaining('example.test/guard') as string,
		});
		const evidence = first?.evidence.map(({what}) => what).join('\n');
		expect(evidence).toMatch(/NamespaceFinalizersRemaining: .*example\.test\/guard/v);
		expect(evidence).toMatch(
			/ConfigMap\/held-config is terminating since .*, blocked by finalizer example\.test\/guard/v,
		);
	});
});
