import {spawn} from 'node:child_process';
import {readdirSync, readFileSync} from 'node:fs';
import process from 'node:process';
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

/**
 * Runs a program in a 160×50 terminal and measures it until the pattern appears. Throws after two minutes. Linux only,
 * because `script` provides the terminal.
 */
export const measureFirstRows = async (
	{file, arguments: arguments_}: Command,
	rowPattern: RegExp,
	{scratch, environment, takeBytes}: BenchmarkContext,
): Promise<ProcessUsage> => {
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
		env: {PATH: process.env['PATH'], HOME: scratch, TERM: 'xterm-256color', ...environment},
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
		return await promise;
	} finally {
		clearTimeout(timeout);
		child.kill('SIGKILL');
	}
};
