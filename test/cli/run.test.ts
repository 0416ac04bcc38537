import {describe, expect, it} from 'vitest';
import type {SessionFactories} from '../../source/cli/call.ts';
import {runWithAllCommands} from '../../source/cli/registry.ts';
import type {Session} from '../../source/session/types.ts';
import {fail} from '../../source/shared/result.ts';
import {wording} from '../support/wording.ts';
import {createHost, runCli, type HostOptions} from './host.ts';

const broken = async (): Promise<never> => {
	throw new TypeError('cannot read password=orange-tractor-91 of undefined');
};

const failingFactories: SessionFactories = {
	compose: broken,
	composeLocal: broken,
	composeConfig: broken,
	startInterface: broken,
};

const runWithFactories = async (
	line: readonly string[],
	changes: Partial<SessionFactories>,
	options: HostOptions = {},
) => {
	const {host, written} = createHost(options);
	const code = await runWithAllCommands(line, host, {...failingFactories, ...changes});
	return {code, ...written};
};

describe('internal errors', () => {
	it('prints a redacted message with a hint and exits 1', async () => {
		const result = await runWithFactories(['list'], {});
		expect(result).toMatchObject({code: 1, stdout: ''});
		expect(result.stderr).toEqual(wording());
		expect(result.stderr).not.toContain('orange-tractor-91');
	});

	it('prints a redacted stack trace with HELM_TRIAGE_DEBUG', async () => {
		const {stderr} = await runWithFactories(['list'], {}, {environment: {HELM_TRIAGE_DEBUG: '1'}});
		expect(stderr).toContain('run.test.ts');
		expect(stderr).not.toContain('orange-tractor-91');
	});

	it('exits 1 when starting the UI throws', async () => {
		expect(await runWithFactories([], {}, {terminal: true})).toMatchObject({code: 1, stdout: ''});
	});
});

describe('interruption', () => {
	it.each(['list', 'history api', 'triage api', 'show api values --redacted'])(
		'exits 130 on Ctrl-C during %s',
		async line => {
			const result = await runCli([...line.split(' '), '--demo'], {stopped: 'interrupted'});
			expect(result).toMatchObject({code: 130, stdout: ''});
			expect(result.stderr).toMatch(/^helm-triage: .+interrupted/v);
		},
	);

	it('exits 0 when the output pipe closes', async () => {
		expect(await runCli(['list', '--demo'], {stopped: 'closed'})).toMatchObject({code: 0});
	});
});

describe('starting the UI', () => {
	const problem = fail('unreachable', 'No answer from the cluster.');

	it('exits 6 when the cluster is unreachable', async () => {
		expect(await runWithFactories([], {compose: async () => problem}, {terminal: true})).toEqual({
			code: 6,
			stdout: '',
			stderr: wording(),
		});
	});

	it.each([
		[['--demo'], {demo: true}],
		[['--no-color'], {environment: {NO_COLOR: '1'}}],
		[['--from', 'x', '-n', 'y'], {from: 'x', namespace: 'y'}],
	])('passes %j to the UI', async (line, options) => {
		const seen: unknown[] = [];
		const session = Object.create(null) as Session;
		const result = await runWithFactories(
			line,
			{
				compose: async () => ({ok: true, value: session}),
				async startInterface(_, given) {
					seen.push(given);
					return 0;
				},
			},
			{terminal: true},
		);
		expect(result.code).toBe(0);
		expect(seen).toMatchObject([options]);
	});

	it.each([
		[['--', 'api', 'web'], wording()],
		[['--bogus'], wording('--bogus')],
		[['-o', 'json'], wording()],
	])('rejects %j', async (line, message) => {
		const result = await runWithFactories(line, {}, {terminal: true});
		expect(result).toMatchObject({code: 2, stdout: ''});
		expect(result.stderr).toEqual(message);
	});
});
