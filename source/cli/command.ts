import type {Flag as BaseFlag, FlagValues} from '../core/command/flags.ts';
import type {Config} from '../core/config/types.ts';
import type {ExitCode, Result} from '../core/problem/problem.ts';
import type {Shown} from '../core/text/shown.ts';
import type {SessionOptions} from '../ports/session-options.ts';
import type {Session} from '../ports/session.ts';
import type {LocalSession} from '../use-cases/decode-file.ts';
import type {Output} from './output/output.ts';

export type {FlagValues} from '../core/command/flags.ts';

export type Flag = BaseFlag & {
	/** Other long names, such as Helm's spelling of a kubectl flag. */
	readonly aliases?: readonly string[];
};

/** What a command gets: its words and flags, a world to open when it needs one, and the one way out for text. */
export type Context = {
	/** The words after the command's name. */
	readonly words: readonly string[];
	readonly flags: FlagValues;
	/** One of the command's `outputs`. */
	readonly format: string;
	readonly options: SessionOptions;
	/** Makes the session of the world that the flags name; the writer redacts with its redactor from then on. */
	readonly open: () => Promise<Result<Session>>;
	/** Files and redactor alone, without a world: what `decode` needs. */
	readonly openLocal: () => Promise<LocalSession>;
	/** The config file alone, without a world: what `runbook` needs. */
	readonly openConfig: () => Promise<Result<Config>>;
	readonly output: Output;
	/** Whether somebody can be asked: input and standard error are terminals. */
	readonly canAsk: boolean;
	/** Asks on the terminal and gives the line that was typed; null without a terminal, when the input ended, or when `until` (else the command's own signal) aborts. */
	readonly ask: (question: Shown, until?: AbortSignal) => Promise<string | null>;
	/** Aborts on Ctrl-C, and when the reader of our output has gone. */
	readonly signal: AbortSignal;
};

/** One command of `helm-triage`. Its own file, loaded only when it is called. */
export type Command = {
	readonly name: string;
	/** One line, without a full stop: what question it answers. */
	readonly summary: string;
	/** How it is called, without `helm-triage`: `history NAME`. */
	readonly usage: readonly string[];
	/** Complete command lines, without `helm-triage`, shown at the top of its help. */
	readonly examples?: readonly string[];
	/** Paragraphs for its help, each one line. */
	readonly notes: readonly string[];
	/** Its own flags; those that every command has come on top. */
	readonly flags: readonly Flag[];
	/** What `-o` takes; the first is the default. With `json` but no `yaml`, `-o yaml` runs the command as `json` and prints the result as YAML. */
	readonly outputs: readonly [string, ...string[]];
	readonly run: (context: Context) => Promise<ExitCode>;
};
