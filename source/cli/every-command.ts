import type {ExitCode} from '../core/problem/problem.ts';
import type {Worlds} from './call.ts';
import {commands} from './commands.ts';
import type {Host} from './output/host.ts';
import type {Registry} from './registry.ts';
import {run} from './run.ts';
import {versionCommand} from './version.ts';

/** The main commands, plus those that mirror Helm's. */
export const allCommands: Registry = {
	...commands,
	async status() {
		const {status} = await import('./commands/status.ts');
		return status;
	},
	async get() {
		const {get} = await import('./commands/show.ts');
		return get;
	},
	async completion() {
		const {completion} = await import('./commands/completion.ts');
		return completion;
	},
	version: async () => versionCommand,
};

export const runEvery = async (line: readonly string[], host: Host, worlds: Worlds): Promise<ExitCode> => run(line, host, worlds, allCommands);
