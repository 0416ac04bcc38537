import type {Command} from './command.ts';

/** Lazy command loaders, keyed by command name. */
export type CommandRegistry = Readonly<Record<string, () => Promise<Command>>>;

/** Helm's short command names. */
const commandAliases: ReadonlyMap<string, string> = new Map([['ls', 'list'], ['hist', 'history']]);

/** Every word that is treated as a command rather than a release name. */
export const listCommandNames = (commands: CommandRegistry): readonly string[] => [...Object.keys(commands), ...commandAliases.keys(), 'help'];

/** Loads a command by name or alias; null if there is none. */
export const loadCommand = async (commands: CommandRegistry, nameOrAlias: string): Promise<Command | null> => {
	const name = commandAliases.get(nameOrAlias) ?? nameOrAlias;
	return Object.hasOwn(commands, name) ? commands[name]!() : null;
};

/** Loads every command, to generate help and documentation. */
export const loadCommands = async (commands: CommandRegistry): Promise<readonly Command[]> => Promise.all(Object.values(commands).map(async load => load()));
