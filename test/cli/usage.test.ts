import {describe, expect, it} from 'vitest';
import {loadCommands} from '../../source/cli/command.ts';
import {parseFlags} from '../../source/cli/parse/flags.ts';
import {allCommands, createActionCommands} from '../../source/cli/registry.ts';
import {exitCodes, getCommandFlags} from '../../source/cli/usage.ts';
import {exitCodesByError} from '../../source/shared/result.ts';
import {wording} from '../support/wording.ts';
import {runCli} from './host.ts';

const names = Object.keys(allCommands);

describe('help', () => {
	it('lists every command, flag and exit code, and fits 80 columns', async () => {
		const {code, stdout, stderr} = await runCli(['help']);
		expect({code, stderr}).toEqual({code: 0, stderr: ''});
		expect(names.filter(name => !stdout.includes(`\n  ${name} `))).toEqual([]);
		expect(stdout).toContain('  -n, --namespace NAME');
		expect(stdout).toMatch(/^ {2}130 {2}\w/mv);
		expect(Math.max(...stdout.split('\n').map(({length}) => length))).toBeLessThanOrEqual(80);
	});

	it('starts with examples and groups commands by task', async () => {
		const {stdout} = await runCli(['help']);
		const sections = stdout.split('\n\n');
		expect(sections[1]).toMatch(/^Examples\n/v);
		expect(sections.find(section => section.includes('\n  triage '))).toMatch(/^Diagnose problems/v);
		expect(sections.find(section => section.includes('\n  rollback '))).toEqual(wording());
	});

	it('uses only valid flags in examples', async () => {
		for (const command of await loadCommands(allCommands)) {
			expect(
				(command.examples ?? []).filter(line => !parseFlags(line.split(' '), getCommandFlags(command), '').ok),
			).toEqual([]);
		}
	});

	it.each([['--help'], ['-h'], ['-h', '--demo']])('prints the same text for %s', async (...line) => {
		expect(await runCli(line)).toEqual(await runCli(['help']));
	});

	it.each(names)('shows the usage of %s within 80 columns', async name => {
		const help = await runCli(['help', name]);
		expect(help).toMatchObject({code: 0, stderr: ''});
		expect(help.stdout).toContain(`Usage\n  helm-triage ${name}`);
		expect(Math.max(...help.stdout.split('\n').map(({length}) => length))).toBeLessThanOrEqual(80);
		expect(await runCli([name, '--help'])).toEqual(help);
		expect(await runCli(['-h', name])).toEqual(help);
	});

	it('suggests a similar name for an unknown command', async () => {
		expect(await runCli(['help', 'histroy'])).toEqual({code: 2, stdout: '', stderr: wording('histroy')});
	});
});

describe('command registry', () => {
	it('lists exactly the actions under "Fix a release"', async () => {
		const {stdout} = await runCli(['help']);
		const section = stdout.split('\n\n').find(text => text.includes('\n  rollback '))!;
		expect(section.match(/(?<=^ {2})\S+/gmv)).toEqual(Object.keys(createActionCommands()));
	});

	it("uses the registered name in each command's usage", async () => {
		const loaded = await loadCommands(allCommands);
		expect(loaded.map(({name}) => name)).toEqual(names);
		expect(loaded.filter(({usage, name}) => usage.some(line => line.split(' ')[0] !== name))).toEqual([]);
	});

	it('declares no long or short flag twice', async () => {
		for (const command of await loadCommands(allCommands)) {
			const flags = getCommandFlags(command);
			const letters = flags.map(({short}) => short).filter(short => short !== null);
			expect(new Set(flags.map(({name}) => name)).size).toBe(flags.length);
			expect(new Set(letters).size).toBe(letters.length);
		}
	});

	it('documents the exit code of every error', () => {
		const explained = new Set(exitCodes.map(([code]) => code));
		expect(Object.values(exitCodesByError).filter(code => !explained.has(code))).toEqual([]);
	});
});
