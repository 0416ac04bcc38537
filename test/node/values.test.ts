import {expect, it} from 'vitest';
import type {Triage} from '../../source/triage/types.ts';
import {createCommandLine} from '../cluster/harness/in-process.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {majors} from '../cluster/harness/trial.ts';
import {request, workload, writeChart} from './harness/applications.ts';

const resources = workload('web', {
	port: 8080,
	container: {
		command: ['python3', '-um', 'http.server', '8080'],
		ports: [{containerPort: 8080}],
		readinessProbe: {httpGet: {port: 'PROBE'}, periodSeconds: 2},
	},
}).map(resource => JSON.stringify(resource).replace('"PROBE"', ' {{ add .Values.health.target .Values.offset }} '));

for (const major of majors) {
	it(
		`finds the values behind a probe's port with Helm ${major}`,
		inTrial(async trial => {
			const cli = createCommandLine(trial, major);
			const triage = async () => cli.json<Triage>('triage', 'web');
			const polling = {timeout: 180_000, interval: 5000};
			const chart = await writeChart(trial, resources, {
				values: {metricsPort: 9090, health: {target: 9090}, offset: 0},
			});
			await trial.helm(major, ['install', 'web', chart]);
			await expect
				.poll(triage, polling)
				.toHaveProperty('recommended.command', expect.stringContaining("--set='health.target=8080'"));

			await cli.act('upgrade', 'web', '--set=health.target=8080', '--watch-for=0s');
			await expect.poll(async () => request(trial, 'web:8080'), polling).toContain('Directory listing');

			await trial.helm(major, ['upgrade', 'web', chart, '--set=health.target=8080,offset=3,metricsPort=9091']);
			await expect.poll(triage, polling).toHaveProperty('findings.0.changes.0.valuePath', 'offset');
		}),
	);
}
