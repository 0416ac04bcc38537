import {describe, expect, it} from 'vitest';
import {around, isReported, leavesToChange, withValue} from './mutations.ts';
import {eachKind, healthyReleases} from './recorded.ts';
import {compared, told} from './told.ts';

const all = [...healthyReleases, ...eachKind];

describe('recorded healthy resources', () => {
	it('covers many resources, each with a live counterpart', () => {
		expect(healthyReleases.length).toBeGreaterThan(40);
		expect(eachKind.length).toBeGreaterThan(150);
		expect(all.filter(({live}) => live === null)).toEqual([]);
	});

	it.each(all)('reports no drift or warnings for $name', object => {
		const {changes, extras, warnings} = told(
			compared(object.desired, object.live, {clusterContext: around(all, object)}),
		);
		expect({changes, extras, warnings}).toEqual({changes: [], extras: [], warnings: []});
	});

	it.each(all.filter(({live}) => live !== null))('detects a change to any manifest field of $name', object => {
		const {name, desired, live} = object;
		const surroundings = around(all, object);
		const silent = leavesToChange(desired, live).filter(
			leaf => !isReported(name, compared(desired, withValue(live, leaf), {clusterContext: surroundings}), leaf),
		);
		expect(silent.map(({text}) => text)).toEqual([]);
	});

	it('misses every change if a normalizer ignores everything (control case)', () => {
		const everything = [{code: 'all', kind: 'owner' as const, reason: () => 'whatever it is'}];
		const {name, desired, live} = healthyReleases.find(object => object.name.includes('Deployment'))!;
		const leaves = leavesToChange(desired, live);
		expect(leaves.length).toBeGreaterThan(10);
		expect(
			leaves.filter(leaf =>
				isReported(name, compared(desired, withValue(live, leaf), {normalizers: everything}), leaf),
			),
		).toEqual([]);
	});
});
