import type {Socket} from 'node:net';
import process from 'node:process';
import {setImmediate as nextTurn, setTimeout as delay} from 'node:timers/promises';

/** How a credential plugin's process ended. `stderr` is empty when it went straight to the terminal. */
export type PluginRunResult =
	| {readonly end: 'exited'; readonly code: number | null; readonly signal: string | null; readonly stdout: string; readonly stderr: string}
	| {readonly end: 'not-started'; readonly error: unknown}
	| {readonly end: 'too-much-output'}
	| {readonly end: 'aborted'};

/** What a credential plugin may use to talk to the user. */
export type PluginTerminal = {
	readonly stdinIsTerminal: boolean;
	/** `inherit` shares our stderr. A function receives the text as it comes, and errors quote it as well. */
	readonly stderr: 'inherit' | ((text: string) => void);
};

type PluginRunOptions = {
	readonly command: string;
	readonly args: readonly string[];
	readonly environment: Readonly<Record<string, string | undefined>>;
	readonly interactive: boolean;
	readonly terminal: PluginTerminal;
	readonly signal: AbortSignal;
};

const maxStdoutLength = 4 * 1024 * 1024;
const maxStderrLength = 64 * 1024;
const killGracePeriodMs = 1000;

/** How long output is still read after the plugin exits, when a background child keeps the pipes open. */
const outputDrainMs = 100;

/** Runs a credential plugin in our process group, so that it can open the terminal. There is no time limit: it may be waiting for the user. */
export const runCredentialPlugin = async ({command, args, environment, interactive, terminal, signal}: PluginRunOptions): Promise<PluginRunResult> => {
	const {execa} = await import('execa');
	if (signal.aborted) {
		return {end: 'aborted'};
	}

	const subprocess = execa(command, args, {
		env: environment,
		extendEnv: false,
		stdin: interactive ? 'inherit' : 'ignore',
		stderr: terminal.stderr === 'inherit' ? 'inherit' : 'pipe',
		buffer: false,
		reject: false,
		forceKillAfterDelay: killGracePeriodMs,
	});
	const child = subprocess.nodeChildProcess;
	if (child.pid === undefined) {
		const {cause} = await subprocess;
		return {end: 'not-started', error: cause};
	}

	const outcome = Promise.withResolvers<PluginRunResult>();
	let stdout = '';
	let stderr = '';
	const abort = (): void => {
		outcome.resolve({end: 'aborted'});
	};

	const onStderr = (text: string): void => {
		stderr = (stderr + text).slice(-maxStderrLength);
		if (terminal.stderr !== 'inherit') {
			terminal.stderr(text);
		}
	};

	child.stderr?.setEncoding('utf8').on('data', onStderr);
	child.stdout?.setEncoding('utf8').on('data', (text: string) => {
		stdout += text;
		if (stdout.length > maxStdoutLength) {
			child.stdout?.destroy();
			outcome.resolve({end: 'too-much-output'});
		}
	});
	child.once('exit', async (code, exitSignal) => {
		await Promise.race([subprocess, delay(outputDrainMs, undefined, {ref: false})]);
		await nextTurn();
		outcome.resolve(exitSignal === 'SIGINT' ? {end: 'aborted'} : {end: 'exited', code, signal: exitSignal, stdout, stderr});
	});
	signal.addEventListener('abort', abort);
	// Ctrl-C at a prompt cancels the login, not the whole UI.
	process.once('SIGINT', abort);
	try {
		return await outcome.promise;
	} finally {
		signal.removeEventListener('abort', abort);
		process.off('SIGINT', abort);
		subprocess.kill();
		child.stderr?.off('data', onStderr);
		// Closing the pipes would kill a background child, such as a token agent, with SIGPIPE.
		for (const pipe of [child.stdout, child.stderr]) {
			(pipe as Socket | null)?.unref();
		}
	}
};
