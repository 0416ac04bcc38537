/** The main use case, with an installed package, a real terminal and a login that asks for a password. */
import {mkdtempSync} from 'node:fs';
import {readFile, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {helmHistory} from './harness/helm-history.ts';
import {installWorkingTree} from './harness/package.ts';
import {inTrial, isOwnCluster} from './harness/start-trial.ts';
import {openTerminal} from './harness/terminal.ts';
import {chart, majors, type Trial} from './harness/trial.ts';
import {killedUpgrade} from './incidents/locks.ts';

/** An exec credential plugin without a cache: every call asks for the password. */
const loginScript = `
printf 'Password: ' >&2
read -r password
[ "$password" = sesame ] || { echo 'Wrong password' >&2; exit 1; }
printf '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"%s"}}' "$TOKEN"
`;

const writeKubeconfig = async (trial: Trial): Promise<string> => {
	const config = JSON.parse(await readFile(trial.kubeconfig, 'utf8')) as {
		users: [{name: string; user: {token: string}}];
	};
	const [{name, user}] = config.users;
	const exec = {
		apiVersion: 'client.authentication.k8s.io/v1',
		interactiveMode: 'Always',
		command: 'sh',
		args: ['-c', loginScript],
		env: [{name: 'TOKEN', value: user.token}],
	};
	const file = path.join(trial.home, 'kubeconfig');
	await writeFile(file, JSON.stringify({...config, users: [{name, user: {exec}}]}), {mode: 0o600});
	return file;
};

describe.runIf(isOwnCluster())('a copy installed from the tarball', () => {
	let folder: string;
	let command: string;

	beforeAll(async () => {
		folder = mkdtempSync(path.join(tmpdir(), 'helm-triage-end-to-end-'));
		command = await installWorkingTree(folder);
	});

	afterAll(async () => {
		await rm(folder, {recursive: true});
	});

	it.concurrent.each(majors)('logs in, finds a killed upgrade and rolls it back with Helm %i', async major =>
		inTrial(async trial => {
			await killedUpgrade(trial, major, 'web');
			const {press, waitFor} = await openTerminal(trial, [
				command,
				`--kubeconfig=${await writeKubeconfig(trial)}`,
				`--namespace=${trial.namespace}`,
				`--helm=${trial.program(major)}`,
			]);

			await waitFor('Password:');
			await press('sesame', 'Enter');
			await waitFor(/web +pending-upgrade/v);
			await press('Enter');
			await waitFor('Is its Helm client still running?');
			await press('K');
			await waitFor('Is the Helm client that wrote revision 2');
			await press('killed by the test', 'Enter');
			await waitFor(/2 History.*Roll back to revision 1/sv);
			await press('Enter');
			await waitFor('Preflight passed');
			await press('r');
			await waitFor('Type the release name');
			await press('web', 'Enter');
			await waitFor('Helm has exited');
			await press('S');
			await waitFor('Rolled back web to revision 1');

			await trial.helm(major, ['upgrade', 'web', chart('web'), '--set=mode=yellow', '--wait', '--timeout=60s']);
			expect(await helmHistory(trial, major, 'web')).toMatchObject([
				{status: 'superseded'},
				{status: 'pending-upgrade'},
				{status: 'superseded', description: 'Rollback to 1'},
				{status: 'deployed'},
			]);
		})(),
	);
});
