import {once} from 'node:events';
import {createReadStream} from 'node:fs';
import {mkdir, writeFile} from 'node:fs/promises';
import {createServer} from 'node:http';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import type {Plan} from '../../source/actions/plan/types.ts';
import type {Triage} from '../../source/triage/types.ts';
import {configMap} from '../values/release.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {majors, type Major, type Trial} from './harness/trial.ts';

const noWait = '--wait=hookOnly';

const deployment = (container: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: registry.example.test/web, ${container} }]}
`;

const openRelease = (trial: Trial, major: Major) => {
	const cli = createCommandLine(trial, major, {XDG_CONFIG_HOME: path.join(trial.home, '.config')});
	const triage = async () => cli.json<Triage>('triage', 'web');
	return {
		...cli,
		trial,
		triage,
		async writeChart(template: string, values: object, metadata: object = {}, folder = 'web') {
			const directory = path.join(trial.home, folder);
			await mkdir(path.join(directory, 'templates'), {recursive: true});
			await writeFile(
				path.join(directory, 'Chart.yaml'),
				JSON.stringify({apiVersion: 'v2', name: path.basename(folder), version: '1.0.0', ...metadata}),
			);
			await writeFile(path.join(directory, 'values.yaml'), JSON.stringify(values));
			await writeFile(path.join(directory, 'templates/all.yaml'), template);
			return directory;
		},
		deploy: async (...flags: string[]) =>
			trial.helm(major, ['upgrade', '--install', 'web', path.join(trial.home, 'web'), ...flags], {mayFail: true}),
		async preview(...flags: string[]) {
			const {plan} = await cli.json<{plan: Plan}>('upgrade', 'web', ...flags, '--dry-run');
			return plan;
		},
		/** Runs the recommended upgrade, after which triage must pass. */
		async expectFix(title: string, flag: string) {
			const {findings, recommended} = await triage();
			expect(findings[0]?.title).toContain(title);
			expect(recommended?.command?.replaceAll("'", '')).toContain(`upgrade web ${flag} `);
			await cli.act('upgrade', 'web', ...flag.split(' '), noWait, '--watch-for=0s');
			expect(await cli.run('triage', 'web')).toMatchObject({code: 0});
		},
	};
};

describe.each(majors)('values with Helm %i', major => {
	const withRelease = (test: (release: ReturnType<typeof openRelease>) => Promise<void>) =>
		inTrial(async trial => test(openRelease(trial, major)));

	it(
		'warns about a renamed key before the upgrade, and corrects it afterward',
		withRelease(async ({writeChart, deploy, preview, expectFix}) => {
			await writeChart(configMap('{{ first .Values.hosts | upper }}'), {hosts: ['none']});
			await deploy('--set=hosts={shop}');
			const chart = await writeChart(
				configMap('{{ .Values.domain | upper }}'),
				{domain: 'DEFAULT'},
				{version: '2.0.0'},
			);
			const change = 'ConfigMap/web data.setting SHOP → DEFAULT';
			expect(await preview(`--chart=${chart}`)).toHaveProperty('warnings', [
				`hosts is no longer read: ${change}. Did you mean domain?`,
			]);
			await deploy('--set=hosts={shop}');
			await expectFix(`no longer reads hosts: ${change}`, '--set=domain=shop --unset=hosts');
		}),
	);

	describe.runIf(isFullRun())('by experiment', () => {
		it(
			'tells an ignored value from those read by a computed key, a hook or lookup',
			withRelease(async ({writeChart, deploy, json, run, act}) => {
				await writeChart(
					configMap('"{{ mul .Values.workers 2 }}"') +
						[
							'  random: r{{ randAlpha 9 }}{{ now | unixEpoch }}',
							'  all: {{ toJson .Values | quote }}',
							'  found: "{{ if lookup "v1" "Namespace" "" "default" }}{{ .Values.looked }}{{ end }}"',
							'---',
							'{apiVersion: v1, kind: ConfigMap, metadata: {name: hook, annotations: {helm.sh/hook: pre-delete}}, data: {a: {{ index .Values (print "work" "er") }} }}',
						].join('\n'),
					{workers: 1},
				);
				await deploy('--set=wokrers=2,worker=a,looked=b');
				expect(await json('values', 'web')).toMatchObject({
					ignored: [{key: 'wokrers', intended: 'workers', confidence: 'certain'}],
					notChecked: [],
				});
				expect(await json('values', 'web', 'workers')).toMatchObject({
					fields: [{path: 'data.setting'}, {path: 'data.all'}],
				});
				expect(await run('triage', 'web')).toMatchObject({code: 0});
				const output = await act(
					'upgrade',
					'web',
					'--set=workres=3,workers=4',
					'--acknowledge=unstable-render',
					noWait,
				);
				expect(output.match(/- set \w+/gv)).toEqual(['- set workers']);
			}),
		);

		it(
			'names a number that must be a string',
			withRelease(async ({writeChart, deploy, expectFix, run}) => {
				await writeChart(
					deployment('env: [{name: {{ upper .Values.name }}, value: {{ toJson .Values.workers }} }]'),
					{name: 'workers', workers: '1'},
				);
				await deploy();
				expect(await run('upgrade', 'web', '--set=name=1', '--dry-run')).toHaveProperty(
					'stderr',
					expect.stringMatching(/name is a number.*--set-string/sv),
				);
				await deploy('--set=workers=4');
				await expectFix('workers has the wrong type: env WORKERS', '--set-string=workers=4');
			}),
		);

		it(
			'completes a list that an index replaced',
			withRelease(async ({writeChart, deploy, expectFix}) => {
				await writeChart(deployment('env: {{ toJson .Values.env }}'), {env: [{name: 'MODE', value: 'a'}]});
				await deploy();
				await deploy('--set=env[0].value=b');
				await expectFix("env replaces the chart's list", '--set=env[0].name=MODE');
			}),
		);

		it(
			'does not recommend a correction that the chart rejects',
			withRelease(async ({writeChart, deploy, triage}) => {
				await writeChart(configMap('{{ .Values.mode }}'), {mode: 'a'});
				await deploy('--set=mode=legacy');
				await writeChart(
					configMap('{{ .Values.style }}{{ if eq .Values.style "legacy" }}{{ fail "unsupported" }}{{ end }}'),
					{style: 'a'},
					{version: '2.0.0'},
				);
				await deploy('--set=mode=legacy');
				const {findings, recommended} = await triage();
				expect(recommended?.id).not.toBe('upgrade');
				expect(findings[0]!.options.find(({id}) => id === 'upgrade')?.needs).toMatch(
					/rejects these.*unsupported/v,
				);
			}),
		);

		it(
			'fetches aliased subcharts twice, stubs an empty one and blocks a disabled one',
			withRelease(async ({trial, writeChart, deploy, act, preview, triage}) => {
				const server = createServer(({url}, response) => {
					createReadStream(path.join(trial.home, path.basename(url!))).pipe(response);
				}).listen(0, '127.0.0.1');
				trial.atEnd(async () => server.close());
				await once(server, 'listening');
				const repository = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
				for (const name of ['redis', 'postgres']) {
					await trial.helm(major, [
						'package',
						await writeChart(configMap('a').replace('web', name), {}, {}, name),
						'-d',
						trial.home,
					]);
				}

				await trial.helm(major, ['repo', 'index', trial.home]);
				await trial.helm(major, ['repo', 'add', 'local', repository]);
				await writeChart('', {}, {}, 'web/charts/crds');
				await writeChart('', {}, {}, 'web/charts/extra');
				const dependencies = [
					{name: 'redis', alias: 'cache', repository},
					{name: 'postgres', alias: 'db', repository},
					{name: 'crds'},
					{name: 'extra', condition: 'extra.enabled'},
				].map(dependency => ({...dependency, version: '1.0.0'}));
				const chart = await writeChart(
					configMap('{{ .Values.mode }}'),
					{mode: 'a', extra: {enabled: false}},
					{dependencies},
				);
				await trial.helm(major, ['dependency', 'update', chart]);
				await deploy('--set=mdoe=b');
				expect(await triage()).toHaveProperty(
					'findings.0.options.0.command',
					expect.stringContaining("--set='mode=b' --unset=mdoe --dependency-update"),
				);
				await act('upgrade', 'web', '--set=mode=b', '--dependency-update', noWait);
				expect(await preview('--set=mode=c', '--dependency-update')).toMatchObject({reasons: []});
				expect(await preview('--set=crds.job=true,extra.enabled=true', '--dependency-update')).toMatchObject({
					reasons: [{object: 'crds'}, {object: 'extra'}],
				});
			}),
		);
	});
});
