import {Session as Inspector, type Profiler} from 'node:inspector/promises';
import process from 'node:process';

/**
 * Event loop timings in CPU milliseconds of this thread, including garbage collection. `longest` is the longest turn
 * and `all` is the total. With profiling on, `where` lists the hottest functions of the longest turn.
 */
export type Turns = {readonly longest: number; readonly all: number; readonly where: readonly string[]};

const rest = async (): Promise<void> => new Promise(resolve => {
	setTimeout(resolve, 20);
});

const pause = new Int32Array(new SharedArrayBuffer(4));

/**
 * Returns this thread's CPU time in microseconds. The kernel updates the counter only on a scheduler tick or when the
 * thread sleeps, so this sleeps briefly first.
 */
export const cpuNow = (): number => {
	Atomics.wait(pause, 0, 0, 0.05);
	const {user, system} = process.threadCpuUsage();
	return user + system;
};

/** Ranks functions by the share of samples in the time range that have them on the stack. */
const hottest = ({nodes, samples = [], timeDeltas = [], startTime}: Profiler.Profile, {from, to}: {readonly from: number; readonly to: number}): readonly string[] => {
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
			names.add(`${functionName === '' ? '(anonymous)' : functionName} ${url.replace(/^.*\/(?=(?:source|bench|test|node_modules)\/)/v, '')}:${lineNumber + 1}`);
		}

		for (const name of names) {
			counts.set(name, (counts.get(name) ?? 0) + 1);
		}
	}

	return [...counts].toSorted(([, one], [, other]) => other - one).slice(0, 24).map(([name, count]) => `${String(Math.round(count / total * 100)).padStart(3)} % ${name}`);
};

export const turnsOf = async <T>(run: () => Promise<T>, hasWhere: boolean): Promise<{readonly value: T; readonly turns: Turns}> => {
	const inspector = new Inspector();
	if (hasWhere) {
		inspector.connect();
		await inspector.post('Profiler.enable');
		await inspector.post('Profiler.setSamplingInterval', {interval: 200});
		await inspector.post('Profiler.start');
	}

	await rest();
	let longest = {cpu: 0, from: 0, to: 0};
	let all = 0;
	let before = cpuNow();
	let from = Number(process.hrtime.bigint() / 1000n);
	let isRunning = true;
	const beat = (): void => {
		const now = cpuNow();
		const to = Number(process.hrtime.bigint() / 1000n);
		all += now - before;
		longest = now - before > longest.cpu ? {cpu: now - before, from, to} : longest;
		before = now;
		from = to;
		if (isRunning) {
			setImmediate(beat);
		}
	};

	beat();
	const value = await run();
	await rest();
	isRunning = false;
	await rest();
	let where: readonly string[] = [];
	if (hasWhere) {
		const {profile} = await inspector.post('Profiler.stop');
		where = hottest(profile, longest);
		inspector.disconnect();
	}

	return {value, turns: {longest: longest.cpu / 1000, all: all / 1000, where}};
};
