/** The commands that start without the full registry, which imports every action and so most of the program. */
import {listCommandNames, type CommandRegistry} from './command.ts';
import {splitCommand} from './parse/flags.ts';
import {globalFlags} from './parse/global-flags.ts';

export const inspectionCommands: CommandRegistry = {
	async list() {
		const {listCommand} = await import('./commands/list.ts');
		return listCommand;
	},
	async history() {
		const {historyCommand} = await import('./commands/history.ts');
		return historyCommand;
	},
	async show() {
		const {showCommand} = await import('./commands/show.ts');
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
	async sequence() {
		const {sequenceCommand} = await import('./commands/sequence.ts');
		return sequenceCommand;
	},
	async triage() {
		const {triage} = await import('./commands/triage.ts');
		return triage;
	},
};

export const helmStyleCommands: CommandRegistry = {
	async status() {
		const {status} = await import('./commands/triage.ts');
		return status;
	},
	async get() {
		const {getCommand} = await import('./commands/show.ts');
		return getCommand;
	},
};

/** Returns null if the command line needs the full registry. */
export const selectInspectionCommands = (argv: readonly string[]): CommandRegistry | null => {
	const commands = {...inspectionCommands, ...helmStyleCommands};
	// The actions are not known yet, so any word may name one.
	const {command} = splitCommand(argv, globalFlags, argv);
	return command !== null && command !== 'help' && listCommandNames(commands).includes(command) ? commands : null;
};
