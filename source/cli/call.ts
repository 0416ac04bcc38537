import type {Config} from '../core/config/types.ts';
import {ok, type ExitCode, type Result} from '../core/problem/problem.ts';
import type {Shown} from '../core/text/shown.ts';
import type {SessionOptions} from '../ports/session-options.ts';
import type {Session} from '../ports/session.ts';
import type {LocalSession} from '../use-cases/decode-file.ts';
import {reportBug} from './bug.ts';
import type {Command, Context} from './command.ts';
import {withInputNotes} from './input-notes.ts';
import type {Host, StopReason} from './output/host.ts';
import type {Output} from './output/output.ts';
import {parseFlags} from './parse/parse-flags.ts';
import type {NamedRelease} from './parse/release-name.ts';
import {sessionOptions} from './parse/session-options.ts';
import {flagsOf} from './usage.ts';

/** Injected by the entry point, so that commands import neither the adapters nor the terminal UI. */
export type Worlds = {
	readonly compose: (options: SessionOptions) => Promise<Result<Session>>;
	readonly composeLocal: (options: SessionOptions) => Promise<LocalSession>;
	readonly composeConfig: (options: SessionOptions) => Promise<Result<Config>>;
	readonly startInterface: (session: Session, options: SessionOptions & {readonly release?: NamedRelease}) => Promise<ExitCode>;
};

/** The dependencies of one CLI invocation. */
export type Run = {
	readonly host: Host;
	readonly worlds: Worlds;
	readonly output: Output;
};

/** Parses a command's arguments and runs it, aborting it on an interrupt. */
export const call = async (command: Command, tokens: readonly string[], {host, worlds, output}: Run): Promise<ExitCode> => {
	const parsed = parseFlags(tokens, flagsOf(command), `\`helm-triage help ${command.name}\` lists its flags.`);

	if (!parsed.ok) {
		return output.problem(parsed.problem);
	}

	const {words, flags} = parsed.value;
	const options = sessionOptions(flags, host.environment);

	if (!options.ok) {
		return output.problem(options.problem);
	}

	const requested = (command.outputs.length > 1 ? flags.text('output') : null) ?? command.outputs[0];
	const format = requested === 'yaml' && !command.outputs.includes('yaml') ? 'json' : requested;
	const writer = requested === 'yaml' ? await withYaml(output) : output;
	const stopper = new AbortController();
	let stopped: StopReason | null = null;
	const release = host.onStop(reason => {
		stopped ??= reason;
		stopper.abort();
	});

	const forget = host.onCrash(error => reportBug(error, host, output));

	try {
		const code = await command.run(context(command, {words, flags, format, options: options.value}, {host, worlds, output: writer}, stopper.signal));
		// A closed pipe, as with `| head`, is not an error.
		return stopped === 'closed' ? 0 : code;
	} finally {
		release();
		forget();
	}
};

/** Prints structured output as YAML instead of JSON. Its strings are already redacted. */
const withYaml = async (output: Output): Promise<Output> => {
	const {printYaml} = await import('../core/print/yaml.ts');
	return {
		...output,
		json(value) {
			output.print(printYaml(value) as Shown);
		},
	};
};

type Call = Pick<Context, 'words' | 'flags' | 'format' | 'options'>;

const context = (command: Command, {words, flags, format, options}: Call, {host, worlds, output}: Run, signal: AbortSignal): Context => ({
	words,
	flags,
	format,
	options,
	async open() {
		const session = await worlds.compose(options);

		if (!session.ok) {
			return session;
		}

		output.redactWith(session.value.redactor);
		return ok(withInputNotes(session.value, output, command.name !== 'list'));
	},
	async openLocal() {
		const session = await worlds.composeLocal(options);
		output.redactWith(session.redactor);
		return session;
	},
	openConfig: async () => worlds.composeConfig(options),
	output,
	get canAsk() {
		return host.stdinIsTerminal && host.stderr.isTerminal;
	},
	async ask(question, until = signal) {
		if (!host.stdinIsTerminal || !host.stderr.isTerminal) {
			return null;
		}

		host.stderr.write(`${question} `);
		return host.readLine(until);
	},
	signal,
});
