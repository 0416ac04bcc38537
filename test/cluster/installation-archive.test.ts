/** The archive for this platform, on a machine that has no Node.js. */
import {mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {Client} from '@modelcontextprotocol/client';
import {StdioClientTransport} from '@modelcontextprotocol/client/stdio';
import {execa} from 'execa';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {version} from '../../source/cli/version.ts';
import {helmHistory} from './harness/helm-history.ts';
import {copyProject, runAsUser} from './harness/package.ts';
import {inTrial} from './harness/start-trial.ts';
import {openTerminal} from './harness/terminal.ts';
import {chart, majors} from './harness/trial.ts';

const root = mkdtempSync(path.join(tmpdir(), 'helm-triage-archive-'));
const platform = `${process.platform}-${process.arch}`;
const extracted = path.join(root, 'helm-triage');
const archive = path.join(root, `helm-triage-${version}-${platform}.tar.gz`);
const bin = path.join(root, 'bin');
const command = path.join(bin, 'helm-triage');

const runWithoutNode = async (file: string, argv: string[], environment: Record<string, string> = {}) =>
	execa(file, argv, {env: {PATH: bin, HOME: root, ...environment}, extendEnv: false, stdin: 'ignore'});

beforeAll(async () => {
	const project = path.join(root, 'project');
	await copyProject(project);
	symlinkSync(path.resolve('node_modules'), path.join(project, 'node_modules'));
	await runAsUser('npm', ['run', 'archives', platform], {cwd: project});
	await execa('sha256sum', ['--check', 'SHA256SUMS'], {cwd: path.join(project, 'archives')});
	renameSync(path.join(project, 'archives', path.basename(archive)), archive);
	await execa('tar', ['-xzf', archive, '-C', root]);
	rmSync(project, {recursive: true});

	mkdirSync(bin);
	symlinkSync(path.relative(bin, path.join(extracted, 'helm-triage')), command);
	for (const utility of ['readlink', 'dirname', 'rm', 'sh']) {
		const {stdout} = await execa('sh', ['-c', `command -v ${utility}`]);
		symlinkSync(stdout, path.join(bin, utility));
	}
}, 900_000);

afterAll(() => {
	rmSync(root, {recursive: true});
});

describe('the archive', () => {
	it('lists the bundled packages and the runtime, but no build tool', () => {
		const {components} = JSON.parse(readFileSync(path.join(extracted, 'distribution/sbom.cdx.json'), 'utf8')) as {
			components: Array<{name: string}>;
		};
		const names = components.map(({name}) => name);
		expect(names).toEqual(expect.arrayContaining(['ink', 'yaml', expect.stringContaining(platform)]));
		expect(names.filter(name => ['esbuild', 'vitest', 'undici'].includes(name))).toEqual([]);
	});

	it(
		'opens the UI',
		inTrial(async trial => {
			const {press, waitFor} = await openTerminal(trial, [
				'env',
				`PATH=${bin}`,
				command,
				'payments/fraud',
				'--demo',
			]);
			expect(await waitFor('64Mi memory limit')).toContain('OOMKilled');
			await press('C-c');
			// The diagnosis also contains "exit code", so match only the shell's line.
			const screen = await waitFor(/^exit code \d+$|Press ctrl-c again/mv);
			// The first ctrl-c only cancels a read that is still running.
			if (screen.includes('Press ctrl-c again')) {
				await press('C-c');
			}

			await waitFor(/^exit code \d+$/mv);
		}),
	);

	it('serves MCP', async () => {
		const client = new Client({name: 'test', version: '1.0.0'});
		await client.connect(
			new StdioClientTransport({command, args: ['mcp', '--demo'], env: {PATH: bin, HOME: root}}),
		);
		const {content} = await client.callTool({name: 'list', arguments: {}});
		await client.close();
		expect(JSON.stringify(content)).toContain('fraud');
	});

	it.concurrent.each(majors)('rolls back as a plugin of Helm %i', async major =>
		inTrial(async trial => {
			await trial.helm(major, ['install', 'web', chart('web')]);
			await trial.helm(major, ['upgrade', 'web', chart('web'), '--set=mode=green']);
			const environment = {HOME: trial.home, KUBECONFIG: trial.kubeconfig, HELM_NAMESPACE: trial.namespace};
			const helm = async (...argv: string[]) => runWithoutNode(trial.program(major), argv, environment);
			await helm('plugin', 'install', ...(major === 4 ? [archive, '--verify=false'] : [extracted]));
			// A second copy under another name would disable all plugins.
			await expect(helm('plugin', 'install', extracted)).rejects.toThrow('plugin already exists');
			const rollback = ['triage', 'rollback', 'web', '1', '--watch-for=0'];
			const {stdout} = await helm(...rollback, '--dry-run', '--output=json');
			const {plan} = JSON.parse(stdout) as {plan: {digest: string}};
			await helm(...rollback, '--confirm=web', `--digest=${plan.digest}`);
			const history = await helmHistory(trial, major, 'web');
			expect(history.at(-1)).toMatchObject({status: 'deployed', description: 'Rollback to 1'});
		})(),
	);
});
