import process from 'node:process';
import {runCli} from '../../cli/host.ts';
import {goGcEnvironment} from './go-gc.ts';
import {expect, inject} from 'vitest';
import {runBundle, type ProcessOptions, type ProcessResult} from '../../cli/bundle.ts';
import type {BuiltBundle} from './built.ts';
import type {Major, Trial} from './trial.ts';

/** The plan printed by `--dry-run -o json`. */
export type PrintedPlan = {
	readonly digest: string;
	readonly verdict: 'go' | 'stop';
	readonly reasons: ReadonlyArray<{readonly code: string; readonly message: string; readonly acknowledged: boolean}>;
};

export type Program = {
	readonly run: (arguments_: readonly string[], options?: ProcessOptions) => Promise<ProcessResult>;
	/** Runs the command with `--dry-run`. */
	readonly plan: (arguments_: readonly string[]) => Promise<PrintedPlan>;
	/** Confirms and executes a plan, without watching the records afterward. */
	readonly act: (arguments_: readonly string[], digest: string, options?: ProcessOptions) => Promise<ProcessResult>;
	/** Lists backup IDs, newest first. */
	readonly backups: () => Promise<readonly string[]>;
};

/**
 * Runs the CLI with a test's cluster, namespace and home directory. Actions and calls with process options run the
 * bundle. Other calls run in this process, because starting the bundle would take half of the suite's CPU time.
 */
export const createProgram = (bundle: BuiltBundle, trial: Trial, major: Major, release: string): Program => {
	const {admin} = inject('cluster').kubeconfigs;
	const environment = {
		...goGcEnvironment,
		PATH: process.env['PATH'] ?? '',
		HOME: trial.home,
		XDG_STATE_HOME: trial.home,
	};
	const run: Program['run'] = async (arguments_, options) => {
		const line = [
			...arguments_,
			`--kubeconfig=${admin}`,
			`--namespace=${trial.namespace}`,
			`--helm=${trial.program(major)}`,
		];
		return options === undefined
			? {...(await runCli(line, {environment: {...environment, XDG_CONFIG_HOME: undefined}})), signal: null}
			: runBundle(bundle.cli, line, {environment, ...options});
	};

	return {
		run,
		async plan(arguments_) {
			const ended = await run([...arguments_, '--dry-run', '-o', 'json']);
			expect([0, 3], ended.stderr).toContain(ended.code);
			const {plan} = JSON.parse(ended.stdout) as {plan: PrintedPlan};
			expect(ended.code).toBe(plan.verdict === 'go' ? 0 : 3);
			return plan;
		},
		act: async (arguments_, digest, options = {}) =>
			run([...arguments_, `--confirm=${release}`, `--digest=${digest}`, '--watch-for=0'], options),
		async backups() {
			const {stdout} = await run(['undo', '-o', 'json']);
			const {backups} = JSON.parse(stdout) as {backups: ReadonlyArray<{id: string}>};
			return backups.map(({id}) => id);
		},
	};
};
