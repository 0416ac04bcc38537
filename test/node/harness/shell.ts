/** Runs command lines as helm-triage prints them. */
import {mkdtemp, symlink} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import type {Major, Trial} from '../../cluster/harness/trial.ts';

export type Shell = {
	/** Returns the output, and throws unless the command ends with one of the exit codes, by default 0. */
	readonly run: (line: string, ...exitCodes: readonly number[]) => Promise<string>;
	/** Plans a helm-triage action and confirms that plan. Any other command is just run. */
	readonly runConfirmed: (line: string) => Promise<void>;
};

export async function openShell(
	trial: Trial,
	major: Major,
	{cli, kubectl}: {readonly cli: string; readonly kubectl: string},
): Promise<Shell> {
	const bin = await mkdtemp(path.join(trial.home, 'bin-'));
	await symlink(trial.program(major), path.join(bin, 'helm'));
	await symlink(kubectl, path.join(bin, 'kubectl'));
	const env = {
		PATH: `${bin}:${process.env['PATH']}`,
		HOME: trial.home,
		KUBECONFIG: trial.kubeconfig,
		NODE: process.execPath,
		CLI: cli,
	};
	const run: Shell['run'] = async (line, ...exitCodes) => {
		const script = `helm-triage() { "$NODE" "$CLI" "$@"; }; ${line}`;
		const {exitCode, stdout, stderr} = await execa('bash', ['-c', script], {
			env,
			extendEnv: false,
			reject: false,
			stdin: 'ignore',
		});
		if (!(exitCodes.length === 0 ? [0] : exitCodes).includes(exitCode ?? -1)) {
			throw new Error(`${line} exited with code ${exitCode}\n${stdout}\n${stderr}`);
		}

		return stdout;
	};

	return {
		run,
		async runConfirmed(line) {
			const release = /^helm-triage \S+ (\S+)/v.exec(line)?.[1];
			if (release === undefined) {
				await run(line);
			} else {
				const {plan} = JSON.parse(await run(`${line} --dry-run -o json`)) as {plan: {digest: string}};
				await run(`${line} --confirm=${release} --digest=${plan.digest}`);
			}
		},
	};
}
