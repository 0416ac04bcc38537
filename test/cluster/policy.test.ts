/** Verifies the effect of each policy key in the config file on Helm 3 and 4. */
import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import type {ProcessResult} from '../cli/bundle.ts';
import {getBundle} from './harness/built.ts';
import {createProgram, type PrintedPlan} from './harness/program.ts';
import {inTrial} from './harness/start-trial.ts';
import {apply, chart, majors, recordStatus, until, type Major, type Trial} from './harness/trial.ts';

const bundle = getBundle();

const release = 'api';

type Plan = PrintedPlan & {
	readonly steps: ReadonlyArray<{readonly id: string; readonly command: string | null}>;
	readonly policy: Readonly<
		Record<string, {readonly value: unknown; readonly source: string; readonly from: string | null}>
	>;
	readonly prunes: ReadonlyArray<{readonly name: string}>;
	readonly notes: readonly string[];
};

type RollbackRun = {
	readonly plan: Plan;
	readonly command: string;
	readonly ended: ProcessResult;
	/** Execution time in seconds. */
	readonly took: number;
};

const writeConfig = async (trial: Trial, config: string): Promise<string> => {
	const file = path.join(trial.home, 'team.yaml');
	await writeFile(file, config);
	return `--config=${file}`;
};

type RollbackOptions = {readonly config: string; readonly to?: number; readonly flags?: readonly string[]};

/** Plans a rollback and executes it with the plan's digest. */
const rollBack = async (
	trial: Trial,
	major: Major,
	{config, to = 1, flags = []}: RollbackOptions,
): Promise<RollbackRun> => {
	const program = createProgram(bundle, trial, major, release);
	const line = ['rollback', release, String(to), await writeConfig(trial, config), ...flags];
	const plan = (await program.plan(line)) as Plan;
	expect(plan.reasons).toEqual([]);
	const startedAt = performance.now();
	const ended = await program.act(line, plan.digest);
	return {
		plan,
		command: plan.steps.find(({id}) => id === 'run')!.command!,
		ended,
		took: (performance.now() - startedAt) / 1000,
	};
};

type Chart = 'web' | 'hooks';

const install = async (trial: Trial, major: Major, name: Chart, ...flags: readonly string[]): Promise<void> => {
	await trial.helm(major, ['install', release, chart(name), ...flags]);
};

const upgrade = async (trial: Trial, major: Major, name: Chart, ...flags: readonly string[]): Promise<void> => {
	await trial.helm(major, ['upgrade', release, chart(name), ...flags]);
};

/** Revision 1 never becomes ready; revision 2 does. */
const unreadyThenReady = async (trial: Trial, major: Major): Promise<void> => {
	await install(trial, major, 'web', '--set=fate=unready');
	await upgrade(trial, major, 'web', '--set=fate=', '--wait', '--timeout=60s');
};

/** Creates one revision for each list of resources. */
const createRawRevisions = async (
	trial: Trial,
	major: Major,
	...revisions: ReadonlyArray<readonly unknown[]>
): Promise<void> => {
	const values = path.join(trial.home, 'values.yaml');
	for (const [index, objects] of revisions.entries()) {
		await writeFile(values, JSON.stringify({objects}));
		await trial.helm(major, [index === 0 ? 'install' : 'upgrade', release, chart('raw'), `--values=${values}`]);
	}
};

const configMap = (name: string, value = 'a'): unknown => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name},
	data: {value},
});

/** A regular Job, not a hook, that never completes. */
const job = {
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name: 'import'},
	spec: {
		template: {
			metadata: {annotations: {fate: 'unready'}},
			spec: {restartPolicy: 'Never', containers: [{name: 'import', image: 'registry.example.test/import:1.0.0'}]},
		},
	},
};

const listNames = async (trial: Trial, kind: string): Promise<readonly string[]> => {
	const {stdout} = await trial.kubectl(['get', kind, '-o', 'jsonpath={.items[*].metadata.name}']);
	return stdout.split(' ').filter(name => name !== '');
};

const expectReadableHistory = async (trial: Trial): Promise<void> => {
	for (const major of majors) {
		await trial.helm(major, ['history', release]);
	}
};

// These tests mostly wait and use separate namespaces, so they can run concurrently.
describe.concurrent.each(majors)('rollback policy with Helm %i', major => {
	it(
		'applies the timeout and names the setting in the error',
		inTrial(async trial => {
			await unreadyThenReady(trial, major);
			const {command, ended, took} = await rollBack(trial, major, {
				config: "# The team's\nrelease:\n  timeout: 3s\n",
			});
			expect(command).toContain('--timeout=0m3s');
			expect(ended.code).toBe(9);
			expect(ended.stderr.replaceAll(/\s+/gv, ' ')).toContain(
				'The timeout of 0m3s from team.yaml:3 release.timeout expired',
			);
			expect(took).toBeLessThan(60);
			expect(await recordStatus(trial, release, 3)).toBe('failed');
			await expectReadableHistory(trial);
		}),
	);

	it(
		'warns about a zero timeout, which Helm 3 and 4 treat differently',
		inTrial(async trial => {
			await install(trial, major, 'web', '--wait', '--timeout=60s');
			await upgrade(trial, major, 'web', '--set=mode=green', '--wait', '--timeout=60s');
			const {plan, ended} = await rollBack(trial, major, {config: 'release: {timeout: 0}'});
			expect(plan.notes.join('\n')).toContain(`The timeout is zero (team.yaml:1 release.timeout): Helm ${major}`);
			expect(ended.code).toBe(major === 3 ? 9 : 0);
			expect(await recordStatus(trial, release, 3)).toBe(major === 3 ? 'failed' : 'deployed');
		}),
	);

	it(
		'waits for a stuck hook for 30 s (Helm 4) or indefinitely (Helm 3) with a zero timeout',
		inTrial(async trial => {
			await install(trial, major, 'hooks', '--set=fates.pre-rollback=unready');
			await upgrade(trial, major, 'hooks', '--set=mode=green');
			const running = trial.startHelm(major, ['rollback', release, '1', '--timeout=0']);
			const startedAt = performance.now();
			let hasEnded = false;
			void running.ended.then(() => {
				hasEnded = true;
			});
			await until('Helm to exit or 45 s to pass', async () => hasEnded || performance.now() - startedAt > 45_000);
			expect(hasEnded).toBe(major === 4);
			await running.kill('SIGKILL');
			expect(await recordStatus(trial, release, 3)).toBe('pending-rollback');
		}),
	);

	it(
		'skips chart hooks unless a flag overrides the policy',
		inTrial(async trial => {
			await install(trial, major, 'hooks');
			await upgrade(trial, major, 'hooks', '--set=mode=green');
			const without = await rollBack(trial, major, {config: 'release: {rollback: {chart_hooks: false}}'});
			expect(without.ended.code, without.ended.stderr).toBe(0);
			expect(await listNames(trial, 'jobs')).not.toContain('api-pre-rollback');
			const withHooks = await rollBack(trial, major, {
				config: 'release: {rollback: {chart_hooks: false}}',
				to: 2,
				flags: ['--no-hooks=false'],
			});
			expect(withHooks.ended.code, withHooks.ended.stderr).toBe(0);
			expect(await listNames(trial, 'jobs')).toContain('api-pre-rollback');
		}),
	);

	it(
		'waits only for hooks with the hookOnly strategy',
		inTrial(async trial => {
			await unreadyThenReady(trial, major);
			const {command, ended} = await rollBack(trial, major, {
				config: 'release: {timeout: 3s, wait: {strategy: hookOnly}}',
			});
			expect(command).not.toContain('--wait');
			expect(ended.code, ended.stderr).toBe(0);
			expect(await recordStatus(trial, release, 3)).toBe('deployed');
		}),
	);

	it(
		'waits for a LoadBalancer address, except with the Helm 4 watcher strategy',
		inTrial(async trial => {
			const balanced = {
				apiVersion: 'v1',
				kind: 'Service',
				metadata: {name: 'front'},
				spec: {type: 'LoadBalancer', selector: {app: 'front'}, ports: [{port: 80}]},
			};
			await createRawRevisions(trial, major, [balanced], [balanced, configMap('more')]);
			const watched = await rollBack(trial, major, {
				config: `release: {timeout: ${major === 3 ? '4s' : '30s'}, wait: {strategy: watcher}}`,
			});
			expect(watched.command).toContain(major === 3 ? '--wait ' : '--wait=watcher');
			expect(watched.ended.code, watched.ended.stderr).toBe(major === 3 ? 9 : 0);
			expect(
				watched.plan.notes.some(note => note.startsWith('Helm 3 does not support the watcher wait strategy')),
			).toBe(major === 3);
			const polled = await rollBack(trial, major, {
				config: 'release: {timeout: 4s, wait: {strategy: legacy}}',
				to: 2,
			});
			expect(polled.command).toContain(major === 3 ? '--wait ' : '--wait=legacy');
			expect(polled.ended.code).toBe(9);
			expect(await recordStatus(trial, release, 4)).toBe('failed');
		}),
	);

	it.each(['watcher', 'legacy'])('waits for Jobs with the %s strategy only if wait.jobs is set', async strategy =>
		inTrial(async trial => {
			await createRawRevisions(trial, major, [job], [job, configMap('more')]);
			const without = await rollBack(trial, major, {
				config: `release: {timeout: 30s, wait: {strategy: ${strategy}}}`,
			});
			expect(without.ended.code, without.ended.stderr).toBe(0);
			const waited = await rollBack(trial, major, {
				config: `release: {timeout: 4s, wait: {strategy: ${strategy}, jobs: true}}`,
				to: 2,
			});
			expect(waited.command).toContain('--wait-for-jobs');
			expect(waited.ended.code).toBe(9);
		})(),
	);

	it(
		'warns that --wait=hookOnly disables wait.jobs',
		inTrial(async trial => {
			await unreadyThenReady(trial, major);
			const {plan, command, ended} = await rollBack(trial, major, {
				config: 'release: {timeout: 3s, wait: {jobs: true}}',
				flags: ['--wait=hookOnly'],
			});
			expect(plan.notes.join('\n')).toContain(
				'Helm will not wait for Jobs as requested by team.yaml:1 release.wait.jobs',
			);
			expect(command).not.toContain('--wait');
			expect(ended.code, ended.stderr).toBe(0);
		}),
	);

	it(
		'prunes the records listed in the plan, and none if history.max is 0',
		inTrial(async trial => {
			await install(trial, major, 'web');
			for (const mode of ['green', 'red', 'yellow']) {
				await upgrade(trial, major, 'web', `--set=mode=${mode}`, '--history-max=0');
			}

			const before = await listNames(trial, 'secrets');
			const all = await rollBack(trial, major, {config: 'release: {history: {max: 0}}', to: 3});
			expect(all.ended.code, all.ended.stderr).toBe(0);
			expect(await listNames(trial, 'secrets')).toEqual([...before, 'sh.helm.release.v1.api.v5'].toSorted());
			const three = await rollBack(trial, major, {config: 'release: {history: {max: 3}}', to: 4});
			expect(three.plan.prunes.map(({name}) => name)).toEqual(
				[1, 2, 3].map(revision => `sh.helm.release.v1.api.v${revision}`),
			);
			expect(three.ended.code, three.ended.stderr).toBe(0);
			const left = await listNames(trial, 'secrets');
			expect(left.filter(name => name.startsWith('sh.helm.'))).toEqual(
				[4, 5, 6].map(revision => `sh.helm.release.v1.api.v${revision}`),
			);
			await expectReadableHistory(trial);
		}),
	);

	it(
		'keeps new resources after a timeout, even with cleanup_on_failure',
		inTrial(async trial => {
			await install(trial, major, 'web', '--set=fate=unready,budget=true');
			await upgrade(trial, major, 'web', '--reset-values', '--wait', '--timeout=60s');
			expect(await listNames(trial, 'poddisruptionbudgets')).toEqual([]);
			const {ended} = await rollBack(trial, major, {
				config: 'release: {timeout: 3s, rollback: {cleanup_on_failure: true}}',
			});
			expect(ended.code).toBe(9);
			expect(await listNames(trial, 'poddisruptionbudgets')).toEqual(['api']);
		}),
	);

	it.each([true, false])('honors cleanup_on_failure: %s after a failed apply', async cleanup =>
		inTrial(async trial => {
			await createRawRevisions(trial, major, [configMap('aa'), configMap('bb')], []);
			// The quota allows one more ConfigMap, so both pass the dry run but the second is rejected.
			const {length} = await listNames(trial, 'configmaps');
			await apply(trial, {
				apiVersion: 'v1',
				kind: 'ResourceQuota',
				metadata: {name: 'small'},
				spec: {hard: {configmaps: String(length + 1)}},
			});
			await until('the quota usage to be updated', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'resourcequota',
					'small',
					'-o',
					'jsonpath={.status.used.configmaps}',
				]);
				return stdout === String(length);
			});
			const {ended} = await rollBack(trial, major, {
				config: `release: {rollback: {cleanup_on_failure: ${cleanup}}}`,
			});
			expect(ended.code).toBe(9);
			expect(await recordStatus(trial, release, 3)).toBe('failed');
			const left = await listNames(trial, 'configmaps');
			expect(left.filter(name => ['aa', 'bb'].includes(name))).toHaveLength(cleanup ? 0 : 1);
			await expectReadableHistory(trial);
		})(),
	);
});

describe.concurrent.each(majors)('uninstall policy with Helm %i', major => {
	const uninstall = async (
		trial: Trial,
		config: string,
		...flags: readonly string[]
	): Promise<{readonly command: string; readonly ended: ProcessResult}> => {
		const program = createProgram(bundle, trial, major, release);
		const line = ['uninstall', release, await writeConfig(trial, config), ...flags];
		const plan = (await program.plan(line)) as Plan;
		expect(plan.verdict).toBe('go');
		return {
			command: plan.steps.find(({id}) => id === 'run')!.command!,
			ended: await program.act(line, plan.digest),
		};
	};

	it.each([true, false])('honors chart_hooks: %s', async runs =>
		inTrial(async trial => {
			await install(trial, major, 'hooks');
			const {ended} = await uninstall(
				trial,
				`release: {chart_hooks: ${!runs}, uninstall: {chart_hooks: ${runs}}}`,
			);
			expect(ended.code, ended.stderr).toBe(0);
			const jobs = await listNames(trial, 'jobs');
			expect(jobs.includes('api-pre-delete')).toBe(runs);
		})(),
	);

	/** No controller handles this finalizer. */
	const finalizedConfigMap = {
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: {name: 'held', finalizers: ['example.test/nobody']},
	};

	it.each(['watcher', 'legacy', 'hookOnly'])(
		'applies the %s wait strategy and names the timeout if it expires',
		async strategy =>
			inTrial(async trial => {
				await createRawRevisions(trial, major, [finalizedConfigMap]);
				try {
					const {command, ended} = await uninstall(
						trial,
						`release:\n  timeout: 1m\n  wait: {strategy: watcher}\n  uninstall:\n    timeout: 3s\n    wait: {strategy: ${strategy}}\n`,
						'--acknowledge=finalizer-may-hang',
					);
					expect(command).toContain('--timeout=0m3s');
					expect(command.includes('--wait')).toBe(strategy !== 'hookOnly');
					expect(
						ended.stderr.includes('The timeout of 0m3s from team.yaml:5 release.uninstall.timeout expired'),
					).toBe(strategy !== 'hookOnly');
					expect(ended.code, ended.stderr).toBe(strategy === 'hookOnly' ? 0 : 9);
				} finally {
					await trial.kubectl([
						'patch',
						'configmap',
						'held',
						'--type=merge',
						'--patch={"metadata":{"finalizers":null}}',
					]);
				}
			})(),
	);
});

describe.concurrent.each(majors)('upgrade policy with Helm %i', major => {
	/** Runs a guided upgrade under a config file and returns its exit code. */
	const upgradeWith = async (trial: Trial, config: string, ...flags: string[]) => {
		const program = createProgram(bundle, trial, major, release);
		const line = ['upgrade', release, await writeConfig(trial, config), ...flags];
		const {digest, reasons} = await program.plan(line);
		expect(reasons).toEqual([]);
		const {code} = await program.act(line, digest);
		return code;
	};

	it(
		'rolls back a failed upgrade',
		inTrial(async trial => {
			await install(trial, major, 'web', '--wait', '--timeout=60s');
			const config = 'release: {upgrade: {timeout: 4s, on_failure: rollback}}';
			expect(await upgradeWith(trial, config, '--set=fate=unready')).toBe(9);
			expect(await recordStatus(trial, release, 3)).toBe('deployed');
		}),
	);

	it(
		'keeps a failed revision and cleans up its new resources',
		inTrial(async trial => {
			await install(trial, major, 'web', '--wait', '--timeout=60s');
			const config =
				'release: {timeout: 4s, wait: {strategy: legacy}, upgrade: {on_failure: keep, cleanup_on_failure: true}}';
			expect(await upgradeWith(trial, config, '--set=fate=unready,budget=true')).toBe(9);
			expect(await recordStatus(trial, release, 2)).toBe('failed');
			expect(await recordStatus(trial, release, 3)).toBe('');
			expect(await listNames(trial, 'poddisruptionbudgets')).toEqual([]);
		}),
	);

	it(
		'skips a failing hook when chart hooks are disabled',
		inTrial(async trial => {
			await install(trial, major, 'hooks');
			expect(
				await upgradeWith(trial, 'release: {upgrade: {chart_hooks: false}}', '--set=fates.pre-upgrade=fail'),
			).toBe(0);
			expect(await recordStatus(trial, release, 2)).toBe('deployed');
		}),
	);

	it(
		'waits for Jobs',
		inTrial(async trial => {
			await createRawRevisions(trial, major, [job]);
			expect(await upgradeWith(trial, 'release: {timeout: 3s, wait: {jobs: true}}')).toBe(9);
			expect(await recordStatus(trial, release, 2)).toBe('failed');
		}),
	);

	it(
		'does not wait with hookOnly, and prunes the history',
		inTrial(async trial => {
			await install(trial, major, 'web');
			await upgrade(trial, major, 'web');
			const config = 'release: {wait: {strategy: hookOnly}, upgrade: {history: {max: 2}}}';
			expect(await upgradeWith(trial, config, '--set=fate=unready')).toBe(0);
			expect(await recordStatus(trial, release, 1)).toBe('');
			expect(await recordStatus(trial, release, 3)).toBe('deployed');
		}),
	);
});
