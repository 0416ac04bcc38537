import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {wording} from '../../support/wording.ts';
import {buildApplyContext, formatOutcomes, predictAt, withFieldOwners, type Fields} from './context.ts';

const object = (kind: string, spec: Fields): Fields => ({apiVersion: 'v1', kind, spec});
const pod = (kind: string, container: Fields, podSpec: Fields = {}): Fields =>
	object(kind, {template: {spec: {containers: [{name: 'web', ...container}], ...podSpec}}});
const container = ['spec', 'template', 'spec', 'containers', {keys: [['name', 'web']]}] as const;

const client = {method: 'csa'} as const;
const forced = {method: 'ssa', forced: true} as const;

/** Predicts an upgrade with client-side and forced server-side apply. The reason is the client-side one. */
const predictBothMethods = (
	stored: JsonValue,
	live: Fields,
	...path: Parameters<typeof predictAt> extends [unknown, ...infer Path] ? Path : never
) => {
	const owners = [['kubectl-edit', 'Update', {'f:other': {}}] as const];
	const [clientSide, serverSide] = [client, forced].map(
		method => predictAt(buildApplyContext(stored, withFieldOwners(live, owners), method), ...path).upgrade,
	) as [{outcome: string; reason: string}, {outcome: string}];
	return {outcomes: `${clientSide.outcome} ${serverSide.outcome}`, reason: clientSide.reason};
};

describe('predicted API server rejections', () => {
	it.each<[string, string, Fields, string]>([
		['shrink below its capacity', '1Gi', {phase: 'Bound', capacity: {storage: '2Gi'}}, 'fails fails'],
		['shrink to its capacity', '1Gi', {phase: 'Bound', capacity: {storage: '1024Mi'}}, 'restored restored'],
		['grow', '3Gi', {phase: 'Bound', capacity: {storage: '2Gi'}}, 'restored restored'],
		['be resized while unbound', '3Gi', {phase: 'Pending'}, 'fails fails'],
	])('predicts the outcome when a PVC would %s', (_what, size, status, expected) => {
		const claim = (storage: string): Fields => ({
			apiVersion: 'v1',
			kind: 'PersistentVolumeClaim',
			spec: {resources: {requests: {storage}}},
		});
		expect(
			predictBothMethods(claim(size), {...claim('2Gi'), status}, 'spec', 'resources', 'requests', 'storage')
				.outcomes,
		).toBe(expected);
	});

	it.each<[string, Fields, Fields, readonly string[]]>([
		[
			'probe',
			{livenessProbe: {httpGet: {port: 80}}},
			{livenessProbe: {tcpSocket: {port: 80}}},
			['livenessProbe', 'httpGet'],
		],
		[
			'hook',
			{lifecycle: {preStop: {exec: {command: ['x']}}}},
			{lifecycle: {preStop: {sleep: {seconds: 1}}}},
			['lifecycle', 'preStop', 'exec'],
		],
	])('rejects a %s with two handlers', (_what, stored, live, path) => {
		expect(
			predictBothMethods(pod('Deployment', stored), pod('Deployment', live), ...container, ...path).outcomes,
		).toBe('fails fails');
	});

	it('rejects an env variable with both value and valueFrom, or two sources', () => {
		const env = (variable: Fields): Fields => pod('StatefulSet', {env: [{name: 'A', ...variable}]});
		const variable = [...container, 'env', {keys: [['name', 'A']] as const}] as const;
		expect(predictBothMethods(env({value: 'x'}), env({valueFrom: {fieldRef: {}}}), ...variable, 'value')).toEqual({
			outcomes: 'fails fails',
			reason: wording('valueFrom', 'spec.template.spec.containers[name=web].env[name=A]'),
		});
		expect(
			predictBothMethods(
				env({valueFrom: {secretKeyRef: {key: 'k'}}}),
				env({valueFrom: {configMapKeyRef: {key: 'k'}}}),
				...variable,
				'valueFrom',
				'secretKeyRef',
			).outcomes,
		).toBe('fails fails');
		expect(
			predictBothMethods(env({value: ''}), env({valueFrom: {fieldRef: {}}}), ...variable, 'value').outcomes,
		).toBe('restored restored');
	});

	it('rejects a volume with two sources only under server-side apply', () => {
		const volume = (source: Fields): Fields => pod('DaemonSet', {}, {volumes: [{name: 'v', ...source}]});
		expect(
			predictBothMethods(
				volume({secret: {secretName: 's'}}),
				volume({emptyDir: {}}),
				'spec',
				'template',
				'spec',
				'volumes',
				{keys: [['name', 'v']]},
				'secret',
			).outcomes,
		).toBe('restored fails');
	});

	it('validates the containers of CronJobs and Pods', () => {
		const probe = (name: string): Fields => ({containers: [{name: 'web', readinessProbe: {[name]: {port: 80}}}]});
		const cron = (name: string): Fields =>
			object('CronJob', {jobTemplate: {spec: {template: {spec: probe(name)}}}});
		expect(
			predictBothMethods(
				cron('httpGet'),
				cron('grpc'),
				'spec',
				'jobTemplate',
				'spec',
				'template',
				'spec',
				'containers',
				{keys: [['name', 'web']]},
				'readinessProbe',
				'httpGet',
			).outcomes,
		).toBe('fails fails');
		expect(
			predictBothMethods(
				object('Pod', probe('httpGet')),
				object('Pod', probe('grpc')),
				'spec',
				'containers',
				{keys: [['name', 'web']]},
				'readinessProbe',
				'httpGet',
			).outcomes,
		).toBe('fails fails');
	});

	it('rejects mutually exclusive PodDisruptionBudget and Ingress fields', () => {
		expect(
			predictBothMethods(
				object('PodDisruptionBudget', {minAvailable: 1}),
				object('PodDisruptionBudget', {maxUnavailable: 1}),
				'spec',
				'minAvailable',
			).outcomes,
		).toBe('fails fails');
		expect(
			predictBothMethods(
				object('Ingress', {defaultBackend: {service: {name: 'a'}}}),
				object('Ingress', {defaultBackend: {resource: {name: 'b'}}}),
				'spec',
				'defaultBackend',
				'service',
			).outcomes,
		).toBe('fails fails');
		expect(
			predictBothMethods(
				object('PodDisruptionBudget', {minAvailable: 1}),
				object('PodDisruptionBudget', {minAvailable: 2}),
				'spec',
				'minAvailable',
			).outcomes,
		).toBe('restored restored');
	});

	it('rejects a request above the container limit', () => {
		const resources = (requests: Fields, limits: Fields): Fields =>
			pod('Deployment', {resources: {requests, limits}});
		const limit = [...container, 'resources', 'limits', 'memory'] as const;
		expect(
			predictBothMethods(
				resources({}, {memory: '64Mi'}),
				resources({memory: '100Mi'}, {memory: '128Mi'}),
				...limit,
			),
		).toEqual({outcomes: 'fails fails', reason: wording('spec.template.spec.containers[name=web]')});
		expect(
			predictBothMethods(
				resources({}, {memory: '64Mi'}),
				resources({memory: '65536Ki'}, {memory: '128Mi'}),
				...limit,
			).outcomes,
		).toBe('restored restored');
		expect(
			predictBothMethods(
				resources({}, {memory: 'odd'}),
				resources({memory: '100Mi'}, {memory: '128Mi'}),
				...limit,
			).outcomes,
		).toBe('restored restored');
	});

	it('rejects invalid rollingUpdate settings', () => {
		const rolling = {type: 'RollingUpdate', rollingUpdate: {maxSurge: 1}};
		expect(
			predictBothMethods(
				object('Deployment', {strategy: {type: 'Recreate'}}),
				object('Deployment', {strategy: rolling}),
				'spec',
				'strategy',
				'type',
			).outcomes,
		).toBe('restored fails');
		expect(
			predictBothMethods(
				object('StatefulSet', {updateStrategy: {type: 'OnDelete'}}),
				object('StatefulSet', {updateStrategy: rolling}),
				'spec',
				'updateStrategy',
				'type',
			).outcomes,
		).toBe('fails fails');
		const stalled = predictBothMethods(
			object('Deployment', {strategy: {rollingUpdate: {maxUnavailable: 0}}}),
			object('Deployment', {strategy: {rollingUpdate: {maxUnavailable: 1, maxSurge: '0%'}}}),
			'spec',
			'strategy',
			'rollingUpdate',
			'maxUnavailable',
		);
		expect(stalled).toEqual({outcomes: 'fails fails', reason: wording('maxSurge', 'maxUnavailable')});
	});

	it('rejects minReplicas above maxReplicas', () => {
		const hpa = (spec: Fields): Fields => object('HorizontalPodAutoscaler', spec);
		expect(
			predictBothMethods(hpa({maxReplicas: 3}), hpa({minReplicas: 4, maxReplicas: 9}), 'spec', 'maxReplicas'),
		).toEqual({outcomes: 'fails fails', reason: wording('minReplicas', 'maxReplicas')});
		expect(
			predictBothMethods(hpa({maxReplicas: 5}), hpa({minReplicas: 4, maxReplicas: 9}), 'spec', 'maxReplicas')
				.outcomes,
		).toBe('restored restored');
	});

	it.each<[string, readonly Fields[], readonly Fields[], string]>([
		['two ports without names', [{port: 80}], [{port: 81, protocol: 'TCP'}], 'fails fails'],
		[
			'two ports with the same name',
			[{port: 80, name: 'http'}],
			[{port: 81, protocol: 'TCP', name: 'http'}],
			'fails fails',
		],
		[
			'two ports with the same nodePort',
			[{port: 80, name: 'http', nodePort: 30_080}],
			[{port: 81, protocol: 'TCP', name: 'web', nodePort: 30_080}],
			'fails fails',
		],
		[
			'two distinct named ports',
			[{port: 80, name: 'http'}],
			[{port: 81, protocol: 'TCP', name: 'web'}],
			'restored restored',
		],
	])('predicts the outcome when a Service would have %s', (_what, stored, live, expected) => {
		expect(
			predictBothMethods(object('Service', {ports: stored}), object('Service', {ports: live}), 'spec', 'ports', {
				keys: [
					['port', 80],
					['protocol', 'TCP'],
				],
			}).outcomes,
		).toBe(expected);
	});

	it.each<[string, Fields, Fields, readonly string[]]>([
		[
			'Deployment',
			{spec: {selector: {matchLabels: {app: 'a'}}}},
			{spec: {selector: {matchLabels: {app: 'b'}}}},
			['spec', 'selector', 'matchLabels', 'app'],
		],
		[
			'StatefulSet',
			{spec: {serviceName: 'a', replicas: 1}},
			{spec: {serviceName: 'b', replicas: 2}},
			['spec', 'replicas'],
		],
		[
			'RoleBinding',
			{roleRef: {kind: 'Role', name: 'a'}},
			{roleRef: {kind: 'Role', name: 'b'}},
			['roleRef', 'name'],
		],
		['Secret', {type: 'Opaque'}, {type: 'kubernetes.io/tls'}, ['type']],
		[
			'PersistentVolumeClaim',
			{spec: {storageClassName: 'slow'}},
			{spec: {storageClassName: 'fast'}},
			['spec', 'storageClassName'],
		],
		['StorageClass', {provisioner: 'a'}, {provisioner: 'b'}, ['provisioner']],
		[
			'Job',
			{spec: {template: {spec: {x: 1}}}},
			{spec: {template: {spec: {x: 2}}}},
			['spec', 'template', 'spec', 'x'],
		],
		['ConfigMap', {data: {a: '1'}, immutable: true}, {data: {a: '2'}, immutable: true}, ['data', 'a']],
		['ConfigMap', {data: {a: '1'}, immutable: false}, {data: {a: '1'}, immutable: true}, ['immutable']],
	])('rejects a change to an immutable field of a recreated %s', (kind, stored, live, path) => {
		expect(
			predictBothMethods({apiVersion: 'v1', kind, ...stored}, {apiVersion: 'v1', kind, ...live}, ...path)
				.outcomes,
		).toBe('fails fails');
	});

	it('does not validate custom resources', () => {
		const gadget = (spec: Fields): Fields => ({apiVersion: 'example.test/v1', kind: 'PodDisruptionBudget', spec});
		const context = buildApplyContext(
			gadget({minAvailable: 1}),
			withFieldOwners(gadget({maxUnavailable: 1}), [['ops', 'Update', {'f:spec': {'f:maxUnavailable': {}}}]]),
			{...forced, typed: false},
		);
		expect(formatOutcomes(predictAt(context, 'spec', 'minAvailable'))).toBe('restored restored');
	});
});
