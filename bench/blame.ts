/**
 * Hides one bad change among 20 harmless ones, and counts how often triage names it first.
 * `npm run bench blame` replays the recorded logs. `npm run bench blame SEED` runs real containers, and with `RECORD=1`
 * replaces the recording.
 */
import {writeFile} from 'node:fs/promises';
import process from 'node:process';
import {formatChange} from '../source/triage/changes.ts';
import {getLabel} from './blame/changes.ts';
import {recordRuns} from './blame/record.ts';
import {readRecording, recordingPath, scoreRecording} from './blame/upgrades.ts';

const [seed] = process.argv.slice(2);
const recording = await (seed === undefined ? readRecording() : recordRuns(seed));
if (process.env['RECORD'] === '1') {
	await writeFile(recordingPath, `${JSON.stringify(recording, null, '\t')}\n`);
}

const outcomes = await scoreRecording(recording);
const misses = outcomes.filter(({isCorrect}) => !isCorrect);
for (const {upgrade, finding} of misses) {
	const [change] = finding?.changes ?? [];
	process.stdout.write(
		`Missed ${upgrade.name}: ${getLabel(upgrade.fault)}\n  ${finding?.title}\n  ${change && formatChange(change)} (${change?.confidence}: ${change?.reason})\n`,
	);
}

const correct = outcomes.length - misses.length;
const hedged = misses.filter(({finding}) => finding?.changes?.[0]?.confidence === 'cannot-tell').length;
process.stdout.write(
	`Seed ${recording.seed}: the culprit is first in ${correct} of ${outcomes.length} upgrades ` +
		`(${Math.round((100 * correct) / outcomes.length)}%, target 90%). Misses that only list candidates: ${hedged}.\n`,
);
