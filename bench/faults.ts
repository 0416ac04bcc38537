/**
 * Breaks working applications at random on the real node, and scores the diagnosis against the known cause.
 *
 * `npm run bench -- faults` scores the sample in `fixtures/faults`, and `npm run bench -- faults SEED` the recorded runs
 * of a seed. `--record=150` records the runs that are missing instead, `--parallel` at a time, and runs the recommended
 * command in `--recoveries` of them. It prints nothing about them, so that a seed stays unseen until it is scored.
 */
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {parseArgs} from 'node:util';
import {recordSeed} from './faults/record.ts';
import {readRuns} from './faults/runs.ts';
import type {Outcome} from './faults/score.ts';

const {
	values: {record, recoveries, parallel},
	positionals: [seed],
} = parseArgs({
	allowPositionals: true,
	options: {
		record: {type: 'string'},
		recoveries: {type: 'string', default: '30'},
		parallel: {type: 'string', default: '12'},
	},
});
const cache = path.join(process.env['XDG_CACHE_HOME'] ?? path.join(os.homedir(), '.cache'), 'helm-triage');
const folder =
	seed === undefined ? path.join(import.meta.dirname, '../fixtures/faults') : path.join(cache, 'faults', seed);

if (seed !== undefined && record !== undefined) {
	await recordSeed({
		seed,
		cache,
		folder,
		count: Number(record),
		recoveries: Number(recoveries),
		parallel: Number(parallel),
	});
} else {
	// Imported only here, so that recording does not load the diagnosis.
	const {formatOutcome, formatScore, isMiss, scoreRun} = await import('./faults/score.ts');
	const outcomes: Outcome[] = [];
	for (const run of readRuns(folder)) {
		outcomes.push(await scoreRun(run));
	}

	const misses = outcomes.filter(outcome => isMiss(outcome)).map(outcome => formatOutcome(outcome));
	process.stdout.write(`${[...misses, formatScore(outcomes)].join('\n\n')}\n`);
}
