/** Properties of every recording. They share one diagnosis of each release, so add a new property here. */
import {beforeAll, describe, it} from 'vitest';
import {expectSameDiagnosisFromResources} from './entry-points.ts';
import {expectInvariantDiagnosis} from './invariance.ts';
import {expectRunnableRecommendations} from './recommendations.ts';
import {diagnoseRecording, recordings, type DiagnosedRecording} from './recordings.ts';
import {expectConsistentVerdicts} from './verdicts.ts';

// The demo's verdicts take half a minute alone, and over five times as long beside the installation tests.
describe.each(recordings)('%s', {timeout: 900_000}, folder => {
	let recording: DiagnosedRecording;

	beforeAll(async () => {
		recording = await diagnoseRecording(folder);
	});

	it('keeps the cause and the blame when unrelated details change', async () => expectInvariantDiagnosis(recording));

	it('diagnoses the same from a Service or a pod', async () => expectSameDiagnosisFromResources(recording));

	it('recommends only what passes its plan, at the same risk', async () => expectRunnableRecommendations(recording));

	it('gets the same verdicts from all commands', async () => expectConsistentVerdicts(folder));
});
