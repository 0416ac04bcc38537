import {expect} from 'vitest';
import type {Major, Trial} from '../../cluster/harness/trial.ts';
import {eventually, request, waitForRestarts, writeChart} from '../harness/applications.ts';
import type {Steps} from './incidents.ts';
import {routineChanges, routineValues} from './programs.ts';

export function createSteps(trial: Trial, major: Major): Steps {
	const isServing = async (): Promise<boolean> => (await request(trial, 'web:8080')) === 'teapot';
	const waitUntilServing = async (): Promise<void> => eventually('an answer from Service/web', isServing);
	const deploy: Steps['deploy'] = async (release, resources, ...flags) => {
		const [name = '', namespace = trial.namespace] = release.split('/').toReversed();
		const chart = await writeChart(trial, resources, {values: {...routineValues, dbPassword: 'first-Pw-83x'}});
		const {exitCode, stderr} = await trial.helm(major, ['upgrade', '--install', name, chart, ...flags], {
			namespace,
			mayFail: true,
		});
		expect(exitCode === 0 || stderr.includes('post-install'), stderr).toBe(true);
	};

	return {
		trial,
		major,
		deploy,
		waitUntilServing,
		async install(resources, ...flags) {
			await deploy('shop', resources, '--wait', ...flags);
			await waitUntilServing();
		},
		upgrade: async (resources, ...flags) => deploy('shop', resources, routineChanges, ...flags),
		async waitForCrashes(text, name = 'web') {
			await eventually(`"${text}" in the log of ${name}`, async () => {
				const {stdout} = await trial.kubectl(['logs', `--selector=app=${name}`, '--tail=50'], {mayFail: true});
				return stdout.includes(text);
			});
			await waitForRestarts(trial, name);
		},
		async waitForFailedRequests() {
			// A request can also fail before it reaches the pod, which then logs nothing.
			await eventually('five failed requests in the log', async () => {
				await isServing();
				const {stdout} = await trial.kubectl(['logs', '--selector=app=web', '--tail=-1'], {mayFail: true});
				return stdout.split(/" 50\d /v).length > 5;
			});
		},
	};
}
