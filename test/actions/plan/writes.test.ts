import {describe, expect, it} from 'vitest';
import {
	buildFieldChange,
	buildResourceDeletion,
	buildResourcePatch,
	pinResource,
	stripVolatileFields,
} from '../../../source/actions/plan/writes.ts';
import {buildJsonPatch, getPatchState} from '../../../source/kubernetes/object-patch.ts';
import {getResourceBackupPath} from '../../../source/session/backups.ts';
import {applyJsonPatch} from '../../../source/shared/json-patch.ts';
import type {JsonValue} from '../../../source/shared/json.ts';

const name = {apiVersion: 'v1', kind: 'ConfigMap', namespace: 'shop', name: 'web'};

const live = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name: 'web', namespace: 'shop', uid: 'u', resourceVersion: '7', labels: {team: 'x'}},
	data: {a: '1'},
};

const managed = (...managers: readonly string[]): JsonValue => ({
	...live,
	metadata: {
		...live.metadata,
		managedFields: managers.map(manager => ({manager, operation: 'Update', fieldsV1: {}})),
	},
});

describe('buildFieldChange', () => {
	it('records the current value, or returns null when nothing changes', () => {
		expect(buildFieldChange(live, ['metadata', 'labels', 'a/b'], 'x')).toEqual({
			path: 'metadata.labels["a/b"]',
			pointer: '/metadata/labels/a~1b',
			from: null,
			to: 'x',
		});
		expect(buildFieldChange(live, ['data', 'a'], null)).toMatchObject({from: '1', to: null});
		expect(buildFieldChange(live, ['data', 'a'], '1')).toBeNull();
		expect(buildFieldChange(live, ['data', 'b'], null)).toBeNull();
	});
});

describe('buildJsonPatch', () => {
	const content = (...changes: ReadonlyArray<ReturnType<typeof buildFieldChange>>) => ({
		changes: changes.map(change => change!),
		disowned: [],
		owned: [],
	});

	it('tests the UID, resourceVersion and old values before writing', () => {
		const patch = buildJsonPatch(
			live,
			content(
				buildFieldChange(live, ['data', 'a'], '2'),
				buildFieldChange(live, ['metadata', 'labels', 'team'], null),
			),
		);
		expect(patch.slice(0, 4)).toEqual([
			{op: 'test', path: '/metadata/uid', value: 'u'},
			{op: 'test', path: '/metadata/resourceVersion', value: '7'},
			{op: 'test', path: '/data/a', value: '1'},
			{op: 'test', path: '/metadata/labels/team', value: 'x'},
		]);
		expect(applyJsonPatch(live, patch)).toMatchObject({ok: true, value: {data: {a: '2'}, metadata: {labels: {}}}});
	});

	it('creates each missing parent map once', () => {
		const patch = buildJsonPatch(
			live,
			content(
				buildFieldChange(live, ['metadata', 'annotations', 'a'], '1'),
				buildFieldChange(live, ['metadata', 'annotations', 'b'], '2'),
			),
		);
		expect(patch.filter(({path}) => path === '/metadata/annotations')).toHaveLength(1);
		expect(applyJsonPatch(live, patch)).toMatchObject({
			ok: true,
			value: {metadata: {annotations: {a: '1', b: '2'}}},
		});
	});

	it('never empties managedFields, which would reset field ownership', () => {
		const object = managed('kubectl');
		const change = buildFieldChange(object, ['metadata', 'labels', 'a'], 'b')!;
		const patched = applyJsonPatch(
			object,
			buildJsonPatch(object, {
				changes: [change],
				disowned: [{manager: 'kubectl', operation: 'Update'}],
				owned: [],
			}),
		);
		expect(patched).toMatchObject({
			ok: true,
			value: {
				metadata: {
					managedFields: [
						{
							manager: 'helm-triage',
							operation: 'Update',
							fieldsV1: {'f:metadata': {'f:labels': {'f:a': {}}}},
						},
					],
				},
			},
		});
	});

	it('does not patch managedFields when no field manager changes', () => {
		const object = managed('kubectl');
		expect(
			buildJsonPatch(object, content(buildFieldChange(object, ['data', 'a'], '2'))).map(({path}) => path),
		).not.toContain('/metadata/managedFields');
	});

	it('preserves the managedFields entries of subresources', () => {
		const scale = {manager: 'kubectl', operation: 'Update', subresource: 'scale', fieldsV1: {}};
		const object = {
			...live,
			metadata: {
				...live.metadata,
				managedFields: [scale, {manager: 'kubectl', operation: 'Update', fieldsV1: {}}],
			},
		};
		const patch = buildJsonPatch(object, {
			changes: [],
			disowned: [{manager: 'kubectl', operation: 'Update'}],
			owned: [],
		});
		expect(patch.at(-1)).toEqual({op: 'replace', path: '/metadata/managedFields', value: [scale]});
	});
});

describe('resource writes', () => {
	it('requires a UID and resourceVersion', () => {
		expect(pinResource(name, live)).toEqual({...name, uid: 'u', resourceVersion: '7'});
		expect(pinResource(name, {...live, metadata: {name: 'web'}})).toBeNull();
		expect(buildResourceDeletion(pinResource(name, live)!, 'Background')).toMatchObject({
			object: 'ConfigMap/shop/web',
			operation: 'delete',
			propagation: 'Background',
			changes: [],
		});
	});

	it('detects whether a patch is applied, not applied or overwritten', () => {
		const patch = buildResourcePatch(pinResource(name, live)!, [buildFieldChange(live, ['data', 'a'], '2')!]);
		expect(getPatchState(live, patch)).toBe('as-before');
		expect(getPatchState({...live, data: {a: '2'}}, patch)).toBe('as-written');
		expect(getPatchState({...live, data: {}}, patch)).toBe('other');
	});

	it('ignores status updates when comparing resources', () => {
		const later = {
			...live,
			status: {ready: 1},
			metadata: {...live.metadata, resourceVersion: '9', generation: 3, managedFields: []},
		};
		expect(stripVolatileFields(later)).toEqual(stripVolatileFields(live));
		expect(stripVolatileFields({...live, data: {}})).not.toEqual(stripVolatileFields(live));
	});

	it('gives each resource a valid, unique backup file name', () => {
		expect(getResourceBackupPath('Deployment.apps/shop/web')).toBe('objects/Deployment.apps%shop%web.json');
		const long = getResourceBackupPath(`CustomResourceDefinition.apiextensions.k8s.io/${'x'.repeat(250)}`);
		expect(long.length).toBeLessThan(220);
		expect(long).not.toBe(
			getResourceBackupPath(`CustomResourceDefinition.apiextensions.k8s.io/${'x'.repeat(249)}y`),
		);
	});
});
