import {expect, it} from 'vitest';
import {addHarmlessChange, injectSidecar, renameEverything, setCrashLoopPhase} from './mutations.ts';
import {loadRecording} from './recordings.ts';

it('applies every kind of edit to a crashing release', async () => {
	const {scenario} = await loadRecording('fixtures/real/missing-driver');
	const edited = [
		renameEverything(scenario),
		addHarmlessChange(scenario, 'payments', 'shop'),
		injectSidecar(scenario),
		setCrashLoopPhase(scenario, 'running'),
	];
	for (const variant of edited) {
		expect(variant?.objects).toHaveLength(scenario.objects.length);
		expect(variant?.objects).not.toEqual(scenario.objects);
	}
});
