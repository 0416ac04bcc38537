import {Session as Inspector, type Profiler} from 'node:inspector/promises';
import process from 'node:process';

/**
 * Event loop timings in CPU milliseconds of this thread, including garbage collection. `longest` is the longest turn
 * and `all` is the total. With profiling on, `where` lists the hottest functions of the longest turn.
 */
export type EventLoopTimings = {readonly longest: number; readonly all: number; readonly where: readonly string[]};

const sleepBriefly = async (): Promise<void> =>
	new Promise(resolve => {
		setTimeout(resolve, 20);
	});

const sleepBuffer = new Int32Array(new SharedArrayBuffer(4));

/**
 * Returns this thread's CPU time in microseconds. The kernel updates the counter only on a scheduler tick or when the
 * thread sleeps, so this sleeps briefly first.
 */
const readCpuMicroseconds = (): number => {
	Atomics.wait(sleepBuffer, 0, 0, 0.05);
	const {user, system} = process.threadCpuUsage();
	return user + system;
};

/** Ranks functions by the share of samples in the time range that have them on the stack. */
const findHottestFunctions = (
	{nodes, samples = [], timeDeltas = [], startTime}: Profiler.Profile,
	{from, to}: {readonly from: number; readonly to: number},
): readonly string[] => {
	const parents = new Map(nodes.flatMap(({id, children}) => (children ?? []).map(child => [child, id] as const)));
	const byId = new Map(nodes.map(node => [node.id, node]));
	const counts = new Map<string, number>();
	let time = startTime;
	let total = 0;
	for (const [index, sample] of samples.entries()) {
		time += timeDeltas[index] ?? 0;
		if (time < from || time > to) {
			continue;
		}

		total++;
		const names = new Set<string>();
		for (let id: number | undefined = sample; id !== undefined; id = parents.get(id)) {
			const {functionName, url, lineNumber} = byId.get(id)!.callFrame;
			names.add(
				`${functionName === '' ? '(anonymous)' : functionName} ${url.replace(/^.*\/(?=(?:source|bench|test|node_modules)\/)/v, '')}:${lineNumber + 1}`,
			);
		}

		for (const name of names) {
			counts.set(name, (counts.get(name) ?? 0) + 1);
		}
	}

	return [...counts]
		.toSorted(([, a], [, b]) => b - a)
		.slice(0, 24)
		.map(([name, count]) => `${String(Math.round((count / total) * 100)).padStart(3)} % ${name}`);
};

export const measureEventLoop = async <T>(
	run: () => Promise<T>,
	shouldProfile: boolean,
): Promise<{readonly value: T; readonly turns: EventLoopTimings}> => {
	const inspector = new Inspector();
	if (shouldProfile) {
		inspector.connect();
		await inspector.post('Profiler.enable');
		await inspector.post('Profiler.setSamplingInterval', {interval: 200});
		await inspector.post('Profiler.start');
	}

	await sleepBriefly();
	let longest = {cpu: 0, from: 0, to: 0};
	let totalCpu = 0;
	let before = readCpuMicroseconds();
	let from = Number(process.hrtime.bigint() / 1000n);
	let isRunning = true;
	const sampleTurn = (): void => {
		const now = readCpuMicroseconds();
		const to = Number(process.hrtime.bigint() / 1000n);
		totalCpu += now - before;
		longest = now - before > longest.cpu ? {cpu: now - before, from, to} : longest;
		before = now;
		from = to;
		if (isRunning) {
			setImmediate(sampleTurn);
		}
	};

	sampleTurn();
	const value = await run();
	await sleepBriefly();
	isRunning = false;
	await sleepBriefly();
	let hotFunctions: readonly string[] = [];
	if (shouldProfile) {
		const {profile} = await inspector.post('Profiler.stop');
		hotFunctions = findHottestFunctions(profile, longest);
		inspector.disconnect();
	}

	return {value, turns: {longest: longest.cpu / 1000, all: totalCpu / 1000, where: hotFunctions}};
};
