import {expect, it} from 'vitest';
import {findErrorCause, getCauseConfidence} from '../../source/explain/causes.ts';
import {explainLog} from '../../source/explain/explain-log.ts';
import {explainRemainder} from '../../source/explain/line-errors.ts';
import {buildImportCommand} from '../../source/explain/tool-resources.ts';
import {listExplanations} from './explanations.ts';

const explain = (log: string) => explainRemainder(log, explainLog(log));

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
	['plugin-unverified', 'Error: plugin source does not support verification. Use --verify=false'],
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
	expect(explain(log).otherErrors[0]?.cause?.code).toBe(code);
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
	expect(explain(log).findings[0]?.row).toBe(rule);
});

it('quotes the error instead of the lines that only report a failure', () => {
	const log = 'cache not found\nError: the moon is full\nError: Process completed with exit code 1.\nupload failed';
	expect(explain(log).otherErrors).toEqual([{line: 2, text: 'Error: the moon is full', cause: null}]);
	expect(explain('1 chart(s) linted, 0 chart(s) failed').otherErrors).toEqual([]);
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

const generation = 'Failed to load target state: failed to generate manifest for source 1 of 1: rpc error:';

it.each([
	['argo-repository-not-permitted', "application repo https://git.test/a is not permitted in project 'shop'"],
	['argo-destination-not-permitted', "namespace mail is not permitted in project 'shop'"],
	['argo-kind-not-permitted', 'resource :Namespace is not permitted in project shop'],
	['argo-project-unavailable', 'Application referencing project shop which does not exist'],
	['argo-service-account-missing', 'no matching service account found for destination server a and namespace b'],
	['argo-cluster-unknown', 'there are no clusters with this name: edge'],
	['argo-source-incomplete', 'spec.source.targetRevision is required if the manifest source is a helm chart'],
	['argo-revision-missing', `${generation} unable to resolve 'mian' to a commit SHA`],
	['argo-path-invalid', `${generation} charts/web: app path does not exist`],
	['argo-sync-window', 'cannot sync: blocked by sync window'],
	['argo-operation-running', 'code = FailedPrecondition desc = another operation is already in progress'],
	['argo-resource-shared', 'Service/web is part of applications argocd/a and b'],
	['argo-resource-repeated', 'Resource /Service/shop/web appeared 2 times among application resources.'],
	['argo-namespace-missing', 'Namespace for web /v1, Kind=Service is missing.'],
	['argo-repository-denied', `${generation} desc = failed to list refs: authentication required`],
	['argo-repository-untrusted', `${generation} x509: certificate signed by unknown authority`],
	['argo-repository-unavailable', `${generation} desc = failed to list refs: dial tcp: no such host`],
	['argo-repo-server-unreachable', `${generation} code = Unavailable desc = dial tcp 10.0.0.1:8081: i/o timeout`],
	['values-unreadable', `${generation} ${'--api-versions v1 '.repeat(300)} Error: open a.yaml: no such file`],
	[
		'argo-revision-missing',
		"  - message: unable to resolve 'mian' to a\n      commit SHA\n    type: ComparisonError",
	],
])('reports %s in the output of Argo CD', (code, message) => {
	expect(listExplanations(`Name: web\n${message}\n`)).toEqual([code]);
});

it('reports each distinct error of a log once', () => {
	const {findings, otherErrors} = explain(
		[
			'10:00:01 Error: repo shop not found',
			'10:00:09 Error: repo shop not found',
			'Error: repo mail not found',
			'Error: UPGRADE FAILED: something new',
			'Error: UPGRADE FAILED: "web" has no deployed releases',
			'Error: UPGRADE FAILED: "web" has no deployed releases',
		].join('\n'),
	);
	expect(findings).toMatchObject([{row: 'no-deployed-release'}]);
	expect(otherErrors.map(({cause}) => cause?.code)).toEqual([undefined, 'chart-unavailable', 'chart-unavailable']);
});

const nameInUse = 'cannot re-use a name that is still in use';

it.each([
	[
		['a', 'b'].map(name => `│ Error: ${nameInUse}\n│\n│   with module.m.helm_release.${name},\n`).join('\n'),
		['a', 'b'].map(name => `terraform import module.m.helm_release.${name} NAMESPACE/RELEASE`),
	],
	[
		`  kubernetes:helm.sh/v3:Release (web):\n    error: ${nameInUse}`,
		['pulumi import kubernetes:helm.sh/v3:Release web NAMESPACE/RELEASE'],
	],
	[`Error: INSTALLATION FAILED: ${nameInUse}`, [undefined]],
])('gives the import command of the tool in %j', (log, commands) => {
	expect(
		explainLog(log).map(error => error.toolResource && buildImportCommand(error.toolResource, error).join(' ')),
	).toEqual(commands);
});

it.each([
	['spec.group: Required value', 'field-required', 'likely'],
	[
		'[spec.conversion.strategy: Required value, spec.conversion.webhookClientConfig: Forbidden: should not be set when strategy is not set to Webhook]',
		'crd-conversion-leftover',
		'certain',
	],
])('is certain only of a specific cause: %s', (reason, code, confidence) => {
	const [finding] = explainLog(`CustomResourceDefinition "a.example.test" is invalid: ${reason}`);
	expect([findErrorCause(finding!)?.code, getCauseConfidence(finding!)]).toEqual([code, confidence]);
});

it('does not take the first line of a wrapped error for another one', () => {
	const log =
		'Error: UPGRADE FAILED: template: web/templates/app.yaml:12:20: executing\n"web/templates/app.yaml" at <.Values.image.tag>: nil pointer evaluating interface {}.tag';
	expect(explain(log)).toMatchObject({findings: [{row: 'values-lost'}], otherErrors: []});
});
