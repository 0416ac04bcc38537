/** A diagnosis must not depend on details that are unrelated to the failure. */
import {expect} from 'vitest';
import type {Triage} from '../../../source/triage/types.ts';
import {
	addHarmlessChange,
	crashLoopPhases,
	createRenamer,
	injectSidecar,
	renameEverything,
	setCrashLoopPhase,
} from './mutations.ts';
import {diagnose, summarize as summarizeFinding, type DiagnosedRecording} from './recordings.ts';

/** Adds the timeline entries that are marked as blamed, other than as a mere candidate. */
function summarize(triage: Triage) {
	const entries = triage.evidence.timeline
		.filter(({changes}) => changes.some(({isBlamed, confidence}) => isBlamed && confidence !== 'cannot-tell'))
		.map(({source, revision, release}) => ({source, revision, isInOtherRelease: release !== null}));
	const isReported = triage.findings.some(({severity}) => severity !== 'info');
	return {...summarizeFinding(triage), entries: isReported ? entries : []};
}

export async function expectInvariantDiagnosis({folder, scenario, diagnoses}: DiagnosedRecording): Promise<void> {
	const rename = createRenamer(scenario);
	const renamed = renameEverything(scenario);
	const withSidecar = injectSidecar(scenario);
	const phases = crashLoopPhases.map(
		phase => [`crash loop phase ${phase}`, setCrashLoopPhase(scenario, phase)] as const,
	);
	for (const {release, triage} of diagnoses) {
		const expected = summarize(triage);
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
}
