/** Checks the evidence for incidents on real containers, and that the fix which it leads to restores the service. */
import {describe, expect, inject, it} from 'vitest';
import {inTrial, sample} from '../cluster/harness/start-trial.ts';
import {majors} from '../cluster/harness/trial.ts';
import {record} from './harness/record.ts';
import {openShell} from './harness/shell.ts';
import {evidenceIncidents, type Answer} from './incidents/evidence.ts';
import {createSteps} from './incidents/steps.ts';

describe.each(sample(majors.toReversed()))('with Helm %i', major => {
	it.concurrent.each(sample(Object.entries(evidenceIncidents)))('%s', async (name, incident) =>
		inTrial(async trial => {
			const steps = createSteps(trial, major);
			const shell = await openShell(trial, major, {
				cli: inject('cli'),
				kubectl: inject('cluster').programs.kubectl,
			});
			await incident.reproduce(steps);
			if (!incident.isUnrecorded) {
				await record(trial, name);
			}

			const json = await shell.run(
				`helm-triage triage ${trial.namespace}/shop -o json`,
				incident.isHealthy ? 0 : 3,
			);
			const answer = JSON.parse(json) as Answer;
			incident.check(answer);
			expect(json).not.toContain('-Pw-');
			if (incident.fix === undefined) {
				return;
			}

			await shell.runConfirmed(answer.findings[0]!.options.find(({id}) => id === incident.fix)!.command!);
			await trial.kubectl(['rollout', 'status', 'deployments,statefulsets', '--timeout=3m']);
			await steps.waitUntilServing();
		})(),
	);
});
