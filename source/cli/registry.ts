import {listActions} from '../actions/registry.ts';
import type {SessionFactories} from './call.ts';
import type {CommandRegistry} from './command.ts';
import {commandTable} from './command-table.ts';
import {createMcpCommand} from './commands/mcp.ts';
import type {Host} from './output/host.ts';
import {runCommandLine} from './run.ts';

/** One command for each registered action, and `group`. */
export const createActionCommands = (): CommandRegistry => ({
	...Object.fromEntries(
		listActions().map(action => [
			action.name,
			async () => {
				const {createActionCommand} = await import('./actions/command.ts');
				return createActionCommand(action);
			},
		]),
	),
	async group() {
		const {createGroupCommand} = await import('./commands/group.ts');
		return createGroupCommand();
	},
});

export const allCommands: CommandRegistry = {
	...commandTable,
	...createActionCommands(),
	mcp: async () => createMcpCommand(allCommands),
};

export const runWithAllCommands = async (
	argv: readonly string[],
	host: Host,
	backends: SessionFactories,
): Promise<number> => runCommandLine(argv, host, backends, allCommands);
