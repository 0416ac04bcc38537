import {describe, expect, it} from 'vitest';
import {findOwnerInConflicts, formatServerPath, type ServerConflict} from '../../../source/core/drift/conflict-blame.ts';
import {readManagedFields} from '../../../source/core/drift/fields/managed-fields.ts';

const conflict = (manager: string, path: string, more: Partial<ServerConflict> = {}): ServerConflict => ({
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
		[['spec', 'ports', {keys: [['protocol', 'TCP'], ['port', 80]]}, 'name'], '.spec.ports[port=80,protocol="TCP"].name'],
		[['metadata', 'finalizers', {value: 'a/b'}], '.metadata.finalizers[="a/b"]'],
		[['spec', 'args', 2], '.spec.args[2]'],
	] as const)('writes %j as the API server does', (path, text) => {
		expect(formatServerPath(path)).toBe(text);
	});
});

describe('findOwnerInConflicts', () => {
	const managers = readManagedFields({metadata: {managedFields: [{manager: 'kubectl-set', operation: 'Update', apiVersion: 'apps/v1', time: '2026-11-02T03:14:09Z', fieldsType: 'FieldsV1', fieldsV1: {}}]}});

	it('names the manager of the very field, with the time of its entry', () => {
		expect(findOwnerInConflicts([conflict('kubectl-edit', '.spec.replicas'), conflict('kubectl-set', formatServerPath(image))], managers, image)).toEqual({
			manager: 'kubectl-set',
			operation: 'Update',
			subresource: null,
			time: '2026-11-02T03:14:09Z',
			label: 'kubectl set',
		});
	});

	it('takes a conflict on what is around a field, or on a part of it', () => {
		expect(findOwnerInConflicts([conflict('a', '.spec.selector')], [], ['spec', 'selector', 'app'])?.manager).toBe('a');
		expect(findOwnerInConflicts([conflict('a', '.spec.strategy.type')], [], ['spec', 'strategy'])?.manager).toBe('a');
	});

	it('tells an apply from an update by the version that only an update has', () => {
		expect(findOwnerInConflicts([conflict('flux', '.spec.replicas', {apiVersion: null})], [], ['spec', 'replicas'])).toMatchObject({operation: 'Apply', time: null});
		expect(findOwnerInConflicts([conflict('kube-controller-manager', '.spec.replicas', {subresource: 'scale'})], [], ['spec', 'replicas'])).toMatchObject({subresource: 'scale', label: 'a HorizontalPodAutoscaler'});
	});

	it('knows nothing of another field, of one whose name only begins alike, and of words that could not be read', () => {
		expect(findOwnerInConflicts([conflict('a', '.spec.replicas'), conflict('', '.spec.image')], [], ['spec', 'image'])).toBeNull();
		expect(findOwnerInConflicts([conflict('a', '.spec.image')], [], ['spec', 'imagePullPolicy'])).toBeNull();
	});
});
