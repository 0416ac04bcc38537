import {chmodSync, existsSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {afterAll, describe, expect, it} from 'vitest';
import {createFolder, stuckRelease} from '../folder.ts';
import {runCli} from '../host.ts';
import {wording} from '../../support/wording.ts';

const {folder, file, remove} = createFolder();
afterAll(remove);
file('api.yaml', stuckRelease());

const complete = async (line: string) => {
	const {code, stdout, stderr} = await runCli(['__complete', '--', ...line.split(' ')], {
		environment: {HOME: folder, NS: 'payments'},
	});
	expect({code, stderr}).toEqual({code: 0, stderr: ''});
	return stdout.split('\n').filter(Boolean);
};

describe('completion candidates', () => {
	it.each([
		['roll', ['rollback']],
		['help dr', ['drift']],
		['ls --fa', ['--failed']],
		['list --version', ['--version']],
		['list -o y', ['yaml']],
		['list --output=j', ['--output=json']],
		['list -n sea', ['search']],
		['triage -n shop ca', ['cart', 'catalog']],
		['rollback sea', ['search/gateway', 'search/indexer', 'search/suggest']],
		['shop/ch', ['shop/checkout']],
		['drift payments/api@', ['payments/api@1', 'payments/api@2']],
		['rollback payments/api ', ['1', '2']],
		['get values payments/api --revision ', ['1', '2']],
		['get m', ['manifest', 'metadata']],
		['group r', ['rollback']],
		['group rollback shop/web data/k', ['data/kafka']],
		['runbook hook-', ['hook-failed', 'hook-leftover']],
		['completion ', ['bash', 'fish', 'zsh']],
		['explain ', [':files']],
		['list --config=', [':files']],
		['rollback shop/web --confirm ', []],
		['triage --bogus ', []],
	])('completes "%s"', async (line, candidates) => {
		expect(await complete(`--demo ${line}`)).toEqual(candidates);
	});

	it('expands ~ and variables in earlier arguments, and writes no trace', async () => {
		expect(await complete('triage --from ~/api.yaml --trace ~/trace.log -n "$NS" ')).toEqual(['api']);
		expect(existsSync(path.join(folder, 'trace.log'))).toBe(false);
	});

	it('prints nothing when releases cannot be read', async () => {
		expect(await complete('triage --from ~/missing.yaml ')).toEqual([]);
	});

	it('omits names that a shell would interpret', async () => {
		file('unsafe.yaml', `${stuckRelease()}---\n${stuckRelease().replaceAll(/\bapi\b/gv, 'a;id')}`);
		expect(await complete('triage --from ~/unsafe.yaml -n payments ')).toEqual(['api']);
	});
});

describe('completion scripts', () => {
	chmodSync(file('helm-triage', '#!/bin/sh\nexec "$TEST_NODE" "$TEST_CLI" "$@"\n'), 0o755);
	const env = {
		HOME: folder,
		PATH: `${folder}:${process.env['PATH']}`,
		TEST_NODE: process.execPath,
		TEST_CLI: path.resolve('source/cli.ts'),
	};
	const line = 'helm-triage triage --from=api.yaml -n payments a';

	it.for([
		['bash', `COMP_LINE='${line}'; COMP_POINT=${line.length}; _helm_triage helm-triage a; echo "\${COMPREPLY[@]}"`],
		['fish', `complete -C '${line}'`],
	] as const)('completes a release name in %s', async ([shell, request], {skip}) => {
		const {stdout: script} = await runCli(['completion', shell]);
		const result = await execa(shell, ['-c', script + request], {cwd: folder, env, stdin: 'ignore', reject: false});
		skip(result.code === 'ENOENT', `${shell} is not installed`);
		expect(result.stdout).toBe('api');
	});

	it('rejects other shells', async () => {
		const {code, stderr} = await runCli(['completion', 'powershell']);
		expect(code).toBe(2);
		expect(stderr).toEqual(wording());
	});
});
