import {describe, expect, it} from 'vitest';
import {resource, service, workload} from '../../support/builders/manifests.ts';
import {wording} from '../../support/wording.ts';
import {condition, container, diagnose, listCodes, run, waiting, warning} from './situation.ts';

const web = workload();
const crashed = (message: string, exitCode = 1) =>
	container({waiting: {reason: 'CrashLoopBackOff'}}, {lastState: {terminated: {exitCode, message}}});
const failWith = (error: string) => [
	{status: 'deployed'},
	{status: 'failed', description: `Upgrade "web" failed: ${error}`},
];

describe('headlines', () => {
	it.each([
		['FailedMount', 'MountVolume.SetUp failed for volume "a" : ', waiting('ContainerCreating')],
		['FailedCreatePodSandBox', 'rpc error: code = Unknown desc = ', waiting('ContainerCreating')],
		['Unhealthy', 'Readiness probe failed: ', container({running: {}})],
		['FailedPostStartHook', '', crashed('', 137)],
	])('quote the reason in a %s event', async (reason, prefix, pod) => {
		const {findings} = await diagnose({live: [...run(web, pod), warning(reason, `${prefix}out of widgets`)]});
		expect(findings[0]?.title).toEqual(wording('widgets'));
	});

	it.each(['', 'server-side apply failed for object shop/web apps/v1, Kind=Deployment: '])(
		'quote an unrecognized Helm error after %j',
		async prefix => {
			const {findings} = await diagnose({live: run(web), revisions: failWith(`${prefix}out of widgets`)});
			expect(findings[0]?.title).toContain('out of widgets');
		},
	);

	it.each([
		[
			'config.file',
			`template: web/templates/a.yaml:6:16: executing "a" at <.Values.config.file.enabled>: can't evaluate field enabled in type interface {}`,
			'upgrade',
		],
		[
			'staging/web',
			'ClusterRole "web" in namespace "" exists and cannot be imported into the current release: ' +
				'invalid ownership metadata; annotation validation error: ' +
				'key "meta.helm.sh/release-namespace" must equal "shop": current value is "staging"',
			// The other release was not read, so it may be gone.
			null,
		],
	])('name %s', async (expected, error, recommended) => {
		const {findings} = await diagnose({live: run(web), revisions: failWith(error)});
		expect(findings[0]?.title).toEqual(wording(expected));
		expect(findings[0]?.recommended).toBe(recommended);
	});

	it('name a crashing server before its client', async () => {
		const {findings} = await diagnose({
			live: [
				...run(workload({name: 'api'}), crashed('connection refused')),
				...run(web, crashed('fatal: bad page')),
			],
		});
		expect(findings[0]?.title).toContain('bad page');
	});

	it('lead to the change that the error mentions', async () => {
		const after = workload({tag: '2', container: {args: ['--turbo']}});
		const {findings} = await diagnose({before: [web], live: run(after, crashed('unknown flag: --turbo'))});
		expect(findings[0]?.changes?.[0]?.after).toContain('--turbo');
	});
});

describe('look-alikes', () => {
	it.each([
		['ConfigMap', 'web', 'web-9c8d7e', false],
		['ConfigMap', 'web-1.2.0', 'web-1.3.0', false],
		['Job', 'setup', 'migrate', false],
		['ConfigMap', 'rules', 'users', true],
		['PersistentVolumeClaim', 'web-data', 'web-storage', true],
	])('%s %s replaced by %s counts as deleted: %s', async (kind, from, to, expected) => {
		const apiVersion = kind === 'Job' ? 'batch/v1' : 'v1';
		const {findings} = await diagnose({
			before: [resource(apiVersion, kind, from)],
			live: [resource(apiVersion, kind, to)],
		});
		expect(findings.some(({row}) => row === 'objects-deleted-by-upgrade')).toBe(expected);
	});

	it.each([
		['SecretSyncedError', ['resource-not-ready']],
		['Reconciling', []],
	])('a custom resource with reason %s has the causes %j', async (reason, codes) => {
		const status = condition('Ready', 'False', reason);
		expect(await listCodes({live: [resource('example.test/v1', 'Widget', 'one', {status})]})).toEqual(codes);
	});

	it.each([
		[{selector: {matchLabels: {release: 'web'}}}, ['monitor-no-targets']],
		[{selector: {matchLabels: {release: 'other'}}}, []],
		[{namespaceSelector: {matchNames: ['other']}}, ['monitor-no-targets']],
		[{endpoints: [{targetPort: 8080}]}, []],
	])('a ServiceMonitor with %j has the causes %j', async (spec, codes) => {
		const monitor = resource('monitoring.coreos.com/v1', 'ServiceMonitor', 'web', {spec});
		expect(await listCodes({live: [...run(web), service(), monitor]})).toEqual(codes);
	});
});

describe('recreating a StatefulSet', () => {
	it.each([
		[{podManagementPolicy: 'Parallel'}, true],
		[{volumeClaimTemplates: [{metadata: {name: 'data'}}]}, false],
		// The new selector matches the pods, so orphaning them also keeps the claims.
		[{selector: {matchLabels: {a: 'b'}}, persistentVolumeClaimRetentionPolicy: {whenDeleted: 'Delete'}}, true],
		[
			{
				selector: {matchLabels: {a: 'b'}},
				template: {metadata: {labels: {a: 'b'}}, spec: {containers: []}},
				persistentVolumeClaimRetentionPolicy: {whenDeleted: 'Delete'},
			},
			false,
		],
	])('that had %j is offered: %s', async (spec, expected) => {
		const before = workload({kind: 'StatefulSet', spec});
		const {findings} = await diagnose({
			before: [before],
			live: run(before),
			stored: [workload({kind: 'StatefulSet'})],
			revisions: failWith(
				`StatefulSet.apps "web" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas' are forbidden`,
			),
		});
		expect(findings[0]?.options.some(({title}) => title.startsWith('Recreate'))).toBe(expected);
	});
});

describe('ignored values', () => {
	it.each([
		[
			3,
			wording('engine.startupProbe.failureThreshold'),
			'{{ .Values.engine.startupProbe.failureThreshold }}{{ range .Values.engine.models }}{{ .name }}{{ end }}',
		],
		[90, undefined, '{{ range .Values.engine.models }}{{ .startupProbe.failureThreshold }}{{ end }}'],
	])(
		'are considered for a probe that was given threshold 90 and has %i',
		async (failureThreshold, expected, template) => {
			const {recommended} = await diagnose({
				live: [
					...run(workload({container: {startupProbe: {failureThreshold}}}), crashed('', 137)),
					warning('Unhealthy', 'Startup probe failed: connection refused'),
				],
				revisions: [
					{
						template,
						chartValues: {engine: {startupProbe: {failureThreshold: 3}}},
						config: {engine: {models: [{startupProbe: {failureThreshold: 90}}]}},
					},
				],
			});
			expect(recommended?.title).toEqual(expected);
		},
	);

	it('are not reported if the stored templates read neither spelling', async () => {
		const revisions = [{chartValues: {db: {host: 'a'}}, config: {db: {hosts: 'other'}}}];
		expect(await listCodes({live: run(web), revisions})).toEqual([]);
	});
});
