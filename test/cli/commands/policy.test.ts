import {describe, expect, it} from 'vitest';
import type {Config} from '../../../source/config/types.ts';
import {parseConfigBytes} from '../../../source/startup/parse-config.ts';
import {configMaps, type RevisionSpec} from '../../actions/plan/release.ts';
import {createActionFixture} from '../../actions/rollback/setup.ts';
import {cli as cliOn} from '../command-line.ts';
import {wording} from '../../support/wording.ts';

const failed: readonly RevisionSpec[] = [
	{revision: 1, status: 'superseded', manifest: configMaps('web', 'old')},
	{revision: 2, status: 'deployed'},
	{
		revision: 3,
		status: 'failed',
		manifest: configMaps('web', 'new'),
		description: 'Upgrade "web" failed: context deadline exceeded',
	},
];

/** The same history with the label that Flux puts on release records. */
const managedByFlux: readonly RevisionSpec[] = failed.map(told => ({
	...told,
	labels: {'helm.toolkit.fluxcd.io/name': 'web'},
}));

const parseTestConfig = (text: string): Config => {
	const read = parseConfigBytes(new TextEncoder().encode(text), '/home/ada/.config/helm-triage/config.yaml');
	if (!read.ok) {
		throw new Error(read.problem.message);
	}

	return read.value;
};

type RunOptions = {readonly config: string; readonly revisions?: readonly RevisionSpec[]};

const cli = async (line: readonly string[], {config, revisions = failed}: RunOptions) =>
	cliOn(line, {session: {...createActionFixture(revisions).session, config: parseTestConfig(config)}});

type Plan = {
	readonly reasons: ReadonlyArray<{readonly code: string; readonly message: string}>;
	readonly steps: ReadonlyArray<{readonly id: string; readonly command: string | null}>;
	readonly policy: Readonly<
		Record<string, {readonly value: unknown; readonly source: string; readonly from: string | null}>
	>;
	readonly notes: readonly string[];
};

const previewPlan = async (flags: readonly string[], call: RunOptions): Promise<Plan> => {
	const {stdout} = await cli(['rollback', 'web', '--dry-run', '-o', 'json', ...flags], call);
	return (JSON.parse(stdout) as {plan: Plan}).plan;
};

const getDigest = async (config: string): Promise<string> => {
	const {stdout} = await cli(['rollback', 'web', '--dry-run'], {config});
	return /--digest (\w+)/v.exec(stdout)![1]!;
};

const teamConfig = `release:
  timeout: 10m
  chart_hooks: false
  wait: {strategy: legacy, jobs: true}
policies:
  slow: {timeout: 30m}
releases:
  - match: {context: k*, namespace: shop}
    policies: [slow]
    history: {max: 2}
    rollback: {cleanup_on_failure: true}
`;

describe('release policy in a plan', () => {
	it('lists each setting with its source and adds it to the Helm command', async () => {
		const {policy, steps} = await previewPlan([], {config: teamConfig});
		expect(policy).toEqual({
			timeout: {value: 1800, source: 'policy', from: 'policy slow, config.yaml:6'},
			wait: {value: 'legacy', source: 'config', from: 'config.yaml:4 release.wait.strategy'},
			readinessTimeout: {value: 60, source: 'built-in', from: null},
			waitForJobs: {value: true, source: 'config', from: 'config.yaml:4 release.wait.jobs'},
			noHooks: {value: true, source: 'config', from: 'config.yaml:3 release.chart_hooks'},
			historyMax: {value: 2, source: 'entry', from: 'entry 1, config.yaml:10'},
			cleanupOnFail: {value: true, source: 'entry', from: 'entry 1, config.yaml:11'},
			forceConflicts: {value: false, source: 'built-in', from: null},
		});
		expect(steps.find(({id}) => id === 'run')?.command).toBe(
			'helm rollback web 2 --kube-context=kind --namespace=shop --history-max=2 --wait=legacy --wait-for-jobs --timeout=30m0s --no-hooks --cleanup-on-fail',
		);
	});

	it('prints the settings and their sources as text', async () => {
		const {stdout} = await cli(['rollback', 'web', '--dry-run', '--full'], {config: teamConfig});
		expect(stdout.replaceAll(/\s+/gv, ' ')).toEqual(
			wording('30m', '0s', 'config.yaml:6', 'config.yaml:4', 'release.wait.strategy'),
		);
	});

	it('lets flags override the config file', async () => {
		const {policy, steps} = await previewPlan(
			[
				'--wait',
				'--wait-for-jobs=false',
				'--no-hooks=false',
				'--history-max=0',
				'--cleanup-on-fail=false',
				'--timeout=7s',
			],
			{config: teamConfig},
		);
		expect(Object.values(policy).map(({source}) => source)).toEqual([
			'flag',
			'flag',
			'built-in',
			'flag',
			'flag',
			'flag',
			'flag',
			'built-in',
		]);
		expect(steps.find(({id}) => id === 'run')?.command).toBe(
			'helm rollback web 2 --kube-context=kind --namespace=shop --history-max=0 --wait=watcher --timeout=0m7s',
		);
	});

	it('changes the digest when the policy changes', async () => {
		const digests = await Promise.all(
			[teamConfig, teamConfig.replace('30m', '31m'), ''].map(async config => getDigest(config)),
		);
		expect(new Set(digests).size).toBe(3);
	});

	it('keeps the digest when only line numbers change', async () => {
		const digests = await Promise.all(
			[teamConfig, `# A line more\n${teamConfig}`].map(async config => getDigest(config)),
		);
		expect(new Set(digests).size).toBe(1);
	});

	it('blocks --wait-for-jobs when the wait strategy is hookOnly', async () => {
		const {reasons} = await previewPlan(['--wait-for-jobs'], {config: 'release:\n  wait: {strategy: hookOnly}\n'});
		expect(reasons).toMatchObject([
			{
				code: 'jobs-without-wait',
				message: wording('--wait-for-jobs', '--wait=watcher', '--wait=legacy', 'hookOnly', 'config.yaml:2'),
			},
		]);
		const wrong = await cli(['rollback', 'web', '--dry-run', '--wait=hookOnly', '--wait-for-jobs'], {config: ''});
		expect(wrong).toMatchObject({
			code: 2,
			stderr: expect.stringContaining('--wait-for-jobs requires --wait=watcher or --wait=legacy') as string,
		});
	});

	it('ignores the config file for a Flux-managed release and explains why', async () => {
		const {policy, notes, reasons} = await previewPlan([], {config: teamConfig, revisions: managedByFlux});
		expect(reasons.map(({code}) => code)).toContain('owned-elsewhere');
		expect(Object.values(policy).every(({source}) => source === 'built-in')).toBe(true);
		expect(notes.find(note => note.includes('config.yaml'))).toEqual(
			wording('/home/ada/.config/helm-triage/config.yaml'),
		);
		const other = await previewPlan(['--timeout=5s'], {
			config: 'releases: [{match: {name: other}, timeout: 1m}]',
			revisions: managedByFlux,
		});
		expect(other.policy['timeout']).toEqual({value: 5, source: 'flag', from: 'flag --timeout'});
		expect(other.notes.filter(note => note.includes('config.yaml'))).toEqual([]);
	});

	it('warns only about an explicit zero timeout', async () => {
		const warnings = async (config: string, ...flags: string[]): Promise<readonly string[]> => {
			const {notes} = await previewPlan(flags, {config});
			return notes.filter(note => note.startsWith('The timeout is zero'));
		};

		expect(await warnings('release: {rollback: {timeout: 0}}')).toEqual([
			expect.stringContaining('config.yaml:1 release.rollback.timeout'),
		]);
		expect(await warnings('', '--timeout=0')).toEqual([expect.stringContaining('flag --timeout')]);
		expect(await warnings('release: {uninstall: {timeout: 0}}')).toEqual([]);
	});
});

describe('release policy in triage', () => {
	const stuck: readonly RevisionSpec[] = [
		failed[0]!,
		failed[1]!,
		{...failed[2]!, status: 'pending-upgrade', description: 'Preparing upgrade'},
	];

	it('treats a lock as stale only after three times the policy timeout', async () => {
		const getVerdict = async (config: string, told = stuck): Promise<string> => {
			const {stdout} = await cli(['triage', 'web', '-o', 'json'], {config, revisions: told});
			return (JSON.parse(stdout) as {verdict: string}).verdict;
		};

		const getLock = async (config: string): Promise<unknown> => {
			const {stdout} = await cli(['history', 'web', '-o', 'json'], {config, revisions: stuck});
			return (JSON.parse(stdout) as {lock: unknown}).lock;
		};

		expect(await getVerdict('')).not.toBe('held');
		expect(await getVerdict('release: {timeout: 30m}')).toBe('held');
		expect(await getLock('release: {timeout: 30m}')).toMatchObject({verdict: 'held'});
		expect(await getVerdict('release: {timeout: 30m, upgrade: {timeout: 10m}}')).not.toBe('held');
		expect(
			await getVerdict('release: {timeout: 30m, upgrade: {timeout: 10m}}', [
				failed[0]!,
				failed[1]!,
				{...failed[2]!, status: 'pending-rollback', description: 'Rollback to 1'},
			]),
		).toBe('held');
		const {reasons} = await previewPlan([], {config: 'release: {timeout: 30m}', revisions: stuck});
		expect(reasons).toMatchObject([
			{code: 'lock-not-stale', message: wording('30', 'config.yaml:1', 'release.timeout')},
		]);
	});

	it("adds the policy's flags to suggested commands", async () => {
		const {stdout} = await cli(['triage', 'web', '-o', 'json'], {
			config: `${teamConfig}    upgrade: {on_failure: rollback}\n`,
		});
		expect(stdout).toContain(
			'--history-max=2 --wait=legacy --wait-for-jobs --timeout=30m0s --no-hooks --cleanup-on-fail',
		);
		expect(stdout).toMatch(/"guidedCommand": ?"helm-triage rollback web 2 /v);
		expect(stdout).toMatch(/policy[^"]*--timeout=30m0s/v);
	});
});
