import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {constants} from 'node:os';
import process from 'node:process';
import {isatty} from 'node:tty';
import {getFileErrorCode} from '../shared/files.ts';

export type CommandExit = {
	/** As a shell reports it: 126 or 127 if the program could not start, and 128 + N after signal N. */
	readonly code: number;
	readonly startError: string | null;
};

const forwardedSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;

/** Calls `listener` instead of ending this process. Returns a function that restores the default. */
export function trapSignals(listener: (signal: NodeJS.Signals) => void): () => void {
	for (const name of forwardedSignals) {
		process.on(name, listener);
	}

	return () => {
		for (const name of forwardedSignals) {
			process.off(name, listener);
		}
	};
}

/** Runs a command without a shell. It inherits our standard streams, so it never waits for us. */
export async function runUserCommand(
	[program = '', ...rest]: readonly string[],
	environment: NodeJS.ProcessEnv,
): Promise<CommandExit> {
	let release: (() => void) | undefined;
	try {
		const child = spawn(program, rest, {stdio: 'inherit', env: environment});
		release = trapSignals(signal => {
			// A terminal sends these to the command too, and many tools abort without cleanup on a second one.
			if (!(isatty(0) && (signal === 'SIGINT' || signal === 'SIGQUIT'))) {
				child.kill(signal);
			}
		});
		const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
		return {code: code ?? 128 + constants.signals[signal], startError: null};
	} catch (error) {
		const code = getFileErrorCode(error);
		return code === 'ENOENT'
			? {
					code: 127,
					startError: `Cannot run ${program}: it was not found. Pass the program and its arguments as separate words.`,
				}
			: {code: 126, startError: `Cannot run ${program} (${code}). Check that it is an executable file.`};
	} finally {
		release?.();
	}
}
