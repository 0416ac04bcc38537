import {describe, expect, it} from 'vitest';
import {readHelmOwnership} from '../../source/drift/desired.ts';
import {
	describeForeignOwner,
	findUnlistedResources,
	getDriftState,
	normalizeOwnership,
	summarizeDrift,
} from '../../source/drift/object-state.ts';
import type {ObjectDrift} from '../../source/drift/types.ts';
import type {ChangeType, FieldChange} from '../../source/shared/diff/change.ts';
import {yaml} from './comparison.ts';

const thisRelease = {release: 'web', namespace: 'shop'};
const ownership = (release: string, namespace: string, label = 'Helm') => ({managedBy: label, release, namespace});

const change = (path: readonly string[], changeType: ChangeType = 'removed'): FieldChange => ({
	path,
	change: changeType,
	before: 'stored',
	after: changeType === 'removed' ? null : 'live',
});

const label = change(['metadata', 'labels', 'app.kubernetes.io/managed-by']);
const annotations = ['meta.helm.sh/release-name', 'meta.helm.sh/release-namespace'].map(name =>
	change(['metadata', 'annotations', name]),
);
const data = change(['data', 'a'], 'changed');

describe('readHelmOwnership', () => {
	it('reads the label and both annotations', () => {
		expect(
			readHelmOwnership(
				yaml(
					'metadata: {labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}}',
				),
			),
		).toEqual(ownership('web', 'shop'));
	});

	it('returns nulls for missing or malformed metadata', () => {
		for (const text of ['metadata: {labels: [], annotations: null}', 'metadata: text', 'null', '[]']) {
			expect(readHelmOwnership(yaml(text))).toEqual({managedBy: null, release: null, namespace: null});
		}
	});
});

describe('describeForeignOwner', () => {
	it('returns null when the release name and namespace match', () => {
		expect(describeForeignOwner(ownership('web', 'shop'), thisRelease, 'helm')).toBeNull();
		expect(describeForeignOwner({...ownership('web', 'shop'), namespace: null}, thisRelease, 'helm')).toBeNull();
	});

	it('names the owning release when the name or namespace differs', () => {
		expect(describeForeignOwner(ownership('other', 'shop'), thisRelease, 'helm')).toMatchInlineSnapshot(
			`"The live resource is owned by release shop/other."`,
		);
		expect(describeForeignOwner(ownership('web', 'other'), thisRelease, 'helm')).toMatchInlineSnapshot(
			`"The live resource is owned by release other/web."`,
		);
	});

	it('names the creator of a manually created resource without ownership metadata', () => {
		const none = {managedBy: null, release: null, namespace: null};
		expect(describeForeignOwner(none, thisRelease, 'kubectl-create')).toMatchInlineSnapshot(
			`"The live resource has no Helm ownership metadata. It was created by kubectl-create."`,
		);
		expect(
			[null, 'helm', 'argocd-controller'].map(releaseManager =>
				describeForeignOwner(none, thisRelease, releaseManager),
			),
		).toEqual([null, null, null]);
		expect(describeForeignOwner({...none, namespace: 'shop'}, thisRelease, 'kubectl-create')).toBeNull();
	});
});

describe('normalizeOwnership', () => {
	it('ignores absent ownership metadata when another tool manages the resource', () => {
		expect(normalizeOwnership([label, data, ...annotations], 'argocd-controller')).toMatchObject({
			changes: [data],
			folded: [label, ...annotations].map(one => ({...one, code: 'no-marks'})),
			warnings: [{code: 'no-marks'}],
		});
		expect(
			normalizeOwnership([{...label, change: 'changed', after: 'Tiller'}, ...annotations], null).changes,
		).toEqual([]);
	});

	it('reports ownership metadata that is incomplete or absent under Helm or kubectl', () => {
		for (const releaseManager of ['helm', 'kubectl-create']) {
			expect(normalizeOwnership([label, ...annotations], releaseManager)).toEqual({
				changes: [label, ...annotations],
				folded: [],
				warnings: [],
			});
		}

		expect(normalizeOwnership([label, annotations[0]!], null).changes).toEqual([label, annotations[0]]);
	});
});

describe('getDriftState', () => {
	it('gives foreign ownership priority over field changes', () => {
		expect(getDriftState([data], 'why')).toBe('foreign');
		expect(getDriftState([data], null)).toBe('differs');
		expect(getDriftState([], null)).toBe('equal');
	});
});

describe('findUnlistedResources', () => {
	const map = (name: string, more = ''): string =>
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}, namespace: shop${more}}}`;

	it('finds resources that are in no manifest and have no controller', () => {
		const live = [
			map('listed'),
			map('left'),
			map('made', ', ownerReferences: [{kind: Deployment, controller: true}]'),
			map('owned', ', ownerReferences: [{kind: Deployment}]'),
			'{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: left}}',
			'text',
		].map(text => yaml(text));
		expect(findUnlistedResources(live, new Set(['ConfigMap/shop/listed'])).map(({address}) => address)).toEqual([
			'ConfigMap/shop/left',
			'ConfigMap/shop/owned',
			'ClusterRole.rbac.authorization.k8s.io/left',
		]);
	});
});

describe('summarizeDrift', () => {
	it('counts resources by state and totals their differences', () => {
		const object = (state: ObjectDrift['state'], count: number): ObjectDrift => ({
			address: 'ConfigMap/shop/a',
			apiVersion: 'v1',
			kind: 'ConfigMap',
			namespace: 'shop',
			name: 'a',
			state,
			why: null,
			changes: Array.from({length: count}, () => ({
				...data,
				blame: null,
				next: {upgrade: {outcome: 'restored', reason: ''}, rollback: {outcome: 'restored', reason: ''}},
			})),
			folded: [{...data, code: 'empty', reason: ''}],
			extras: [],
			warnings: [],
			method: 'local',
			health: null,
			document: null,
			live: null,
		});
		expect(
			summarizeDrift([
				object('equal', 0),
				object('differs', 2),
				object('missing', 1),
				object('differs', 1),
				object('unknown', 0),
			]),
		).toEqual({
			objects: 5,
			equal: 1,
			differs: 2,
			missing: 1,
			foreign: 0,
			unlisted: 0,
			unknown: 1,
			changes: 4,
			folded: 5,
			extras: 0,
		});
	});
});
