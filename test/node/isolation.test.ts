import process from 'node:process';
import {expect, it} from 'vitest';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {apply} from '../cluster/harness/trial.ts';
import {workload} from './harness/applications.ts';

it.runIf(process.env['HELM_TRIAGE_NODE_KUBECONFIG'] === undefined)(
	'gives the node routes only to its own pods and Services',
	inTrial(async trial => {
		await apply(trial, ...workload('shell', {container: {command: ['sleep', 'inf']}, pod: {hostNetwork: true}}));
		await trial.kubectl(['rollout', 'status', 'deployment/shell', '--timeout=120s']);
		const {stdout} = await trial.kubectl(['exec', 'deployment/shell', '--', 'ip', 'route']);
		expect(stdout.match(/^\S+ dev \S+/gmv)).toEqual(['10.96.0.0/16 dev cni0', '10.244.0.0/24 dev cni0']);
		expect(stdout).not.toContain('default');
	}),
);
