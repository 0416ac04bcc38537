import {mkdtemp, readFile, rm} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {gunzipSync} from 'node:zlib';
import {expect, it, onTestFinished} from 'vitest';
import type {Triage} from '../../source/triage/types.ts';
import {runCli} from '../cli/host.ts';
import {openRecording} from './recordings.ts';

const secrets = ['inline-Zq81xPw4', 'referenced-Lm27cVt9'];
const patches = {
	'HelmRelease/web': {spec: {values: {password: secrets[0]!}}},
	'ConfigMap/values': {data: {'values.yaml': `tag: missing\ndb:\n  password: ${secrets[1]}\n`}},
};

it.each([
	['target-namespace-failed', 'apps/web'],
	['suspended', 'shop/web'],
	['no-revision', 'shop/feed'],
])('keeps the diagnosis of %s in a snapshot, without secrets', async (recording, release) => {
	const folder = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-flux-'));
	onTestFinished(async () => rm(folder, {recursive: true}));
	const file = path.join(folder, 'snapshot.tar.gz');
	const {run, triage} = await openRecording(recording, {patches});
	const saved = await run(`snapshot ${release} --file=${file}`);
	expect(saved.code, saved.stderr).toBe(0);

	const {findings} = await triage(release);
	const {stdout, stderr} = await runCli(['triage', release, `--from=${file}`, '-o', 'json']);
	expect((JSON.parse(stdout) as Triage).findings, stderr).toMatchObject(findings.map(({title}) => ({title})));
	expect(gunzipSync(await readFile(file)).toString()).not.toMatch(new RegExp(secrets.join('|'), 'v'));
});
