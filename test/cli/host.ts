import {main} from '../../source/cli/main.ts';
import type {Host, TerminationReason} from '../../source/cli/output/host.ts';

export type HostOptions = {
	/** Whether stdin, stdout and stderr are terminals. */
	readonly terminal?: boolean;
	readonly columns?: number;
	readonly environment?: Readonly<Record<string, string | undefined>>;
	/** Answers to the command's prompts, in order. */
	readonly typed?: readonly string[];
	/** Stops the run as soon as it registers its stop handler. */
	readonly stopped?: TerminationReason;
};

/** Creates a host that captures output and lets the test send signals and fire timers. */
export const createHost = ({
	terminal = false,
	columns = 80,
	environment = {},
	typed = [],
	stopped,
}: HostOptions = {}) => {
	const written = {stdout: '', stderr: ''};
	const lines = [...typed];
	let stop: ((reason: TerminationReason) => void) | null = null;
	let timers: Array<() => void> = [];

	const sink = (name: 'stdout' | 'stderr'): Host['stdout'] => ({
		write(text) {
			written[name] += text;
		},
		isTerminal: terminal,
		columns: () => (terminal ? columns : null),
	});

	const host: Host = {
		stdout: sink('stdout'),
		stderr: sink('stderr'),
		stdinIsTerminal: terminal,
		// Keeps the developer's own config file and the shipped demo out of the tests.
		environment: {
			XDG_CONFIG_HOME: '/nowhere',
			HELM_TRIAGE_DEMO_DIR: 'fixtures/scenarios/mixed-releases',
			...environment,
		},
		readLine: async () => lines.shift() ?? null,
		onStop(callback) {
			stop = callback;

			if (stopped !== undefined) {
				callback(stopped);
			}

			return () => {
				stop = null;
			};
		},
		onCrash: () => () => undefined,
		after(_milliseconds, action) {
			timers.push(action);
			return () => {
				timers = timers.filter(timer => timer !== action);
			};
		},
	};

	return {
		host,
		written,
		stop(reason: TerminationReason) {
			stop?.(reason);
		},
		/** Fires all pending timers. */
		passTime() {
			const due = timers;
			timers = [];

			for (const timer of due) {
				timer();
			}
		},
	};
};

export type CliResult = {readonly code: number; readonly stdout: string; readonly stderr: string};

/** Runs the command line in this process, as `source/cli.ts` would. */
export const runCli = async (line: readonly string[], options: HostOptions = {}): Promise<CliResult> => {
	const {host, written} = createHost(options);
	const code = await main(line, host);
	return {code, ...written};
};
