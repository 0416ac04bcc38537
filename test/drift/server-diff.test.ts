import {describe, expect, it} from 'vitest';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {builtInNormalizers} from '../../source/drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../source/drift/normalizer.ts';
import {compareWithDryRun, findOwnerInConflicts, formatServerPath} from '../../source/drift/server-diff.ts';
import type {ApplyConflict} from '../../source/kubernetes/types.ts';
import {summarizeComparison, yaml} from './comparison.ts';

const conflict = (manager: string, path: string, more: Partial<ApplyConflict> = {}): ApplyConflict => ({
	manager,
	subresource: null,
	apiVersion: 'apps/v1',
	path,
	...more,
});

const image = ['spec', 'template', 'spec', 'containers', {keys: [['name', 'api']]}, 'image'] as const;

describe('formatServerPath', () => {
	it.each([
		[['metadata', 'annotations', 'meta.helm.sh/release-name'], '.metadata.annotations.meta.helm.sh/release-name'],
		[image, '.spec.template.spec.containers[name="api"].image'],
		[
			[
				'spec',
				'ports',
				{
					keys: [
						['protocol', 'TCP'],
						['port', 80],
					],
				},
				'name',
			],
			'.spec.ports[port=80,protocol="TCP"].name',
		],
		[['metadata', 'finalizers', {value: 'a/b'}], '.metadata.finalizers[="a/b"]'],
		[['spec', 'args', 2], '.spec.args[2]'],
	] as const)('formats %j as the API server does', (path, text) => {
		expect(formatServerPath(path)).toBe(text);
	});
});

describe('findOwnerInConflicts', () => {
	const managers = readManagedFields({
		metadata: {
			managedFields: [
				{
					manager: 'kubectl-set',
					operation: 'Update',
					apiVersion: 'apps/v1',
					time: '2026-11-02T03:14:09Z',
					fieldsType: 'FieldsV1',
					fieldsV1: {},
				},
			],
		},
	});

	it('returns the manager of the exact field with its managedFields timestamp', () => {
		expect(
			findOwnerInConflicts(
				[conflict('kubectl-edit', '.spec.replicas'), conflict('kubectl-set', formatServerPath(image))],
				managers,
				image,
			),
		).toEqual({
			manager: 'kubectl-set',
			operation: 'Update',
			subresource: null,
			time: '2026-11-02T03:14:09Z',
			label: 'kubectl set',
		});
	});

	it('matches a conflict on a parent or child field', () => {
		expect(findOwnerInConflicts([conflict('a', '.spec.selector')], [], ['spec', 'selector', 'app'])?.manager).toBe(
			'a',
		);
		expect(findOwnerInConflicts([conflict('a', '.spec.strategy.type')], [], ['spec', 'strategy'])?.manager).toBe(
			'a',
		);
	});

	it('distinguishes Apply from Update by the presence of an API version', () => {
		expect(
			findOwnerInConflicts([conflict('flux', '.spec.replicas', {apiVersion: null})], [], ['spec', 'replicas']),
		).toMatchObject({operation: 'Apply', time: null});
		expect(
			findOwnerInConflicts(
				[conflict('kube-controller-manager', '.spec.replicas', {subresource: 'scale'})],
				[],
				['spec', 'replicas'],
			),
		).toMatchObject({subresource: 'scale', label: 'a HorizontalPodAutoscaler'});
	});

	it('returns null for other fields, shared name prefixes and unparsed conflicts', () => {
		expect(
			findOwnerInConflicts([conflict('a', '.spec.replicas'), conflict('', '.spec.image')], [], ['spec', 'image']),
		).toBeNull();
		expect(findOwnerInConflicts([conflict('a', '.spec.image')], [], ['spec', 'imagePullPolicy'])).toBeNull();
	});
});

const compareYamlWithDryRun = (desired: string, live: string, forced: string) => {
	const value = yaml(live);
	return compareWithDryRun(
		{
			desired: yaml(desired),
			live: value,
			managers: readManagedFields(value),
			normalizers: builtInNormalizers,
			clusterContext: emptyDriftClusterContext,
		},
		yaml(forced),
	);
};

const configMap = (data: string, more = ''): string => `
apiVersion: v1
kind: ConfigMap
metadata:
  name: a
  namespace: shop
  labels: {team: a}${more}
data: ${data}
`;

const writtenBy = (...managers: readonly string[]): string => `
  resourceVersion: "${managers.length}"
  generation: ${managers.length}
  managedFields:${managers
		.map(
			manager => `
    - ${manager}`,
		)
		.join('')}`;

const helmEntry = (data: string): string =>
	`{manager: helm, operation: Apply, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {"f:metadata": {"f:labels": {"f:team": {}}}, "f:data": ${data}}}`;

describe('compareWithDryRun', () => {
	it('ignores metadata that changes on every write', () => {
		const live = configMap('{a: "1"}', writtenBy(helmEntry('{"f:a": {}}')));
		const forced = configMap(
			'{a: "1"}',
			writtenBy(helmEntry('{"f:a": {}}'), '{manager: other, operation: Update, fieldsV1: {}}'),
		);
		expect(summarizeComparison(compareYamlWithDryRun(configMap('{a: "1"}'), live, forced))).toEqual({
			changes: [],
			extras: [],
			normalizers: [],
			warnings: [],
		});
	});

	it('reports a reverted field with the value as written in the manifest', () => {
		const desired =
			'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec: {template: {spec: {containers: [{name: a, resources: {limits: {cpu: 0.5}}}]}}}';
		const withCpu = (cpu: string): string => desired.replace('0.5', () => `"${cpu}"`);
		const comparison = compareYamlWithDryRun(desired, withCpu('2'), withCpu('500m'));
		expect(comparison.changes).toEqual([
			{
				path: ['spec', 'template', 'spec', 'containers', {keys: [['name', 'a']]}, 'resources', 'limits', 'cpu'],
				change: 'changed',
				before: 0.5,
				after: '2',
			},
		]);
	});

	it('ignores a difference that the dry run leaves unchanged', () => {
		const custom = (size: string): string =>
			`apiVersion: shop.example.test/v1\nkind: Widget\nmetadata: {name: a}\nspec: {size: ${size}}`;
		const comparison = compareYamlWithDryRun(custom('1h'), custom('1h0m0s'), custom('1h0m0s'));
		expect(summarizeComparison(comparison)).toMatchObject({changes: [], normalizers: ['dry-run']});
		expect(comparison.folded[0]).toMatchObject({path: ['spec', 'size'], before: '1h', after: '1h0m0s'});
	});

	it('reports a Helm-owned field that the apply would remove', () => {
		const live = configMap('{a: "1", b: "2"}', writtenBy(helmEntry('{"f:a": {}, "f:b": {}}')));
		expect(
			summarizeComparison(compareYamlWithDryRun(configMap('{a: "1"}'), live, configMap('{a: "1"}'))).changes,
		).toEqual(['added data.b']);
	});

	it('reports an added data key even though the apply keeps it', () => {
		const live = configMap(
			'{a: "1", b: "2"}',
			writtenBy(
				helmEntry('{"f:a": {}}'),
				'{manager: kubectl-edit, operation: Update, fieldsType: FieldsV1, fieldsV1: {"f:data": {"f:b": {}}}}',
			),
		);
		expect(summarizeComparison(compareYamlWithDryRun(configMap('{a: "1"}'), live, live)).changes).toEqual([
			'added data.b',
		]);
	});

	it('ignores a value that a webhook changes on every request', () => {
		const stamped = (time: string): string => configMap('{a: "1"}', `\n  annotations: {stamp: "${time}"}`);
		expect(
			summarizeComparison(compareYamlWithDryRun(configMap('{a: "1"}'), stamped('1'), stamped('2'))),
		).toMatchObject({changes: [], normalizers: ['server-writes'], extras: ['metadata.annotations.stamp']});
	});

	it('reports a Helm-owned field that would revert to its default', () => {
		const service = (type: string): string =>
			`apiVersion: v1\nkind: Service\nmetadata:\n  name: a${writtenBy('{manager: helm, operation: Apply, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:type": {}}}}')}\nspec: {type: ${type}}`;
		expect(
			summarizeComparison(
				compareYamlWithDryRun(
					'apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {}',
					service('NodePort'),
					service('ClusterIP'),
				),
			),
		).toMatchObject({changes: ['changed spec.type'], extras: []});
	});

	it('compares stringData with the resulting Secret data', () => {
		const secret = (rest: string): string => `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n${rest}`;
		const comparison = compareYamlWithDryRun(
			secret('stringData: {a: new, b: same}'),
			secret('data: {a: b2xk, b: c2FtZQ==}\ntype: Opaque'),
			secret('data: {a: bmV3, b: c2FtZQ==}\ntype: Opaque'),
		);
		expect(comparison.changes).toEqual([{path: ['data', 'a'], change: 'changed', before: 'bmV3', after: 'b2xk'}]);
		expect(summarizeComparison(comparison).normalizers).toEqual(['api-default', 'string-data']);
	});

	it('ignores replicas set by an autoscaler', () => {
		const deployment = (replicas: number): string =>
			`apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: a${writtenBy('{manager: kube-controller-manager, operation: Update, subresource: scale, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:replicas": {}}}}')}\nspec: {replicas: ${replicas}}`;
		expect(summarizeComparison(compareYamlWithDryRun(deployment(2), deployment(5), deployment(2)))).toMatchObject({
			changes: [],
			normalizers: ['autoscaled-replicas'],
		});
	});

	it('reports a selector key that the apply would remove', () => {
		const service = (selector: string, more = ''): string =>
			`apiVersion: v1\nkind: Service\nmetadata:\n  name: a${more}\nspec: {selector: ${selector}}`;
		const live = service(
			'{app: a, track: canary}',
			writtenBy(
				'{manager: kubectl-edit, operation: Update, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:selector": {}}}}',
			),
		);
		expect(
			summarizeComparison(compareYamlWithDryRun(service('{app: a}'), live, service('{app: a}'))),
		).toMatchObject({changes: ['added spec.selector.track'], normalizers: []});
	});

	it('reports a non-default live value when the manifest has null', () => {
		const deployment = (limit: string): string =>
			`apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec: {revisionHistoryLimit: ${limit}}`;
		expect(
			summarizeComparison(compareYamlWithDryRun(deployment('null'), deployment('3'), deployment('3'))).changes,
		).toEqual(['changed spec.revisionHistoryLimit']);
	});

	it('falls back to a local comparison when the response is not an object', () => {
		expect(
			summarizeComparison(compareYamlWithDryRun(configMap('{a: "1"}'), configMap('{a: "2"}'), 'null')).changes,
		).toEqual(['changed data.a']);
	});
});
