import {describe, expect, it} from 'vitest';
import {
	describeFieldManager,
	findFieldOwner,
	findReleaseManager,
	knownFieldManagers,
	isDisownedOnAdoption,
	isPersonManager,
} from '../../../source/drift/managed-fields/managers.ts';
import {readManagedFields} from '../../../source/drift/managed-fields/parse.ts';
import {helmSdkFieldManagers} from '../../../source/release/history/writers.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {wording} from '../../support/wording.ts';

type EntrySpec = readonly [
	manager: string,
	operation: 'Apply' | 'Update',
	fields: JsonValue,
	time?: string | null,
	subresource?: string,
];

const buildEntries = (parts: readonly EntrySpec[], rest: Readonly<Record<string, JsonValue>> = {}) =>
	readManagedFields({
		...rest,
		metadata: {
			managedFields: parts.map(([manager, operation, fieldsV1, time = '2026-11-02T10:00:00Z', subresource]) => ({
				manager,
				operation,
				fieldsType: 'FieldsV1',
				fieldsV1,
				...(time !== null && {time}),
				...(subresource !== undefined && {subresource}),
			})),
		},
	});

const data = (...names: readonly string[]): JsonValue => ({
	'f:data': Object.fromEntries(names.map(name => [`f:${name}`, {}])),
});

describe('findFieldOwner', () => {
	it('returns the field manager with a readable label', () => {
		expect(
			findFieldOwner(
				buildEntries([
					['helm', 'Apply', data('b')],
					['kubectl-edit', 'Update', data('a')],
				]),
				['data', 'a'],
			),
		).toEqual({
			manager: 'kubectl-edit',
			operation: 'Update',
			subresource: null,
			time: '2026-11-02T10:00:00Z',
			label: 'kubectl edit',
		});
	});

	it('returns null for a missing timestamp and for the label of an unknown manager', () => {
		expect(
			findFieldOwner(buildEntries([['kubectl', 'Update', {'f:spec': {'f:replicas': {}}}, null, 'scale']]), [
				'spec',
				'replicas',
			]),
		).toEqual({manager: 'kubectl', operation: 'Update', subresource: 'scale', time: null, label: 'kubectl scale'});
		expect(findFieldOwner(buildEntries([['ops-bot', 'Update', data('a')]]), ['data', 'a'])).toMatchObject({
			manager: 'ops-bot',
			label: null,
		});
	});

	it('prefers an Update manager over an Apply manager that shares the field', () => {
		const entries = buildEntries([
			['ops', 'Apply', data('a'), '2026-11-02T12:00:00Z'],
			['kubectl-edit', 'Update', data('a'), '2026-11-02T11:00:00Z'],
		]);
		expect(findFieldOwner(entries, ['data', 'a'])?.manager).toBe('kubectl-edit');
	});

	it("prefers the most recent Apply manager other than the release's", () => {
		const entries = buildEntries([
			['helm', 'Apply', data('a'), '2026-11-02T13:00:00Z'],
			['ops', 'Apply', data('a'), '2026-11-02T11:00:00Z'],
			['dev', 'Apply', data('a'), '2026-11-02T12:00:00Z'],
		]);
		expect(findFieldOwner(entries, ['data', 'a'])?.manager).toBe('dev');
		expect(findFieldOwner(entries, ['data', 'a'], 'dev')?.manager).toBe('helm');
	});

	it('finds the manager of any field inside an added list item', () => {
		const fields = {'f:spec': {'f:containers': {'k:{"name":"side"}': {'f:image': {}}}}};
		expect(
			findFieldOwner(buildEntries([['kubectl-patch', 'Update', fields]]), [
				'spec',
				'containers',
				{keys: [['name', 'side']]},
			])?.manager,
		).toBe('kubectl-patch');
	});

	it('tentatively attributes a removed field to the latest manager of a sibling field', () => {
		const entries = buildEntries([
			['helm', 'Apply', data('b')],
			['ops', 'Update', data('c'), '2026-11-02T11:00:00Z'],
			['kubectl-edit', 'Update', data('d'), '2026-11-02T12:00:00Z'],
		]);
		expect(findFieldOwner(entries, ['data', 'a'])).toMatchObject({manager: 'kubectl-edit', label: wording()});
		expect(findFieldOwner(buildEntries([['ops', 'Update', data('c')]]), ['data', 'a'])).toMatchObject({
			manager: 'ops',
			label: 'perhaps ops',
		});
	});

	it('does not attribute a removed field to earlier, status or unrelated writes', () => {
		expect(
			findFieldOwner(
				buildEntries([
					['helm', 'Apply', data('b'), '2026-11-02T12:00:00Z'],
					['ops', 'Update', data('c'), '2026-11-02T11:00:00Z'],
				]),
				['data', 'a'],
			),
		).toBeNull();
		expect(findFieldOwner(buildEntries([['helm', 'Apply', data('b')]]), ['data', 'a'])).toBeNull();
		expect(
			findFieldOwner(
				buildEntries([
					['helm', 'Apply', {'f:spec': {'f:b': {}}}],
					['kubelet', 'Update', {'f:spec': {'f:c': {}}}, undefined, 'status'],
				]),
				['spec', 'a'],
			),
		).toBeNull();
		expect(
			findFieldOwner(buildEntries([['ops', 'Update', {'f:metadata': {'f:labels': {'f:x': {}}}}]]), ['data', 'a']),
		).toBeNull();
		expect(findFieldOwner([], ['data', 'a'])).toBeNull();
		expect(findFieldOwner(buildEntries([['ops', 'Update', data('c')]]), [])).toBeNull();
	});

	it('looks for managers at the nearest owned ancestor', () => {
		const entries = buildEntries([['ops', 'Update', {'f:spec': {'f:a': {'f:b': {'f:c': {}}}, 'f:z': {}}}]]);
		expect(findFieldOwner(entries, ['spec', 'a', 'b', 'gone', 'deeper'])?.label).toBe('perhaps ops');
		const ownedByHelm = buildEntries([
			['helm', 'Apply', {'f:spec': {'f:a': {'f:b': {}}}}],
			['ops', 'Update', {'f:spec': {'f:z': {}}}],
		]);
		expect(findFieldOwner(ownedByHelm, ['spec', 'a', 'gone'])).toBeNull();
	});

	it('considers both stringData and data ownership in a Secret', () => {
		const text = {'f:stringData': {'f:a': {}}};
		expect(
			findFieldOwner(
				buildEntries([
					['helm', 'Update', data('a')],
					['ops', 'Apply', text, '2026-11-02T11:00:00Z'],
				]),
				['data', 'a'],
			)?.manager,
		).toBe('ops');
		expect(
			findFieldOwner(
				buildEntries([
					['helm', 'Apply', text],
					['kubectl-edit', 'Update', data('a')],
				]),
				['data', 'a'],
			)?.manager,
		).toBe('kubectl-edit');
		expect(
			findFieldOwner(
				buildEntries([
					['helm', 'Apply', text],
					['kubectl-edit', 'Update', data('a')],
				]),
				['stringData', 'a'],
			)?.manager,
		).toBe('kubectl-edit');
		expect(
			findFieldOwner(
				buildEntries([
					['ops', 'Apply', text, '2026-11-02T09:00:00Z'],
					['kubectl-edit', 'Update', data('a')],
				]),
				['data', 'a'],
			)?.manager,
		).toBe('kubectl-edit');
		expect(findFieldOwner(buildEntries([['helm', 'Apply', text]]), ['stringData', 'a'])?.manager).toBe('helm');
	});
});

describe('findReleaseManager', () => {
	const stored = [
		['data', 'a'],
		['data', 'b'],
		['data', 'c'],
	];

	it('returns helm whenever it has a managedFields entry', () => {
		expect(
			findReleaseManager(
				buildEntries([
					['argocd-controller', 'Apply', data('a', 'b', 'c')],
					['helm', 'Update', data('x')],
				]),
				stored,
			),
		).toBe('helm');
	});

	it('falls back to the manager that owns the most manifest fields', () => {
		expect(
			findReleaseManager(
				buildEntries([
					['ops', 'Apply', data('a')],
					['argocd-controller', 'Apply', data('a', 'b')],
				]),
				stored,
			),
		).toBe('argocd-controller');
		expect(
			findReleaseManager(
				buildEntries([
					['ops', 'Apply', data('a', 'b')],
					['flux', 'Update', data('a')],
					['flux', 'Apply', data('b', 'c')],
				]),
				stored,
			),
		).toBe('flux');
	});

	it('returns null when no manager owns a manifest field, ignoring status writes', () => {
		expect(findReleaseManager(buildEntries([['ops', 'Apply', data('x')]]), stored)).toBeNull();
		expect(findReleaseManager([], stored)).toBeNull();
		expect(
			findReleaseManager(buildEntries([['helm', 'Update', data('a'), undefined, 'status']]), stored),
		).toBeNull();
	});
});

describe('describeFieldManager', () => {
	it.each([
		['helm', 'Apply', null, 'Helm, server-side'],
		['helm', 'Update', null, 'Helm, client-side'],
		['helm4', 'Apply', null, 'Helm'],
		['helm-controller', 'Apply', null, wording('HelmRelease')],
		['kubectl', 'Apply', null, 'kubectl apply --server-side'],
		['kubectl', 'Update', 'scale', 'kubectl scale'],
		['kubectl', 'Update', null, 'kubectl'],
		['kubectl-client-side-apply', 'Update', null, 'kubectl apply'],
		['kubectl-rollout', 'Update', null, 'kubectl rollout'],
		['kube-controller-manager', 'Update', 'scale', 'a HorizontalPodAutoscaler'],
		['kube-controller-manager', 'Update', 'status', wording()],
		['argocd-controller', 'Apply', null, 'Argo CD'],
		['terraform-provider-helm_v2.13.0_x5', 'Update', null, 'Terraform'],
		['pulumi-kubernetes-1a2b3c4d', 'Apply', null, 'Pulumi'],
		['vpa-updater', 'Update', null, 'the VerticalPodAutoscaler'],
		['ops-bot', 'Update', null, null],
		['', 'Update', null, null],
		['helmsman', 'Update', null, null],
	])('labels manager %s (operation %s, subresource %s)', (manager, operation, subresource, label) => {
		expect(describeFieldManager({manager, operation, subresource})).toEqual(label);
	});

	it('has a label for every known Helm SDK client', () => {
		for (const manager of Object.keys(helmSdkFieldManagers)) {
			expect(describeFieldManager({manager, operation: 'Update', subresource: null})).not.toBeNull();
		}
	});

	it('has no table entry shadowed by an earlier one', () => {
		for (const {manager, operation = 'Update', subresource = null, label} of knownFieldManagers) {
			expect(describeFieldManager({manager: manager.replace(/\*$/v, 'zz'), operation, subresource})).toBe(label);
		}
	});
});

it.each([
	['kubectl', true, true],
	['kubectl-edit', true, true],
	['kubectl.exe', true, false],
	['oc', true, true],
	['k9s', true, false],
	['node-fetch', true, false],
	['Mozilla', true, false],
	['dashboard', true, false],
	['dashboard-operator', false, false],
	['before-first-apply', false, true],
	['helm', false, true],
	['helm3', false, true],
	['kube-controller-manager', false, false],
	['ocs-operator', false, false],
	['', false, false],
])('classifies field manager "%s" (person: %s, disowned on adoption: %s)', (manager, isPerson, isDisowned) => {
	expect([isPersonManager(manager), isDisownedOnAdoption(manager)]).toEqual([isPerson, isDisowned]);
});
