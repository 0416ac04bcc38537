import {listActions} from '../actions/registry.ts';
import type {ExitCode} from '../shared/result.ts';
import type {SessionFactories} from './call.ts';
import type {CommandRegistry} from './command.ts';
import {historyCommand} from './commands/history.ts';
import {listCommand} from './commands/list.ts';
import {showCommand} from './commands/show.ts';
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

/**
 * The commands in help order. Small, frequently used ones are imported eagerly; the rest load on demand to keep startup
 * fast.
 */
export const commands: CommandRegistry = {
	async list() {
		return listCommand;
	},
	async history() {
		return historyCommand;
	},
	async show() {
		return showCommand;
	},
	async diff() {
		const {diffCommand} = await import('./commands/diff.ts');
		return diffCommand;
	},
	async drift() {
		const {driftCommand} = await import('./commands/drift.ts');
		return driftCommand;
	},
	async triage() {
		const {triage} = await import('./commands/triage.ts');
		return triage;
	},
	...createActionCommands(),
	async report() {
		const {reportCommand} = await import('./commands/report.ts');
		return reportCommand;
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
	async status() {
		const {status} = await import('./commands/triage.ts');
		return status;
	},
	async get() {
		const {getCommand} = await import('./commands/show.ts');
		return getCommand;
	},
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
