import {expect, it} from 'vitest';
import {readRecording, scoreRecording} from '../../../bench/blame/upgrades.ts';

it('ranks one bad change above 20 harmless ones in 90% of the recorded upgrades', {timeout: 120_000}, async () => {
	const outcomes = await scoreRecording(await readRecording());
	expect(outcomes.filter(({isCorrect}) => isCorrect).length / outcomes.length).toBeGreaterThanOrEqual(0.9);
});
