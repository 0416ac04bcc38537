/**
 * Measures the longest main-thread block, which is how long a key press would wait, while a release of about 1 MB is
 * opened, viewed, checked for drift, diffed and planned for rollback. `npm run bench block SHAPE` runs one release
 * shape, and `WHERE=10` profiles blocks longer than 10 ms.
 * Times are CPU milliseconds per event loop turn, including garbage collection, because wall time depends on other
 * processes. Both the cold first run and the best run are reported.
 */
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {buildFolderFiles, openFolderSession} from './block/folder.ts';
import {releaseShapes} from './block/shapes.ts';
import {runReleaseSteps} from './block/steps.ts';
import {measureEventLoop, type EventLoopTimings} from './block/turns.ts';

const runs = Number(process.env['RUNS'] ?? 2);
const profileThresholdMs = Number(process.env['WHERE'] ?? Infinity);
const shapePrefix = process.argv[2] ?? '';

/** Runs every step once and returns its event loop timings by step name. */
const measureSteps = async (folder: string): Promise<ReadonlyMap<string, EventLoopTimings>> => {
	const timings = new Map<string, EventLoopTimings>();
	await runReleaseSteps(await openFolderSession(folder), async (name, run) => {
		const {value, turns} = await measureEventLoop(run, profileThresholdMs < Infinity);
		timings.set(name, turns);
		return value;
	});
	return timings;
};

for (const [name, buildRevision] of Object.entries(releaseShapes)) {
	if (!name.startsWith(shapePrefix)) {
		continue;
	}

	const folder = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-block-'));
	try {
		for (const [file, content] of Object.entries(buildFolderFiles(buildRevision))) {
			writeFileSync(path.join(folder, file), content);
		}

		const rounds: Array<ReadonlyMap<string, EventLoopTimings>> = [];
		for (let run = 0; run < runs; run++) {
			rounds.push(await measureSteps(folder));
		}

		process.stdout.write(
			`${name}, ${(buildRevision(2).manifest.length / 1e6).toFixed(2)} MB\n${' '.repeat(19)} longest turn   first run    all turns\n`,
		);
		for (const step of rounds[0]!.keys()) {
			const turns = rounds.map(round => round.get(step)!);
			const best = turns.toSorted((a, b) => a.longest - b.longest)[0]!;
			const row = [best.longest, turns[0]!.longest, Math.min(...turns.map(({all}) => all))]
				.map(time => `${time.toFixed(0).padStart(10)} ms`)
				.join('');
			process.stdout.write(`  ${step.padEnd(16)}${row}\n`);
			if (best.longest > profileThresholdMs) {
				process.stdout.write(`${best.where.map(line => `        ${line}`).join('\n')}\n`);
			}
		}
	} finally {
		rmSync(folder, {recursive: true, force: true});
	}
}
