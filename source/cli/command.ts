import type {Flag as BaseFlag, FlagValues} from '../core/command/flags.ts';
import type {Config} from '../core/config/types.ts';
import type {ExitCode, Result} from '../core/problem/problem.ts';
import type {SafeText} from '../core/text/shown.ts';
import type {SessionOptions} from '../ports/session-options.ts';
import type {Session} from '../ports/session.ts';
import type {LocalSession} from '../use-cases/decode-file.ts';
import type {Output} from './output/output.ts';

export type Flag = BaseFlag & {
	/** Other long names, such as Helm's spelling of a kubectl flag. */
	readonly aliases?: readonly string[];
};

/** A command's parsed arguments, session factories and output writer. */
export type CommandContext = {
	/** The positional arguments after the command name. */
	readonly positionals: readonly string[];
	readonly flags: FlagValues;
	/** One of the command's `outputs`. */
	readonly format: string;
	readonly options: SessionOptions;
	/** Opens a session on the backend that the flags select. All later output uses that session's redactor. */
	readonly open: () => Promise<Result<Session>>;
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
	readonly run: (context: CommandContext) => Promise<ExitCode>;
};
