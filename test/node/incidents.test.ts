/** Breaks real applications, checks the diagnosis, runs the recommended command and sends a real request. */
import {describe, inject, it} from 'vitest';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {majors} from '../cluster/harness/trial.ts';
import {record} from './harness/record.ts';
import {openShell} from './harness/shell.ts';
import {expectAnswer} from './incidents/expect-answer.ts';
import {incidents} from './incidents/incidents.ts';
import {createSteps} from './incidents/steps.ts';

describe.each(majors)('with Helm %i', major => {
	it.concurrent.each(Object.entries(incidents))('%s', async (name, incident) =>
		inTrial(async trial => {
			const steps = createSteps(trial, major);
			const shell = await openShell(trial, major, {
				cli: inject('cli'),
				kubectl: inject('cluster').programs.kubectl,
			});
			await incident.reproduce(steps);
			await record(trial, name, [trial.namespace, `${trial.namespace}-copy`]);

			const command = expectAnswer(
				await shell.run(`helm-triage triage ${trial.namespace}/shop -o json`, 3),
				incident,
			);
			if (incident.needsManualFix) {
				return;
			}

			await shell.runConfirmed(command);
			await steps.waitUntilServing();
			await trial.kubectl(['rollout', 'status', 'deployments,statefulsets', '--timeout=3m']);
		})(),
	);
});
