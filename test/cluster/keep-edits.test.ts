/** Keeps manual edits with the values that a render finds, and checks the result on the cluster. */
import {describe, expect, it} from 'vitest';
import type {Triage} from '../../source/triage/types.ts';
import {openChartRelease} from './harness/chart-release.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {majors, type Trial} from './harness/trial.ts';

/** No value is named like the field that it sets, apart from the tag, which is unset. */
const values = '{copies: 1, verbosity: info, cache: {megabytes: 64}, image: {tag: ""}, unused: {replicas: 1}}';

const deployment = (name: string) =>
	`{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {replicas: {{ .Values.copies }}, ` +
	`selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, ` +
	'image: "registry.test/apps:{{ .Values.image.tag | default 1 }}", env: [{name: FIXED, value: template}]}]}}}}';

const config = String.raw`{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {file: "log {{ .Values.verbosity }}\nport 80\ncache {{ .Values.cache.megabytes }}m\n"}}`;

const configPatch = JSON.stringify({data: {file: 'log debug\nport 80\ncache 256m\n'}});

describe.each(majors)('keeping edits with Helm %i', major => {
	async function setUp(trial: Trial, templates: readonly string[]) {
		const release = openChartRelease(trial, major);
		await release.write('values.yaml', values);
		await release.deploy(templates, '--wait');
		const edit = async (...line: string[]) => {
			await trial.kubectl(line);
			await trial.kubectl(['rollout', 'status', 'deployment/web']);
		};

		const triage = async () => {
			const {recommended, findings} = await release.json<Triage>('triage', 'web');
			return {recommended, options: findings.find(({row}) => row === 'drift')?.options ?? []};
		};

		return {...release, edit, triage};
	}

	it(
		'keeps one resource after the edit of another is reverted',
		inTrial(async trial => {
			const {edit, triage, follow, get, run} = await setUp(trial, [deployment('web'), config]);
			await edit('patch', 'configmap/config', `--patch=${configPatch}`);
			await edit('set', 'env', 'deployment/web', 'FIXED=edited');
			const {recommended, options} = await triage();
			expect(recommended).toBeNull();
			expect(options.filter(({title}) => title.startsWith('Keep'))).toMatchObject([
				{
					title: 'Keep the edit of ConfigMap/config: set verbosity=debug and cache.megabytes=256',
					command: null,
					needs: expect.stringContaining('a decision on Deployment/web first') as string,
				},
				{
					title: 'Keep the edit of Deployment/web',
					command: null,
					effect: expect.stringMatching(/^No value was found for .*FIXED/v) as string,
				},
			]);

			await follow('Revert the edit of Deployment/web');
			await trial.kubectl(['rollout', 'status', 'deployment/web']);
			const {recommended: keep} = await triage();
			expect(keep?.effect.includes('needs --force-conflicts')).toBe(major === 4);
			await follow();
			expect(await get('configmap/config', '-o=jsonpath={.data.file}')).toContain(
				'log debug\nport 80\ncache 256m',
			);
			expect(await run('drift', 'web')).toMatchObject({stdout: expect.stringContaining('No drift') as string});
		}),
	);

	describe.runIf(isFullRun())('other edits', () => {
		it.runIf(major === 4)(
			'keeps the edit that an upgrade conflicted with, and applies the rest of that upgrade',
			inTrial(async trial => {
				const {edit, deploy, follow, get} = await setUp(trial, [deployment('web')]);
				await edit('scale', 'deployment/web', '--replicas=3');
				await expect(deploy([deployment('web')], '--set=image.tag=2')).rejects.toThrow('conflict');
				await follow('Keep the edit of Deployment/web: set copies=3');
				expect(await get('deployment/web', '-o=jsonpath={.spec.replicas} {..image}')).toBe(
					'3 registry.test/apps:2',
				);
			}),
		);

		it(
			'keeps them all in one upgrade without replacing pods',
			inTrial(async trial => {
				const {edit, follow, get, run} = await setUp(trial, [deployment('web'), config]);
				await edit('patch', 'configmap/config', `--patch=${configPatch}`);
				await edit('set', 'image', 'deployment/web', 'main=registry.test/apps:2');
				await edit('scale', 'deployment/web', '--replicas=3');
				const listReplicaSets = async () => get('replicasets', '-o=jsonpath={.items[*].status.replicas}');
				const replicaSets = await listReplicaSets();
				expect(await follow()).toContain("--set='copies=3' --set-string='image.tag=2'");
				expect(await listReplicaSets()).toBe(replicaSets);
				expect(await run('drift', 'web')).toMatchObject({
					stdout: expect.stringContaining('No drift') as string,
				});
			}),
		);

		it(
			'does not take a value that also changes a line that was not edited',
			inTrial(async trial => {
				const twice = config.replace('port 80', 'audit {{ .Values.verbosity }}');
				const {edit, triage} = await setUp(trial, [deployment('web'), twice]);
				const patch = JSON.stringify({data: {file: 'log debug\naudit info\ncache 64m\n'}});
				await edit('patch', 'configmap/config', `--patch=${patch}`);
				const {recommended, options} = await triage();
				expect(recommended).toBeNull();
				expect(options[0]).toMatchObject({title: 'Keep the edit of ConfigMap/config', command: null});
			}),
		);

		it(
			'does not recommend a value that also changes another workload',
			inTrial(async trial => {
				const {edit, triage} = await setUp(trial, [deployment('web'), deployment('worker')]);
				await edit('scale', 'deployment/web', '--replicas=3');
				const {recommended, options} = await triage();
				expect(recommended).toBeNull();
				expect(options[0]).toMatchObject({
					title: 'Keep the edit of Deployment/web: set copies=3',
					effect: expect.stringContaining('This also changes Deployment/worker spec.replicas.') as string,
				});
			}),
		);
	});
});
