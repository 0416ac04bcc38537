/** Follows each recommendation against the real helm-controller, and checks that it holds for two reconciliations. */
import {readdir} from 'node:fs/promises';
import path from 'node:path';
import {beforeAll, describe, expect, it} from 'vitest';
import {textAt} from '../../source/kubernetes/fields.ts';
import type {Mapping} from '../../source/shared/json.ts';
import type {Triage} from '../../source/triage/types.ts';
import {record} from './flux/record.ts';
import {installFlux, startFlux} from './harness/flux.ts';
import {expectOptionsToPass, runPrinted} from './harness/follow.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {apply, chart, majors, recordStatus, until, type Major, type Trial} from './harness/trial.ts';
import {defineWidgets, getWidgetGroup, removeBeta} from './incidents/setup.ts';

const bad = {values: {tag: 'missing'}, upgrade: {timeout: '8s'}};

const settings = {apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'settings'}, data: {mode: 'blue'}};

const statefulSet = (podManagementPolicy: string) => ({
	apiVersion: 'apps/v1',
	kind: 'StatefulSet',
	metadata: {name: 'db'},
	spec: {
		podManagementPolicy,
		selector: {matchLabels: {app: 'db'}},
		template: {
			metadata: {labels: {app: 'db'}},
			spec: {containers: [{name: 'db', image: 'registry.example.test/db:1'}]},
		},
	},
});

async function listBackedUp({home}: Trial, backup: string): Promise<string> {
	const files = await readdir(path.join(home, 'helm-triage/backups', backup, 'objects'));
	return files.join(' ');
}

async function openFlux(trial: Trial, major: Major = 4, chartName = 'tagged') {
	const flux = await startFlux(trial);
	trial.atEnd(flux.stop);
	const cli = createCommandLine(trial, major);
	await trial.helm(major, ['package', chart(chartName), `--destination=${trial.home}`]);
	const publish = async (name: string) => flux.publishChart(name, path.join(trial.home, `${chartName}-1.0.0.tgz`));
	const triage = async (...line: string[]) => cli.json<Triage>('triage', ...line);
	return {
		...flux,
		...cli,
		publish,
		triage,
		async install(spec: Mapping = {}) {
			await flux.commit('web', spec);
			await publish('web');
			await flux.waitFor('web', /^Ready=True/v);
		},
		async change(spec: Mapping, outcome: RegExp) {
			await flux.commit('web', spec);
			await flux.waitFor('web', outcome);
		},
		async follow(expected: RegExp) {
			const {recommended} = await triage('web');
			expect(recommended?.command).toMatch(expected);
			return runPrinted(trial, major, cli, recommended!.command!);
		},
		async expectToHold(tag: string, namespace = trial.namespace) {
			await flux.reconcile('web');
			await flux.reconcile('web');
			await trial.kubectl(['rollout', 'status', 'deployment/web', `--namespace=${namespace}`, '--timeout=1m']);
			const image = await trial.kubectl([
				'get',
				'deployment/web',
				`--namespace=${namespace}`,
				'-o=jsonpath={..image}',
			]);
			expect(image.stdout).toBe(`registry.example.test/web:${tag}`);
			const {code, stdout} = await cli.run('triage', 'web');
			expect(code, stdout).toBe(0);
		},
	};
}

async function startSlowPods({kubectl}: Trial): Promise<void> {
	await until('the slow pod to be ready', async () => {
		await kubectl(['annotate', 'pods', '--all', 'fate-'], {mayFail: true});
		const {stdout} = await kubectl(['get', 'pods', '-o=jsonpath={.items[*].spec..image}']);
		return stdout === 'registry.example.test/web:slow';
	});
}

describe('Flux', () => {
	beforeAll(inTrial(installFlux), 1_800_000);

	it.for(majors)('suspends and rolls back with Helm %i, then resumes after the fix', async major =>
		inTrial(async trial => {
			const flux = await openFlux(trial, major);
			const setTag = async (tag: string) =>
				apply(trial, {
					apiVersion: 'v1',
					kind: 'ConfigMap',
					metadata: {name: 'values'},
					data: {'values.yaml': `tag: "${tag}"`},
				});
			const valuesFrom = [{kind: 'ConfigMap', name: 'values'}];
			await setTag('1.0');
			await flux.install({valuesFrom});
			await setTag('missing');
			await flux.change({valuesFrom, upgrade: bad.upgrade}, /^Stalled=True/v);
			await record(trial, 'failed-upgrade');

			expect(await flux.follow(/^helm-triage rollback web 1 .*--suspend/v)).toContain(
				`ConfigMap ${trial.namespace}/values`,
			);
			await flux.commit('web', {valuesFrom});
			await flux.expectToHold('1.0');
			await record(trial, 'suspended');
			expect(await flux.json('flux', 'web', 'resume', '--dry-run')).toMatchObject({
				plan: {warnings: [expect.stringContaining('still has the change')]},
			});

			await setTag('2.0');
			await flux.follow(/^helm-triage flux web resume/v);
			await flux.expectToHold('2.0');
		})(),
	);

	it.runIf(isFullRun()).for([
		{retries: 1, isInterrupted: false},
		{retries: 0, isInterrupted: true},
	])('recreates a StatefulSet in one plan, after $retries retries', async ({retries, isInterrupted}) =>
		inTrial(async trial => {
			const flux = await openFlux(trial, 4, 'raw');
			const spec = (policy: string) => ({
				upgrade: {remediation: {retries}},
				values: {objects: [settings, statefulSet(policy)]},
			});
			await flux.install(spec('OrderedReady'));
			const pod = textAt(await flux.get('pod/db-0'), 'metadata.uid');
			await flux.change(spec('Parallel'), /^Stalled=True/v);
			if (isInterrupted) {
				await flux.act('flux', 'web', 'suspend');
				await trial.kubectl(['delete', 'statefulset/db', '--cascade=orphan']);
			}

			const triage = await flux.triage('web');
			await expectOptionsToPass(flux, triage);
			const option = triage.findings
				.flatMap(({options}) => options)
				.find(({title}) => title.startsWith('Keep the change'));
			expect(option?.command, JSON.stringify(triage.findings)).toContain(
				'flux web reset --recreate=statefulset/db',
			);
			await runPrinted(trial, 4, flux, option!.command!);
			await flux.waitFor('web', /^Ready=True/v);
			expect(textAt(await flux.get('statefulset/db'), 'spec.podManagementPolicy')).toBe('Parallel');
			expect(textAt(await flux.get('pod/db-0'), 'metadata.uid')).toBe(pod);
			expect(await listBackedUp(trial, await flux.lastBackup())).toContain('ConfigMap');
		})(),
	);

	it.runIf(isFullRun()).for([false, true])('repairs a removed API (already suspended: %s)', async isSuspended =>
		inTrial(async trial => {
			const flux = await openFlux(trial, 4, 'raw');
			await defineWidgets(trial);
			const spec = (version: string) => {
				const widget = {
					apiVersion: `${getWidgetGroup(trial)}/${version}`,
					kind: 'Widget',
					metadata: {name: 'one'},
				};
				return {values: {objects: [settings, widget]}};
			};

			await flux.install(spec('v1beta1'));
			await removeBeta(trial);
			await flux.change(spec('v1'), /UpgradeFailed/v);
			if (isSuspended) {
				await flux.act('flux', 'web', 'suspend');
				await flux.follow(/^helm-triage repair web --fix=apis --(?!suspend)/v);
				await flux.act('flux', 'web', 'resume');
			} else {
				await flux.follow(/^helm-triage repair web --fix=apis --suspend/v);
			}

			await flux.waitFor('web', /^Ready=True/v);
			expect(await listBackedUp(trial, await flux.lastBackup())).toContain('ConfigMap');
			expect(await flux.run('triage', 'web')).toMatchObject({code: 0});
		})(),
	);

	it.runIf(isFullRun())(
		'stops a retry loop',
		inTrial(async trial => {
			const flux = await openFlux(trial);
			await flux.install();
			await flux.commit('web', {...bad, upgrade: {timeout: '40s', remediation: {retries: -1}}});
			await until('the second attempt', async () => (await recordStatus(trial, 'web', 4)) !== '', 120);
			await until('the loop to be reported with its cause', async () => {
				const {findings} = await flux.triage('web');
				return /retry loop.*cannot pull/v.test(findings[0]!.title);
			});
			await record(trial, 'retry-loop');
			await flux.follow(/^helm-triage flux web suspend/v);
			await flux.expectToHold('1.0');
			expect(await recordStatus(trial, 'web', 6)).toBe('');
		}),
	);

	it.runIf(isFullRun())(
		'names the change to revert once the retries are exhausted',
		inTrial(async trial => {
			const flux = await openFlux(trial);
			await flux.install();
			await flux.change({...bad, upgrade: {...bad.upgrade, remediation: {retries: 1}}}, /^Stalled=True/v);
			await record(trial, 'retries-exhausted');
			expect(await flux.triage('web')).toMatchObject({
				recommended: {command: null, effect: expect.stringContaining('remove tag (now missing)') as string},
			});
			await flux.change({}, /^Ready=True/v);
			await flux.expectToHold('1.0');
		}),
	);

	it.runIf(isFullRun())(
		'resets an upgrade that became ready after its timeout',
		inTrial(async trial => {
			const flux = await openFlux(trial);
			await flux.install();
			await flux.change({...bad, values: {tag: 'slow'}}, /^Stalled=True/v);
			await startSlowPods(trial);
			await record(trial, 'slow-upgrade');
			await flux.follow(/^helm-triage flux web reset/v);
			await flux.waitFor('web', /^Ready=True/v);
			await flux.expectToHold('slow');
		}),
	);

	it.runIf(isFullRun())(
		'leaves the lock of a killed controller to its successor',
		inTrial(async trial => {
			const flux = await openFlux(trial);
			await flux.install();
			await flux.commit('web', {values: {tag: 'slow'}});
			await until(
				'the upgrade',
				async () => textAt(await flux.get('deployment/web'), 'metadata.generation') === '2',
			);
			await flux.kill();
			await startSlowPods(trial);
			await record(trial, 'controller-killed');
			const {findings, recommended} = await flux.triage('web', '--client-dead=killed');
			expect(recommended).toBeNull();
			expect(findings[0]?.options[0]?.command).toContain('app=helm-controller');
			flux.restart();
			await flux.waitFor('web', /^Ready=True/v);
			await flux.expectToHold('slow');
		}),
	);

	it.runIf(isFullRun())(
		'rolls back in a target namespace only if the manifest states it',
		inTrial(async trial => {
			const flux = await openFlux(trial);
			const targetNamespace = `${trial.namespace}-copy`;
			const spec = {releaseName: 'web', targetNamespace, install: {createNamespace: true}};
			await flux.install(spec);
			await flux.expectToHold('1.0', targetNamespace);
			await record(trial, 'target-namespace');
			await flux.change({...spec, ...bad}, /^Stalled=True/v);
			await record(trial, 'target-namespace-failed');
			expect(await flux.json('rollback', 'web', '--suspend', '--dry-run')).toMatchObject({
				plan: {verdict: 'stop', reasons: [{code: 'record-elsewhere'}]},
			});

			const {recommended} = await flux.triage('web');
			await trial.kubectl(recommended!.command!.split(' ').slice(1));
			await flux.reconcile('web');
			await flux.reconcile('web');
			await trial.kubectl([
				'rollout',
				'status',
				'deployment/web',
				`--namespace=${targetNamespace}`,
				'--timeout=1m',
			]);
			expect(await flux.triage('web')).toMatchObject({recommended: {title: 'Revert the change in Git'}});
			await flux.change({...spec, values: {setNamespace: true}}, /^Ready=True/v);
			await flux.expectToHold('1.0', targetNamespace);

			await flux.change({...spec, ...bad, values: {tag: 'missing', setNamespace: true}}, /^Stalled=True/v);
			await flux.follow(/^helm-triage rollback web 3 .*--suspend/v);
			await flux.expectToHold('1.0', targetNamespace);
			expect(await flux.get('deployment/web')).toEqual({});
		}),
	);

	it.runIf(isFullRun())(
		'has Flux restore a deleted resource, and honors its ignore rules',
		inTrial(async trial => {
			const flux = await openFlux(trial);
			await flux.install();
			await trial.kubectl(['delete', 'deployment/web']);
			await flux.follow(/^helm-triage flux web reset/v);
			await until('the upgrade', async () => (await recordStatus(trial, 'web', 2)) === 'deployed');
			await flux.change(
				{driftDetection: {mode: 'enabled', ignore: [{paths: ['/spec/replicas']}]}},
				/^Ready=True/v,
			);
			await trial.kubectl(['scale', 'deployment/web', '--replicas=2']);
			await flux.expectToHold('1.0');
			expect(textAt(await flux.get('deployment/web'), 'spec.replicas')).toBe('2');
			await record(trial, 'ignored-drift');
		}),
	);

	it.runIf(isFullRun())(
		'reports failures that write no revision, until they are fixed',
		inTrial(async trial => {
			const flux = await openFlux(trial);
			const patch = {target: {kind: 'Deployment'}, patch: '[{"op":"remove","path":"/spec/absent"}]'};
			const failures: Record<string, [Mapping, RegExp]> = {
				web: [{values: {tag: ''}}, /tag is required/v],
				api: [{valuesFrom: [{kind: 'Secret', name: 'api-values'}]}, /api-values/v],
				cart: [{postRenderers: [{kustomize: {patches: [patch]}}]}, /absent/v],
				blog: [{dependsOn: [{name: 'db'}]}, /dependency/v],
				feed: [{dependsOn: [{name: 'blog'}]}, /dependency/v],
			};
			await flux.install();
			await flux.commit('db', {}, {version: '9.9.9'});
			await flux.failChart('db', "no 'tagged' chart with version matching '9.9.9' found");
			await flux.reconcile('db');
			for (const [name, [spec, error]] of Object.entries(failures)) {
				await flux.commit(name, spec);
				await flux.publish(name);
				await flux.waitFor(name, error);
				const {findings} = await flux.triage(name);
				expect(findings[0]?.title).toMatch(error);
			}

			await record(trial, 'no-revision');
			expect(await flux.run('scan')).toMatchObject({code: 3});
			for (const name of ['db', 'web', 'api', 'cart']) {
				await flux.commit(name, {});
				await flux.publish(name);
			}

			await flux.reconcile('web');
			await flux.follow(/^helm-triage flux web reset/v);
			await trial.kubectl(['wait', 'helmreleases', '--all', '--for=condition=Ready', '--timeout=2m']);
			await flux.expectToHold('1.0');
			expect(await flux.run('scan')).toMatchObject({code: 0});
		}),
	);
});
