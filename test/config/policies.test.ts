/** Validation errors in the release, policies and releases sections. */
import {describe, expect, it} from 'vitest';
import {parseConfig} from '../../source/config/parse.ts';

const getErrors = (text: string): readonly string[] => {
	const parsed = parseConfig(text, {file: 'config.yaml', rows: []});
	return parsed.ok ? [] : parsed.errors.map(({line, column, message}) => `${line}:${column}: ${message}`);
};

const durationHint = 'expected a duration with units, such as 90s, 5m or 1h30m';

describe('invalid values', () => {
	it.each([
		['release: {timeout: 300}', `1:20: release.timeout is the number 300; ${durationHint}`],
		['release: {timeout: 5 minutes}', `1:20: release.timeout is "5 minutes"; ${durationHint}`],
		['release:\n  timeout: -5m', `2:12: release.timeout is -5m, which is negative; ${durationHint}`],
		['release:\n  timeout: -300', `2:12: release.timeout is -300, which is negative; ${durationHint}`],
		['release: {timeout: 9999999h}', `1:20: release.timeout is "9999999h"; ${durationHint}`],
		[
			'release: {timeout: [5m]}',
			'1:20: release.timeout is a list; expected a duration with units, such as 90s, 5m or 1h30m',
		],
		[
			'release: {timeout: true}',
			'1:20: release.timeout is the boolean true; expected a duration with units, such as 90s, 5m or 1h30m',
		],
		[
			'release:\n  timeout:\n',
			'2:3: release.timeout has no value; set it to a duration with units, such as 90s, 5m or 1h30m, or remove the key',
		],
		['release: {chart_hooks: "no"}', '1:24: release.chart_hooks is a string; expected true or false'],
		['release: {chart_hooks: no}', '1:24: release.chart_hooks is a string; expected true or false'],
		['release: {chart_hooks: 0}', '1:24: release.chart_hooks is the number 0; expected true or false'],
		['release: {wait: watcher}', '1:17: release.wait is a string; expected a mapping'],
		['release: {wait: true}', '1:17: release.wait is the boolean true; expected a mapping'],
		[
			'release: {wait: {strategy: hookonly}}',
			'1:28: release.wait.strategy is "hookonly"; expected one of watcher, hookOnly, legacy and ordered. Did you mean hookOnly?',
		],
		[
			'release: {wait: {strategy: eager}}',
			'1:28: release.wait.strategy is "eager"; expected one of watcher, hookOnly, legacy and ordered',
		],
		[
			'release: {wait: {strategy: true}}',
			'1:28: release.wait.strategy is the boolean true; expected one of watcher, hookOnly, legacy and ordered',
		],
		['release: {wait: {jobs: yes}}', '1:24: release.wait.jobs is a string; expected true or false'],
		['release: {history: {max: -1}}', '1:26: release.history.max is -1; expected an integer from 0 to 999999'],
		['release: {history: {max: 2.5}}', '1:26: release.history.max is 2.5; expected an integer from 0 to 999999'],
		[
			'release: {history: {max: 1000000}}',
			'1:26: release.history.max is 1000000; expected an integer from 0 to 999999',
		],
		[
			'release: {history: {max: .inf}}',
			'1:26: release.history.max is Infinity; expected an integer from 0 to 999999',
		],
		['release: {history: {max: "10"}}', '1:26: release.history.max is a string; expected a number'],
		['release: {history: 10}', '1:20: release.history is the number 10; expected a mapping'],
		[
			'release: {rollback: {cleanup_on_failure: 1}}',
			'1:42: release.rollback.cleanup_on_failure is the number 1; expected true or false',
		],
		[
			'release: {upgrade: {on_failure: uninstall}}',
			'1:33: release.upgrade.on_failure is "uninstall"; expected one of rollback and keep',
		],
		[
			'release: {upgrade: {on_failure: rolback}}',
			'1:33: release.upgrade.on_failure is "rolback"; expected one of rollback and keep. Did you mean rollback?',
		],
		['release: []', '1:10: release is a list; expected a mapping'],
		['release:', '1:1: release has no value; set it to a mapping, or remove the key'],
	])('rejects %j', (text, error) => {
		expect(getErrors(text)).toEqual([error]);
	});
});

describe('invalid keys', () => {
	const allowedKeys = 'allowed keys: timeout, chart_hooks, wait, history, rollback, uninstall, upgrade and install';
	it.each([
		[
			'timeout: 5m',
			'1:1: unknown key "timeout" in the file; allowed keys: drift, runbook, protected, release, policies, releases and dependencies. It is valid in release, release.rollback, release.uninstall, release.upgrade, release.install, policies.NAME and releases[]',
		],
		['release:\n  timout: 5m', `2:3: unknown key "timout" in release; ${allowedKeys}. Did you mean timeout?`],
		[
			'release: {cleanup_on_failure: true}',
			`1:11: unknown key "cleanup_on_failure" in release; ${allowedKeys}. It is valid in release.rollback and release.upgrade`,
		],
		[
			'release: {rollback: {on_failure: keep}}',
			'1:22: unknown key "on_failure" in release.rollback; allowed keys: timeout, chart_hooks, wait, history and cleanup_on_failure. It is valid in release.upgrade and release.install',
		],
		[
			'release: {uninstall: {history: {max: 3}}}',
			'1:23: unknown key "history" in release.uninstall; allowed keys: timeout, chart_hooks and wait. It is valid in release, release.rollback and release.upgrade',
		],
		[
			'release: {uninstall: {wait: {jobs: true}}}',
			'1:30: unknown key "jobs" in release.uninstall.wait; allowed keys: strategy. It is valid in release.wait',
		],
		[
			'release: {wait.jobs: true}',
			`1:11: unknown key "wait.jobs" in release; ${allowedKeys}. Write it as wait: {jobs: …}`,
		],
		[
			'release: {strategy: legacy}',
			`1:11: unknown key "strategy" in release; ${allowedKeys}. It is valid in release.wait and release.uninstall.wait`,
		],
		['release: {force_conflicts: true}', `1:11: unknown key "force_conflicts" in release; ${allowedKeys}`],
		[
			'policies: {slow: {cleanup_on_failure: true}}',
			'1:19: unknown key "cleanup_on_failure" in policies.slow; allowed keys: inherits, timeout, chart_hooks, wait, history, rollback, uninstall, upgrade and install. It is valid in policies.slow.rollback and policies.slow.upgrade',
		],
		[
			'releases: [{match: {name: a}, max: 3}]',
			'1:31: unknown key "max" in releases[0]; allowed keys: match, policies, timeout, chart_hooks, wait, history, rollback, uninstall, upgrade and install. It is valid in releases[0].history',
		],
		[
			'releases: [{match: {naame: a}, timeout: 1m}]',
			'1:21: unknown key "naame" in releases[0].match; allowed keys: context, namespace and name. Did you mean name?',
		],
		[
			'releases: [{name: a, timeout: 1m}]',
			'1:13: unknown key "name" in releases[0]; allowed keys: match, policies, timeout, chart_hooks, wait, history, rollback, uninstall, upgrade and install. It is valid in drift.ignore[].target and releases[].match',
		],
		['release: {timeout: 1m, timeout: 2m}', '1:24: duplicate key timeout in release; first defined on line 1'],
		[
			'protected: {context: [a]}',
			'1:13: unknown key "context" in protected; allowed keys: contexts, namespaces and except. Did you mean contexts? context is valid in releases[].match',
		],
	])('rejects %j', (text, error) => {
		expect(getErrors(text)).toEqual([error]);
	});
});

describe('invalid named policies', () => {
	it.each([
		['policies: {a: {}}', ['1:15: policies.a is empty: add settings, or list other policies under inherits']],
		[
			'policies: {a: {wait: {}}}',
			['1:15: policies.a is empty: add settings, or list other policies under inherits'],
		],
		[
			'policies: {a b: {timeout: 1m}}',
			['1:12: policies has the key "a b"; policy names may only contain letters, digits, - and _'],
		],
		[
			'policies: {a.b: {timeout: 1m}}',
			['1:12: policies has the key "a.b"; policy names may only contain letters, digits, - and _'],
		],
		['policies: {1: {timeout: 1m}}', ['1:12: a key in policies is the number 1; keys must be strings']],
		['policies: [a]', ['1:11: policies is a list; expected a mapping']],
		['policies: {a: {inherits: b}}', ['1:26: policies.a.inherits is a string; expected a list']],
		[
			'policies:\n  a: {inherits: [slw]}\n  slow: {timeout: 1m}',
			['2:18: policies.a.inherits[0] refers to the unknown policy "slw". Did you mean slow?'],
		],
		[
			'policies: {a: {inherits: [zzz, a]}}',
			[
				'1:27: policies.a.inherits[0] refers to the unknown policy "zzz". Available policies: a',
				'1:32: policy inheritance cycle: a inherits a',
			],
		],
		['policies: {a: {inherits: [b, b]}, b: {timeout: 1m}}', ['1:30: policies.a.inherits[1] is a duplicate of "b"']],
		[
			'policies:\n  a: {inherits: [b]}\n  b: {inherits: [c]}\n  c:\n    inherits:\n      - a\n',
			['6:9: policy inheritance cycle: a inherits b, which inherits c, which inherits a'],
		],
		// An invalid policy still counts as defined, so references to it are not reported.
		['policies: {a: {inherits: [b]}, b: {timeout: x}}', [`1:45: policies.b.timeout is "x"; ${durationHint}`]],
	])('rejects %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});
});

describe('release entries', () => {
	it.each([
		['releases: {match: {name: a}}', ['1:11: releases is a mapping; expected a list']],
		['releases: [{timeout: 1m}]', ['1:12: releases[0] has no match: add one with a context, namespace or name']],
		[
			'releases: [{match: {}, timeout: 1m}]',
			[
				'1:20: releases[0].match is empty: set context, namespace or name; put settings for all releases under release',
			],
		],
		['releases: [{match: {name: a}}]', ['1:12: releases[0] has no effect: add policies or settings']],
		['releases: [{match: {name: a}, policies: []}]', ['1:12: releases[0] has no effect: add policies or settings']],
		[
			'releases: [{match: {name: ""}, timeout: 1m}]',
			['1:27: releases[0].match.name is empty and matches no name; omit the key to match any name'],
		],
		[
			'releases: [{match: {name: "web-.*"}, timeout: 1m}]',
			[
				'1:27: releases[0].match.name looks like a regular expression; use a glob, where * matches any characters and ? matches one',
			],
		],
		[
			'releases: [{match: {name: 3}, timeout: 1m}]',
			['1:27: releases[0].match.name is the number 3; expected a string, so put it in quotes'],
		],
		[
			'releases: [{match: {name: a}, policies: [slow]}]',
			['1:42: releases[0].policies[0] refers to the unknown policy "slow". Define it under policies'],
		],
		[
			'releases: [{match: {name: a}, policies: [1]}]',
			['1:42: releases[0].policies[0] is the number 1; expected a string, so put it in quotes'],
		],
		['releases: [3]', ['1:12: releases[0] is the number 3; expected a mapping']],
		[
			'releases:\n  - {match: {namespace: shop}, timeout: 1m}\n  - {match: {namespace: shop, name: a}, timeout: 2m}',
			[
				'3:5: releases[1] never applies: releases[0] on line 2 matches all of its releases, and the first match wins',
			],
		],
		[
			'releases:\n  - {match: {name: "*"}, timeout: 1m}\n  - {match: {context: b}, timeout: 2m}',
			[
				'3:5: releases[1] never applies: releases[0] on line 2 matches all of its releases, and the first match wins',
			],
		],
		['releases:\n  - {match: {name: a}, timeout: 1m}\n  - {match: {namespace: shop}, timeout: 2m}', []],
	])('validates %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});
});

describe('wait.jobs with the hookOnly strategy', () => {
	it.each([
		[
			'release: {wait: {strategy: hookOnly, jobs: true}}',
			[
				'1:44: release.wait.jobs requires the wait strategy watcher or legacy, but release.wait.strategy on line 1 sets hookOnly for rollbacks',
			],
		],
		[
			'release:\n  wait: {jobs: true}\n  upgrade: {wait: {strategy: hookOnly}}',
			[
				'2:16: release.wait.jobs requires the wait strategy watcher or legacy, but release.upgrade.wait.strategy on line 3 sets hookOnly for upgrades',
			],
		],
		[
			'release: {wait: {strategy: hookOnly}}\nreleases:\n  - match: {name: a}\n    wait: {jobs: true}',
			[
				'4:18: releases[0].wait.jobs requires the wait strategy watcher or legacy, but release.wait.strategy on line 1 sets hookOnly for rollbacks matching releases[0]',
			],
		],
		[
			'policies:\n  quick: {wait: {strategy: hookOnly}}\n  all: {wait: {jobs: true}}\nreleases: [{match: {name: a}, policies: [all, quick]}]',
			[
				'3:22: policies.all.wait.jobs requires the wait strategy watcher or legacy, but policies.quick.wait.strategy on line 2 sets hookOnly for rollbacks matching releases[0]',
			],
		],
		// Uninstalls never wait for Jobs, and unused policies have no effect.
		[
			'release: {wait: {jobs: true}, uninstall: {wait: {strategy: hookOnly}}}\npolicies: {quick: {wait: {strategy: hookOnly}}}',
			[],
		],
		['release: {wait: {strategy: legacy, jobs: true}}', []],
	])('validates %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});
});

describe('large config files', () => {
	const getFirstErrors = (text: string): readonly string[] => getErrors(text).slice(0, 2);

	it('handles thousands of cyclic, unknown or duplicate policies and entries', () => {
		const cycle = Array.from(
			{length: 1500},
			(_, index) => `  p${index}: {inherits: [p${(index + 1) % 1500}]}`,
		).join('\n');
		expect(getFirstErrors(`policies:\n${cycle}`)).toEqual([
			expect.stringMatching(
				/^1501:\d+: policy inheritance cycle: p0 inherits p1, which inherits p2, which inherits p3, which inherits …, which inherits p1499, which inherits p0$/v,
			),
		]);
		expect(
			getFirstErrors(
				`policies: {a: {inherits: [${Array.from({length: 5000}, (_, index) => `x${index}`).join(', ')}]}}`,
			),
		).toHaveLength(2);
		expect(
			getFirstErrors(
				`releases:\n${Array.from({length: 1500}, (_, index) => `  - {match: {name: a${index}}, timeout: 1m}`).join('\n')}`,
			),
		).toEqual([]);
		expect(
			getFirstErrors(`policies: {a: {inherits: [${Array.from({length: 5000}, () => 'a').join(', ')}]}}`),
		).toHaveLength(2);
	});
});
