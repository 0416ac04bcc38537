import {spawn} from 'node:child_process';
import {readFileSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';

/** Resource usage of a process. Times are in seconds and memory is in MiB. */
export type ProcessUsage = {
	readonly wall: number;
	readonly cpu: number;
	readonly memory: number;
	readonly bytes: number;
};

export type Command = {readonly file: string; readonly arguments: readonly string[]};

export type BenchmarkContext = {
	/** A temporary directory, also used as HOME for the measured processes. */
	readonly scratch: string;
	readonly environment: Readonly<Record<string, string>>;
	/** Returns the number of bytes received since the last call. */
	readonly takeBytes: () => number;
};

/** Runs a program under GNU time to get its CPU time and peak memory. Throws if the program fails. */
export const measureProcess = async (
	{file, arguments: arguments_}: Command,
	{scratch, environment, takeBytes}: BenchmarkContext,
): Promise<ProcessUsage> => {
	const timeOutputFile = path.join(scratch, 'time');
	takeBytes();
	const startedAt = performance.now();
	await new Promise<void>((resolve, reject) => {
		const child = spawn('/usr/bin/time', ['-o', timeOutputFile, '-f', '%U %S %M', file, ...arguments_], {
			stdio: ['ignore', 'pipe', 'inherit'],
			env: {PATH: process.env['PATH'], HOME: scratch, ...environment},
		});
		child.stdout.resume();
		child.on('error', reject);
		child.on('close', code => {
			if (code === 0) {
				resolve();
			} else {
				reject(new Error(`${file} ${arguments_.join(' ')} exited with code ${code}`));
			}
		});
	});
	const wall = (performance.now() - startedAt) / 1000;
	const [user = 0, system = 0, kilobytes = 0] = readFileSync(timeOutputFile, 'utf8')
		.trim()
		.split('\n')
		.at(-1)!
		.split(' ')
		.map(Number);
	return {wall, cpu: user + system, memory: kilobytes / 1024, bytes: takeBytes()};
};

const median = (numbers: readonly number[]): number =>
	numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)]!;

export const computeMedianUsage = (costs: readonly ProcessUsage[]): ProcessUsage => ({
	wall: median(costs.map(({wall}) => wall)),
	cpu: median(costs.map(({cpu}) => cpu)),
	memory: median(costs.map(({memory}) => memory)),
	bytes: median(costs.map(({bytes}) => bytes)),
});
