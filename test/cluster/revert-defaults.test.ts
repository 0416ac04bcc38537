import {expect, it} from 'vitest';
import {createCommandLine} from './harness/in-process.ts';
import {openChartRelease} from './harness/chart-release.ts';
import {inTrial} from './harness/start-trial.ts';

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: "web:1", readinessProbe: {httpGet: {port: 80}}, resources: {limits: {cpu: "0.5"}}}
`;

const container = '/spec/template/spec/containers/0';
const edit = [
	{op: 'replace', path: `${container}/readinessProbe`, value: {exec: {command: ['true']}}},
	{op: 'replace', path: `${container}/resources/limits/cpu`, value: '2'},
];

it(
	'reverts to values that the API server defaults and normalizes',
	inTrial(async trial => {
		const release = openChartRelease(trial, 4);
		await release.deploy([deployment]);
		const read = async () => release.get('deployment/web', '-o=jsonpath={.spec.template.spec.containers}');
		const installed = await read();
		await trial.kubectl(['patch', 'deployment/web', '--type=json', `--patch=${JSON.stringify(edit)}`]);
		await createCommandLine(trial, 4).act('repair', 'web', '--fix=drift', '--object=deployment/web');
		expect(await read()).toBe(installed);
	}),
);
