import {readFileSync} from 'node:fs';
import https from 'node:https';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import {startDenyingWebhook} from '../harness/denying-webhook.ts';
import {apply, until, type Trial} from '../harness/trial.ts';
import type {Scenario} from './scenarios.ts';

type Behavior = NonNullable<Scenario['webhook']>;

/** Answers every request with `status`, or never. It reuses the API server's certificate, which is valid for loopback. */
const startBrokenWebhook = async (trial: Trial, status: number | null) => {
	const read = (file: string) => readFileSync(path.join(path.dirname(trial.kubeconfig), 'certs', file));
	const server = https.createServer({cert: read('apiserver.crt'), key: read('apiserver.key')}, (_, response) => {
		if (status !== null) {
			response.writeHead(status).end();
		}
	});
	await new Promise<void>(resolve => {
		server.listen(0, '127.0.0.1', resolve);
	});
	trial.atEnd(async () => {
		server.closeAllConnections();
		server.close();
	});
	return {
		url: `https://127.0.0.1:${(server.address() as AddressInfo).port}/`,
		caBundle: read('apiserver.crt').toString('base64'),
	};
};

const createClientConfig = async (trial: Trial, behavior: Behavior): Promise<unknown> => {
	if (behavior === 'no-service') {
		return {service: {namespace: trial.namespace, name: 'web', port: 80}};
	}

	if (behavior === 'deny' || behavior === 'untrusted') {
		const config = await startDenyingWebhook(trial);
		return behavior === 'deny' ? config : {url: config.url};
	}

	return startBrokenWebhook(trial, {'missing-path': 404, crash: 500, hang: null}[behavior]);
};

/** Registers a webhook for the ConfigMaps of the test's namespace, and waits until it takes effect. */
export async function registerWebhook(trial: Trial, behavior: Behavior): Promise<void> {
	await apply(trial, {
		apiVersion: 'admissionregistration.k8s.io/v1',
		kind: 'ValidatingWebhookConfiguration',
		metadata: {name: trial.namespace},
		webhooks: [
			{
				name: 'gate.example.test',
				admissionReviewVersions: ['v1'],
				sideEffects: 'None',
				timeoutSeconds: behavior === 'hang' ? 1 : 20,
				namespaceSelector: {matchLabels: {'kubernetes.io/metadata.name': trial.namespace}},
				rules: [{apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps']}],
				clientConfig: await createClientConfig(trial, behavior),
			},
		],
	});
	trial.atEnd(async () => trial.kubectl(['delete', 'validatingwebhookconfiguration', trial.namespace]));
	await until('the webhook to be called', async () => {
		const {exitCode} = await trial.kubectl(['create', 'configmap', 'probe', '--dry-run=server'], {mayFail: true});
		return exitCode !== 0;
	});
}
