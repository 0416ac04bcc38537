import process from 'node:process';

type OutputStream = {
	readonly write: (text: string) => void;
	readonly isTerminal: boolean;
	/** The current terminal width, or null if it is unknown or the stream is not a terminal. */
	readonly columns: () => number | null;
};

/** `interrupted` is Ctrl-C. `closed` means that the reader of our output exited, as `head` does. */
export type TerminationReason = 'interrupted' | 'closed';

/** The process facilities that the CLI uses, so that tests can supply their own. */
export type Host = {
	readonly stdout: OutputStream;
	readonly stderr: OutputStream;
	readonly stdinIsTerminal: boolean;
	readonly environment: Readonly<Record<string, string | undefined>>;
	/** Reads the next line of input, or null at the end of input. */
	readonly readLine: (signal: AbortSignal) => Promise<string | null>;
	/**
	 * Calls `stop` at most once per reason, and returns an unsubscribe function. A second Ctrl-C terminates the
	 * process.
	 */
	readonly onStop: (stop: (reason: TerminationReason) => void) => () => void;
	/** Calls `report` on an uncaught error and exits with the code it returns. Returns an unsubscribe function. */
	readonly onCrash: (report: (error: unknown) => number) => () => void;
	/** Starts a timer that does not keep the process alive. Returns a function that cancels it. */
	readonly after: (milliseconds: number, action: () => void) => () => void;
};

const wrapWriteStream = (stream: NodeJS.WriteStream): OutputStream => ({
	write(text) {
		stream.write(text);
	},
	// Despite its type, `isTTY` is undefined for files and pipes.
	isTerminal: stream.isTTY,
	columns: () => (stream.isTTY && stream.columns > 0 ? stream.columns : null),
});

/** Reads one line in cooked mode, where the terminal handles line editing. */
const readLine = async (signal: AbortSignal): Promise<string | null> =>
	new Promise(resolve => {
		const {stdin} = process;
		let text = '';

		const finish = (line: string | null): void => {
			stdin.off('data', onData);
			stdin.off('end', onEnd);
			signal.removeEventListener('abort', onEnd);
			stdin.pause();
			resolve(line);
		};

		const onData = (chunk: string): void => {
			text += chunk;
			const end = text.indexOf('\n');

			if (end !== -1) {
				finish(text.slice(0, end).replace(/\r$/u, ''));
			}
		};

		const onEnd = (): void => {
			finish(null);
		};

		stdin.setEncoding('utf8');
		stdin.on('data', onData);
		stdin.once('end', onEnd);
		signal.addEventListener('abort', onEnd, {once: true});
		stdin.resume();
	});

const onStop = (stop: (reason: TerminationReason) => void): (() => void) => {
	const handleInterrupt = (): void => {
		stop('interrupted');
	};

	const handleStreamError = (error: NodeJS.ErrnoException): void => {
		if (error.code !== 'EPIPE') {
			throw error;
		}

		stop('closed');
	};

	process.once('SIGINT', handleInterrupt);
	process.stdout.on('error', handleStreamError);
	process.stderr.on('error', handleStreamError);
	return () => {
		process.off('SIGINT', handleInterrupt);
	};
};

const onCrash = (report: (error: unknown) => number): (() => void) => {
	const handleCrash = (error: unknown): void => {
		// The process state is unknown after an uncaught error, so exit immediately.
		// eslint-disable-next-line unicorn/no-process-exit
		process.exit(report(error));
	};

	process.once('uncaughtException', handleCrash);
	return () => {
		process.off('uncaughtException', handleCrash);
	};
};

/** Stream error handlers are never removed, because the pipe can close while the last bytes are being written. */
export const createProcessHost = (): Host => ({
	stdout: wrapWriteStream(process.stdout),
	stderr: wrapWriteStream(process.stderr),
	// This is a getter because Node creates the stdin stream on first access.
	get stdinIsTerminal() {
		return process.stdin.isTTY;
	},
	environment: process.env,
	readLine,
	onStop,
	onCrash,
	after(milliseconds, action) {
		const timer = setTimeout(action, milliseconds).unref();
		return () => {
			clearTimeout(timer);
		};
	},
});
