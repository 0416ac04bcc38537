/** Validation errors in the release, policies and releases sections. */
import {describe, expect, it} from 'vitest';
import {parseConfig} from '../../source/config/parse.ts';
import {wording} from '../support/wording.ts';

const getErrors = (text: string): readonly string[] => {
	const parsed = parseConfig(text, {file: 'config.yaml', rows: []});
	return parsed.ok ? [] : parsed.errors.map(({line, column, message}) => `${line}:${column}: ${message}`);
};

const durationHint = 'expected a duration with units, such as 90s, 5m or 1h30m';

describe('invalid values', () => {
	it.each([
		['release: {timeout: 300}', wording('1:20', 'release.timeout', '300')],
		['release: {timeout: 5 minutes}', `1:20: release.timeout is "5 minutes"; ${durationHint}`],
		['release:\n  timeout: -5m', wording('2:12', 'release.timeout', '-5m')],
		['release:\n  timeout: -300', wording('2:12', 'release.timeout', '-300')],
		['release: {timeout: 9999999h}', `1:20: release.timeout is "9999999h"; ${durationHint}`],
		['release: {timeout: [5m]}', wording('1:20', 'release.timeout', '90s', '5m', '1h30m')],
		['release: {timeout: true}', wording('1:20', 'release.timeout', '90s', '5m', '1h30m')],
		['release:\n  timeout:\n', wording('release.timeout', '90s', '5m', '1h30m')],
		['release: {chart_hooks: "no"}', wording('1:24', 'release.chart_hooks')],
		['release: {chart_hooks: no}', wording('1:24', 'release.chart_hooks')],
		['release: {chart_hooks: 0}', wording('1:24', 'release.chart_hooks')],
		['release: {wait: watcher}', wording('1:17', 'release.wait')],
		['release: {wait: true}', wording('1:17', 'release.wait')],
		['release: {wait: {strategy: hookonly}}', wording('1:28', 'release.wait.strategy', 'hookOnly')],
		['release: {wait: {strategy: eager}}', wording('1:28', 'release.wait.strategy', 'eager', 'hookOnly')],
		['release: {wait: {strategy: true}}', wording('1:28', 'release.wait.strategy', 'hookOnly')],
		['release: {wait: {jobs: yes}}', wording('1:24', 'release.wait.jobs')],
		['release: {history: {max: -1}}', wording('1:26', 'release.history.max', '999999')],
		['release: {history: {max: 2.5}}', wording('1:26', 'release.history.max', '2.5', '999999')],
		['release: {history: {max: 1000000}}', wording('1:26', 'release.history.max', '1000000', '999999')],
		['release: {history: {max: .inf}}', wording('1:26', 'release.history.max', '999999')],
		['release: {history: {max: "10"}}', wording('1:26', 'release.history.max')],
		['release: {history: 10}', wording('1:20', 'release.history', '10')],
		['release: {rollback: {cleanup_on_failure: 1}}', wording('1:42', 'release.rollback.cleanup_on_failure')],
		['release: {upgrade: {on_failure: uninstall}}', wording('1:33', 'release.upgrade.on_failure')],
		['release: {upgrade: {on_failure: rolback}}', wording('1:33', 'release.upgrade.on_failure', 'rolback')],
		['release: []', wording('1:10')],
		['release:', wording()],
	])('rejects %j', (text, error) => {
		expect(getErrors(text)).toEqual([error]);
	});
});

describe('invalid keys', () => {
	it.each([
		[
			'timeout: 5m',
			wording('release.rollback', 'release.uninstall', 'release.upgrade', 'release.install', 'policies.NAME'),
		],
		['release:\n  timout: 5m', wording('timout')],
		[
			'release: {cleanup_on_failure: true}',
			wording('1:11', 'cleanup_on_failure', 'release.rollback', 'release.upgrade'),
		],
		[
			'release: {rollback: {on_failure: keep}}',
			wording('1:22', 'release.rollback', 'chart_hooks', 'cleanup_on_failure', 'release.upgrade'),
		],
		[
			'release: {uninstall: {history: {max: 3}}}',
			wording('1:23', 'release.uninstall', 'chart_hooks', 'release.rollback', 'release.upgrade'),
		],
		['release: {uninstall: {wait: {jobs: true}}}', wording('1:30', 'release.uninstall.wait', 'release.wait')],
		['release: {wait.jobs: true}', wording('1:11', 'wait.jobs')],
		['release: {strategy: legacy}', wording('1:11', 'release.wait', 'release.uninstall.wait')],
		['release: {force_conflicts: true}', wording('1:11', 'force_conflicts')],
		[
			'policies: {slow: {cleanup_on_failure: true}}',
			wording('1:19', 'cleanup_on_failure', 'chart_hooks', 'policies.slow.rollback', 'policies.slow.upgrade'),
		],
		['releases: [{match: {name: a}, max: 3}]', wording('1:31', 'chart_hooks')],
		['releases: [{match: {naame: a}, timeout: 1m}]', wording('1:21', 'naame')],
		['releases: [{name: a, timeout: 1m}]', wording('1:13', 'chart_hooks', 'drift.ignore[].target')],
		['release: {timeout: 1m, timeout: 2m}', wording('1:24')],
		['protected: {context: [a]}', wording('1:13')],
	])('rejects %j', (text, error) => {
		expect(getErrors(text)).toEqual([error]);
	});
});

describe('invalid named policies', () => {
	it.each([
		['policies: {a: {}}', [wording('1:15', 'policies.a')]],
		['policies: {a: {wait: {}}}', [wording('1:15', 'policies.a')]],
		['policies: {a b: {timeout: 1m}}', [wording('1:12')]],
		['policies: {a.b: {timeout: 1m}}', [wording('1:12', 'a.b')]],
		['policies: {1: {timeout: 1m}}', [wording('1:12')]],
		['policies: [a]', [wording('1:11')]],
		['policies: {a: {inherits: b}}', [wording('1:26', 'policies.a.inherits')]],
		[
			'policies:\n  a: {inherits: [slw]}\n  slow: {timeout: 1m}',
			[wording('2:18', 'policies.a.inherits[0]', 'slw')],
		],
		['policies: {a: {inherits: [zzz, a]}}', [wording('1:27', 'policies.a.inherits[0]', 'zzz'), wording('1:32')]],
		['policies: {a: {inherits: [b, b]}, b: {timeout: 1m}}', [wording('1:30', 'policies.a.inherits[1]')]],
		['policies:\n  a: {inherits: [b]}\n  b: {inherits: [c]}\n  c:\n    inherits:\n      - a\n', [wording()]],
		// An invalid policy still counts as defined, so references to it are not reported.
		['policies: {a: {inherits: [b]}, b: {timeout: x}}', [`1:45: policies.b.timeout is "x"; ${durationHint}`]],
	])('rejects %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});
});

describe('release entries', () => {
	it.each([
		['releases: {match: {name: a}}', [wording('1:11')]],
		['releases: [{timeout: 1m}]', [wording('1:12')]],
		['releases: [{match: {}, timeout: 1m}]', [wording('1:20')]],
		['releases: [{match: {name: a}}]', [wording('1:12')]],
		['releases: [{match: {name: a}, policies: []}]', [wording('1:12')]],
		['releases: [{match: {name: ""}, timeout: 1m}]', [wording('1:27', 'releases[0].match.name')]],
		['releases: [{match: {name: "web-.*"}, timeout: 1m}]', [wording('1:27', 'releases[0].match.name')]],
		['releases: [{match: {name: 3}, timeout: 1m}]', [wording('1:27', 'releases[0].match.name')]],
		['releases: [{match: {name: a}, policies: [slow]}]', [wording('1:42')]],
		['releases: [{match: {name: a}, policies: [1]}]', [wording('1:42')]],
		['releases: [3]', [wording('1:12')]],
		[
			'releases:\n  - {match: {namespace: shop}, timeout: 1m}\n  - {match: {namespace: shop, name: a}, timeout: 2m}',
			[wording()],
		],
		['releases:\n  - {match: {name: "*"}, timeout: 1m}\n  - {match: {context: b}, timeout: 2m}', [wording()]],
		['releases:\n  - {match: {name: a}, timeout: 1m}\n  - {match: {namespace: shop}, timeout: 2m}', []],
	])('validates %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});
});

describe('wait.jobs with the hookOnly strategy', () => {
	it.each([
		[
			'release: {wait: {strategy: hookOnly, jobs: true}}',
			[wording('1:44', 'release.wait.jobs', 'release.wait.strategy', 'hookOnly')],
		],
		[
			'release:\n  wait: {jobs: true}\n  upgrade: {wait: {strategy: hookOnly}}',
			[wording('2:16', 'release.wait.jobs', 'release.upgrade.wait.strategy', 'hookOnly')],
		],
		[
			'release: {wait: {strategy: hookOnly}}\nreleases:\n  - match: {name: a}\n    wait: {jobs: true}',
			[wording('4:18', 'releases[0].wait.jobs', 'release.wait.strategy', 'hookOnly')],
		],
		[
			'policies:\n  quick: {wait: {strategy: hookOnly}}\n  all: {wait: {jobs: true}}\nreleases: [{match: {name: a}, policies: [all, quick]}]',
			[wording('3:22', 'policies.all.wait.jobs', 'policies.quick.wait.strategy', 'hookOnly')],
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
		expect(getFirstErrors(`policies:\n${cycle}`)).toEqual([wording('p0', 'p2', 'p3', 'p1499')]);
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
