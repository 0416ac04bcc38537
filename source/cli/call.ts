import {setMaxListeners} from 'node:events';
import type {Config} from '../config/types.ts';
import type {LocalSession} from '../session/decode-file.ts';
import type {Session} from '../session/types.ts';
import {fail, ok, type ExitCode, type Result} from '../shared/result.ts';
import type {SafeText} from '../shared/safe-text.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import {CommandError, unwrap} from './command-error.ts';
import type {Command, CommandContext} from './command.ts';
import type {Host, TerminationReason} from './output/host.ts';
import type {Output} from './output/output.ts';
import type {ReleaseArgument} from './parse/arguments.ts';
import {parseFlags, takeBeforeSeparator} from './parse/flags.ts';
import {parseSessionOptions} from './parse/global-flags.ts';
import {translateHelmFlags} from './parse/helm-habits.ts';
import {getCommandFlags} from './usage.ts';
import {version} from './version.ts';

/** Reports an internal error on one line, with the stack trace if `HELM_TRIAGE_DEBUG` is set. Both are redacted. */
const reportBug = (error: unknown, {environment, stderr}: Host, output: Output): ExitCode => {
	const {message, stack} = error instanceof Error ? error : {message: String(error), stack: undefined};
	output.remark(output.line(`Internal error in helm-triage ${version}: ${message}`));
	stderr.write('  Please report this bug. Include the command and its output with HELM_TRIAGE_DEBUG=1.\n');

	if ((environment['HELM_TRIAGE_DEBUG'] ?? '') !== '' && stack !== undefined) {
		stderr.write(`${output.text(stack)}\n`);
	}

	return 1;
};

export const reportError = (error: unknown, host: Host, output: Output): ExitCode =>
	error instanceof CommandError ? output.problem(error) : reportBug(error, host, output);

/**
 * Prints what was stripped from, or skipped in, the files of `--from` the first time that they are listed.
 * `includeErrors` is false for a command that reports unreadable files itself.
 */
const withInputNotes = (session: Session, output: Output, includeErrors: boolean): Session => {
	if (session.backend !== 'folder') {
		return session;
	}

	let isReported = false;
	return {
		...session,
		store: {
			...session.store,
			async *list(scope, signal) {
				const listing = yield* session.store.list(scope, signal);
				if (listing.ok && !isReported) {
					isReported = true;
					const {notes = [], readErrors} = listing.value;
					for (const note of [...notes, ...(includeErrors ? readErrors.map(({message}) => message) : [])]) {
						output.remark(output.line(note));
					}
				}

				return listing;
			},
		},
	};
};

export type CommandSessions = {
	readonly compose: (options: SessionOptions) => Promise<Result<Session>>;
	readonly composeLocal: (options: SessionOptions) => Promise<LocalSession>;
	readonly composeConfig: (options: SessionOptions) => Promise<Result<Config>>;
};

/** Injected by the entry point, so that commands import neither the adapters nor the terminal UI. */
export type SessionFactories = CommandSessions & {
	readonly startInterface: (
		session: Session,
		options: SessionOptions & {readonly release?: ReleaseArgument & {readonly isRecord?: boolean}},
	) => Promise<ExitCode>;
};

/** The dependencies of one CLI invocation. */
export type CliRuntime<Backends = SessionFactories> = {
	readonly host: Host;
	readonly backends: Backends;
	readonly output: Output;
};

/** Parses a command's arguments and runs it, aborting it on an interrupt. */
export const invokeCommand = async (
	command: Command,
	tokens: readonly string[],
	{host, backends: factories, output}: CliRuntime<CommandSessions>,
): Promise<number> => {
	const ownTokens = command.acceptsCommand ? takeBeforeSeparator(tokens) : tokens;
	const trailing = tokens.slice(ownTokens.length + 1);
	const knownFlags = getCommandFlags(command);
	const {positionals, flags} = unwrap(
		parseFlags(
			unwrap(translateHelmFlags(command.name, ownTokens, knownFlags)),
			knownFlags,
			`\`helm-triage help ${command.name}\` lists its flags.`,
		),
	);
	const options = unwrap(parseSessionOptions(flags, host.environment));
	const requested = (command.outputs.length > 1 ? flags.text('output') : null) ?? command.outputs[0];
	const format = requested === 'yaml' && !command.outputs.includes('yaml') ? 'json' : requested;
	const writer = requested === 'yaml' ? await withYaml(output) : output;
	const controller = new AbortController();
	// Concurrent reads share this signal, and Node 20 warns about more than ten listeners.
	setMaxListeners(0, controller.signal);
	let stopReason: TerminationReason | null = null;
	const removeStopHandler = host.onStop(reason => {
		stopReason ??= reason;
		controller.abort();
	});

	const removeCrashHandler = trailing.length > 0 ? null : host.onCrash(error => reportBug(error, host, output));

	const parsed = {positionals, trailing, flags, format, options};
	const context = createCommandContext(
		command,
		parsed,
		{host, backends: factories, output: writer},
		controller.signal,
	);
	try {
		const code = await command.run(context).catch((error: unknown) => reportError(error, host, output));
		// A closed pipe, as with `| head`, is not an error.
		return stopReason === 'closed' && trailing.length === 0 ? 0 : code;
	} finally {
		removeStopHandler();
		removeCrashHandler?.();
	}
};

/** Prints structured output as YAML instead of JSON. Its strings are already redacted. */
const withYaml = async (output: Output): Promise<Output> => {
	const {printYaml} = await import('../shared/print-yaml.ts');
	return {
		...output,
		json(value) {
			output.print(printYaml(value) as SafeText);
		},
	};
};

type ParsedCommandLine = Pick<CommandContext, 'positionals' | 'trailing' | 'flags' | 'format' | 'options'>;

const createCommandContext = (
	command: Command,
	{flags, options, ...parsed}: ParsedCommandLine,
	{host, backends: factories, output}: CliRuntime<CommandSessions>,
	signal: AbortSignal,
): CommandContext => ({
	...parsed,
	flags,
	options,
	async open(overrides) {
		const session = await factories.compose({...options, ...overrides});

		if (!session.ok) {
			return session;
		}

		const exportFlag = ['reveal', 'recover', 'extract'].find(name => flags.given(name));
		if (session.value.location.snapshotTime !== undefined && exportFlag !== undefined) {
			return fail(
				'usage',
				`--${exportFlag} cannot be used with a snapshot: its secrets were removed when it was taken.`,
				'Run the command against the cluster, without --from.',
			);
		}

		output.redactWith(session.value.redactor);
		return ok(withInputNotes(session.value, output, command.name !== 'list'));
	},
	async openLocal() {
		const session = await factories.composeLocal(options);
		output.redactWith(session.redactor);
		return session;
	},
	openConfig: async () => factories.composeConfig(options),
	output,
	get canAsk() {
		return host.stdinIsTerminal && host.stderr.isTerminal;
	},
	async ask(question, promptSignal = signal) {
		if (!host.stdinIsTerminal || !host.stderr.isTerminal) {
			return null;
		}

		host.stderr.write(`${question} `);
		return host.readLine(promptSignal);
	},
	signal,
});
