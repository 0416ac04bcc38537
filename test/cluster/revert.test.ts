import {expect, it} from 'vitest';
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
		await release.act('repair', 'web', '--fix=drift', '--object=deployment/web');
		expect(await read()).toBe(installed);
	}),
);

const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec: {podSelector: {}, ingress: [{ports: [{port: 80}], from: [{podSelector: {}}, {namespaceSelector: {}}]}]}
`;

it(
	'reverts edits inside a defaulted map that Helm owns, and inside a list with defaults',
	inTrial(async trial => {
		const release = openChartRelease(trial, 3);
		await release.deploy([deployment.replace(/, resources: .*\}\n/v, '}\n'), policy]);
		const edits = {
			'deployment/web': [
				{op: 'add', path: `${container}/resources/limits`, value: {memory: '64Mi'}},
				{op: 'replace', path: '/spec/strategy/rollingUpdate/maxSurge', value: 2},
			],
			'networkpolicy/web': [{op: 'remove', path: '/spec/ingress/0/from/0'}],
		};
		const read = async () => release.get(...Object.keys(edits), '-o=jsonpath={.items[*].spec}');
		const installed = await read();
		for (const [object, patch] of Object.entries(edits)) {
			await trial.kubectl(['patch', object, '--type=json', `--patch=${JSON.stringify(patch)}`]);
		}

		await release.act('repair', 'web', '--fix=drift', ...Object.keys(edits).map(object => `--object=${object}`));
		expect(await read()).toBe(installed);
	}),
);

it(
	'confirms no recovery while a pod keeps the reverted value in its environment',
	inTrial(async trial => {
		const release = openChartRelease(trial, 4);
		const reader = deployment.replace(/readinessProbe: .*\n/v, 'envFrom: [{configMapRef: {name: settings}}]}\n');
		await release.deploy([reader.replace('  replicas: 0\n', '')], '--wait');
		await trial.kubectl(['patch', 'configmap/settings', '--patch={"data":{"build":"edited"}}']);
		await trial.kubectl(['delete', 'pods', '--all']);
		await trial.kubectl(['rollout', 'status', 'deployment/web']);
		await trial.kubectl(['wait', '--for=condition=Ready', 'pods', '--all']);
		const line = await release.plan('repair', 'web', '--fix=drift', '--object=configmap/settings');
		expect(await release.json(...line.slice(0, -1), '--watch-for=5s')).toMatchObject({
			outcome: {recheck: {verdict: 'not-confirmed', next: expect.stringContaining('restart') as string}},
		});
	}),
);

it(
	'confirms no recovery while a pod keeps the value of a hook Secret that a rollback changed',
	inTrial(async trial => {
		const release = openChartRelease(trial, 4);
		const reader = deployment.replace(/readinessProbe: .*\n/v, 'envFrom: [{secretRef: {name: creds}}]}\n');
		const hook = `apiVersion: v1
kind: Secret
metadata: {name: creds, annotations: {helm.sh/hook: "pre-install,pre-upgrade,pre-rollback"}}
stringData: {password: "made-up-{{ .Values.build }}"}`;
		await release.deploy([reader.replace('replicas: 0', 'replicas: 1'), hook], '--wait');
		await release.deploy([reader.replace('replicas: 0', 'replicas: 1'), hook], '--wait');
		await trial.kubectl(['delete', 'pods', '--all']);
		await trial.kubectl(['rollout', 'status', 'deployment/web']);
		await trial.kubectl(['wait', '--for=condition=Ready', 'pods', '--all']);
		const line = await release.plan('rollback', 'web', '1');
		expect(await release.json(...line.slice(0, -1), '--watch-for=5s')).toMatchObject({
			outcome: {recheck: {verdict: 'not-confirmed'}},
		});
	}),
);
