import {describe, expect, test} from 'vitest';
import {parse} from 'yaml';
import {buildGraph} from '../../source/graph/graph.ts';
import {findFieldController, listDependents, listOwners, listSelectedPods} from '../../source/graph/queries.ts';
import {getName} from '../../source/kubernetes/fields.ts';
import type {ApiObject} from '../../source/shared/json.ts';

function create(apiVersion: string, kind: string, name: string, fields = '{}'): ApiObject {
	const {metadata, ...rest} = parse(fields) as {metadata?: ApiObject};
	return {apiVersion, kind, metadata: {name, namespace: 'shop', ...metadata}, ...rest};
}

const everythingListed = {isListed: () => true};
const service = (port: string): ApiObject =>
	create('v1', 'Service', 'web', `spec: {selector: {app: web}, ports: [${port}]}`);
const pod = (container = '', spec = ''): ApiObject =>
	create(
		'v1',
		'Pod',
		'web-0',
		`{metadata: {labels: {app: web}}, spec: {containers: [{name: app, ${container}}], ${spec}}}`,
	);

describe('edge states', () => {
	const ingress = create(
		'networking.k8s.io/v1',
		'Ingress',
		'web',
		'spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}',
	);

	test('a target that was not read is unknown, and broken only if it is known to be absent', () => {
		expect(buildGraph([ingress]).edgesFrom(ingress)).toMatchObject([{state: 'unknown', problem: null}]);
		expect(buildGraph([ingress], {isAbsent: () => true}).edgesFrom(ingress)).toMatchObject([
			{state: 'broken', problem: 'missing', path: ['spec', 'defaultBackend', 'service']},
		]);
	});

	test.each([
		['{port: 80}', null],
		['{port: 81, targetPort: 80}', 'port'],
	])('a backend needs the port of the Service: %s', (port, problem) => {
		expect(buildGraph([service(port)]).edgesFrom(ingress)).toMatchObject([{problem}]);
	});

	test('a Service of another API group is not a backend', () => {
		const knative = create('serving.knative.dev/v1', 'Service', 'web');
		expect(buildGraph([knative]).edgesFrom(ingress)).toMatchObject([{state: 'unknown'}]);
	});

	test.each([
		['{port: 80, targetPort: http}', null],
		['{port: 8080}', null],
		['{port: 80, targetPort: web}', 'port'],
		['{port: 8080, protocol: UDP}', 'protocol'],
	])('a target port agrees in name or number, and in protocol: %s', (port, problem) => {
		const graph = buildGraph([pod('ports: [{name: http, containerPort: 8080}]')]);
		expect(graph.edgesFrom(service(port), 'target-port')).toMatchObject([{problem}]);
	});

	test('a variable needs its key', () => {
		const client = pod('env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: password}}}]');
		const check = (data: string) => buildGraph([create('v1', 'Secret', 'login', data)]).edgesFrom(client, 'config');
		expect(check('stringData: {password: a}')).toMatchObject([{state: 'resolved'}]);
		expect(check('stringData: {pass: a}')).toMatchObject([{problem: 'key'}]);
	});

	test('an address in a mounted file leads to a Service', () => {
		const client = pod(
			'volumeMounts: [{name: files, mountPath: /etc/app}]',
			'volumes: [{name: files, configMap: {name: files}}]',
		);
		const files = create('v1', 'ConfigMap', 'files', 'data: {app.conf: "proxy_pass http://web:81;"}');
		expect(buildGraph([files, service('{port: 80}')]).edgesFrom(client, 'address')).toMatchObject([
			{to: {name: 'web', port: '81'}, problem: 'port'},
		]);
	});
});

describe('queries', () => {
	const owned = (kind: string, name: string, owner: string): ApiObject =>
		create('v1', kind, name, `metadata: {uid: ${name}, ownerReferences: [${owner}]}`);

	test('owners are followed through any kind, by UID', () => {
		const objects = [
			owned('Database', 'db', ''),
			owned('Shard', 'shard', '{kind: Database, name: db, uid: db}'),
			owned('Pod', 'pod', '{kind: Shard, name: shard, uid: shard}'),
			owned('Pod', 'orphan', '{kind: Shard, name: shard, uid: deleted}'),
		];
		const graph = buildGraph(objects);
		expect(listDependents(graph, objects[0]!).map(item => getName(item))).toEqual(['shard', 'pod']);
		expect(listOwners(graph, objects[2]!).map(item => getName(item))).toEqual(['shard', 'db']);
	});

	test('a cycle of owners ends', () => {
		const objects = [owned('A', 'a', '{kind: B, name: b}'), owned('B', 'b', '{kind: A, name: a}')];
		expect(listOwners(buildGraph(objects), objects[0]!)).toEqual([objects[1]]);
	});

	test('selected pods are unknown unless pods were listed', () => {
		expect(listSelectedPods(buildGraph([pod()]), service(''))).toBeNull();
		expect(listSelectedPods(buildGraph([pod()], everythingListed), service(''))).toEqual([pod()]);
	});

	test.each([
		['keda.sh/v1alpha1', 'ScaledObject', 'scaleTargetRef: {name: web}', 'Deployment', 'spec.replicas'],
		['flagger.app/v1beta1', 'Canary', 'targetRef: {kind: Deployment, name: web}', 'Service', 'spec.selector.app'],
		[
			'argoproj.io/v1alpha1',
			'Rollout',
			'strategy: {blueGreen: {activeService: web}}',
			'Service',
			'spec.selector.rollouts-pod-template-hash',
		],
		[
			'argoproj.io/v1alpha1',
			'Rollout',
			'strategy: {canary: {trafficRouting: {istio: {virtualService: {name: web}}}}}',
			'VirtualService',
			'spec.http.0.route.1.weight',
		],
		['external-secrets.io/v1', 'ExternalSecret', 'target: {name: web}', 'Secret', 'data.password'],
	])('%s %s may change only its own fields', (...[apiVersion, kind, spec, targetKind, field]) => {
		const controller = create(apiVersion, kind, 'controller', `spec: {${spec}}`);
		const graph = buildGraph([controller]);
		const target = {kind: targetKind, namespace: 'shop', name: 'web'};
		expect(findFieldController(graph, target, field.split('.'))).toBe(controller);
		expect(findFieldController(graph, target, ['spec', 'type'])).toBeUndefined();
		expect(findFieldController(graph, {...target, namespace: 'other'}, field.split('.'))).toBeUndefined();
	});
});
