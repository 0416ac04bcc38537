import type {ExitCode} from '../core/problem/problem.ts';
import type {SessionFactories} from './call.ts';
import {commands} from './commands.ts';
import type {Host} from './output/host.ts';
import type {CommandRegistry} from './registry.ts';
import {runCommandLine} from './run.ts';
import {versionCommand} from './version.ts';

/** The main commands, plus those that mirror Helm's. */
export const allCommands: CommandRegistry = {
	...commands,
	async status() {
		const {status} = await import('./commands/status.ts');
		return status;
	},
	async get() {
		const {getCommand: get} = await import('./commands/show.ts');
		return get;
	},
	async completion() {
		const {completion} = await import('./commands/completion.ts');
		return completion;
	},
	version: async () => versionCommand,
};

export const runWithAllCommands = async (argv: readonly string[], host: Host, backends: SessionFactories): Promise<ExitCode> => runCommandLine(argv, host, backends, allCommands);
