/** The installation methods of docs/guides/installation.md. They download packages, so `npm test` leaves them out. */
import {mkdtempSync} from 'node:fs';
import {readFile, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {parse, stringify} from 'yaml';
import {copyProject, installOldestNode, installTarball, runAsUser} from './harness/package.ts';
import {inTrial} from './harness/start-trial.ts';
import {chart, majors} from './harness/trial.ts';

const root = mkdtempSync(path.join(tmpdir(), 'helm-triage-install-'));
const repository = path.join(root, 'helm-triage.git');
const gitUrl = `git+${pathToFileURL(repository).href}`;
const run = runAsUser({cwd: root});
const createFolder = (): string => mkdtempSync(path.join(root, 'folder-'));

const clone = async (): Promise<string> => {
	const folder = createFolder();
	await run('git', ['clone', repository, folder]);
	return folder;
};

const expectWorkingCommand = async (file: string, ...prefix: string[]): Promise<void> => {
	const {exitCode, stdout, stderr} = await run(
		file,
		[...prefix, 'triage', 'payments/api', '--demo', '--output=json'],
		{reject: false},
	);
	expect(exitCode, stderr).toBe(3);
	expect(JSON.parse(stdout)).toMatchObject({release: {name: 'api'}, recommended: {id: 'rollback'}});
};

beforeAll(async () => {
	await copyProject(repository);
	const git = run({cwd: repository});
	await git`git init`;
	await git`git add .`;
	await git`git -c user.name=Test -c user.email=test@example.test -c commit.gpgsign=false commit --message=Snapshot`;
});

afterAll(async () => {
	await rm(root, {recursive: true});
});

describe.concurrent('installation', {timeout: 900_000}, () => {
	it(
		'works from a tarball packed in a fresh clone, also on the oldest supported Node',
		inTrial(async trial => {
			const command = await installTarball(await clone(), createFolder());
			await expectWorkingCommand(command);

			const node = await installOldestNode(createFolder());
			await expectWorkingCommand(node, command);

			await trial.helm(4, ['install', 'web', chart('web')]);
			await trial.helm(4, ['upgrade', 'web', chart('web'), '--set=mode=green']);
			const env = {
				KUBECONFIG: trial.kubeconfig,
				HOME: trial.home,
				XDG_STATE_HOME: trial.home,
				HELM_BIN: trial.program(4),
			};
			const {stdout} = await run(
				node,
				[command, 'rollback', `${trial.namespace}/web`, '1', '--dry-run', '--output=json'],
				{env},
			);
			expect(JSON.parse(stdout)).toMatchObject({plan: {verdict: 'go', to: 1}});
		}),
	);

	it('works from git as a dependency', async () => {
		const folder = createFolder();
		await writeFile(path.join(folder, 'package.json'), '{}');
		await run('npm', ['install', gitUrl], {cwd: folder});
		await expectWorkingCommand(path.join(folder, 'node_modules/.bin/helm-triage'));
	});

	it('works from git as a global command', async () => {
		const prefix = createFolder();
		await run('npm', ['install', '--global', '--install-links', `--prefix=${prefix}`, gitUrl]);
		await expectWorkingCommand(path.join(prefix, 'bin/helm-triage'));
	});

	it('works from git with npx', async () => {
		await expectWorkingCommand('npx', '--yes', gitUrl);
	});

	it(
		'works as a plugin of Helm 3 and 4, with the context, namespace and driver given to Helm',
		inTrial(async trial => {
			await trial.helm(4, ['install', 'web', chart('web')], {environment: {HELM_DRIVER: 'configmap'}});
			// Without a current context, the cluster is only found through --kube-context.
			const {'current-context': context, ...config} = parse(await readFile(trial.kubeconfig, 'utf8')) as {
				'current-context': string;
			};
			const kubeconfig = path.join(trial.home, 'kubeconfig');
			await writeFile(kubeconfig, stringify(config), {mode: 0o600});
			const flags = [`--kubeconfig=${kubeconfig}`, `--kube-context=${context}`, `--namespace=${trial.namespace}`];

			const source = await clone();
			for (const major of majors) {
				const data = createFolder();
				const env = {
					HELM_DATA_HOME: data,
					HELM_PLUGINS: path.join(data, 'plugins'),
					XDG_STATE_HOME: data,
					HELM_DRIVER: 'configmap',
				};
				await run(trial.program(major), ['plugin', 'install', source], {env});
				const {stdout} = await run(trial.program(major), ['triage', 'list', '--output=json', ...flags], {env});
				// The release is stored in a ConfigMap, so it is listed only if the driver was passed on.
				expect(JSON.parse(stdout)).toMatchObject({releases: [{namespace: trial.namespace, name: 'web'}]});
			}
		}),
	);
});
