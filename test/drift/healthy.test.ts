import {describe, expect, it} from 'vitest';
import {compareResources, summarizeComparison} from './comparison.ts';
import {applyMutation, buildRecordedClusterContext, isReported, listMutations} from './mutations.ts';
import {defaultedResources, healthyReleases} from './recorded.ts';

const recordedResources = [...healthyReleases, ...defaultedResources];

describe('recorded healthy resources', () => {
	it('covers many resources, each with a live counterpart', () => {
		expect(healthyReleases.length).toBeGreaterThan(40);
		expect(defaultedResources.length).toBeGreaterThan(150);
		expect(recordedResources.filter(({live}) => live === null)).toEqual([]);
	});

	it.each(recordedResources)('reports no drift or warnings for $name', object => {
		const {changes, extras, warnings} = summarizeComparison(
			compareResources(object.desired, object.live, {
				clusterContext: buildRecordedClusterContext(recordedResources, object),
			}),
		);
		expect({changes, extras, warnings}).toEqual({changes: [], extras: [], warnings: []});
	});

	it.each(recordedResources.filter(({live}) => live !== null))(
		'detects a change to any manifest field of $name',
		object => {
			const {name, desired, live} = object;
			const clusterContext = buildRecordedClusterContext(recordedResources, object);
			const unreported = listMutations(desired, live).filter(
				leaf => !isReported(name, compareResources(desired, applyMutation(live, leaf), {clusterContext}), leaf),
			);
			expect(unreported.map(({text}) => text)).toEqual([]);
		},
	);

	it('misses every change if a normalizer ignores everything (control case)', () => {
		const everything = [{code: 'all', kind: 'owner' as const, reason: () => 'whatever it is'}];
		const {name, desired, live} = healthyReleases.find(object => object.name.includes('Deployment'))!;
		const leaves = listMutations(desired, live);
		expect(leaves.length).toBeGreaterThan(10);
		expect(
			leaves.filter(leaf =>
				isReported(name, compareResources(desired, applyMutation(live, leaf), {normalizers: everything}), leaf),
			),
		).toEqual([]);
	});
});
