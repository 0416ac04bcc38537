/**
 * Generates the synthetic records in `fixtures/records/`. They cover states and corruptions for which no licensed
 * public example was found. The output is deterministic.
 */
import {Buffer} from 'node:buffer';
import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {rewriteJson} from '../source/release/record/edit-json.ts';
import {encodeRelease} from '../source/release/record/encode.ts';
import type {JsonValue} from '../source/shared/json.ts';

const folder = path.join(import.meta.dirname, '../fixtures/records');

const template = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
`;

const manifest = `---
# Source: orders-api/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-api
spec:
  replicas: 3
`;

const ordersReleaseJson = JSON.stringify({
	name: 'orders-api',
	info: {
		first_deployed: '2026-08-02T10:14:51.118204Z',
		last_deployed: '2026-10-01T16:42:07.553917Z',
		deleted: '',
		description: 'Upgrade complete',
		status: 'deployed',
	},
	chart: {
		metadata: {name: 'orders-api', version: '0.9.3', apiVersion: 'v2', appVersion: '2.14.1', type: 'application'},
		lock: null,
		templates: [{name: 'templates/deployment.yaml', data: Buffer.from(template).toString('base64')}],
		values: {image: {repository: 'registry.example.com/orders-api', tag: '2.13.0'}, replicas: 1},
		schema: null,
		files: null,
	},
	config: {image: {tag: '2.14.1'}, replicas: 3},
	manifest,
	version: 7,
	namespace: 'shop',
});

const encodePayload = (json: string): string => {
	const encoded = encodeRelease(json);
	if (!encoded.ok) {
		throw new RangeError(`The fixture is too large: ${encoded.bytes} bytes.`);
	}

	return encoded.payload;
};

const toBase64 = (text: string): string => Buffer.from(text).toString('base64');

/** A release Secret in YAML, as `kubectl get -o yaml` prints it. */
const buildSecretYaml = (revision: number, status: string, json: string): string => `apiVersion: v1
data:
  release: ${toBase64(encodePayload(json))}
kind: Secret
metadata:
  creationTimestamp: "2026-10-01T16:42:07Z"
  labels:
    modifiedAt: "1790872928"
    name: orders-api
    owner: helm
    status: ${status}
    version: "${revision}"
  name: sh.helm.release.v1.orders-api.v${revision}
  namespace: shop
type: helm.sh/release.v1
`;

const buildRevisionYaml = (revision: number, status: string, changes: Readonly<Record<string, JsonValue>>): string =>
	buildSecretYaml(
		revision,
		status,
		rewriteJson(ordersReleaseJson, [
			{path: ['version'], value: revision},
			{path: ['info', 'status'], value: status},
			...Object.entries(changes).map(([key, value]) => ({path: key.split('.'), value})),
		]),
	);

const minimalReleaseJson = JSON.stringify({
	name: 'beacon',
	namespace: 'default',
	version: 3,
	info: {last_deployed: '2026-04-26T10:11:12Z', status: 'deployed', description: 'Upgrade complete'},
	chart: {metadata: {name: 'beacon-chart', version: '1.2.3', appVersion: '4.5.6'}},
	config: {replicas: 2},
	manifest: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: beacon\n',
});

/** Go's gzip header followed by a stored block whose length does not match its complement. */
const badDeflate = Buffer.from('1f8b08000000000002ff010500ffff0000', 'hex').toString('base64');

const formatJson = (value: unknown): string => `${JSON.stringify(value, null, '\t')}\n`;

const files: Readonly<Record<string, string>> = {
	'orders-api.v7.deployed.secret.yaml': buildSecretYaml(7, 'deployed', ordersReleaseJson),
	'orders-api.v8.failed.secret.yaml': buildRevisionYaml(8, 'failed', {
		'info.description': 'Upgrade "orders-api" failed: context deadline exceeded',
	}),
	'orders-api.v9.pending-rollback.secret.yaml': buildRevisionYaml(9, 'pending-rollback', {
		'info.description': 'Rollback to 7',
	}),
	'orders-api.v10.uninstalled.secret.yaml': buildRevisionYaml(10, 'uninstalled', {
		'info.description': 'Uninstallation complete',
		'info.deleted': '2026-10-02T08:00:00Z',
	}),
	'orders-api.v11.helm4.secret.yaml': buildRevisionYaml(11, 'deployed', {apply_method: 'ssa'}),
	// A list without kind or type fields, and a body without hooks, templates or first_deployed.
	'beacon.v3.bare-list.json': formatJson({
		items: [
			{
				metadata: {
					name: 'sh.helm.release.v1.beacon.v3',
					namespace: 'default',
					labels: {name: 'beacon', owner: 'helm', status: 'deployed', version: '3'},
				},
				data: {release: toBase64(encodePayload(minimalReleaseJson))},
			},
		],
	}),
	'ingress.v1.bad-deflate.secret.json': formatJson({
		apiVersion: 'v1',
		kind: 'Secret',
		metadata: {name: 'sh.helm.release.v1.ingress.v1', namespace: 'dev', labels: {owner: 'helm', name: 'ingress'}},
		type: 'helm.sh/release.v1',
		data: {release: toBase64(badDeflate)},
	}),
	// Truncated in the middle of a base64 group, with no labels.
	'web.v1.cut.secretlist.json': formatJson({
		apiVersion: 'v1',
		kind: 'SecretList',
		items: [
			{
				metadata: {
					name: 'sh.helm.release.v1.web.v1',
					namespace: 'default',
					creationTimestamp: '2026-09-18T00:56:18Z',
				},
				type: 'helm.sh/release.v1',
				data: {release: toBase64(encodePayload(minimalReleaseJson).slice(0, 13))},
			},
		],
	}),
	// Every layer decodes and both base64 strings end in a newline, but the content is not JSON.
	'plain-text.v1.not-json.secret.yaml': `apiVersion: v1
data:
  release: ${toBase64(`${encodePayload('plain text\n')}\n`)}
kind: Secret
metadata:
  labels:
    name: plain-text
    owner: helm
    status: deployed
    version: "1"
  name: sh.helm.release.v1.plain-text.v1
  namespace: default
type: helm.sh/release.v1
`,
};

for (const [name, text] of Object.entries(files)) {
	await writeFile(path.join(folder, name), text);
}
