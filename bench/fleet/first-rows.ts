import {spawn} from 'node:child_process';
import {readdirSync, readFileSync} from 'node:fs';
import process from 'node:process';
import {setTimeout as wait} from 'node:timers/promises';
import type {BenchmarkContext, Command, ProcessUsage} from './measured.ts';

/** Terminal queries that block a program until they are answered. */
const terminalQueries = [
	{asked: '\u{1B}[6n', answer: '\u{1B}[1;1R'},
	{asked: '\u{1B}[c', answer: '\u{1B}[?62;c'},
] as const;

const quoteForShell = (argument: string): string => `'${argument.replaceAll("'", String.raw`'\''`)}'`;

/** Reads the CPU seconds and peak memory of a process and its descendants from /proc. */
const readProcessTreeUsage = (root: number): {readonly cpu: number; readonly memory: number} => {
	const parents = new Map<number, number>();
	for (const name of readdirSync('/proc')) {
		try {
			parents.set(Number(name), Number(readFileSync(`/proc/${name}/stat`, 'utf8').split(') ')[1]!.split(' ')[1]));
		} catch {
			// The entry is not a process, or the process just exited.
		}
	}

	const processTree = new Set([root]);
	for (let size = 0; size !== processTree.size;) {
		size = processTree.size;
		for (const [pid, parent] of parents) {
			if (processTree.has(parent)) {
				processTree.add(pid);
			}
		}
	}

	let cpu = 0;
	let memory = 0;
	for (const pid of processTree) {
		try {
			const stat = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ');
			cpu += (Number(stat[11]) + Number(stat[12])) / 100;
			memory = Math.max(
				memory,
				Number(
					/VmHWM:\s+(?<kilobytes>\d+)/v.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.groups?.[
						'kilobytes'
					] ?? 0,
				) / 1024,
			);
		} catch {
			// The process just exited.
		}
	}

	return {cpu, memory};
};

type RunningProgram = {readonly pid: number; readonly type: (keys: string) => void; readonly usage: ProcessUsage};

/**
 * Runs a program in a 160×50 terminal and calls `measure` once the pattern appears. Throws after two minutes. Linux
 * only, because `script` provides the terminal.
 */
const runInTerminal = async <T>(
	{file, arguments: arguments_}: Command,
	rowPattern: RegExp,
	{scratch, environment, takeBytes}: BenchmarkContext,
	measure: (program: RunningProgram) => Promise<T>,
): Promise<T> => {
	takeBytes();
	const line = [
		'stty',
		'rows',
		'50',
		'cols',
		'160;',
		'exec',
		...[file, ...arguments_].map(argument => quoteForShell(argument)),
	].join(' ');
	const startedAt = performance.now();
	const child = spawn('script', ['-qec', line, '/dev/null'], {
		stdio: ['pipe', 'pipe', 'ignore'],
		env: {PATH: process.env['PATH'], HOME: scratch, TERM: 'xterm-256color', LANG: 'C.UTF-8', ...environment},
	});
	const {promise, resolve, reject} = Promise.withResolvers<ProcessUsage>();
	let output = '';
	const timeout = setTimeout(() => {
		reject(new Error(`${file} displayed no rows within two minutes. Output:\n${output.slice(-2000)}`));
	}, 120_000);
	child.stdout.setEncoding('utf8').on('data', (text: string) => {
		output += text;
		for (const {asked, answer} of terminalQueries) {
			if (text.includes(asked)) {
				child.stdin.write(answer);
			}
		}

		if (rowPattern.test(output)) {
			child.stdout.removeAllListeners('data').resume();
			resolve({
				wall: (performance.now() - startedAt) / 1000,
				...readProcessTreeUsage(child.pid!),
				bytes: takeBytes(),
			});
		}
	});
	child.on('close', code => {
		reject(
			new Error(`${file} exited with code ${code} before displaying any rows. Output:\n${output.slice(-2000)}`),
		);
	});
	try {
		return await measure({
			pid: child.pid!,
			type(keys) {
				child.stdin.write(keys);
			},
			usage: await promise,
		});
	} finally {
		clearTimeout(timeout);
		child.kill('SIGKILL');
	}
};

export const measureFirstRows = async (command: Command, context: BenchmarkContext): Promise<ProcessUsage> =>
	runInTerminal(command, /rel-\d/v, context, async ({usage}) => usage);

export type WatchUsage = {
	readonly secondsToLive: number;
	/** The background triage of one screen of releases. */
	readonly triage: {readonly seconds: number; readonly cpu: number};
	readonly idleCpuPercent: number;
	readonly memory: number;
};

/** Less than one release record, and more than the bookmarks of the watches. */
const quietBytes = 15_000;
/** Longer than the pause between two background triages. */
const quietSeconds = 15;
const maxTriageSeconds = 600;

/** Long enough for every watch to be renewed once. */
const idleSeconds = 30;

/** Waits until the UI shows health and is live, pages down five times, lets it triage that screen, and then leaves it idle. */
export const measureWatching = async (command: Command, context: BenchmarkContext): Promise<WatchUsage> =>
	runInTerminal(command, /● live/v, context, async ({pid, type, usage}) => {
		for (let page = 0; page < 5; page++) {
			await wait(500);
			type('\u{4}');
		}

		const paged = readProcessTreeUsage(pid);
		let seconds = 0;
		do {
			await wait(quietSeconds * 1000);
			seconds += quietSeconds;
		} while (context.takeBytes() > quietBytes && seconds < maxTriageSeconds);

		const before = readProcessTreeUsage(pid);
		await wait(idleSeconds * 1000);
		const {cpu, memory} = readProcessTreeUsage(pid);
		if (memory === 0) {
			throw new Error('The UI exited while it was watching.');
		}

		return {
			secondsToLive: usage.wall,
			triage: {seconds, cpu: before.cpu - paged.cpu},
			idleCpuPercent: (100 * (cpu - before.cpu)) / idleSeconds,
			memory,
		};
	});
