/**
 * Generates the demo cluster in `fixtures/scenarios/demo/` from recordings of real Helm runs. Each recording becomes
 * one release with its own name and timeline. The output contains release records in common dump and backup formats,
 * live resources and `scenario.json`.
 * The output is deterministic. Usage: `node scripts/make-demo.ts [FOLDER]`. The folder is replaced.
 */
import {mkdir, rm, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {stringify} from 'yaml';
import {adaptRelease} from './demo/adapt-release.ts';
import {helm2Record} from './demo/helm2-record.ts';
import {createIdentifiers} from './demo/identifiers.ts';
import type {ApiObject} from './demo/objects.ts';
import {readRecording, scenarios} from './demo/recording.ts';
import {releases} from './demo/releases.ts';
import {ago, now, serverTime} from './demo/times.ts';

const folder = process.argv[2] ?? path.join(scenarios, 'demo');
const own = createIdentifiers('demo', 0);
const clusterUid = own.uid('kube-system');
const adapted = await Promise.all(releases.map(async (release, index) => adaptRelease(release, index + 1)));
const records: readonly ApiObject[] = [...adapted.flatMap(release => release.records), helm2Record(own.uid('old-metrics'))];

/** The UID of the kube-system namespace identifies the cluster. */
const system: ApiObject = {
	apiVersion: 'v1',
	kind: 'Namespace',
	metadata: {
		name: 'kube-system',
		labels: {'kubernetes.io/metadata.name': 'kube-system'},
		uid: clusterUid,
		resourceVersion: '11',
		creationTimestamp: serverTime(ago('390w')),
	},
};

/**
 * Releases that share a namespace each bring a copy of the Namespace. This key finds the duplicates so that only the
 * oldest is kept.
 */
const addressOf = ({kind, metadata: {namespace = '', name}}: ApiObject): string => `${kind} ${namespace}/${name}`;
const oldestFirst = [system, ...adapted.flatMap(({objects}) => objects)].toSorted((one, other) => one.metadata.creationTimestamp.localeCompare(other.metadata.creationTimestamp));
const live = Map.groupBy(oldestFirst, addressOf).values().map(same => {
	if (same.length > 1 && same[0]!.kind !== 'Namespace') {
		throw new Error(`Duplicate resource: ${addressOf(same[0]!)} appears ${same.length} times.`);
	}

	return same[0]!;
}).toArray();

const namespaces = live.filter(({kind}) => kind === 'Namespace').map(({metadata}) => metadata.name).toSorted();

const list = (items: readonly unknown[]): unknown => ({
	apiVersion: 'v1',
	items,
	kind: 'List',
	metadata: {resourceVersion: ''},
});

const yaml = (value: unknown): string => stringify(value, {lineWidth: 0, compat: 'yaml-1.1'});

const write = async (name: string, text: string): Promise<void> => {
	const file = path.join(folder, name);
	await mkdir(path.dirname(file), {recursive: true});
	await writeFile(file, text);
};

const recordsOf = (kind: string, namespace: string): readonly ApiObject[] => records.filter(record => record.kind === kind && record.metadata.namespace === namespace);

/** Varies the format by namespace to cover the common dump and backup tools. */
const writeSecrets = async (namespace: string, secrets: readonly ApiObject[]): Promise<void> => {
	if (namespace === 'legacy') {
		// Velero's backup layout has one file per resource.
		for (const secret of secrets) {
			await write(`resources/secrets/namespaces/${namespace}/${secret.metadata.name}.json`, JSON.stringify(secret));
		}

		return;
	}

	const texts: Readonly<Record<string, () => readonly [string, string]>> = {
		// The format of `kubectl get secrets -o json`.
		shop: () => ['json', `${JSON.stringify(list(secrets), null, 4)}\n`],
		// Concatenated YAML files.
		search: () => ['yaml', secrets.map(secret => `---\n${yaml(secret)}`).join('')],
	};
	// The default is the format of `kubectl get secrets -o yaml`.
	const [extension, text] = (texts[namespace] ?? (() => ['yaml', yaml(list(secrets))]))();
	await write(`secrets/${namespace}.${extension}`, text);
};

await rm(folder, {recursive: true, force: true});

for (const namespace of namespaces) {
	const secrets = recordsOf('Secret', namespace);
	const configMaps = recordsOf('ConfigMap', namespace);
	if (secrets.length > 0) {
		await writeSecrets(namespace, secrets);
	}

	if (configMaps.length > 0) {
		await write(`configmaps/${namespace}.yaml`, yaml(list(configMaps)));
	}
}

// Use compact JSON, because managedFields alone would take about a hundred lines per resource.
for (const [namespace, objects] of Map.groupBy(live, ({kind, metadata}) => kind === 'Namespace' ? metadata.name : metadata.namespace ?? 'cluster')) {
	await write(`objects/${namespace}.json`, `${JSON.stringify(list(objects))}\n`);
}

const {facts: {helmVersion, kubernetesVersion, kinds}} = await readRecording(releases[0]!.recording);
const served = adapted.flatMap(release => release.kinds);
const facts = {
	name: 'demo',
	serverTime: serverTime(now),
	context: 'demo',
	server: 'https://demo.invalid:6443',
	namespace: 'payments',
	clusterUid,
	helmVersion,
	kubernetesVersion,
	kinds: new Map([...kinds, ...served].map(kind => [`${kind.apiVersion} ${kind.kind}`, kind])).values().toArray(),
};
await write('scenario.json', `${JSON.stringify(facts, null, '\t')}\n`);
