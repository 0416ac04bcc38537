/** A diagnosis must not depend on details that are unrelated to the failure. */
import {expect, it} from 'vitest';
import {
	addHarmlessChange,
	crashLoopPhases,
	createRenamer,
	injectSidecar,
	renameEverything,
	setCrashLoopPhase,
} from './mutations.ts';
import {diagnose, loadRecording, recordings, summarize} from './recordings.ts';

it.each(recordings)('keeps the cause and the blame in %s', {timeout: 180_000}, async folder => {
	const {scenario, releases} = await loadRecording(folder);
	const rename = createRenamer(scenario);
	const renamed = renameEverything(scenario);
	const withSidecar = injectSidecar(scenario);
	const phases = crashLoopPhases.map(
		phase => [`crash loop phase ${phase}`, setCrashLoopPhase(scenario, phase)] as const,
	);
	for (const release of releases) {
		const expected = summarize(await diagnose(folder, scenario, release));
		const variants = [
			['harmless change', addHarmlessChange(scenario, release.namespace, release.name)],
			['healthy sidecar', withSidecar],
			...phases,
		] as const;
		for (const [label, variant] of variants.filter(([, edited]) => edited !== null)) {
			const actual = summarize(await diagnose(folder, variant!, release));
			expect.soft(actual, `${release.name}: ${label}`).toEqual(expected);
		}

		if (renamed !== null) {
			const actual = summarize(await diagnose(folder, renamed, rename(release)));
			expect.soft(actual, `${release.name}: renamed`).toEqual({...expected, names: rename(expected.names)});
		}
	}
});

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
