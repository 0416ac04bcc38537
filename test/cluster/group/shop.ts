/**
 * Five interdependent releases, each with a bad upgrade. `api` is in a second namespace, where a quota can block its
 * pods.
 */
import {appendFileSync, readdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {expect, inject} from 'vitest';
import {runBundle, type ProcessOptions, type ProcessResult} from '../../cli/bundle.ts';
import type {BuiltBundle} from '../harness/built.ts';
import {helmHistory} from '../harness/helm-history.ts';
import {readJournal, type JournalLine} from '../harness/journal.ts';
import {chart, until, type Major, type Trial} from '../harness/trial.ts';

export const releaseNames = ['web', 'jobs', 'api', 'cache', 'db'] as const;

export type Name = (typeof releaseNames)[number];

type PrintedMember = {
	readonly release: {readonly namespace: string; readonly name: string};
	readonly skip: string | null;
	readonly to: number | null;
	readonly reasons: ReadonlyArray<{readonly code: string}>;
};

/** The plan printed by `group --dry-run -o json`. */
type PrintedGroup = {
	readonly digest: string;
	readonly verdict: string;
	readonly confirm: string;
	readonly resumes: string | null;
	readonly releases: readonly PrintedMember[];
};

export type Shop = {
	/** Returns `NAMESPACE/NAME`. */
	readonly releaseOf: (name: string) => string;
	readonly namespaceOf: (name: string) => string;
	readonly run: (arguments_: readonly string[], options?: ProcessOptions) => Promise<ProcessResult>;
	readonly plan: (arguments_: readonly string[]) => Promise<PrintedGroup>;
	/** Confirms and executes a plan. */
	readonly act: (
		arguments_: readonly string[],
		plan: PrintedGroup,
		options?: ProcessOptions,
	) => Promise<ProcessResult>;
	/** The status and description of each revision, from `helm history`. */
	readonly history: (major: Major, name: string) => Promise<readonly string[]>;
	readonly upgrade: (major: Major, name: string, mode: string) => Promise<void>;
	/** Adds a quota that rejects new `api` pods. */
	readonly blockPods: () => Promise<void>;
	readonly unblockPods: () => Promise<void>;
};

/** Once Helm has started, its output file is named after Helm's process ID instead of the CLI's. */
const isHelmRunning = ({home}: Trial, pid: number | undefined): boolean => {
	const files = readdirSync(path.join(home, 'helm-triage', 'helm'));
	return files.some(file => file.endsWith('.raw') && !file.endsWith(`-${pid ?? 0}.raw`));
};

/** Calls `act` as soon as this run writes a matching journal line. */
export const onJournalLine = (
	trial: Trial,
	matches: (line: JournalLine) => boolean,
	act: () => Promise<void>,
): ProcessOptions => {
	const start = readJournal(trial).length;
	return {
		onStart(child) {
			const poll = async (): Promise<void> => {
				if (
					readJournal(trial)
						.slice(start)
						.some(line => matches(line))
				) {
					await act();
				} else if (child.exitCode === null) {
					setTimeout(() => {
						void poll();
					}, 5);
				}
			};

			void poll();
		},
	};
};

/** Signals the CLI as soon as it writes a matching journal line. With `whileHelm`, also waits for Helm to start. */
export const signalOnJournalLine = (
	trial: Trial,
	signal: 'SIGKILL' | 'SIGINT',
	matches: (line: JournalLine) => boolean,
	whileHelm = false,
): ProcessOptions => {
	const start = readJournal(trial).length;
	return {
		onStart(child) {
			const poll = (): void => {
				if (
					readJournal(trial)
						.slice(start)
						.some(line => matches(line)) &&
					(!whileHelm || isHelmRunning(trial, child.pid))
				) {
					child.kill(signal);
				} else if (child.exitCode === null) {
					setTimeout(poll, 5);
				}
			};

			poll();
		},
	};
};

const waitFlags = ['--wait', '--timeout=60s'];

export const installShop = async (bundle: BuiltBundle, trial: Trial, major: Major): Promise<Shop> => {
	const {admin} = inject('cluster').kubeconfigs;
	const other = `${trial.namespace}-copy`;
	const namespaceOf = (name: string): string => (name === 'api' ? other : trial.namespace);
	const releaseOf = (name: string): string => `${namespaceOf(name)}/${name}`;
	const config = path.join(trial.home, 'config.yaml');
	writeFileSync(config, 'dependencies:\n');
	for (const [name, needs] of [
		['api', ['db', 'cache']],
		['web', ['api']],
		['jobs', ['db']],
	] as const) {
		appendFileSync(config, `  ${releaseOf(name)}: [${needs.map(need => releaseOf(need)).join(', ')}]\n`);
	}

	await trial.kubectl(['create', 'namespace', other]);
	await Promise.all(
		releaseNames.map(async name => {
			const options = {namespace: namespaceOf(name)};
			await trial.helm(major, ['install', name, chart('web'), '--set=replicas=1', ...waitFlags], options);
			await trial.helm(
				major,
				['upgrade', name, chart('web'), '--set=replicas=1,mode=unwanted', ...waitFlags],
				options,
			);
		}),
	);

	const run: Shop['run'] = async (arguments_, options = {}) =>
		runBundle(
			bundle.cli,
			[...arguments_, `--config=${config}`, `--kubeconfig=${admin}`, `--helm=${trial.program(major)}`],
			{environment: {HOME: trial.home, XDG_STATE_HOME: trial.home}, ...options},
		);
	const quota = {
		apiVersion: 'v1',
		kind: 'ResourceQuota',
		metadata: {name: 'no-pods', namespace: other},
		spec: {hard: {pods: '0'}},
	};
	return {
		releaseOf,
		namespaceOf,
		run,
		async plan(arguments_) {
			const ended = await run(['group', ...arguments_, '--dry-run', '-o', 'json']);
			expect([0, 3], ended.stderr).toContain(ended.code);
			return (JSON.parse(ended.stdout) as {plan: PrintedGroup}).plan;
		},
		act: async (arguments_, {confirm, digest}, options) =>
			run(['group', ...arguments_, `--confirm=${confirm}`, `--digest=${digest}`, '-o', 'json'], options),
		async history(helmMajor, name) {
			const revisions = await helmHistory(trial, helmMajor, name, {namespace: namespaceOf(name)});
			return revisions.map(
				({revision, status, description}) =>
					`${revision} ${status}: ${description.replace(/failed: .*/sv, 'failed')}`,
			);
		},
		async upgrade(helmMajor, name, mode) {
			await trial.helm(
				helmMajor,
				['upgrade', name, chart('web'), `--set=replicas=1,mode=${mode}`, ...waitFlags],
				{namespace: namespaceOf(name)},
			);
		},
		async blockPods() {
			await trial.kubectl(['apply', '-f', '-', `--namespace=${other}`], {input: JSON.stringify(quota)});
			await until('the quota to take effect', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'resourcequota',
					'no-pods',
					'-o',
					'jsonpath={.status.hard.pods}',
					`--namespace=${other}`,
				]);
				return stdout === '0';
			});
		},
		async unblockPods() {
			await trial.kubectl(['delete', 'resourcequota', 'no-pods', `--namespace=${other}`]);
		},
	};
};
