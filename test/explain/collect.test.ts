import {gzipSync} from 'node:zlib';
import {zipSync} from 'fflate';
import {describe, expect, it} from 'vitest';
import {explainLogFile, maxExplainLogBytes} from '../../source/explain/collect.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {LocalSession} from '../../source/session/decode-file.ts';
import {fail, ok, type Result} from '../../source/shared/result.ts';
import {createInputOnlyFiles} from '../support/builders/one-input.ts';
import {drain} from '../support/builders/session.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const createSession = (input: Result<Uint8Array>) => {
	const {files, asked} = createInputOnlyFiles(input);
	const session: LocalSession = {files, maxDecodedBytes: 1, redactor: createRedactor(new Uint8Array(32))};
	return {session, asked};
};

const lock = 'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress\n';

const explain = async (input: Uint8Array | string, path = 'deploy.log') => {
	const {session, asked} = createSession(ok(Buffer.from(input)));
	const {steps, result} = await drain(explainLogFile(session, {path}, signal));
	return {session, asked, steps, result};
};

describe('explainLogFile', () => {
	it('reads up to 64 MiB and reports progress', async () => {
		const {asked, steps, result} = await explain(`begin\n${lock}`);
		expect(asked).toEqual([{path: 'deploy.log', limit: maxExplainLogBytes}]);
		expect(maxExplainLogBytes).toBe(64 * 1024 * 1024);
		expect(steps[0]).toMatchObject({kind: 'progress', what: 'reading deploy.log'});
		expect(result).toMatchObject({
			ok: true,
			value: {findings: [{row: 'stale-upgrade-lock', line: 2}], isWhole: true, lines: 2},
		});
	});

	it("reads each job in GitHub's log archive once", async () => {
		const log = Buffer.from(`begin\n${lock}`);
		const {result} = await explain(zipSync({'0_deploy.txt': log, 'deploy/3_Run helm.txt': log}), 'logs.zip');
		expect(result).toMatchObject({ok: true, value: {findings: [{row: 'stale-upgrade-lock', line: 2}], lines: 2}});
	});

	it('reads UTF-16 output from PowerShell', async () => {
		const {result} = await explain(Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from(lock, 'utf16le')]));
		expect(result).toMatchObject({ok: true, value: {findings: [{row: 'stale-upgrade-lock'}]}});
	});

	it.each([
		['binary', Buffer.from([1, 0, 2, 255, 254]), wording('deploy.log')],
		['compressed', gzipSync(lock), wording('deploy.log')],
	])('rejects %s input', async (_, input, message) => {
		const {result} = await explain(input);
		expect(result).toMatchObject({ok: false, problem: {code: 'input-unreadable', message}});
	});

	it.each([
		[fail('not-found', 'There is no file a.'), 'not-found'],
		[fail('usage', 'a is a folder.', 'Open it otherwise.'), 'usage'],
		[fail('input-unreadable', 'a is larger than 1 bytes.', 'Give less.'), 'input-unreadable'],
		[fail('interrupted', 'Reading a was interrupted.'), 'interrupted'],
	])('returns a read error with a log-specific hint: %j', async (problem, code) => {
		const {result} = await drain(explainLogFile(createSession(problem).session, {path: 'a'}, signal));
		expect(result).toMatchObject({ok: false, problem: {code, message: problem.problem.message}});
		expect(JSON.stringify(result)).not.toContain('Open it otherwise');
	});

	it('stops when it is interrupted', async () => {
		const controller = new AbortController();
		controller.abort();
		const {session} = createSession(ok(Buffer.from(lock.repeat(50_000))));
		const {result} = await drain(explainLogFile(session, {path: 'a'}, controller.signal));
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});

	it('redacts secrets that appear elsewhere in the log', async () => {
		const {session, result} = await explain(
			`${[
				'helm upgrade api ./api --set db.password=Kx-77-water-hill',
				'Error: UPGRADE FAILED: failed to replace object: Secret "api-db" is invalid: data: Bright-Otter-09',
				'Error: UPGRADE FAILED: cannot patch "api" with kind Deployment: admission webhook "guard.example.test" denied the request: Kx-77-water-hill is too weak, and so is Bright-Otter-09',
			].join('\n')}\n`,
		);
		expect(result).toMatchObject({ok: true});
		const redacted = result.ok ? result.value.findings.map(({text}) => session.redactor.text(text)).join('\n') : '';
		expect(redacted).toContain('denied the request');
		expect(redacted).not.toMatch(/Kx-77|Bright-Otter/v);
	});
});
