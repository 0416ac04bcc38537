import {createReadStream} from 'node:fs';
import {appendFile, cp, readdir, readFile, rm, writeFile} from 'node:fs/promises';
import {createServer} from 'node:http';
import {once} from 'node:events';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {openTestSession} from './rollback/compare.ts';
import {apply, chart, majors, until, type Major, type Trial} from './harness/trial.ts';
import type {GroupPlan} from '../../source/actions/group/types.ts';
import type {Plan} from '../../source/actions/plan/types.ts';
import {createCommandLine} from './harness/in-process.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {executeUpgrade} from '../../source/actions/upgrade/execute.ts';
import {expectReadOnly} from './harness/run-plan.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {planUpgrade} from '../../source/actions/upgrade/collect.ts';

const {signal} = new AbortController();
const noWait = '--wait=hookOnly';

const openRelease = (trial: Trial, major: Major) => {
	const cli = createCommandLine(trial, major, {XDG_CONFIG_HOME: path.join(trial.home, '.config')});
	const get = async (...line: string[]) => {
		const {stdout} = await trial.kubectl(['get', ...line]);
		return stdout;
	};

	const preview = async (...line: string[]) => {
		const {plan} = await cli.json<{plan: Plan}>('upgrade', 'web', ...line, '--dry-run');
		return plan;
	};

	const copyChart = async (name = 'fixable') => {
		const directory = path.join(trial.home, name);
		await cp(chart(name), directory, {recursive: true});
		return directory;
	};

	return {
		...cli,
		trial,
		get,
		preview,
		copyChart,
		/** Leaves no chart on disk. */
		async deploy(...flags: string[]) {
			const directory = await copyChart();
			await trial.helm(major, ['upgrade', '--install', 'web', directory, ...flags], {
				mayFail: flags.includes('--wait'),
			});
			await rm(directory, {recursive: true});
		},
		statuses: async () => get('secrets', '-l=owner=helm', '-o=jsonpath={.items[*].metadata.labels.status}'),
		/** Confirms a blocked plan and returns its blockers. */
		expectBlocked: async (...line: string[]) =>
			expectReadOnly(trial, async () => {
				const {digest, reasons} = await preview(...line);
				expect(await cli.run('upgrade', 'web', ...line, '--confirm=web', `--digest=${digest}`)).toMatchObject({
					code: 3,
				});
				return reasons.map(({code, object, message}) => `${code} ${object}: ${message}`);
			}),
		async write(name: string, text: string) {
			await writeFile(path.join(trial.home, name), text, {mode: 0o700});
			return path.join(trial.home, name);
		},
		async readLogs() {
			const names = await readdir(trial.home, {recursive: true});
			const texts = await Promise.all(
				names
					.filter(name => /\.(?:jsonl|log)$/v.test(name))
					.map(async name => readFile(path.join(trial.home, name), 'utf8')),
			);
			return texts.join('');
		},
	};
};

describe.each(majors)('upgrade with Helm %i', major => {
	const withRelease = (test: (release: ReturnType<typeof openRelease>) => Promise<void>) =>
		inTrial(async trial => test(openRelease(trial, major)));

	it(
		'fixes an OOMKilled release by one value',
		withRelease(async ({trial, deploy, get, run, act}) => {
			await deploy('--set=memory=64Mi,tag=2');
			await until('the pod crashes', async () => /CrashLoopBackOff/v.test(await get('pods')));
			const lastState = {terminated: {exitCode: 137, reason: 'OOMKilled'}};
			await trial.kubectl([
				'patch',
				await get('pods', '-o=name'),
				'--subresource=status',
				'--type=json',
				`--patch=${JSON.stringify([{op: 'add', path: '/status/containerStatuses/0/lastState', value: lastState}])}`,
			]);
			expect(await run('triage', 'web')).toHaveProperty('stdout', expect.stringContaining('OOMKilled'));

			const output = await act('upgrade', 'web', '--set', 'memory=1Gi');
			expect(output).toContain('next pipeline run will revert it:\n- set memory to "1Gi"');
			expect(output).toContain('The problem is gone');
			expect(await run('report', 'web')).toHaveProperty(
				'stdout',
				expect.stringMatching(/- \[ \] Commit this .*: set memory to "1Gi"/v),
			);
			expect(output).not.toContain('differs from the preview');
			expect(await get('deployment/web', '-o=jsonpath={..image} {..memory}')).toBe(
				'registry.example.test/web:2 1Gi',
			);
		}),
	);

	it(
		'writes nothing if a subchart is missing',
		withRelease(async ({trial, expectBlocked}) => {
			await trial.helm(major, ['install', 'web', chart('family')]);
			expect(await expectBlocked()).toEqual([
				expect.stringMatching(/^subchart-missing child: .*would lose \w+\/.*--chart/v),
			]);
		}),
	);

	describe.runIf(isFullRun())('values', () => {
		it(
			'restores lost values, keeps the new image and shows no secret',
			withRelease(async ({deploy, act, get, readLogs}) => {
				await deploy('--set=settings.bytes=10485760,password=correct-horse-battery');
				await deploy('--set=tag=2');
				const output = (await act('upgrade', 'web', '--values-from=1', noWait)) + (await readLogs());
				expect(
					await get(
						'deployment/web',
						'configmap/web',
						'secret/web',
						'-o=jsonpath={..image} {..bytes} {..password}',
					),
				).toBe(`registry.example.test/web:2 10485760 ${btoa('correct-horse-battery')}`);
				expect(output).toContain('"action":"upgrade"');
				expect(output).not.toMatch(/correct-horse|Y29ycmVjdC1o/v);
			}),
		);

		it(
			'keeps integers intact and secrets out of template errors',
			withRelease(async ({trial, copyChart, write, act, get, run}) => {
				const directory = await copyChart();
				await write(
					'fixable/templates/typed.yaml',
					[
						'{{ if .Values.reject }}{{ fail (print "bad " .Values.pin " " .Values.password) }}{{ end }}',
						'{{ with .Values.count }}# {{ gt . 1 }}{{ end }}',
						'{apiVersion: v1, kind: Secret, metadata: {name: typed},',
						' data: {login: "{{ print "user:" .Values.pin | b64enc }}"}}',
					].join('\n'),
				);
				const id = '1234567890123456789';
				await trial.helm(major, ['install', 'web', directory, `--set=count=3,pin=first,settings.id=${id}`]);
				await act('upgrade', 'web', '--unset=count', noWait);
				expect(await get('configmap/web', '-o=jsonpath={.data.id}')).toBe(id);
				expect(await run('upgrade', 'web', '--set=pin=12345678', '--dry-run')).toMatchObject({
					code: 2,
					stderr: expect.stringContaining('pin in exponent notation') as string,
				});
				const file = await write('bad.yaml', '{reject: true, pin: second, password: swordfish}');
				const upgraded = await run('upgrade', 'web', '-f', file, '--dry-run');
				expect(upgraded.stderr).toMatch(/bad\s+⟨#\w+⟩\s+⟨#/v);
				const ordered = await run('sequence', '--chart', directory, '-f', file);
				expect(ordered.stderr).toMatch(/bad\s+second\s+⟨#/v);
			}),
		);

		it(
			'repairs a failed first install',
			withRelease(async ({deploy, act, statuses}) => {
				await deploy('--set=memory=64Mi', '--wait', '--timeout=1s');
				expect(await statuses()).toBe('failed');
				await act('upgrade', 'web', '--unset=memory');
				expect(await statuses()).toBe('superseded deployed');
			}),
		);

		it.runIf(major === 3)(
			'reports bad values and writes nothing',
			withRelease(async ({trial, deploy, run}) => {
				await deploy();
				for (const [value, message] of [
					['tag=null', /fixable\/templates\/app.yaml:19.*tag is required/sv],
					['password=12345678', /--set-string/v],
				] as const) {
					const {code, stderr} = await expectReadOnly(trial, async () =>
						run('upgrade', 'web', `--set=${value}`, '--dry-run'),
					);
					expect(code).toBe(2);
					expect(stderr).toMatch(message);
				}
			}),
		);
	});

	describe.runIf(isFullRun())('preflight', () => {
		it(
			'writes nothing if the values or the rendered output changed since planning',
			withRelease(async ({trial, copyChart, run, plan, write}) => {
				const directory = await copyChart();
				await appendFile(
					path.join(directory, 'templates/app.yaml'),
					'  found: {{ lookup "v1" "ConfigMap" .Release.Namespace "late" | len | toString | b64enc }}\n',
				);
				await trial.helm(major, ['install', 'web', directory]);
				await rm(directory, {recursive: true});
				const confirmed = await plan('upgrade', 'web', '-f', await write('fix.yaml', 'tag: b'));
				await write('fix.yaml', 'tag: c');
				expect(await expectReadOnly(trial, async () => run(...confirmed))).toMatchObject({code: 7});

				const session = await openTestSession(trial, major);
				const planned = await drainSteps(
					planUpgrade(session, {kind: 'upgrade', namespace: null, name: 'web', acknowledge: []}, signal),
				);
				expect.assert(planned.ok);
				await trial.kubectl(['create', 'configmap', 'late']);
				const result = await expectReadOnly(trial, async () =>
					drainSteps(executeUpgrade(session, {plan: planned.value}, signal)),
				);
				expect(result).toHaveProperty('problem.code', 'moved');
				expect(result).toHaveProperty('problem.message', expect.stringContaining('rendered output changed'));
				expect(await run('upgrade', 'web', '--dry-run')).toHaveProperty(
					'stdout',
					expect.stringMatching(/chart-mismatch: Secret.*data\.found/sv),
				);
			}),
		);

		it(
			'writes nothing for an unstable render until it is acknowledged',
			withRelease(async ({deploy, expectBlocked, act, statuses}) => {
				await deploy('--set=unstable=true');
				expect(await expectBlocked()).toEqual([
					expect.stringMatching(/^unstable-render Secret.*data\.password.*regenerated/v),
					expect.stringMatching(/^unstable-render ConfigMap.*data\.started/v),
				]);
				await act('upgrade', 'web', '--acknowledge=unstable-render', noWait);
				expect(await statuses()).toBe('superseded deployed');
			}),
		);

		it.runIf(major === 4)(
			'lists every ownership conflict, hook change and forced field',
			withRelease(async ({trial, deploy, preview}) => {
				await deploy();
				await apply(
					trial,
					...['a', 'b'].map(name => ({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name}})),
				);
				await trial.kubectl(['set', 'image', 'deployment/web', 'web=other', '--field-manager=helm']);
				expect(await preview()).toMatchObject({reasons: [{code: 'conflict'}]});
				const {reasons, hookChanges, notes} = await preview('--set=extra={a,b},tag=2', '--force-conflicts');
				expect(reasons.map(({message}) => /--adopt=ConfigMap\/.*\/(?<name>.)/v.exec(message)?.[1])).toEqual([
					'a',
					'b',
				]);
				expect(hookChanges).toEqual([
					{path: 'ConfigMap/web-migrate data.tag', change: 'changed', from: '1', to: '2'},
				]);
				expect(notes.join('\n')).toMatch(/takes ownership of 1 field.*image/v);
			}),
		);

		it(
			'predicts whether Helm removes a field that a failed revision added',
			withRelease(async ({deploy, act, get}) => {
				await deploy();
				await deploy('--set=memory=64Mi', '--wait', '--timeout=1s');
				const output = await act('upgrade', 'web', '--unset=memory', '--acknowledge=leftover-fields', noWait);
				expect(output.includes('leftover-fields')).toBe(major === 3);
				expect(await get('deployment/web', '-o=jsonpath={..fate}')).toBe(major === 3 ? 'crash' : '');
			}),
		);

		it(
			'replaces the values and skips the schema on request',
			withRelease(async ({deploy, copyChart, write, run, act, preview}) => {
				await deploy('--set=tag=2');
				const flag = `--chart=${await copyChart()}`;
				await write('fixable/values.schema.json', JSON.stringify({properties: {tag: {not: {const: 2}}}}));
				const {stderr} = await run('upgrade', 'web', flag, '--dry-run');
				expect(stderr).toMatch(/--reset-values.*--skip-schema-validation/sv);
				expect(await preview(flag, '--reset-values')).toMatchObject({
					reasons: [],
					values: [{path: 'tag', change: 'removed'}],
				});
				await act('upgrade', 'web', flag, '--skip-schema-validation', noWait);
				expect(await preview('--set=tag=3')).toMatchObject({reasons: []});
			}),
		);

		it(
			'fetches a chart or its dependencies only on request',
			withRelease(async ({trial, copyChart, preview}) => {
				const server = createServer(({url}, response) => {
					createReadStream(path.join(trial.home, path.basename(url!))).pipe(response);
				}).listen(0, '127.0.0.1');
				trial.atEnd(async () => server.close());
				await once(server, 'listening');
				const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
				const directory = await copyChart('family');
				await appendFile(path.join(directory, 'Chart.yaml'), `    repository: ${url}\n`);
				await trial.helm(major, ['package', directory, path.join(directory, 'charts/child'), '-d', trial.home]);
				await trial.helm(major, ['repo', 'index', trial.home]);
				await trial.helm(major, ['repo', 'add', 'local', url]);
				await trial.helm(major, ['install', 'web', directory]);
				expect(await preview()).toMatchObject({reasons: [{code: 'subchart-missing'}]});
				const {digest} = await preview('--dependency-update');
				expect(await preview('--dependency-update')).toMatchObject({reasons: [], digest});
				expect(await preview('--download-chart')).toMatchObject({reasons: []});
				expect(await preview('--chart=local/family', '--version', '1.0.0')).toMatchObject({reasons: []});

				// Helm caches a chart that it deploys from a repository.
				await trial.helm(major, ['upgrade', 'web', 'local/family']);
				expect(await preview()).toMatchObject({reasons: []});

				// The name and version are the same, but the content is not.
				await writeFile(
					path.join(directory, 'charts/child/templates/extra.yaml'),
					'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: extra}',
				);
				await trial.helm(major, ['upgrade', 'web', directory]);
				const {reasons, warnings} = await preview('--download-chart');
				expect(reasons).toMatchObject([{code: 'subchart-missing'}]);
				expect(warnings).toContainEqual(expect.stringMatching(/local\/family.*ConfigMap\/extra/v));
			}),
		);
	});

	describe.runIf(isFullRun())('policy', () => {
		it.runIf(major === 3)(
			'captures the failed pods, rolls back and exits 9',
			withRelease(async ({deploy, run, plan, write, statuses, readLogs}) => {
				await deploy();
				const config = await write(
					'config.yaml',
					'release: {upgrade: {timeout: 2s, on_failure: rollback}, rollback: {wait: {strategy: hookOnly}}}',
				);
				const {code, stderr} = await run(
					...(await plan('upgrade', 'web', '--set=memory=64Mi', `--config=${config}`)),
				);
				expect(code).toBe(9);
				expect(stderr).toMatch(
					/UPGRADE FAILED.*Pod web-.*CrashLoopBackOff.*rollback to revision 1 succeeded/sv,
				);
				expect(await statuses()).toBe('superseded failed deployed');
				expect(await readLogs()).toContain('CrashLoopBackOff');
			}),
		);

		it.runIf(major === 4)(
			'installs a release, and uninstalls one that fails',
			withRelease(async ({run, plan, act, write, statuses}) => {
				const config = await write(
					'config.yaml',
					'release: {install: {timeout: 1s, on_failure: uninstall, crds: skip}}',
				);
				const line = ['upgrade', 'web', '--install', `--chart=${chart('fixable')}`, `--config=${config}`];
				const {code, stderr} = await run(...(await plan(...line, '--set=memory=64Mi')));
				expect(code).toBe(9);
				expect(stderr).toContain('automatic uninstall succeeded');
				expect(await statuses()).toBe('');
				expect(await act(...line, '--timeout=1m')).toMatch(/--timeout=1m\S* --skip-crds/v);
				expect(await statuses()).toBe('deployed');
			}),
		);

		it.runIf(major === 3)(
			'blocks the dependents of a failed release in a group',
			withRelease(async ({trial, deploy, run, json, write, statuses}) => {
				await deploy('--set=memory=64Mi');
				await trial.helm(major, ['install', 'app', chart('raw')]);
				await trial.helm(major, ['install', 'other', chart('raw')]);
				const config = await write(
					'config.yaml',
					`dependencies: {${trial.namespace}/app: [${trial.namespace}/web]}`,
				);
				const line = ['group', 'upgrade', 'app', 'web', 'other', '--timeout=1s', `--config=${config}`];
				const {plan} = await json<{plan: GroupPlan}>(...line, '--dry-run');
				expect(await run(...line, `--confirm=${plan.confirm}`, `--digest=${plan.digest}`)).toMatchObject({
					code: 9,
				});
				// In name order: app, other and web.
				expect(await statuses()).toBe('deployed superseded deployed deployed failed');
			}),
		);
	});
});
