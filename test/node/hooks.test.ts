import {expect, it} from 'vitest';
import type {Triage} from '../../source/triage/types.ts';
import {createCommandLine} from '../cluster/harness/in-process.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {majors} from '../cluster/harness/trial.ts';
import {image, writeChart} from './harness/applications.ts';

const hook = {
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name: 'cleanup', annotations: {'helm.sh/hook': 'post-delete'}},
	spec: {
		backoffLimit: 0,
		template: {spec: {restartPolicy: 'Never', containers: [{name: 'cleanup', image, command: ['rmdir', '/etc']}]}},
	},
};

it.each(majors)('quotes a failed post-delete hook although Helm %i records a complete uninstall', async major =>
	inTrial(async trial => {
		const chart = await writeChart(trial, [
			{apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'config'}},
			hook,
		]);
		await trial.helm(major, ['install', 'shop', chart]);
		await trial.helm(major, ['uninstall', 'shop', '--keep-history'], {mayFail: true});
		const {findings, recommended} = await createCommandLine(trial, major).json<Triage>('triage', 'shop');
		expect(recommended).toBeNull();
		expect(findings[0]?.title).toMatch(/Job\/cleanup.*Directory not empty/v);
	})(),
);
