import {readFile, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {describe, expect, inject, it} from 'vitest';
import {openSlowCrash} from '../../support/slow-crash.ts';
import {wording} from '../../support/wording.ts';
import {runBundle} from '../bundle.ts';
import {cli} from '../command-line.ts';

const bundle = inject('bundle');

const node = (script: string) => ['--', process.execPath, '-e', script];

describe('watch with a command', () => {
	const withoutCluster = ['watch', 'shop/web', '--kubeconfig=missing'];

	it('passes arguments, input, output and the exit code through, even without a cluster', async () => {
		const script =
			'console.log(process.argv.slice(1).join("|"), fs.readFileSync(0, "utf8")); process.exitCode = 42';
		const {code, stdout, stderr} = await runBundle(
			bundle.cli,
			[...withoutCluster, ...node(script), '--', '$HOME; a b', '--help', '--version'],
			{input: 'values'},
		);
		expect([code, stdout]).toEqual([42, '$HOME; a b|--help|--version values\n']);
		expect(stderr).toEqual(wording());
	});

	it('refuses a command other than Helm as a plugin, where it would lose its cluster flags', async () => {
		const result = await runBundle(bundle.cli, [...withoutCluster, ...node('console.log("ran")')], {
			environment: {HELM_PLUGIN_NAME: 'triage'},
		});
		expect(result).toMatchObject({code: 2, stdout: ''});
	});

	it.each(['SIGINT', 'SIGTERM', 'SIGHUP'])('forwards %s and waits for the command', async signal => {
		const script = `process.on("${signal}", () => process.exit(17)); setInterval(Date, 1000); process.kill(process.ppid, "${signal}")`;
		expect(await runBundle(bundle.cli, [...withoutCluster, ...node(script)])).toMatchObject({code: 17});
	});

	it('saves its evidence after a signal without waiting for the command', async () => {
		const file = path.join(bundle.folder, 'cancelled.md');
		const script = `process.on("SIGINT", Date); setInterval(() => fs.existsSync(process.argv[1]) && process.exit(17), 50); process.kill(process.ppid, "SIGINT")`;
		const watch = ['watch', 'payments/fraud', '--demo', `--summary=${file}`];
		expect(await runBundle(bundle.cli, [...watch, ...node(script), file])).toMatchObject({code: 17});
		expect(await readFile(file, 'utf8')).toMatch(
			/the command was interrupted.*No new revision of payments\/fraud/sv,
		);
	});

	it.each([
		[137, node('process.kill(process.pid, "SIGKILL")')],
		[127, ['--', './no-such-program']],
		[126, ['--', import.meta.filename]],
	])('exits %i as a shell would', async (code, command) => {
		expect(await runBundle(bundle.cli, [...withoutCluster, ...command])).toMatchObject({code});
	});

	it('keeps the exit code after an internal error', async () => {
		const {session} = await openSlowCrash();
		const list = () => {
			throw new Error('a bug');
		};

		const {code, stderr} = await cli(['watch', 'web', ...node('0')], {
			session: {...session, store: {...session.store, list}},
		});
		expect(code).toBe(0);
		expect(stderr.split('\n')).toContainEqual(wording('internal error'));
	});

	it('points to the release name if the command did not touch that release', async () => {
		const {code, stderr} = await cli(['watch', 'payments/wbe', ...node('0')], await openSlowCrash());
		expect(code).toBe(0);
		expect(stderr).toEqual(wording('payments/wbe'));
	});

	it('keeps the exit code if its files cannot be written', async () => {
		const file = path.join(bundle.folder, 'missing/file');
		const {code, stderr} = await cli(
			['watch', 'payments/web', `--summary=${file}`, `--snapshot=${file}`, ...node('0')],
			await openSlowCrash(),
		);
		expect(code).toBe(0);
		expect(stderr.split('\n').filter(line => line.includes('missing/file'))).toEqual([
			wording('summary'),
			wording('snapshot'),
		]);
	});
});

describe('watch without a command', () => {
	it('exits 3 for a failing release and appends to the summary', async () => {
		const file = path.join(bundle.folder, 'summary.md');
		await writeFile(file, 'Earlier step\n');
		expect(await cli(['watch', 'payments/web', `--summary=${file}`], await openSlowCrash())).toMatchObject({
			code: 3,
		});
		expect(await readFile(file, 'utf8')).toMatch(/^Earlier step\n## Deploy of payments\/web.*invalid batch size/sv);
	});

	it('exits 4 if the release never appears', async () => {
		expect(await cli(['watch', 'payments/other'], await openSlowCrash())).toMatchObject({code: 4});
	});
});
