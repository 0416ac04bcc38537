import process from 'node:process';
import {expect} from 'vitest';
import {runCli} from '../../cli/host.ts';
import type {Major, Trial} from './trial.ts';

/** Runs command lines for one release in this process, which saves the start-up time of the bundle. */
export const createCommandLine = (
	trial: Trial,
	major: Major,
	environment: Readonly<Record<string, string>> = {},
	release = 'web',
) => {
	const run = async (...line: string[]) =>
		runCli([...line, `--namespace=${trial.namespace}`, `--helm=${trial.program(major)}`], {
			environment: {
				PATH: process.env['PATH'],
				HOME: trial.home,
				XDG_STATE_HOME: trial.home,
				KUBECONFIG: trial.kubeconfig,
				...environment,
			},
		});
	const json = async <T>(...line: string[]) => {
		const {code, stdout, stderr} = await run(...line, '--output=json');
		expect([0, 3], stdout + stderr).toContain(code);
		return JSON.parse(stdout) as T;
	};

	/** Plans an action and returns the command line that confirms it. */
	const plan = async (...line: string[]) => {
		const printed = await json<{plan: {digest: string}}>(...line, '--dry-run');
		return [...line, `--confirm=${release}`, `--digest=${printed.plan.digest}`, '--watch-for=0'];
	};

	return {
		run,
		json,
		plan,
		async act(...line: string[]) {
			const {code, stdout, stderr} = await run(...(await plan(...line)));
			expect(code, stdout + stderr).toBe(0);
			return stdout + stderr;
		},
		async lastBackup() {
			const {backups} = await json<{backups: Array<{id: string}>}>('undo');
			return backups[0]!.id;
		},
	};
};
