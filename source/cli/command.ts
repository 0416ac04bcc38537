import type {Config} from '../config/types.ts';
import type {LocalSession} from '../session/decode-file.ts';
import type {Session} from '../session/types.ts';
import type {Flag as BaseFlag, FlagValues} from '../shared/flags.ts';
import type {Result} from '../shared/result.ts';
import type {SafeText} from '../shared/safe-text.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import type {Output} from './output/output.ts';

export type Flag = BaseFlag & {
	/** Other long names, such as Helm's spelling of a kubectl flag. */
	readonly aliases?: readonly string[];
};

/** A command's parsed arguments, session factories and output writer. */
export type CommandContext = {
	/** The positional arguments after the command name. */
	readonly positionals: readonly string[];
	/** The user's command line after `--`, if the command has `acceptsCommand`. */
	readonly trailing: readonly string[];
	readonly flags: FlagValues;
	/** One of the command's `outputs`. */
	readonly format: string;
	readonly options: SessionOptions;
	/** Opens a session on the backend that the flags select. All later output uses that session's redactor. */
	readonly open: (overrides?: Partial<SessionOptions>) => Promise<Result<Session>>;
	/** Opens a session with only file access and a redactor, for commands that need no cluster. */
	readonly openLocal: () => Promise<LocalSession>;
	/** Loads only the config file, without connecting to a cluster. */
	readonly openConfig: () => Promise<Result<Config>>;
	readonly output: Output;
	/** Whether the user can be prompted, which requires stdin and stderr to be terminals. */
	readonly canAsk: boolean;
	/**
	 * Prompts for a line of input. Returns null without a terminal, at end of input, or when `abortSignal` (by default
	 * the command's signal) aborts.
	 */
	readonly ask: (question: SafeText, abortSignal?: AbortSignal) => Promise<string | null>;
	/** Aborts on Ctrl-C or when the output pipe is closed. */
	readonly signal: AbortSignal;
};

/** A `helm-triage` subcommand. */
export type Command = {
	readonly name: string;
	/** A one-line description without a final period. */
	readonly summary: string;
	/** Usage lines without the `helm-triage` prefix, such as `history NAME`. */
	readonly usage: readonly string[];
	/** Complete command lines, without `helm-triage`, shown at the top of its help. */
	readonly examples?: readonly string[];
	/** Help paragraphs, not yet wrapped. */
	readonly notes: readonly string[];
	/** Command-specific flags. Global flags are added automatically. */
	readonly flags: readonly Flag[];
	/**
	 * The formats that `-o` accepts; the first is the default. With `json` but no `yaml`, `-o yaml` runs the command as
	 * `json` and prints the result as YAML.
	 */
	readonly outputs: readonly [string, ...string[]];
	/** The command runs the program after `--`. It then handles uncaught errors, and its exit code is final. */
	readonly acceptsCommand?: true;
	readonly run: (context: CommandContext) => Promise<number>;
};

/** Whether the command changes the cluster, after showing a plan. */
export const isActionCommand = ({flags}: Command): boolean => flags.some(({name}) => name === 'dry-run');

/** Lazy command loaders, keyed by command name. */
export type CommandRegistry = Readonly<Record<string, () => Promise<Command>>>;

/** Helm's other names for its commands. */
const commandAliases: ReadonlyMap<string, string> = new Map([
	['ls', 'list'],
	['hist', 'history'],
	['delete', 'uninstall'],
	['del', 'uninstall'],
	['un', 'uninstall'],
]);

/** Every word that is treated as a command rather than a release name. */
export const listCommandNames = (commands: CommandRegistry): readonly string[] => [
	...Object.keys(commands),
	...[...commandAliases].filter(([, name]) => Object.hasOwn(commands, name)).map(([alias]) => alias),
	'help',
];

/** Loads a command by name or alias; null if there is none. */
export const loadCommand = async (commands: CommandRegistry, nameOrAlias: string): Promise<Command | null> => {
	const name = commandAliases.get(nameOrAlias) ?? nameOrAlias;
	return Object.hasOwn(commands, name) ? commands[name]!() : null;
};

/** Loads every command, to generate help and documentation. */
export const loadCommands = async (commands: CommandRegistry): Promise<readonly Command[]> =>
	Promise.all(Object.values(commands).map(async load => load()));
