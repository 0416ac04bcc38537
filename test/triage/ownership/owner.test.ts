import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {determineResourceOwner, getPendingDeletion} from '../../../source/triage/owners.ts';

const thisRelease = {release: 'web', namespace: 'shop'};

const object = (metadata: Readonly<Record<string, JsonValue>>): JsonValue => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name: 'web', namespace: 'shop', ...metadata},
});

const ownershipMetadata = (release: string, namespace?: string): Readonly<Record<string, JsonValue>> => ({
	annotations: {
		'meta.helm.sh/release-name': release,
		...(namespace !== undefined && {'meta.helm.sh/release-namespace': namespace}),
	},
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
});

const managedFieldsEntry = (manager: string, subresource?: string): JsonValue => ({
	manager,
	operation: 'Update',
	...(subresource !== undefined && {subresource}),
});

describe('determineResourceOwner', () => {
	it('prefers Helm ownership annotations to owner references', () => {
		expect(
			determineResourceOwner(
				object({
					...ownershipMetadata('web', 'shop'),
					ownerReferences: [{kind: 'Operator', name: 'main', controller: true}],
				}),
				thisRelease,
			),
		).toEqual({kind: 'this-release'});
		expect(determineResourceOwner(object(ownershipMetadata('web')), thisRelease)).toEqual({kind: 'this-release'});
		expect(determineResourceOwner(object(ownershipMetadata('other', 'shop')), thisRelease)).toEqual({
			kind: 'other-release',
			namespace: 'shop',
			name: 'other',
			lists: 'unknown',
		});
	});

	it('distinguishes releases with the same name in different namespaces', () => {
		expect(determineResourceOwner(object(ownershipMetadata('web', 'staging')), thisRelease)).toMatchObject({
			kind: 'other-release',
			namespace: 'staging',
			name: 'web',
		});
	});

	it('falls back to owner references and prefers the controller', () => {
		expect(
			determineResourceOwner(
				object({
					ownerReferences: [
						{kind: 'Thing', name: 'a'},
						{kind: 'Operator', name: 'main', controller: true},
					],
				}),
				thisRelease,
			),
		).toEqual({kind: 'controller', by: 'Operator/main', reference: true});
		expect(determineResourceOwner(object({ownerReferences: [{kind: 'Thing', name: 'a'}]}), thisRelease)).toEqual({
			kind: 'controller',
			by: 'Thing/a',
			reference: true,
		});
	});

	it.each([
		['Flux labels', {labels: {'kustomize.toolkit.fluxcd.io/name': 'apps'}}, 'Flux'],
		[
			'the Argo CD tracking ID',
			{annotations: {'argocd.argoproj.io/tracking-id': 'web:/ConfigMap:shop/web'}},
			'Argo CD',
		],
		['the Argo CD field manager', {managedFields: [managedFieldsEntry('argocd-controller')]}, 'Argo CD'],
	] as const)('detects a managing tool from %s', (_, metadata, by) => {
		expect(determineResourceOwner(object(metadata), thisRelease)).toEqual({
			kind: 'controller',
			by,
			reference: false,
		});
	});

	it('does not infer an owner from the managed-by label or status updates', () => {
		expect(
			determineResourceOwner(
				object({
					labels: {'app.kubernetes.io/managed-by': 'Helm'},
					managedFields: [
						managedFieldsEntry('kubectl-create'),
						managedFieldsEntry('helm-controller', 'status'),
					],
				}),
				thisRelease,
			),
		).toEqual({kind: 'nobody'});
		expect(determineResourceOwner(null, thisRelease)).toEqual({kind: 'nobody'});
		expect(determineResourceOwner({metadata: 'broken'}, thisRelease)).toEqual({kind: 'nobody'});
	});
});

describe('getPendingDeletion', () => {
	it('returns the deletion time and finalizers of a terminating resource', () => {
		expect(getPendingDeletion(object({deletionTimestamp: '2026-11-30T02:00:00Z', finalizers: ['a/b', 7]}))).toEqual(
			{since: '2026-11-30T02:00:00Z', finalizers: ['a/b']},
		);
		expect(getPendingDeletion(object({finalizers: ['a/b']}))).toBe(null);
	});
});
