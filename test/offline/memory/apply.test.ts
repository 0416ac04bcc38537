import {describe, expect, it} from 'vitest';
import {
	applyServerSideInMemory,
	formatApplyConflictMessage,
	patchClientSideInMemory,
	toApplyConflicts,
	validateSimulatedUpdate,
	type ClientSidePatchInput,
	type ServerSideApplyInput,
} from '../../../source/offline/memory/apply.ts';
import type {JsonValue} from '../../../source/shared/json.ts';

type Mapping = Readonly<Record<string, JsonValue>>;

const time = '2026-11-30T00:00:00Z';

const deployment = (spec: Mapping, metadata: Mapping = {}): Mapping => ({
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	metadata: {name: 'api', namespace: 'shop', ...metadata},
	spec,
});

const containers = (...names: readonly string[]): Mapping => ({
	template: {spec: {containers: names.map(name => ({name, image: `${name}:1`}))}},
});

const entry = (manager: string, operation: string, fieldsV1: JsonValue, more: Mapping = {}): Mapping => ({
	manager,
	operation,
	apiVersion: 'apps/v1',
	time: '2026-11-01T00:00:00Z',
	fieldsType: 'FieldsV1',
	fieldsV1,
	...more,
});

const apply = (
	live: JsonValue,
	desired: JsonValue,
	more: Partial<ServerSideApplyInput> = {},
): ReturnType<typeof applyServerSideInMemory> =>
	applyServerSideInMemory({live, previous: null, desired, force: false, migrates: false, time, ...more});

const expectApplied = (result: ReturnType<typeof applyServerSideInMemory>): Mapping => {
	expect(result.ok).toBe(true);
	return result.ok ? (result.value as Mapping) : {};
};

const getManagedFields = (object: JsonValue): readonly Mapping[] =>
	(object as {readonly metadata: {readonly managedFields?: readonly Mapping[]}}).metadata.managedFields ?? [];

const patch = (
	live: JsonValue,
	previous: JsonValue,
	desired: JsonValue,
	more: Partial<ClientSidePatchInput> = {},
): Mapping => patchClientSideInMemory({live, previous, desired, time, ...more}) as Mapping;

describe('simulated server-side apply', () => {
	it('creates a resource with the managedFields the API server would write', () => {
		const created = expectApplied(
			apply(null, {...deployment({replicas: 2, paused: null, ...containers('api')}), status: {replicas: 1}}),
		);
		expect(created).toMatchObject({
			spec: {replicas: 2, template: {spec: {containers: [{name: 'api', image: 'api:1'}]}}},
		});
		expect(created).not.toHaveProperty('status');
		expect(created['spec']).not.toHaveProperty('paused');
		expect(getManagedFields(created)).toEqual([
			{
				manager: 'helm',
				operation: 'Apply',
				apiVersion: 'apps/v1',
				time,
				fieldsType: 'FieldsV1',
				fieldsV1: {
					'f:spec': {
						'f:replicas': {},
						'f:paused': {},
						'f:template': {
							'f:spec': {'f:containers': {'k:{"name":"api"}': {'.': {}, 'f:name': {}, 'f:image': {}}}},
						},
					},
				},
			},
		]);
	});

	it('keeps defaults and fields added by others', () => {
		const live = deployment(
			{replicas: 2, revisionHistoryLimit: 10, ...containers('api', 'injected')},
			{labels: {team: 'x'}},
		);
		expect(expectApplied(apply(live, deployment({replicas: 3, ...containers('api')})))).toMatchObject({
			metadata: {labels: {team: 'x'}},
			spec: {
				replicas: 3,
				revisionHistoryLimit: 10,
				template: {spec: {containers: [{name: 'api'}, {name: 'injected'}]}},
			},
		});
	});

	it('removes fields that only Helm owns once they leave the manifest', () => {
		const helmFields = {
			'f:metadata': {'f:labels': {'f:old': {}, 'f:shared': {}}},
			'f:spec': {
				'f:template': {
					'f:spec': {'f:containers': {'k:{"name":"side"}': {'.': {}, 'f:name': {}, 'f:image': {}}}},
				},
			},
		};
		const live = deployment(containers('api', 'side'), {
			labels: {old: '1', shared: '2', other: '3'},
			managedFields: [
				entry('helm', 'Apply', helmFields),
				entry('kubectl-label', 'Update', {'f:metadata': {'f:labels': {'f:shared': {}}}}),
			],
		});
		expect(expectApplied(apply(live, deployment(containers('api'))))).toMatchObject({
			metadata: {labels: {shared: '2', other: '3'}},
			spec: {template: {spec: {containers: [{name: 'api', image: 'api:1'}]}}},
		});
	});

	it('conflicts with other field managers and takes ownership when forced', () => {
		const live = deployment(
			{replicas: 5, ...containers('api')},
			{
				managedFields: [
					entry(
						'kube-controller-manager',
						'Update',
						{'f:spec': {'f:replicas': {}}},
						{subresource: 'scale', time: null},
					),
					entry('kubectl-set', 'Update', {
						'f:spec': {'f:template': {'f:spec': {'f:containers': {'k:{"name":"api"}': {'f:image': {}}}}}},
					}),
				],
			},
		);
		const desired = deployment({replicas: 2, template: {spec: {containers: [{name: 'api', image: 'api:2'}]}}});
		const rejected = apply(live, desired);
		expect(rejected.ok).toBe(false);
		const conflicts = rejected.ok ? [] : toApplyConflicts(rejected.conflicts);
		expect(conflicts).toEqual([
			{manager: 'kube-controller-manager', subresource: 'scale', apiVersion: 'apps/v1', path: '.spec.replicas'},
			{
				manager: 'kubectl-set',
				subresource: null,
				apiVersion: 'apps/v1',
				path: '.spec.template.spec.containers[name="api"].image',
			},
		]);
		expect(formatApplyConflictMessage(conflicts)).toBe(
			'Apply failed with 2 conflicts: conflicts with "kube-controller-manager" with subresource "scale" using apps/v1:\n- .spec.replicas\nconflicts with "kubectl-set" using apps/v1:\n- .spec.template.spec.containers[name="api"].image',
		);
		expect(formatApplyConflictMessage(conflicts.slice(0, 1))).toBe(
			'Apply failed with 1 conflict: conflict with "kube-controller-manager" with subresource "scale" using apps/v1: .spec.replicas',
		);
		const forced = expectApplied(apply(live, desired, {force: true}));
		expect(forced).toMatchObject({spec: {replicas: 2}});
		expect(getManagedFields(forced).map(({manager}) => manager)).toEqual(['helm']);
	});

	it('shares ownership of a field with an equal value', () => {
		const other = entry('kubectl', 'Apply', {'f:spec': {'f:replicas': {}}});
		const shared = expectApplied(
			apply(deployment({replicas: 2}, {managedFields: [other]}), deployment({replicas: 2})),
		);
		expect(getManagedFields(shared)).toEqual([
			expect.objectContaining({manager: 'helm', operation: 'Apply'}),
			other,
		]);
	});

	it("migrates ownership of Helm's client-side fields on request", () => {
		const live = deployment(
			{replicas: 3},
			{managedFields: [entry('helm', 'Update', {'f:spec': {'f:replicas': {}, 'f:paused': {}}})]},
		);
		expect(apply(live, deployment({replicas: 2})).ok).toBe(false);
		const migrated = expectApplied(
			apply(live, deployment({replicas: 2}), {migrates: true, previous: deployment({replicas: 3})}),
		);
		expect(getManagedFields(migrated)).toEqual([
			expect.objectContaining({manager: 'helm', operation: 'Apply', fieldsV1: {'f:spec': {'f:replicas': {}}}}),
		]);
	});

	it('replaces selectors atomically and never prunes data written through stringData', () => {
		const service = (selector: Mapping): Mapping => ({
			apiVersion: 'v1',
			kind: 'Service',
			metadata: {name: 'api'},
			spec: {selector},
		});
		expect(expectApplied(apply(service({app: 'api', extra: 'x'}), service({app: 'api'})))['spec']).toEqual({
			selector: {app: 'api'},
		});
		const secret = {apiVersion: 'v1', kind: 'Secret', metadata: {name: 'api'}};
		const first = expectApplied(apply(null, {...secret, stringData: {password: 'x', user: 'y'}}));
		expect(first).toMatchObject({
			data: {password: 'eA==', user: 'eQ=='},
			metadata: {managedFields: [{fieldsV1: {'f:stringData': {'f:password': {}, 'f:user': {}}}}]},
		});
		expect(expectApplied(apply(first, {...secret, stringData: {password: 'z'}}))).toMatchObject({
			data: {password: 'eg==', user: 'eQ=='},
		});
	});

	it('keeps the canonical form of an equivalent quantity', () => {
		const cpu = (value: string | number): Mapping =>
			deployment({template: {spec: {containers: [{name: 'api', resources: {requests: {cpu: value}}}]}}});
		expect(expectApplied(apply(cpu('100m'), cpu(0.1)))).toMatchObject(cpu('100m'));
	});
});

describe('simulated client-side apply', () => {
	it('creates a resource with helm as its field manager', () => {
		expect(patch(null, null, deployment({replicas: 1}))).toMatchObject({
			spec: {replicas: 1},
			metadata: {
				managedFields: [{manager: 'helm', operation: 'Update', fieldsV1: {'f:spec': {'f:replicas': {}}}}],
			},
		});
	});

	it('restores manifest fields, removes dropped ones and keeps fields added by others', () => {
		const edit = entry('kubectl-edit', 'Update', {'f:spec': {'f:replicas': {}, 'f:minReadySeconds': {}}});
		const live = deployment(
			{replicas: 9, minReadySeconds: 5, paused: true, ...containers('api', 'injected')},
			{managedFields: [edit]},
		);
		const after = patch(
			live,
			deployment({replicas: 2, paused: true, ...containers('api')}),
			deployment({replicas: 2, ...containers('api')}),
		);
		expect(after['spec']).toEqual({
			replicas: 2,
			minReadySeconds: 5,
			template: {
				spec: {
					containers: [
						{name: 'api', image: 'api:1'},
						{name: 'injected', image: 'injected:1'},
					],
				},
			},
		});
		expect(getManagedFields(after)).toEqual([
			expect.objectContaining({manager: 'helm', operation: 'Update', fieldsV1: {'f:spec': {'f:replicas': {}}}}),
			{...edit, fieldsV1: {'f:spec': {'f:minReadySeconds': {}}}},
		]);
	});

	it('skips an empty patch', () => {
		const live = deployment({replicas: 2, revisionHistoryLimit: 10});
		expect(patch(live, deployment({replicas: 2}), deployment({replicas: 2}))).toBe(live);
	});

	it('patches a custom resource only where the two manifests differ', () => {
		const widget = (spec: Mapping): Mapping => ({
			apiVersion: 'example.test/v1',
			kind: 'Widget',
			metadata: {name: 'w'},
			spec,
		});
		const live = widget({size: 9, color: 'blue', parts: ['a', 'b', 'mine'], added: true});
		const before = widget({size: 1, color: 'red', parts: ['a', 'b'], gone: 1});
		expect(patch(live, before, before)).toBe(live);
		expect(
			patch(
				{...live, spec: {...(live['spec'] as Mapping), gone: 1}},
				before,
				widget({size: 1, color: 'green', parts: ['a']}),
			)['spec'],
		).toEqual({size: 9, color: 'green', parts: ['a'], added: true});
		expect(patch(live, before, widget({...(before['spec'] as Mapping), nested: {deep: 1}}))['spec']).toMatchObject({
			size: 9,
			nested: {deep: 1},
		});
	});
});

describe('validateSimulatedUpdate', () => {
	const name = {apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'api'};
	const withSelector = (app: string): Mapping => deployment({selector: {matchLabels: {app}}});

	it("rejects a change to an immutable field with the API server's message", () => {
		expect(validateSimulatedUpdate(name, withSelector('one'), withSelector('two'), withSelector('two'))).toBe(
			'Deployment.apps "api" is invalid: spec.selector: Invalid value: {"matchLabels":{"app":"two"}}: field is immutable',
		);
		expect(validateSimulatedUpdate(name, withSelector('one'), withSelector('one'), withSelector('one'))).toBeNull();
		expect(validateSimulatedUpdate(name, null, withSelector('two'), withSelector('two'))).toBeNull();
	});

	it('rejects a data change in an immutable ConfigMap', () => {
		const settings = (size: string): Mapping => ({
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {name: 'settings'},
			immutable: true,
			data: {size},
		});
		expect(
			validateSimulatedUpdate(
				{...name, apiVersion: 'v1', kind: 'ConfigMap'},
				settings('1'),
				settings('2'),
				settings('2'),
			),
		).toContain('ConfigMap "api" is invalid: data');
	});

	it('does not validate custom resources', () => {
		const widget = (selector: string): Mapping => ({
			apiVersion: 'example.test/v1',
			kind: 'Deployment',
			metadata: {name: 'w'},
			spec: {selector},
		});
		expect(
			validateSimulatedUpdate({...name, apiVersion: 'example.test/v1'}, widget('a'), widget('b'), widget('b')),
		).toBeNull();
	});
});
