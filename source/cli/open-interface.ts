import {parseRecordReference} from '../release/record/storage-object.ts';
import type {FlagValues} from '../shared/flags.ts';
import {fail, type AppError} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import {suggestClosestMatch} from '../shared/suggest.ts';
import {invokeCommand, type CliRuntime} from './call.ts';
import {unwrap} from './command-error.ts';
import {resolveReleaseArgument} from './parse/arguments.ts';
import {parseFlags} from './parse/flags.ts';
import {globalFlags, parseSessionOptions} from './parse/global-flags.ts';
import {getHelmCommandHint} from './parse/helm-habits.ts';
import {getCommandFlags} from './usage.ts';

const flagsHint = '`helm-triage help` lists the flags.';

const noTerminalError: AppError = {
	code: 'no-terminal',
	message: 'The interactive UI requires a terminal for input and output.',
	hint: 'Run `helm-triage list` to print the releases, or `helm-triage help` to see all commands.',
};

/** `lookup` explains why the name could not be opened as a release either. */
export const createUnknownCommandError = (name: string, commands: readonly string[], lookup?: AppError): AppError => {
	const suggestion = suggestClosestMatch(name, commands);
	const hints = [
		getHelmCommandHint(name) ??
			(suggestion === null ? '`helm-triage help` lists the commands.' : `Did you mean ${suggestion}?`),
	];
	if (lookup !== undefined) {
		hints.push(
			lookup.code === 'not-found'
				? lookup.message
				: `Could not look for a release with that name: ${lookup.message}`,
			lookup.hint ?? '',
		);
	}

	return fail('usage', `Unknown command "${name}".`, hints.join('\n').trim()).problem;
};

const hasTerminal = ({host}: CliRuntime): boolean => host.stdinIsTerminal && host.stdout.isTerminal;

/** A dumb terminal, such as an editor's shell, cannot move its cursor. */
const isDumbTerminal = ({host}: CliRuntime): boolean => host.environment['TERM'] === 'dumb';

/** The UI reads its color setting from the environment only. */
const withColorSetting = (options: SessionOptions, flags: FlagValues): SessionOptions =>
	flags.isSet('no-color') ? {...options, environment: {...options.environment, NO_COLOR: '1'}} : options;

/** Handles a command line without a command: opens the UI on the release list, or prints it on a dumb terminal. */
export const openTerminalUi = async (
	tokens: readonly string[],
	commands: readonly string[],
	run: CliRuntime,
): Promise<number> => {
	const {host, backends, output} = run;
	const {
		positionals: [name],
		flags,
	} = unwrap(parseFlags(tokens, globalFlags, flagsHint));
	if (name !== undefined) {
		return openRelease(name, tokens, commands, run);
	}

	const options = unwrap(parseSessionOptions(flags, host.environment));
	if (!hasTerminal(run)) {
		return output.problem(noTerminalError);
	}

	if (isDumbTerminal(run)) {
		const {listCommand} = await import('./commands/list.ts');
		return invokeCommand(listCommand, tokens, run);
	}

	const session = unwrap(await backends.compose(options));
	output.redactWith(session.redactor);
	return backends.startInterface(session, withColorSetting(options, flags));
};

/**
 * Handles `helm-triage NAME`: opens the release in the UI, or prints its status without a terminal. Only a lookup can
 * tell a release (`shop`) from a mistyped command (`shwo`).
 */
export const openRelease = async (
	name: string,
	argv: readonly string[],
	commands: readonly string[],
	run: CliRuntime,
): Promise<number> => {
	const {host, backends, output} = run;
	const [{status}, {findInitialRelease, mayNameResource}] = await Promise.all([
		import('./commands/triage.ts'),
		import('./target.ts'),
	]);
	const resemblesCommand = (getHelmCommandHint(name) ?? suggestClosestMatch(name, commands)) !== null;
	const parsed = parseFlags(argv, getCommandFlags(status), flagsHint);
	if (!parsed.ok) {
		return output.problem(resemblesCommand ? createUnknownCommandError(name, commands) : parsed.problem);
	}

	const {positionals, flags} = parsed.value;
	if (positionals.length > 1) {
		return output.problem(createUnknownCommandError(name, commands));
	}

	const options = unwrap(parseSessionOptions(flags, host.environment));
	const record = parseRecordReference(positionals[0]!);
	const release = resolveReleaseArgument(
		{positionals: record === null ? positionals : [`${record.release}@${record.revision}`], flags, options, output},
		status,
		{revisions: true},
	);
	if (!release.ok && !mayNameResource(parsed.value)) {
		return output.problem(release.problem);
	}

	const session = await backends.compose(options);
	if (!session.ok) {
		return output.problem(createUnknownCommandError(name, commands, session.problem));
	}

	output.redactWith(session.value.redactor);
	const found = await findInitialRelease(session.value, release, {
		positionals,
		options,
		output,
		signal: new AbortController().signal,
	});
	if (!found.ok) {
		const mayBeCommand = /^[\w-]+$/u.test(name) && (resemblesCommand || found.problem.code === 'not-found');
		return output.problem(mayBeCommand ? createUnknownCommandError(name, commands, found.problem) : found.problem);
	}

	const canDraw = hasTerminal(run) && !isDumbTerminal(run);
	if (!canDraw || flags.given('output') || flags.given('log')) {
		// Reuse the session: standard input can be read only once, and a login may have prompted.
		return invokeCommand(
			status,
			record === null ? argv : argv.map(token => (token === positionals[0] ? record.release : token)),
			{...run, backends: {...backends, compose: async () => session}},
		);
	}

	return backends.startInterface(session.value, {
		...withColorSetting(options, flags),
		release: {...found.value, isRecord: record !== null && found.value.standIn === undefined},
	});
};
