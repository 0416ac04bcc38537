/** The other tests run on the newest Node. These require the same output from the oldest supported one. */
import {globSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {releaseText} from '../cli/records.ts';
import {harmlessLines} from '../redact/harmless.ts';
import {secretTexts} from '../redact/secrets.ts';
import {plantedReleaseJson} from '../support/secrets/release.ts';
import {getBundle} from './harness/built.ts';
import {installOldestNode} from './harness/package.ts';

type CommandResult = {argv: string[]; code: number; output: string};

const root = mkdtempSync(path.join(tmpdir(), 'helm-triage-oldest-node-'));
const bundle = getBundle();
let oldestNode: string;

beforeAll(async () => {
	oldestNode = await installOldestNode(root);
}, 600_000);

afterAll(() => {
	rmSync(root, {recursive: true});
});

const writeInput = (text: string): string => {
	const file = path.join(mkdtempSync(path.join(root, 'input-')), 'input');
	writeFileSync(file, text);
	return file;
};

async function runOn(node: string, commands: string[][]): Promise<CommandResult[]> {
	const file = writeInput(JSON.stringify(commands));
	await execa(node, [path.join(import.meta.dirname, 'harness/run-commands.js'), bundle.cli, file, file], {
		env: {HOME: path.dirname(file), PATH: ''},
		extendEnv: false,
		stdin: 'ignore',
	});
	// Fingerprints of secrets are keyed for each session.
	return JSON.parse(readFileSync(file, 'utf8').replaceAll(/#[\da-f]{4,16}⟩/gv, '#⟩')) as CommandResult[];
}

async function expectSameOutput(commands: string[][]): Promise<CommandResult[]> {
	const [oldest, newest] = await Promise.all([runOn(oldestNode, commands), runOn(process.execPath, commands)]);
	expect(newest).toHaveLength(commands.length);
	// Equal usage errors or crashes would prove nothing.
	expect(newest.filter(({code, output}) => code === 2 || output.includes('Internal error in helm-triage'))).toEqual(
		[],
	);
	for (const [index, result] of oldest.entries()) {
		expect.soft(result).toEqual(newest[index]);
	}

	return newest;
}

const listReleaseNames = (folder: string): ReadonlySet<string> =>
	new Set(
		globSync(`${folder}/{objects.json,records.yaml}`).flatMap(file =>
			Array.from(
				readFileSync(file, 'utf8').matchAll(/sh\.helm\.release\.v1\.([\w\-]+)\.v\d/gv),
				([, name]) => name!,
			),
		),
	);

const readJson = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));

describe('the oldest supported Node', {timeout: 900_000}, () => {
	it('gives the same output for the demo', async () => {
		const commands = [['triage', '--full'], ['drift'], ['report'], ['rollback', '--dry-run']];
		await expectSameOutput([
			...['payments/fraud', 'payments/api', 'shop/orders'].flatMap(release =>
				commands.map(([name, ...flags]) => [name!, release, '--demo', ...flags]),
			),
			['list', '--demo'],
			['triage', 'deployment/fraud', '--namespace=payments', '--demo'],
			['triage', 'svc/fraud', '--namespace=payments', '--demo'],
			['adopt', 'shop/reviews', 'ingress/reviews', '--dry-run', '--demo'],
			['scan', '--demo', '--logs', '--output=json'],
		]);
	});

	it('gives the same diagnosis for the recorded scenarios', async () => {
		const folders = globSync('fixtures/{flux,real,scenarios}/*/scenario.json').map(file => path.dirname(file));
		const results = await expectSameOutput(
			folders.flatMap(folder =>
				Array.from(listReleaseNames(folder), name => ['triage', name, `--from=${folder}`, '--output=json']),
			),
		);
		expect(results.filter(({code}) => code === 3).length).toBeGreaterThan(100);
	});

	it('redacts the same text', async () => {
		const secrets = Object.values(secretTexts).flat();
		const texts = [...secrets.map(([text]) => text), ...Object.values(harmlessLines).flat()];
		const release = JSON.parse(releaseText()) as {info: object};
		const planted = writeInput(plantedReleaseJson());
		const results = await expectSameOutput([
			...texts.map(notes => [
				'decode',
				writeInput(JSON.stringify({...release, info: {...release.info, notes}})),
				'notes',
			]),
			...['manifest', 'values', 'hooks', 'notes'].map(part => ['decode', planted, part, '--redacted']),
		]);
		expect(results.filter(({output}) => output.includes('#⟩')).length).toBeGreaterThanOrEqual(secrets.length);
	});

	it('explains the same errors', async () => {
		const samples = globSync('fixtures/errors/*.json').flatMap(file =>
			Object.values(readJson(file) as Record<string, string | {text: string}>),
		);
		const files = [
			...samples.map(sample => writeInput(typeof sample === 'string' ? sample : sample.text)),
			...globSync('fixtures/errors/logs/*'),
		];
		const results = await expectSameOutput(files.map(file => ['explain', file, '--output=json']));
		expect(results.filter(({code}) => code === 3).length).toBeGreaterThan(100);
	});
});
