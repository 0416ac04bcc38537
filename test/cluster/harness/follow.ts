/** Plays a user who runs only the commands that triage prints. */
import path from 'node:path';
import {expect} from 'vitest';
import type {Finding, Option, Triage} from '../../../source/triage/types.ts';
import type {createCommandLine} from './in-process.ts';
import type {Major, Trial} from './trial.ts';

type CommandLine = ReturnType<typeof createCommandLine>;

/** Printed commands quote only with single quotes. The test's command line adds the namespace and Helm itself. */
const splitCommand = (command: string): readonly string[] =>
	(command.match(/(?:'[^']*'|[^\s'])+/gv) ?? [])
		.map(word => word.replaceAll("'", ''))
		.filter(word => !/^--(?:namespace|helm)=/v.test(word));

const actionPattern = /^helm-triage (?:rollback|upgrade|unlock|adopt|repair|restart|delete-pod|flux|uninstall) /v;

export async function runPrinted(trial: Trial, major: Major, cli: CommandLine, command: string): Promise<string> {
	const [program, ...line] = splitCommand(command);
	if (actionPattern.test(command)) {
		return cli.act(...line);
	}

	if (program === 'helm-triage') {
		const {stdout} = await cli.run(...line);
		return stdout;
	}

	const {stdout} = await (path.basename(program!) === 'kubectl' ? trial.kubectl(line) : trial.helm(major, line));
	return stdout;
}

type PrintedOption = Omit<Option, 'needs'> & {readonly needs: string | null};

/** The output of `triage -o json`, where prerequisites are text. */
export type PrintedTriage = Omit<Triage, 'findings' | 'recommended'> & {
	readonly findings: ReadonlyArray<Omit<Finding, 'options'> & {readonly options: readonly PrintedOption[]}>;
	readonly recommended: PrintedOption | null;
};

const isReady = ({command, needs, effect}: PrintedOption): boolean =>
	command !== null && needs === null && !effect.startsWith('Blocked by preflight');

/** Whether recommended or not, a command without a stated obstacle must have a plan that passes. */
export async function expectOptionsToPass(cli: CommandLine, {findings}: PrintedTriage): Promise<void> {
	const commands = findings.flatMap(({options}) =>
		options.filter(option => isReady(option)).map(({command}) => command!),
	);
	for (const command of new Set(commands.filter(text => actionPattern.test(text)))) {
		const {code, stdout, stderr} = await cli.run(...splitCommand(command).slice(1), '--dry-run');
		expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
	}
}

const maxSteps = 4;

/**
 * Follows the recommendations until there is none, or one needs a person. An option whose title matches `prefers` is
 * taken instead. Returns every diagnosis on the way.
 */
export async function followTriage(
	trial: Trial,
	major: Major,
	cli: CommandLine,
	{line, prefers}: {readonly line: readonly string[]; readonly prefers?: RegExp | undefined},
): Promise<readonly PrintedTriage[]> {
	const diagnoses: PrintedTriage[] = [];
	const done = new Set<string>();
	while (done.size < maxSteps) {
		// A log is evidence only until something has been done about it.
		const triage = await cli.json<PrintedTriage>(
			'triage',
			...line.filter(word => done.size === 0 || !word.startsWith('--log=')),
		);
		diagnoses.push(triage);
		await expectOptionsToPass(cli, triage);
		const recommended =
			triage.findings.flatMap(({options}) => options).find(({title}) => prefers?.test(title)) ??
			triage.recommended;
		if (recommended === null || !isReady(recommended) || done.has(recommended.command!)) {
			break;
		}

		done.add(recommended.command!);
		await runPrinted(trial, major, cli, recommended.command!);
	}

	return diagnoses;
}
