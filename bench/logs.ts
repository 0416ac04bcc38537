/**
 * Replays recorded logs of Java, .NET, Go, Ruby and Erlang programs through `triage`.
 * `npm run bench logs [SET]` scores one file of `fixtures/logs`, or all of them, and prints the misses.
 */
import process from 'node:process';
import {listSets, readSet, replay, type Outcome} from './logs/replay.ts';

const requested = process.argv.slice(2);
const targets = {
	crash: 'Crashes whose cause is visible by default (target 95%)',
	healthy: 'Healthy programs without a false alarm (target over 95%)',
	failing: 'Ready but failing programs that are reported with their cause',
};

for (const set of requested.length > 0 ? requested : listSets()) {
	const outcomes: Outcome[] = [];
	for (const recording of readSet(set)) {
		outcomes.push(await replay(recording));
	}

	for (const {recording, output} of outcomes.filter(({isCorrect}) => !isCorrect)) {
		process.stdout.write(`Missed ${recording.name}: ${output}\n\n`);
	}

	for (const [kind, label] of Object.entries(targets)) {
		const all = outcomes.filter(({recording}) => recording.kind === kind);
		process.stdout.write(`${set}: ${label}: ${all.filter(({isCorrect}) => isCorrect).length} of ${all.length}\n`);
	}
}
