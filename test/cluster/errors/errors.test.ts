/** Explains the errors of the real Helm and API server. `RECORD_ERRORS=1` saves them for the unit tests. */
import {mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {afterAll, describe, expect, it} from 'vitest';
import {listExplanations, recordedErrorsFile, type RecordedErrors} from '../../explain/explanations.ts';
import {waitForCrds} from '../harness/crds.ts';
import {inTrial, sample} from '../harness/start-trial.ts';
import {majors, type Major, type Trial} from '../harness/trial.ts';
import {scenarios, type Scenario} from './scenarios.ts';
import {registerWebhook} from './webhooks.ts';

const produceError = async (trial: Trial, major: Major, scenario: Scenario): Promise<string> => {
	const chart = path.join(trial.home, 'shop');
	const fill = (text: string): string =>
		text
			.replaceAll(/\bNS\b/gv, trial.namespace)
			.replaceAll('CHART', chart)
			.replaceAll('MAJOR', String(major));
	const write = (files: Readonly<Record<string, string>>): void => {
		for (const [file, text] of Object.entries(files)) {
			mkdirSync(path.dirname(path.join(chart, file)), {recursive: true});
			// Helm reads a document that starts with a brace as JSON.
			writeFileSync(path.join(chart, file), fill(text).replaceAll(/^(?=\{apiVersion)/gmv, '# YAML\n'));
		}
	};

	if (
		/kind: (?:PersistentVolume|CustomResourceDefinition),/v.test(`${scenario.template!}${scenario.applied ?? ''}`)
	) {
		const names = [fill('pv/NS'), fill('crd/rules.NS.example.test')];
		trial.atEnd(async () => trial.kubectl(['delete', ...names, '--ignore-not-found', '--wait=false']));
	}

	write({'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n'});
	if (scenario.installed !== undefined) {
		write({'templates/all.yaml': scenario.installed});
		await trial.helm(major, ['install', 'shop', chart]);
	}

	if (scenario.applied !== undefined) {
		write({'applied.yaml': scenario.applied});
		await trial.kubectl(['apply', '-f', path.join(chart, 'applied.yaml')]);
		if (scenario.applied.includes('kind: CustomResourceDefinition')) {
			await waitForCrds(trial.kubectl, [fill('crd/rules.NS.example.test')]);
		}
	}

	for (const command of scenario.kubectl ?? []) {
		await trial.kubectl(command.map(argument => fill(argument)));
	}

	if (scenario.webhook !== undefined) {
		await registerWebhook(trial, scenario.webhook);
	}

	write({'templates/all.yaml': scenario.template!, ...scenario.files});
	const {command = ['upgrade', '--install', 'shop', 'CHART'], flags = [], environment = {}} = scenario;
	const {exitCode, stderr} = await trial.helm(
		major,
		[...command, ...flags].map(argument => fill(argument)),
		{mayFail: true, environment},
	);
	expect(exitCode).toBe(1);
	return stderr.replaceAll(trial.namespace, 'store').replaceAll(chart, 'shop');
};

const recorded: RecordedErrors = {};

afterAll(() => {
	if (process.env['RECORD_ERRORS'] === '1') {
		const previous = JSON.parse(readFileSync(recordedErrorsFile, 'utf8')) as RecordedErrors;
		writeFileSync(recordedErrorsFile, `${JSON.stringify({...previous, ...recorded}, null, '\t')}\n`);
	}
});

describe.each(majors)('Helm %i', major => {
	for (const scenario of sample(scenarios).filter(({majors: only = majors}) => only.includes(major))) {
		it.concurrent(
			`${scenario.title} is explained as ${scenario.expected}`,
			inTrial(async trial => {
				const text = await produceError(trial, major, scenario);
				recorded[`${scenario.title}, Helm ${major}`] = {expected: scenario.expected, text};
				expect(listExplanations(text), text).toEqual([scenario.expected]);
			}),
		);
	}
});
