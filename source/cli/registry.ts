import {listActions} from '../actions/registry.ts';
import type {ExitCode} from '../shared/result.ts';
import type {SessionFactories} from './call.ts';
import type {CommandRegistry} from './command.ts';
import {helmStyleCommands, inspectionCommands} from './inspection-commands.ts';
import type {Host} from './output/host.ts';
import {runCommandLine} from './run.ts';
import {versionCommand} from './version.ts';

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

/** The commands in help order. */
export const commands: CommandRegistry = {
	...inspectionCommands,
	...createActionCommands(),
	async report() {
		const {reportCommand} = await import('./commands/report.ts');
		return reportCommand;
	},
	async scan() {
		const {scanCommand} = await import('./commands/scan.ts');
		return scanCommand;
	},
	async changes() {
		const {changesCommand} = await import('./commands/changes.ts');
		return changesCommand;
	},
	async snapshot() {
		const {snapshotCommand} = await import('./commands/snapshot.ts');
		return snapshotCommand;
	},
	async explain() {
		const {explainCommand} = await import('./commands/explain.ts');
		return explainCommand;
	},
	async decode() {
		const {decodeCommand} = await import('./commands/decode.ts');
		return decodeCommand;
	},
	async runbook() {
		const {runbookCommand} = await import('./commands/runbook.ts');
		return runbookCommand;
	},
};

/** The main commands, plus those that mirror Helm's. */
export const allCommands: CommandRegistry = {
	...commands,
	...helmStyleCommands,
	async completion() {
		const {completion} = await import('./commands/completion.ts');
		return completion;
	},
	version: async () => versionCommand,
};

export const runWithAllCommands = async (
	argv: readonly string[],
	host: Host,
	backends: SessionFactories,
): Promise<ExitCode> => runCommandLine(argv, host, backends, allCommands);
