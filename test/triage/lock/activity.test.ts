import {describe, expect, it} from 'vitest';
import type {FieldManagerEntry} from '../../../source/kubernetes/object-metadata.ts';
import {
	compareSamples,
	describeInactivity,
	describeObservedChange,
} from '../../../source/triage/facts/locks/activity.ts';
import type {ActivitySample, SampledObject} from '../../../source/triage/facts/locks/types.ts';
import {at, buildObject, start, type RecordInput} from '../../support/builders/record.ts';

const managedBy = (manager: string, seconds: number, subresource: string | null = null): FieldManagerEntry => ({
	manager,
	operation: 'Update',
	subresource,
	time: at(seconds),
});

const deployment = (version: string, ...writers: readonly FieldManagerEntry[]): SampledObject => ({
	address: 'Deployment.apps/shop/web',
	uid: 'one',
	resourceVersion: version,
	writers,
});

const sample = (object: SampledObject | null | undefined, ...records: readonly RecordInput[]): ActivitySample => ({
	records: records.map(record => buildObject(record)),
	objects: new Map(object === undefined ? [] : [['Deployment.apps/shop/web', object]]),
});

const pending: RecordInput = {revision: 2, status: 'pending-upgrade', created: 100};
const unchanged = deployment('7', managedBy('helm', 110));

const findChanges = (before: SampledObject | null | undefined, after: SampledObject | null | undefined) =>
	compareSamples(sample(before, pending), sample(after, pending), 20).changes;

describe('compareSamples', () => {
	it('reports no activity and the number of resources checked', () => {
		const samples = compareSamples(sample(unchanged, pending), sample(unchanged, pending), 20);
		expect(samples).toEqual({seconds: 20, changes: [], objects: 1});
		expect(describeInactivity(samples)).toMatchInlineSnapshot(
			`"no changes to the release records or 1 resource in 20 s, but Helm may still be waiting"`,
		);
	});

	it.each([
		['Helm', deployment('8', managedBy('helm', 130)), {change: 'written', manager: 'helm', byHelm: true}],
		[
			'a renamed Helm binary',
			deployment('8', managedBy('helm', 110), managedBy('helm3', 130)),
			{manager: 'helm3', byHelm: true},
		],
		[
			'Flux',
			deployment('8', managedBy('helm', 110), managedBy('helm-controller', 130)),
			{manager: 'helm-controller', byHelm: true},
		],
		[
			'kubectl edit',
			deployment('8', managedBy('helm', 110), managedBy('kubectl-edit', 130)),
			{manager: 'kubectl-edit', byHelm: false},
		],
		[
			'Helm within the same second as its previous write',
			deployment('8', managedBy('helm', 110)),
			{manager: 'helm', byHelm: true},
		],
		['an unknown client', deployment('8'), {manager: null, byHelm: false}],
		[
			'Helm alongside a controller status update',
			deployment('8', managedBy('helm', 130), managedBy('kube-controller-manager', 131, 'status')),
			{manager: 'helm', byHelm: true},
		],
		[
			'Helm recreating the resource',
			{...deployment('1', managedBy('helm', 130)), uid: 'two'},
			{change: 'made', byHelm: true},
		],
	] as const)('detects a write by %s', (_, after, expected) => {
		expect(findChanges(unchanged, after)).toMatchObject([{what: 'Deployment.apps/shop/web', ...expected}]);
	});

	it.for<readonly [string, SampledObject, SampledObject?]>([
		['status', deployment('8', managedBy('helm', 110), managedBy('kube-controller-manager', 130, 'status'))],
		['scale', deployment('8', managedBy('helm', 110), managedBy('kubectl', 130, 'scale'))],
		[
			"a controller's own field",
			deployment('8', managedBy('helm', 110), managedBy('kube-controller-manager', 130)),
		],
		[
			'a removed status field, which adds no managedFields entry',
			deployment('8', managedBy('helm', 110), managedBy('kube-controller-manager', 110, 'status')),
			deployment('7', managedBy('helm', 110), managedBy('kube-controller-manager', 110, 'status')),
		],
		[
			'a removed status field whose entry predates the Helm write',
			deployment('8', managedBy('helm', 110), managedBy('kube-controller-manager', 90, 'status')),
			deployment('7', managedBy('helm', 110), managedBy('kube-controller-manager', 90, 'status')),
		],
		['an operator', deployment('8', managedBy('helm', 110), managedBy('cert-manager-cainjector', 130))],
	])('ignores background activity: %s', ([, after, before = unchanged]) => {
		expect(findChanges(before, after)).toEqual([]);
	});

	it('detects created and deleted resources only if both samples checked them', () => {
		expect(findChanges(null, unchanged)).toMatchObject([{change: 'made', manager: 'helm', byHelm: true}]);
		expect(findChanges(unchanged, null)).toEqual([
			{what: 'Deployment.apps/shop/web', change: 'taken away', manager: null, at: null, byHelm: false},
		]);
		expect(findChanges(null, null)).toEqual([]);
		expect(findChanges(undefined, unchanged)).toEqual([]);
		expect(findChanges(unchanged, undefined)).toEqual([]);
	});

	it('detects record changes and lists Helm activity first', () => {
		const before = sample(unchanged, {revision: 1}, pending);
		const rewritten = {...buildObject({...pending, written: 130}), resourceVersion: '999'};
		const after: ActivitySample = {
			...sample(deployment('8', managedBy('kubectl-edit', 131)), {revision: 1}),
			records: [buildObject({revision: 1}), rewritten, buildObject({revision: 3, created: 132})],
		};
		expect(
			compareSamples(before, after, 20).changes.map(({what, change, byHelm}) => [what, change, byHelm]),
		).toEqual([
			['revision 2', 'written', true],
			['revision 3', 'made', true],
			['Deployment.apps/shop/web', 'written', false],
		]);
		expect(
			compareSamples(sample(unchanged, {revision: 1}, pending), sample(unchanged, {revision: 1}), 20).changes,
		).toMatchObject([{what: 'revision 2', change: 'taken away'}]);
	});
});

describe('describeObservedChange', () => {
	it('includes the client, resource and age', () => {
		const [observedChange] = findChanges(unchanged, deployment('8', managedBy('helm', 130)));
		expect(describeObservedChange(observedChange!, start + 133_000)).toBe(
			'helm updated Deployment.apps/shop/web, 3 s ago',
		);
		expect(
			describeObservedChange({...observedChange!, manager: null, at: null, change: 'made'}, null),
		).toMatchInlineSnapshot(`"an unknown client created Deployment.apps/shop/web"`);
		expect(describeObservedChange({...observedChange!, change: 'taken away'}, start)).toMatchInlineSnapshot(
			`"Deployment.apps/shop/web was deleted"`,
		);
	});
});
