import type {ExitCode} from '../core/problem/problem.ts';
import {createRedactor} from '../core/redact/create-redactor.ts';
import type {Redactor} from '../core/redact/redactor.ts';
import {reportBug} from './bug.ts';
import {call, type Run, type Worlds} from './call.ts';
import {openInterface, openRelease, unknownCommand} from './open-interface.ts';
import {wantsColour} from './output/colour.ts';
import type {Host} from './output/host.ts';
import {createOutput, type Output} from './output/output.ts';
import {globalFlags, outputFlag} from './parse/global-flags.ts';
import {beforeSeparator, splitCommand} from './parse/parse-flags.ts';
import {commandNames, loadCommand, loadCommands, type Registry} from './registry.ts';
import {commandUsage, usage} from './usage.ts';

/** Redacts output printed before a session exists, such as an invalid flag that contains a token. */
const ownRedactor = (): Redactor => {
	const key = crypto.getRandomValues(new Uint8Array(32));
	return createRedactor(key);
};

/**
 * Runs a command line and returns its exit code. All errors, including internal ones, are reported on standard error.
 */
export const run = async (line: readonly string[], host: Host, worlds: Worlds, commands: Registry): Promise<ExitCode> => {
	const refused = line.some(token => token === '--no-color' || token === '--no-color=true');
	const colour = wantsColour({isTerminal: host.stdout.isTerminal, refused, environment: host.environment});
	const output = createOutput(host, ownRedactor(), colour);

	try {
		return await dispatch(line, commands, {host, worlds, output});
	} catch (error) {
		return reportBug(error, host, output);
	}
};

const dispatch = async (line: readonly string[], commands: Registry, context: Run): Promise<ExitCode> => {
	const {output} = context;
	if (line[0] === '__complete') {
		const {printCompletions} = await import('./commands/completion.ts');
		return printCompletions(line.slice(line[1] === '--' ? 2 : 1), commands, context);
	}

	const {command: name, tokens} = splitCommand(line, [...globalFlags, outputFlag(['table'])], commandNames(commands));
	const wantsHelp = beforeSeparator(tokens).some(token => token === '--help' || token === '-h');

	if (name === 'help' || (wantsHelp && name === null)) {
		return help(name === 'help' ? splitCommand(tokens, globalFlags, commandNames(commands)).command : null, commands, output);
	}

	if (name === null) {
		return openInterface(tokens, commandNames(commands), context);
	}

	if (wantsHelp) {
		return help(name, commands, output);
	}

	const command = await loadCommand(commands, name);
	return command === null ? openRelease(name, line, commandNames(commands), context) : call(command, tokens, context);
};

const help = async (name: string | null, commands: Registry, output: Output): Promise<ExitCode> => {
	if (name === null || name === 'help') {
		output.print(usage(await loadCommands(commands)));
		return 0;
	}

	const command = await loadCommand(commands, name);

	if (command === null) {
		return output.problem(unknownCommand(name, commandNames(commands)));
	}

	output.print(commandUsage(command));
	return 0;
};
