import {createRedactor} from '../redact/redactor.ts';
import type {Redactor} from '../redact/types.ts';
import {invokeCommand, reportError, type CliRuntime, type SessionFactories} from './call.ts';
import {listCommandNames, loadCommand, loadCommands, type CommandRegistry} from './command.ts';
import {createUnknownCommandError, openRelease, openTerminalUi} from './open-interface.ts';
import {shouldUseColor} from './output/color.ts';
import type {Host} from './output/host.ts';
import {createOutput, type Output} from './output/output.ts';
import {splitCommand, takeBeforeSeparator} from './parse/flags.ts';
import {createOutputFlag, globalFlags} from './parse/global-flags.ts';
import {formatCommandHelp, formatMainHelp} from './usage.ts';

/** Redacts output printed before a session exists, such as an invalid flag that contains a token. */
const createStartupRedactor = (): Redactor => {
	const key = crypto.getRandomValues(new Uint8Array(32));
	return createRedactor(key);
};

/**
 * Runs a command line and returns its exit code. All errors, including internal ones, are reported on standard error.
 */
export const runCommandLine = async (
	argv: readonly string[],
	host: Host,
	backends: SessionFactories,
	commands: CommandRegistry,
): Promise<number> => {
	const isColorDisabled = argv.some(token => token === '--no-color' || token === '--no-color=true');
	const color = shouldUseColor({
		isTerminal: host.stdout.isTerminal,
		refused: isColorDisabled,
		environment: host.environment,
	});
	const output = createOutput(host, createStartupRedactor(), color);

	try {
		return await dispatchCommand(argv, commands, {host, backends, output});
	} catch (error) {
		return reportError(error, host, output);
	}
};

const dispatchCommand = async (
	argv: readonly string[],
	commands: CommandRegistry,
	context: CliRuntime,
): Promise<number> => {
	const {output} = context;
	if (argv[0] === '__complete') {
		const {printCompletions} = await import('./commands/completion.ts');
		return printCompletions(argv.slice(argv[1] === '--' ? 2 : 1), commands, context);
	}

	const {command: name, tokens} = splitCommand(
		argv,
		[...globalFlags, createOutputFlag(['table'])],
		listCommandNames(commands),
	);
	const wantsHelp = takeBeforeSeparator(tokens).some(token => token === '--help' || token === '-h');

	if (name === 'help' || (wantsHelp && name === null)) {
		return printHelp(
			name === 'help' ? splitCommand(tokens, globalFlags, listCommandNames(commands)).command : null,
			commands,
			output,
		);
	}

	if (name === null) {
		return openTerminalUi(tokens, listCommandNames(commands), context);
	}

	if (wantsHelp) {
		return printHelp(name, commands, output);
	}

	const command = await loadCommand(commands, name);
	return command === null
		? openRelease(name, argv, listCommandNames(commands), context)
		: invokeCommand(command, tokens, context);
};

const printHelp = async (name: string | null, commands: CommandRegistry, output: Output): Promise<number> => {
	if (name === null || name === 'help') {
		output.print(formatMainHelp(await loadCommands(commands)));
		return 0;
	}

	const command = await loadCommand(commands, name);

	if (command === null) {
		return output.problem(createUnknownCommandError(name, listCommandNames(commands)));
	}

	output.print(formatCommandHelp(command));
	return 0;
};
