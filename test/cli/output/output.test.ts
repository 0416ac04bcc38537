import {describe, expect, it} from 'vitest';
import {createOutput} from '../../../source/cli/output/output.ts';
import type {AsyncTask} from '../../../source/shared/progress.ts';
import {fail, ok} from '../../../source/shared/result.ts';
import {safeLiteral} from '../../../source/shared/safe-text.ts';
import {createHost, type HostOptions} from '../host.ts';
import {plainRedactor} from './plain-redactor.ts';

const createTestOutput = (options: HostOptions = {}) => {
	const testHost = createHost(options);
	return {...testHost, output: createOutput(testHost.host, plainRedactor('hunter2-hunter2'), false)};
};

describe('CLI output', () => {
	it('writes to stdout with exactly one trailing newline', () => {
		const {output, written} = createTestOutput();
		output.print(safeLiteral('one'));
		output.print(safeLiteral('two\n'));
		expect(written).toEqual({stdout: 'one\ntwo\n', stderr: ''});
	});

	it('writes an error and its hint to stderr and returns the exit code', () => {
		const {output, written} = createTestOutput();
		const code = output.problem(
			fail(
				'forbidden',
				'You may not list secrets, token hunter2-hunter2.',
				'Ask for the role.\nOr name a release.',
			).problem,
		);
		expect(code).toBe(5);
		expect(written).toEqual({
			stdout: '',
			stderr: 'helm-triage: You may not list secrets, token ⟨#0001⟩.\n  Ask for the role.\n  Or name a release.\n',
		});
	});

	it('redacts text before JSON escaping', () => {
		const {output, written} = createTestOutput();
		output.json({text: output.text('a "hunter2-hunter2"\nb')});
		expect(JSON.parse(written.stdout)).toEqual({text: 'a "⟨#0001⟩"\nb'});
	});

	it('escapes terminal control characters in JSON', () => {
		const {output, written} = createTestOutput();
		output.json({text: output.text('a\u{9B}31m\u{202E}b')});
		expect(written.stdout).toBe(`{\n  "text": "a${String.raw`\u009b31m\u202e`}b"\n}\n`);
	});

	it('collapses multi-line text into one line', () => {
		const {output} = createTestOutput();
		expect(output.line('failed:\n\t* job x \n\n')).toBe('failed: * job x');
	});

	it('keeps a valid resource name that matches a secret, but redacts other text', () => {
		const {output} = createTestOutput();
		expect(output.name('hunter2-hunter2')).toBe('hunter2-hunter2');
		expect(output.name('no name: hunter2-hunter2')).toBe('no name: ⟨#0001⟩');
	});

	it('strips escape sequences from a command without redacting it', () => {
		const {output} = createTestOutput();
		expect(output.command('helm rollback hunter2-hunter2 3\u{1B}[31m')).toBe('helm rollback hunter2-hunter2 3');
	});

	it("switches to the session's redactor", () => {
		const {output} = createTestOutput();
		output.redactWith(plainRedactor('other'));
		expect(output.text('hunter2-hunter2 other')).toBe('hunter2-hunter2 ⟨#0001⟩');
	});
});

describe('progress', () => {
	type Gate = {readonly promise: Promise<void>; readonly resolve: () => void};
	const gate = (): Gate => Promise.withResolvers<undefined>() as unknown as Gate;

	async function* work(opened: Gate): AsyncTask<string> {
		yield {kind: 'progress', what: 'reading records', done: 3, total: 12};
		await opened.promise;
		yield {kind: 'progress', what: 'reading records', done: 4, total: null};
		return ok('done');
	}

	it('appears after a delay and is cleared when the task ends', async () => {
		const {output, written, passTime} = createTestOutput({terminal: true});
		const opened = gate();
		const drained = output.drain(work(opened));
		await Promise.resolve();
		await Promise.resolve();
		expect(written.stderr).toBe('');
		passTime();
		expect(written.stderr).toBe('\r\u{1B}[2Kreading records 3 of 12');
		opened.resolve();
		expect(await drained).toEqual(ok('done'));
		expect(written.stderr).toBe('\r\u{1B}[2Kreading records 3 of 12\r\u{1B}[2Kreading records\r\u{1B}[2K');
		expect(written.stdout).toBe('');
	});

	it('stays hidden for a fast task', async () => {
		const {output, written, passTime} = createTestOutput({terminal: true});
		const opened = gate();
		opened.resolve();
		await output.drain(work(opened));
		passTime();
		expect(written.stderr).toBe('');
	});

	it('stays hidden when stderr is not a terminal', async () => {
		const {output, written, passTime} = createTestOutput();
		const opened = gate();
		const drained = output.drain(work(opened));
		passTime();
		opened.resolve();
		await drained;
		expect(written.stderr).toBe('');
	});
});
