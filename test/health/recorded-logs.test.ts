/** Replays the logs of `npm run bench logs`. */
import {expect, it} from 'vitest';
import {listSets, readSet, replay} from '../../bench/logs/replay.ts';

/** This server answers HTTP 500 without logging anything. */
const recordings = listSets()
	.flatMap(set => readSet(set))
	.filter(({name}) => name !== 'erlang-failing-web');

it.each(recordings)('diagnoses $name', {timeout: 60_000}, async recording => {
	const {isCorrect, output} = await replay(recording);
	expect(isCorrect, output).toBe(true);
});
