import type {FlagValues} from '../core/command/flags.ts';
import {fail, type ExitCode, type Problem} from '../core/problem/problem.ts';
import {suggest} from '../core/text/suggest.ts';
import type {SessionOptions} from '../ports/session-options.ts';
import {findRelease} from '../use-cases/find-release.ts';
import {call, type Run} from './call.ts';
import {globalFlags} from './parse/global-flags.ts';
import {parseFlags} from './parse/parse-flags.ts';
import {releaseNamed} from './parse/release-named.ts';
import {sessionOptions} from './parse/session-options.ts';
import {flagsOf} from './usage.ts';

const flagsHint = '`helm-triage help` lists the flags.';

const noTerminal: Problem = {
	code: 'no-terminal',
	message: 'The interactive UI requires a terminal for input and output.',
	hint: 'Run `helm-triage list` to print the releases, or `helm-triage help` to see all commands.',
};

/** `lookup` explains why the name could not be opened as a release either. */
export const unknownCommand = (name: string, commands: readonly string[], lookup?: Problem): Problem => {
	const meant = suggest(name, commands);
	const hints = [meant === null ? '`helm-triage help` lists the commands.' : `Did you mean ${meant}?`];
	if (lookup !== undefined) {
		hints.push(lookup.code === 'not-found' ? lookup.message : `Could not look for a release with that name: ${lookup.message}`, lookup.hint ?? '');
	}

	return fail('usage', `Unknown command "${name}".`, hints.join('\n').trim()).problem;
};

const hasTerminal = ({host}: Run): boolean => host.stdinIsTerminal && host.stdout.isTerminal;

/** The UI reads its color setting from the environment only. */
const withColorSetting = (options: SessionOptions, flags: FlagValues): SessionOptions => flags.yes('no-color')
	? {...options, environment: {...options.environment, NO_COLOR: '1'}}
	: options;

/** Handles a command line without a command: opens the UI on the release list. */
export const openInterface = async (tokens: readonly string[], commands: readonly string[], run: Run): Promise<ExitCode> => {
	const {host, worlds, output} = run;
	const parsed = parseFlags(tokens, globalFlags, flagsHint);
	if (!parsed.ok) {
		return output.problem(parsed.problem);
	}

	const {words: [name], flags} = parsed.value;
	if (name !== undefined) {
		return openRelease(name, tokens, commands, run);
	}

	const options = sessionOptions(flags, host.environment);
	if (!options.ok) {
		return output.problem(options.problem);
	}

	if (!hasTerminal(run)) {
		return output.problem(noTerminal);
	}

	const session = await worlds.compose(options.value);
	if (!session.ok) {
		return output.problem(session.problem);
	}

	output.redactWith(session.value.redactor);
	return worlds.startInterface(session.value, withColorSetting(options.value, flags));
};

/**
Handles `helm-triage NAME`: opens the release in the UI, or prints its status without a terminal. Only a lookup can
tell a release (`shop`) from a mistyped command (`shwo`).
*/
export const openRelease = async (name: string, line: readonly string[], commands: readonly string[], run: Run): Promise<ExitCode> => {
	const {host, worlds, output} = run;
	const {status} = await import('./commands/status.ts');
	const resemblesCommand = suggest(name, commands) !== null;
	const parsed = parseFlags(line, flagsOf(status), flagsHint);
	if (!parsed.ok) {
		return output.problem(resemblesCommand ? unknownCommand(name, commands) : parsed.problem);
	}

	const {words, flags} = parsed.value;
	if (words.length > 1) {
		return output.problem(unknownCommand(name, commands));
	}

	const options = sessionOptions(flags, host.environment);
	if (!options.ok) {
		return output.problem(options.problem);
	}

	const release = releaseNamed({words, flags, options: options.value, output}, status, {revisions: true});
	if (!release.ok) {
		return output.problem(release.problem);
	}

	const session = await worlds.compose(options.value);
	if (!session.ok) {
		return output.problem(unknownCommand(name, commands, session.problem));
	}

	output.redactWith(session.value.redactor);
	const found = await output.drain(findRelease(session.value, release.value, new AbortController().signal));
	if (!found.ok) {
		const mayBeCommand = name === release.value.name && (resemblesCommand || found.problem.code === 'not-found');
		return output.problem(mayBeCommand ? unknownCommand(name, commands, found.problem) : found.problem);
	}

	if (!hasTerminal(run) || flags.given('output') || flags.given('log')) {
		// Reuse the session: standard input can be read only once, and a login may have prompted.
		return call(status, line, {...run, worlds: {...worlds, compose: async () => session}});
	}

	return worlds.startInterface(session.value, {
		...withColorSetting(options.value, flags),
		release: {...release.value, namespace: found.value.namespace},
	});
};
