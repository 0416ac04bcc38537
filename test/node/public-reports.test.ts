import {expect, it} from 'vitest';
import {getBundle} from '../cluster/harness/built.ts';
import {createProgram} from '../cluster/harness/program.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {eventually, writeChart} from './harness/applications.ts';
import {record} from './harness/record.ts';
import {publicReports} from './public-reports.ts';

/** How long the incident has lasted when the engineer looks. */
const incidentAgeMs = 45_000;

it.concurrent.each(publicReports)('names the cause of $name ($source)', async ({name, resources, logged, headline}) =>
	inTrial(async trial => {
		await trial.helm(4, ['install', 'shop', await writeChart(trial, resources(false)), '--wait']);
		await trial.helm(4, ['upgrade', 'shop', await writeChart(trial, resources(true), {version: '1.1.0'})]);
		const upgradedAt = performance.now();
		await eventually(`${logged} in the logs`, async () => {
			if (performance.now() - upgradedAt < incidentAgeMs) {
				return false;
			}

			const {stdout} = await trial.kubectl(
				['logs', '-l=app', '--all-containers', '--ignore-errors', '--tail=99'],
				{mayFail: true},
			);
			return logged.test(stdout);
		});
		await record(trial, `report-${name}`);

		const {stdout, code} = await createProgram(getBundle(), trial, 4, 'shop').run(['triage', 'shop', '-o=json']);
		const {findings} = JSON.parse(stdout) as {findings: Array<{title: string}>};
		expect(findings[0]?.title).toMatch(headline);
		expect(code).toBe(3);
	})(),
);
