/** Everything that version 0.1.0 offered to scripts is still there. See fixtures/compatibility/readme.md. */
import {readFileSync} from 'node:fs';
import {beforeAll, describe, expect, it} from 'vitest';
import {runCli} from '../cli/host.ts';
import {describeInterface} from './public-interface.ts';

const readFixture = (name: string) =>
	Object.entries(JSON.parse(readFileSync(`fixtures/compatibility/${name}`, 'utf8')) as Record<string, string[]>);

describe('commands and flags', () => {
	it.each(readFixture('flags.json'))('%s accepts its released flags and their values', async (command, flags) => {
		const run = async (flag: string) =>
			runCli([...command.split(' '), ...flag.split(' '), '--config=missing.yaml']);
		// A command that gets as far as reading the missing file has accepted its flags.
		const rejected = await run('--no-such-flag');
		expect(rejected.code).toBe(2);
		expect(rejected.stderr).not.toContain('missing.yaml');
		for (const flag of flags) {
			const {stderr} = await run(flag);
			expect.soft(stderr, flag).toContain('missing.yaml');
		}
	});
});

it('accepts every released config key', async () => {
	expect(await runCli(['runbook', '--config=fixtures/compatibility/config.yaml'])).toMatchObject({
		code: 0,
		stderr: '',
	});
});

describe('JSON output, stored files and codes', () => {
	let current: ReadonlyMap<string, ReadonlySet<string>>;

	beforeAll(async () => {
		current = await describeInterface();
	}, 300_000);

	it.each(readFixture('interface.json'))('%s: nothing was removed', (section, released) => {
		expect(released.filter(entry => !current.get(section)?.has(entry))).toEqual([]);
	});
});
