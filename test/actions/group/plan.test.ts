import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {
	buildFinalMemberOutcome,
	createInitialGroupOutcome,
	findMemberBlockReason,
	getGroupError,
	shouldAbortGroup,
	updateMemberOutcome,
} from '../../../source/actions/group/outcome.ts';
import {buildGroupPlan, formatGroupScope, sortReleasesByDependencies} from '../../../source/actions/group/plan.ts';
import type {GroupMember, GroupOutcome, MemberState} from '../../../source/actions/group/types.ts';
import {findGraphCycles} from '../../../source/shared/graph.ts';
import {
	findTransitiveDependencies,
	findTransitiveDependents,
	noDependencies,
	type Dependencies,
} from '../../../source/config/types.ts';
import {fail} from '../../../source/shared/result.ts';
import {wording} from '../../support/wording.ts';

const buildMember = (release: string, changes: Partial<GroupMember> = {}): GroupMember => {
	const [namespace, name] = release.split('/') as [string, string];
	return {
		release,
		reference: {namespace, name, revision: null, driver: 'secret'},
		after: [],
		named: true,
		from: 2,
		to: 1,
		skip: null,
		plan: null,
		reasons: [],
		...changes,
	};
};

const buildPlan = (...members: readonly GroupMember[]) =>
	buildGroupPlan({action: 'rollback', members, notes: [], resumes: null, location: 'kind'});

const threeReleasePlan = buildPlan(
	buildMember('shop/db'),
	buildMember('shop/api', {after: ['shop/db']}),
	buildMember('shop/web', {after: ['shop/db', 'shop/api']}),
);

const buildOutcome = (states: Readonly<Record<string, MemberState>>, stopping = false): GroupOutcome => {
	let outcome = createInitialGroupOutcome(threeReleasePlan);
	for (const [release, state] of Object.entries(states)) {
		outcome = updateMemberOutcome(outcome, release, {state, why: null});
	}

	return {...outcome, stopping, phase: 'done'};
};

describe('group confirmation text', () => {
	it.each([
		[['shop/a'], '1 release in shop'],
		[['shop/a', 'shop/b', 'shop/c'], '3 releases in shop'],
		[['shop/a', 'pay/b'], '2 releases in pay and shop'],
		[['c/a', 'b/a', 'a/a', 'a/b'], '4 releases in a, b and c'],
		[['d/a', 'c/a', 'b/a', 'a/a', 'a/b'], '5 releases in 4 namespaces'],
	])('summarizes %j as "%s"', (releases, expected) => {
		expect(formatGroupScope(releases)).toBe(expected);
	});
});

describe('group digest', () => {
	it('covers the action, order, dependencies and skipped releases', () => {
		const [db, api] = [buildMember('shop/db'), buildMember('shop/api')];
		const digests = [
			buildPlan(db, api),
			buildPlan(api, db),
			buildPlan(db, {...api, after: ['shop/db']}),
			buildPlan(db, {...api, skip: 'done'}),
			buildPlan(db),
			buildGroupPlan({action: 'uninstall', members: [db, api], notes: [], resumes: null, location: 'kind'}),
		].map(({digest}) => digest);
		expect(new Set(digests).size).toBe(digests.length);
		expect(buildPlan(db, {...api, skip: 'for another reason'}).digest).toBe(
			buildPlan(db, {...api, skip: 'done'}).digest,
		);
	});
});

describe('group member state', () => {
	it.each([
		['failed', true],
		['moved', true],
		['blocked', true],
		['not-run', true],
		['done', false],
		['skipped', false],
	] as const)('decides whether a %s dependency blocks a release: %s', (state, blocked) => {
		expect(findMemberBlockReason(threeReleasePlan.members[1]!, buildOutcome({'shop/db': state})) !== null).toBe(
			blocked,
		);
	});

	it('maps each error code to a member state', () => {
		expect(buildFinalMemberOutcome(null, null).state).toBe('done');
		expect(buildFinalMemberOutcome(fail('action-failed', 'x').problem, null).state).toBe('failed');
		expect(buildFinalMemberOutcome(fail('moved', 'x').problem, null).state).toBe('moved');
		expect(buildFinalMemberOutcome(fail('plan-stopped', 'x').problem, null).state).toBe('moved');
		expect(buildFinalMemberOutcome(fail('unreachable', 'x').problem, null).state).toBe('not-run');
		expect(buildFinalMemberOutcome(fail('interrupted', 'x').problem, null)).toMatchObject({
			state: 'not-run',
			why: wording(),
		});
	});

	it('aborts the group only for errors that would affect every release', () => {
		expect(shouldAbortGroup(fail('unreachable', 'x').problem)).toBe(true);
		expect(shouldAbortGroup(fail('state-unwritable', 'x').problem)).toBe(true);
		expect(shouldAbortGroup(fail('action-failed', 'x').problem)).toBe(false);
		expect(shouldAbortGroup(fail('moved', 'x').problem)).toBe(false);
		expect(shouldAbortGroup(fail('forbidden', 'x').problem)).toBe(false);
	});
});

describe('getGroupError', () => {
	const all = {'shop/db': 'done', 'shop/api': 'done', 'shop/web': 'done'} as const;

	it.each([
		[all, false, null],
		[all, true, null],
		[{...all, 'shop/db': 'skipped'}, false, null],
		[{...all, 'shop/web': 'failed'}, false, 'action-failed'],
		[{...all, 'shop/api': 'failed', 'shop/web': 'moved'}, true, 'action-failed'],
		[{...all, 'shop/api': 'moved', 'shop/web': 'blocked'}, false, 'moved'],
		[{...all, 'shop/web': 'not-run'}, true, 'interrupted'],
	] as const)('maps member states %j (interrupted: %s) to error code %s', (states, stopping, code) => {
		expect(getGroupError(buildOutcome(states, stopping))?.code ?? null).toBe(code);
	});

	it('returns the error that prevented a release from running when none failed', () => {
		const {problem} = fail('unreachable', 'The cluster does not answer.');
		const outcome = updateMemberOutcome(buildOutcome({...all, 'shop/web': 'not-run'}), 'shop/api', {
			...buildFinalMemberOutcome(problem, null),
		});
		expect(getGroupError(outcome)).toMatchObject({code: 'unreachable', message: wording('shop/api', 'shop/web')});
	});
});

const shop: Dependencies = new Map([
	['shop/web', ['shop/api']],
	['shop/api', ['shop/db', 'shop/cache']],
	['shop/jobs', ['shop/db']],
]);

const releases = Array.from({length: 8}, (_, index) => `a/r${index}`);

const buildDependencies = (pairs: ReadonlyArray<readonly [number, number]>): Dependencies => {
	const edges = pairs.filter(([one, other]) => one !== other);
	return new Map(
		releases.map((release, index) => [
			release,
			edges.filter(pair => Math.max(...pair) === index).map(pair => releases[Math.min(...pair)]!),
		]),
	);
};

/** Each release depends only on releases with lower numbers, so the graph has no cycles. */
const acyclicDependencies = fc
	.array(fc.tuple(fc.nat(7), fc.nat(7)), {maxLength: 20})
	.map(pairs => buildDependencies(pairs));

const names = (ordered: ReturnType<typeof sortReleasesByDependencies>): readonly string[] =>
	ordered.map(({release}) => release);

describe('release dependencies', () => {
	it('finds transitive dependencies', () => {
		expect([...findTransitiveDependencies('shop/web', shop)].toSorted()).toEqual([
			'shop/api',
			'shop/cache',
			'shop/db',
		]);
		expect([...findTransitiveDependencies('shop/db', shop)]).toEqual([]);
	});

	it('finds transitive dependents', () => {
		expect([...findTransitiveDependents('shop/db', shop)].toSorted()).toEqual([
			'shop/api',
			'shop/jobs',
			'shop/web',
		]);
		expect([...findTransitiveDependents('shop/web', shop)]).toEqual([]);
	});

	it('detects a cycle at the end of a long dependency chain', () => {
		const chain = new Map(Array.from({length: 500}, (_, index) => [`a/n${index}`, [`a/n${index + 1}`]]));
		expect(findGraphCycles(chain)).toEqual([]);
		expect(findGraphCycles(new Map([...chain, ['a/n500', ['a/n498']]]))).toEqual([
			['a/n498', 'a/n499', 'a/n500', 'a/n498'],
		]);
	});
});

describe('sortReleasesByDependencies', () => {
	it('puts dependencies first for a rollback', () => {
		expect(sortReleasesByDependencies(['shop/web', 'shop/jobs', 'shop/api', 'shop/db'], shop, 'rollback')).toEqual([
			{release: 'shop/db', after: []},
			{release: 'shop/jobs', after: ['shop/db']},
			{release: 'shop/api', after: ['shop/db']},
			{release: 'shop/web', after: ['shop/api', 'shop/db']},
		]);
	});

	it('puts dependents first for an uninstall', () => {
		expect(sortReleasesByDependencies(['shop/db', 'shop/api', 'shop/web'], shop, 'uninstall')).toEqual([
			{release: 'shop/web', after: []},
			{release: 'shop/api', after: ['shop/web']},
			{release: 'shop/db', after: ['shop/api', 'shop/web']},
		]);
	});

	it('follows dependencies through a release outside the group', () => {
		expect(names(sortReleasesByDependencies(['shop/web', 'shop/db'], shop, 'rollback'))).toEqual([
			'shop/db',
			'shop/web',
		]);
	});

	it('keeps the command-line order of independent releases', () => {
		expect(names(sortReleasesByDependencies(['b/b', 'a/a', 'c/c'], noDependencies, 'rollback'))).toEqual([
			'b/b',
			'a/a',
			'c/c',
		]);
		expect(names(sortReleasesByDependencies(['b/b', 'a/a', 'c/c'], shop, 'uninstall'))).toEqual([
			'b/b',
			'a/a',
			'c/c',
		]);
	});

	it('produces a topological order for any acyclic dependency graph', () => {
		fc.assert(
			fc.property(
				acyclicDependencies,
				fc.shuffledSubarray(releases),
				fc.constantFrom('rollback' as const, 'uninstall' as const),
				(needs, group, action) => {
					expect(findGraphCycles(needs)).toEqual([]);
					const ordered = sortReleasesByDependencies(group, needs, action);
					expect(names(ordered).toSorted()).toEqual(group.toSorted());
					for (const [index, {release, after}] of ordered.entries()) {
						expect(after.every(other => names(ordered).indexOf(other) < index)).toBe(true);
						const wanted =
							action === 'rollback'
								? findTransitiveDependencies(release, needs)
								: findTransitiveDependents(release, needs);
						expect(after.toSorted()).toEqual(group.filter(other => wanted.has(other)).toSorted());
					}
				},
			),
		);
	});
});
