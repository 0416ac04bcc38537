import {expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import {explainUnrecognized} from '../../source/explain/fallbacks.ts';

it.each([
	['not-a-chart', 'Release "web" does not exist. Installing it now.\nError: Chart.yaml file is missing'],
	[
		'chart-archive-missing',
		'Error: INSTALLATION FAILED: failed to fetch https://example.test/web-1.tgz : 404 Not Found',
	],
	['chart-dependency-missing', 'found in Chart.yaml, but missing in charts/ directory: db'],
	[
		'argo-dependency-failed',
		'Manifest generation error (cached): `helm dependency build` failed timeout after 1m30s',
	],
	['argo-render-timeout', 'ComparisonError: rpc error: code = DeadlineExceeded desc = context deadline exceeded'],
	['helmfile-needs', 'err: release(s) "a/web" depend(s) on an undefined release "a/db".'],
	['command-line', 'Error: "helm rollback" requires at least 1 argument\n\nUsage:  helm rollback <RELEASE>'],
	['command-line', '\u{1B}[31mError\u{1B}[0m: unknown flag: --colour'],
	['values-unreadable', 'Error: open values.yaml: no such file or directory'],
	['values-unreadable', 'Error: failed parsing --set data: key "b" has no value'],
	['chart-unavailable', 'repo shop not found'],
	[undefined, 'Error: repo shop not found\nError: UPGRADE FAILED: something new'],
	[undefined, 'Error: repo shop not found\nSTATUS: deployed'],
	[undefined, 'error: unknown flag: --all'],
])('reports %s for %j', (code, log) => {
	expect(explainLog(log)).toEqual([]);
	expect(explainUnrecognized(log).chartError?.code).toBe(code);
});

it.each([
	['context deadline exceeded', 'wait-timed-out'],
	['timed out waiting for the condition\n', 'wait-timed-out'],
	['Error: etcdserver: request timed out', 'cluster-blocks'],
	['services "web" already exists', 'ownership-refused'],
	['ERROR: relation "pods" already exists', undefined],
	['psql: context deadline exceeded', undefined],
	['scraping\ncontext deadline exceeded\nscraped', undefined],
])('reads the short error %j as %s', (log, rule) => {
	expect(explainUnrecognized(log).findings[0]?.row).toBe(rule);
});

it('quotes the error instead of the lines that only report a failure', () => {
	const log = 'cache not found\nError: the moon is full\nError: Process completed with exit code 1.\nupload failed';
	expect(explainUnrecognized(log).errorLine).toEqual({line: 2, text: 'Error: the moon is full'});
	expect(explainUnrecognized('1 chart(s) linted, 0 chart(s) failed').errorLine).toBeUndefined();
});

it('reports every row of a table that is not ready', () => {
	const table = [
		'NAMESPACE\tNAME\tREVISION\tSUSPENDED\tREADY\tMESSAGE',
		"shop\tblog\t\tFalse\tFalse\tdependency 'shop/db' is not ready",
		"shop\twiki\t1.0.0\tFalse\tFalse\tdependency 'shop/db' is not ready",
		"shop\tdb\t1.0.0\tFalse\tFalse\tcould not resolve Secret chart values reference 'shop/values'",
		'mail\tsmtp\t2.0.0\tTrue\tFalse\tsomething new',
		'shop\tcart\t1.0.0\tFalse\tTrue\tHelm upgrade succeeded for release shop/cart.v2 with chart cart@1.0.0',
	];
	expect(explainLog(table.join('\n')).map(({namespace, release, row}) => `${namespace}/${release} ${row}`)).toEqual([
		'shop/blog not-ready',
		'shop/wiki not-ready',
		'shop/db object-invalid',
		'mail/smtp gitops-failed',
	]);
});
