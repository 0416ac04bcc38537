import {afterAll, beforeAll, describe, expect, inject, it} from 'vitest';
import type {ObjectName} from '../../source/kubernetes/resource-name.ts';
import type {Cluster, DryRunApplyResult} from '../../source/kubernetes/types.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {openClusterSession} from './harness/session.ts';
import {isOwnCluster, startTrial} from './harness/start-trial.ts';
import {until, type Trial} from './harness/trial.ts';

const {signal} = new AbortController();

const names = Array.from({length: 12}, (_, index) => `part-${index}`);

const configMap = (name: string): ObjectName => ({apiVersion: 'v1', kind: 'ConfigMap', namespace: null, name});

const deployment: ObjectName = {apiVersion: 'apps/v1', kind: 'Deployment', namespace: null, name: 'api'};

const stored = {
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	metadata: {name: 'api'},
	spec: {
		replicas: 1,
		selector: {matchLabels: {app: 'api'}},
		template: {
			metadata: {labels: {app: 'api'}},
			spec: {containers: [{name: 'api', image: 'registry.example.test/api:1'}]},
		},
	},
};

const loggingPod = {apiVersion: 'v1', kind: 'Pod', metadata: {name: 'talker'}, spec: stored.spec.template.spec};

const service = (port: number): Readonly<Record<string, JsonValue>> => ({
	apiVersion: 'v1',
	kind: 'Service',
	metadata: {name: 'api'},
	spec: {selector: {app: 'api'}, ports: [{name: 'http', port}]},
});

let trial: Trial;
let cluster: Cluster;

const connect = async (kubeconfig: string): Promise<Cluster> => {
	const session = await openClusterSession(kubeconfig, {namespace: trial.namespace});
	return session.cluster!;
};

const dryRunApply = async (object: JsonValue, force = false): Promise<DryRunApplyResult> => {
	const result = await cluster.dryRunApply({object, force, manager: 'helm'}, signal);
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	return result.value;
};

const list = async (
	kind: string,
	selectors: {readonly labelSelector?: string; readonly fieldSelector?: string},
): Promise<readonly JsonValue[]> => {
	const listed = await cluster.list(
		{
			apiVersion: 'v1',
			kind,
			namespace: trial.namespace,
			labelSelector: null,
			fieldSelector: null,
			limit: null,
			...selectors,
		},
		signal,
	);
	if (!listed.ok) {
		throw new Error(listed.problem.message);
	}

	return listed.value;
};

beforeAll(async () => {
	trial = await startTrial();
	const maps = names.map((name, index) => ({
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: {name, labels: {half: index < 6 ? 'first' : 'second'}},
		data: {size: String(index)},
	}));
	await trial.kubectl(['apply', '--server-side', '--field-manager=helm', '-f', '-'], {
		input: JSON.stringify({apiVersion: 'v1', kind: 'List', items: [...maps, stored, service(80), loggingPod]}),
	});
	cluster = await connect(trial.kubeconfig);
});

afterAll(async () => {
	await trial.end();
});

describe('reading resources', () => {
	it('returns the same resources as kubectl and reports missing ones', async () => {
		const targets = [
			...names.map(name => configMap(name)),
			configMap('gone'),
			deployment,
			{...deployment, apiVersion: 'apps/v1beta2'},
			{...deployment, name: 'gone'},
		];
		const results = await cluster.read(targets, signal);
		expect(results.map(result => result.ok && result.value.found)).toEqual([
			...names.map(() => 'here'),
			'absent',
			'here',
			'here',
			'absent',
		]);
		const {stdout} = await trial.kubectl(['get', 'configmap', 'part-7', '-o', 'json', '--show-managed-fields']);
		expect(results[7]).toEqual({ok: true, value: {found: 'here', value: JSON.parse(stdout) as unknown}});
	});

	it('lists by label and field selectors', async () => {
		expect(await list('ConfigMap', {labelSelector: 'half in (first)'})).toHaveLength(6);
		expect(await list('ConfigMap', {labelSelector: 'half', fieldSelector: 'metadata.name=part-3'})).toMatchObject([
			{apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'part-3'}, data: {size: '3'}},
		]);
	});
});

describe('server-side apply dry run', () => {
	it('returns the resource with server defaults and changes nothing', async () => {
		const [before] = await cluster.read([deployment], signal);
		expect(await dryRunApply({...stored, spec: {...stored.spec, replicas: 0}})).toMatchObject({
			kind: 'applied',
			value: {spec: {replicas: 0, revisionHistoryLimit: 10}},
		});
		expect(await dryRunApply({...stored, metadata: {name: 'another'}})).toMatchObject({kind: 'applied'});
		const [after, another] = await cluster.read([deployment, {...deployment, name: 'another'}], signal);
		expect(another).toEqual({ok: true, value: {found: 'absent'}});
		expect(after).toMatchObject({
			value: {
				value: {
					spec:
						before!.ok && before!.value.found === 'here'
							? (before!.value.value as typeof stored).spec
							: null,
				},
			},
		});
	});

	it('reports conflicts with other field managers unless forced', async () => {
		await trial.kubectl(['scale', 'deployment', 'api', '--replicas=2']);
		await trial.kubectl(['set', 'image', 'deployment/api', 'api=registry.example.test/api:2']);
		expect(await dryRunApply(stored)).toMatchObject({
			kind: 'conflict',
			conflicts: expect.arrayContaining([
				{manager: 'kubectl', subresource: 'scale', apiVersion: 'apps/v1', path: '.spec.replicas'},
				{
					manager: 'kubectl-set',
					subresource: null,
					apiVersion: 'apps/v1',
					path: '.spec.template.spec.containers[name="api"].image',
				},
			]) as unknown,
		});
		expect(await dryRunApply(stored, true)).toMatchObject({kind: 'applied', value: {spec: {replicas: 1}}});
		const {stdout} = await trial.kubectl(['get', 'deployment', 'api', '-o', 'jsonpath={.spec.replicas}']);
		expect(stdout).toBe('2');
	});

	it('classifies a rejection as invalid or not found', async () => {
		await trial.kubectl([
			'patch',
			'service',
			'api',
			'--type=json',
			'-p',
			'[{"op":"replace","path":"/spec/ports/0/port","value":81}]',
		]);
		const getResultCode = async (object: JsonValue): Promise<string> => {
			const result = await dryRunApply(object, true);
			return result.kind === 'refused' ? result.code : result.kind;
		};

		expect(await getResultCode(service(80))).toBe('invalid');
		expect(await getResultCode({...stored, spec: {...stored.spec, bogus: 1}})).toBe('invalid');
		expect(await getResultCode({...stored, spec: {...stored.spec, selector: {matchLabels: {app: 'other'}}}})).toBe(
			'invalid',
		);
		expect(await getResultCode({...stored, metadata: {name: 'api', namespace: 'nowhere-at-all'}})).toBe(
			'not-found',
		);
		expect(await getResultCode({...stored, apiVersion: 'apps/v1beta1'})).toBe('not-found');
	});
});

describe('container logs', () => {
	it('returns the last lines, or null for an unknown pod or container', async () => {
		await until('the pod to run', async () => {
			const {stdout} = await trial.kubectl(['get', 'pod', 'talker', '-o', 'jsonpath={.status.phase}']);
			return stdout === 'Running';
		});
		const query = {
			namespace: trial.namespace,
			pod: 'talker',
			container: 'api',
			previous: false,
			lines: 2,
			bytes: 1000,
		};
		const {stdout} = await trial.kubectl(['logs', 'talker', '--tail=2']);
		expect(await cluster.log(query, signal)).toEqual({ok: true, value: stdout.split('\n')});
		expect(await cluster.log({...query, container: 'another'}, signal)).toEqual({ok: true, value: null});
		expect(await cluster.log({...query, pod: 'another'}, signal)).toEqual({ok: true, value: null});
	});
});

describe.runIf(isOwnCluster())('restricted user', () => {
	it('returns the readable resources and names the missing permissions', async () => {
		const rbac = {apiVersion: 'rbac.authorization.k8s.io/v1'};
		await trial.kubectl(['apply', '-f', '-'], {
			input: JSON.stringify({
				apiVersion: 'v1',
				kind: 'List',
				items: [
					{
						...rbac,
						kind: 'Role',
						metadata: {name: 'some'},
						rules: [{apiGroups: [''], resources: ['configmaps'], verbs: ['get']}],
					},
					{
						...rbac,
						kind: 'RoleBinding',
						metadata: {name: 'some'},
						roleRef: {apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'some'},
						subjects: [{apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'nobody'}],
					},
				],
			}),
		});
		const restricted = await connect(inject('cluster').kubeconfigs.nobody!);
		await until('the RoleBinding to take effect', async () => {
			const [result] = await restricted.read([configMap('part-1')], signal);
			return result!.ok;
		});
		const results = await restricted.read([...names.slice(0, 4).map(name => configMap(name)), deployment], signal);
		expect(results.map(result => (result.ok ? result.value.found : result.problem.code))).toEqual([
			'here',
			'here',
			'here',
			'here',
			'forbidden',
		]);
		expect(results.at(-1)).toMatchObject({
			problem: {
				message: `Cannot get Deployment api in namespace ${trial.namespace}: user "nobody" lacks permission to get deployments.apps in that namespace.`,
			},
		});
		expect(await restricted.dryRunApply({object: stored, force: false, manager: 'helm'}, signal)).toMatchObject({
			ok: true,
			value: {kind: 'refused', code: 'forbidden', verb: 'patch deployments.apps'},
		});
		expect(
			await restricted.log(
				{namespace: trial.namespace, pod: 'api', container: 'api', previous: false, lines: 1, bytes: 1},
				signal,
			),
		).toMatchObject({ok: false, problem: {code: 'forbidden'}});
	});
});
