import {describe, expect, it} from 'vitest';
import {formatPlanPolicy} from '../../source/actions/plan/policy.ts';
import {formatPolicySource} from '../../source/config/describe-policy.ts';
import {parseConfig} from '../../source/config/parse.ts';
import {
	getPolicyValues,
	settingsByOperation,
	type Policy,
	type PolicyFlags,
	type PolicyOperation,
	type ReleasePolicies,
} from '../../source/config/policy.ts';
import {findGraphCycles} from '../../source/shared/graph.ts';
import {
	hasConfiguredSettings,
	resolveInheritanceOrder,
	resolvePolicy,
	type PolicyRelease,
} from '../../source/config/resolve-policy.ts';

const parsePolicies = (text: string): ReleasePolicies => {
	const parsed = parseConfig(text, {file: '/home/ada/.config/helm-triage/config.yaml', rows: []});
	if (!parsed.ok) {
		throw new Error(JSON.stringify(parsed.errors));
	}

	return parsed.value.policies;
};

const web: PolicyRelease = {context: 'prod-eu', namespace: 'shop', name: 'web', isOwned: false};

type ResolveOptions = {
	readonly operation?: PolicyOperation;
	readonly release?: Partial<PolicyRelease>;
	readonly flags?: PolicyFlags;
};

const resolveFromConfig = (
	text: string,
	{operation = 'rollback', release = {}, flags = {}}: ResolveOptions = {},
): Policy => resolvePolicy(operation, {...web, ...release}, parsePolicies(text), flags);

const describeTimeout = (text: string, options?: ResolveOptions): string => {
	const {
		timeout: {value, source},
	} = resolveFromConfig(text, options);
	return `${value} ${formatPolicySource(source)}`;
};

const layeredConfig = `release:
  timeout: 1m
  rollback: {cleanup_on_failure: true}
policies:
  base: {timeout: 2m}
  careful:
    inherits: [base]
    timeout: 3m
releases:
  - match: {namespace: shop, name: web}
    policies: [careful]
    timeout: 4m
    rollback: {timeout: 5m}
  - match: {namespace: shop}
    policies: [base]
`;

describe('policy precedence', () => {
	it.each([
		['', {}, '300 built-in'],
		['release: {timeout: 1m}', {}, '60 config.yaml:1 release.timeout'],
		[layeredConfig, {release: {namespace: 'other'}}, '60 config.yaml:2 release.timeout'],
		[layeredConfig, {release: {name: 'api'}}, '120 policy base, config.yaml:5'],
		[layeredConfig, {operation: 'uninstall'}, '240 entry 1, config.yaml:12'],
		[layeredConfig.replace('    timeout: 4m\n', ''), {operation: 'uninstall'}, '180 policy careful, config.yaml:8'],
		[
			layeredConfig.replaceAll(/ {4}timeout: [34]m\n/gv, ''),
			{operation: 'uninstall'},
			'120 policy base, config.yaml:5',
		],
		[layeredConfig, {}, '300 entry 1, config.yaml:13'],
		[layeredConfig, {flags: {timeout: 6}}, '6 flag --timeout'],
		[layeredConfig, {flags: {timeout: 0}}, '0 flag --timeout'],
	] as ReadonlyArray<readonly [string, ResolveOptions, string]>)(
		'resolves the timeout and its source (case %#)',
		(text, options, expected) => {
			expect(describeTimeout(text, options)).toBe(expected);
		},
	);

	it('prefers operation-specific settings to general ones at any level', () => {
		expect(
			describeTimeout(
				'release: {timeout: 1m, rollback: {timeout: 2m}}\nreleases: [{match: {name: web}, timeout: 3m}]',
			),
		).toBe('120 config.yaml:1 release.rollback.timeout');
		expect(
			describeTimeout(
				'release: {timeout: 1m, rollback: {timeout: 2m}}\nreleases: [{match: {name: web}, timeout: 3m}]',
				{operation: 'upgrade'},
			),
		).toBe('180 entry 1, config.yaml:2');
	});

	it('uses the first entry whose patterns all match', () => {
		const text =
			'releases:\n  - {match: {context: dev-*}, timeout: 1m}\n  - {match: {name: w?b, namespace: "s*"}, timeout: 2m}\n  - {match: {namespace: shop}, timeout: 3m}';
		expect(describeTimeout(text)).toBe('120 entry 2, config.yaml:3');
		expect(describeTimeout(text, {release: {name: 'webs'}})).toBe('180 entry 3, config.yaml:4');
		expect(describeTimeout(text, {release: {context: 'dev-1'}})).toBe('60 entry 1, config.yaml:2');
		expect(describeTimeout('releases:\n  - {match: {context: "*"}, timeout: 1m}', {release: {context: null}})).toBe(
			'300 built-in',
		);
	});

	it('distinguishes omitted settings from zero and false', () => {
		const text =
			'release: {history: {max: 20}, chart_hooks: false, wait: {strategy: legacy, jobs: true}}\nreleases: [{match: {name: web}, history: {max: 0}, chart_hooks: true, timeout: 0, wait: {jobs: false}}]';
		expect(getPolicyValues(resolveFromConfig(text))).toMatchObject({
			historyMax: 0,
			noHooks: false,
			timeout: 0,
			waitForJobs: false,
			wait: 'legacy',
		});
		expect(getPolicyValues(resolveFromConfig(text, {release: {name: 'api'}}))).toMatchObject({
			historyMax: 20,
			noHooks: true,
			timeout: 300,
			waitForJobs: true,
		});
		expect(formatPolicySource(resolveFromConfig(text).historyMax.source)).toBe('entry 1, config.yaml:2');
	});

	it('applies only flags that were passed, including false ones', () => {
		const text = 'release: {chart_hooks: false, rollback: {cleanup_on_failure: true}}';
		expect(getPolicyValues(resolveFromConfig(text, {flags: {noHooks: false}}))).toMatchObject({
			noHooks: false,
			cleanupOnFail: true,
		});
		expect(getPolicyValues(resolveFromConfig(text))).toMatchObject({noHooks: true});
	});

	it('applies flags but not the config to a release managed by another tool', () => {
		expect(describeTimeout(layeredConfig, {release: {isOwned: true}})).toBe('300 built-in');
		expect(describeTimeout(layeredConfig, {release: {isOwned: true}, flags: {timeout: 6}})).toBe(
			'6 flag --timeout',
		);
		expect(hasConfiguredSettings('rollback', web, parsePolicies(layeredConfig))).toBe(true);
		expect(hasConfiguredSettings('uninstall', web, parsePolicies('release: {history: {max: 3}}'))).toBe(false);
	});

	it('ignores settings that do not apply to the operation', () => {
		const text =
			'release: {history: {max: 3}, wait: {strategy: watcher, jobs: true}, upgrade: {on_failure: rollback}}';
		const uninstall = resolveFromConfig(text, {operation: 'uninstall', flags: {historyMax: 4}});
		expect(getPolicyValues(uninstall)).toMatchObject({
			historyMax: 0,
			waitForJobs: false,
			wait: 'watcher',
			onFailure: 'keep',
		});
		expect(getPolicyValues(resolveFromConfig('', {operation: 'uninstall'})).wait).toBe('hookOnly');
		expect(getPolicyValues(resolveFromConfig(text, {operation: 'upgrade'}))).toMatchObject({
			onFailure: 'rollback',
			historyMax: 3,
		});
		expect(getPolicyValues(resolveFromConfig(text)).onFailure).toBe('keep');
		expect(formatPlanPolicy(uninstall, {method: null, action: 'uninstall'})).toMatchInlineSnapshot(
			`"timeout 5m 0s, waits until ready (config.yaml:1 release.wait.strategy)"`,
		);
	});

	it('reads every setting that is not flag-only from the config', () => {
		const all = 'timeout: 1s, chart_hooks: false, wait: {strategy: legacy, jobs: true}, history: {max: 1}';
		const text = `release: {rollback: {${all}, cleanup_on_failure: true}, upgrade: {${all}, on_failure: rollback, cleanup_on_failure: true}, uninstall: {timeout: 1s, chart_hooks: false, wait: {strategy: legacy}}}`;
		for (const operation of ['rollback', 'uninstall', 'upgrade'] as const) {
			const policy = resolveFromConfig(text, {operation});
			expect(settingsByOperation[operation].filter(name => policy[name].source.kind !== 'config')).toEqual(
				operation === 'uninstall' ? [] : ['readinessTimeout', 'forceConflicts'],
			);
		}
	});
});

describe('inheritance', () => {
	const toPolicyMap = (graph: Readonly<Record<string, readonly string[]>>) =>
		new Map(Object.entries(graph).map(([name, inherits]) => [name, {inherits}]));

	it.each([
		[{a: []}, ['a'], ['a']],
		[{a: ['b', 'c'], b: [], c: []}, ['a'], ['b', 'c', 'a']],
		// A shared parent is applied once, before both children.
		[{a: ['base'], b: ['base'], base: []}, ['a', 'b'], ['base', 'a', 'b']],
		// A child overrides its parent even if the parent is listed later.
		[{a: ['b'], b: []}, ['a', 'b'], ['b', 'a']],
		[{a: ['b'], b: ['c'], c: []}, ['a'], ['c', 'b', 'a']],
		[{a: ['gone']}, ['a', 'nowhere'], ['a']],
		[{a: ['b'], b: ['a']}, ['a'], ['b', 'a']],
	] as ReadonlyArray<readonly [Record<string, string[]>, string[], string[]]>)(
		'orders the policies %j from selection %j as %j',
		(graph, chosen, order) => {
			expect(resolveInheritanceOrder(chosen, toPolicyMap(graph))).toEqual(order);
		},
	);

	it.each([
		[{a: ['b'], b: []}, []],
		[{a: ['a']}, [['a', 'a']]],
		[{a: ['b'], b: ['c'], c: ['b'], d: ['a']}, [['b', 'c', 'b']]],
		[
			{a: ['b'], b: ['a'], c: ['d'], d: ['c']},
			[
				['a', 'b', 'a'],
				['c', 'd', 'c'],
			],
		],
		[{a: ['gone', 'b'], b: ['a', 'b']}, [['a', 'b', 'a']]],
	] as ReadonlyArray<readonly [Record<string, string[]>, string[][]]>)(
		'finds the cycles in %j: %j',
		(graph, expected) => {
			expect(findGraphCycles(new Map(Object.entries(graph)))).toEqual(expected);
		},
	);

	it('handles a chain of 5,000 policies', () => {
		const many = Object.fromEntries(
			Array.from({length: 5000}, (_, index) => [`p${index}`, index === 0 ? [] : [`p${index - 1}`]]),
		);
		expect(resolveInheritanceOrder(['p4999'], toPolicyMap(many))).toHaveLength(5000);
		expect(findGraphCycles(new Map(Object.entries(many)))).toEqual([]);
		expect(findGraphCycles(new Map(Object.entries({...many, p0: ['p4999']})))[0]).toHaveLength(5001);
	});
});

describe('the install section', () => {
	const target = {context: null, namespace: 'shop', name: 'web', isOwned: false};

	it('applies only to installs, and flags override it', () => {
		const policies = parsePolicies('release: {timeout: 1m, install: {crds: skip, on_failure: uninstall}}');
		expect(getPolicyValues(resolvePolicy('install', target, policies, {}))).toMatchObject({
			timeout: 60,
			skipCrds: true,
			onFailure: 'uninstall',
		});
		expect(resolvePolicy('upgrade', target, policies, {}).onFailure.value).toBe('keep');
		expect(resolvePolicy('install', target, policies, {onFailure: 'keep'}).onFailure.value).toBe('keep');
	});

	it.each(['on_failure: rollback', 'crds: replace', 'wait: {strategy: hookOnly, jobs: true}'])('rejects %s', text => {
		expect(() => parsePolicies(`release: {install: {${text}}}`)).toThrow('release.install');
	});
});
