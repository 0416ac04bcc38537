import type {Command} from './command.ts';

/** Lazy command loaders, keyed by command name. */
export type Registry = Readonly<Record<string, () => Promise<Command>>>;

/** Helm's short command names. */
const aliases: ReadonlyMap<string, string> = new Map([['ls', 'list'], ['hist', 'history']]);

/** Every word that is treated as a command rather than a release name. */
export const commandNames = (commands: Registry): readonly string[] => [...Object.keys(commands), ...aliases.keys(), 'help'];

/** Loads a command by name or alias; null if there is none. */
export const loadCommand = async (commands: Registry, word: string): Promise<Command | null> => {
	const name = aliases.get(word) ?? word;
	return Object.hasOwn(commands, name) ? commands[name]!() : null;
};

/** Loads every command, to generate help and documentation. */
export const loadCommands = async (commands: Registry): Promise<readonly Command[]> => Promise.all(Object.values(commands).map(async load => load()));
