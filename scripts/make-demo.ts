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
import {buildHelm2Record} from './demo/helm2-record.ts';
import {createIdentifierMapper} from './demo/identifiers.ts';
import type {ApiObject} from './demo/objects.ts';
import {readRecording, scenariosDirectory} from './demo/recording.ts';
import {demoReleases} from './demo/releases.ts';
import {demoNow, formatServerTime, getTimeAgo} from './demo/times.ts';

const folder = process.argv[2] ?? path.join(scenariosDirectory, 'demo');
const demoIdentifiers = createIdentifierMapper('demo', 0);
const clusterUid = demoIdentifiers.uid('kube-system');
const adapted = await Promise.all(demoReleases.map(async (release, index) => adaptRelease(release, index + 1)));
const records: readonly ApiObject[] = [
	...adapted.flatMap(release => release.records),
	buildHelm2Record(demoIdentifiers.uid('old-metrics')),
];

/** The UID of the kube-system namespace identifies the cluster. */
const kubeSystemNamespace: ApiObject = {
	apiVersion: 'v1',
	kind: 'Namespace',
	metadata: {
		name: 'kube-system',
		labels: {'kubernetes.io/metadata.name': 'kube-system'},
		uid: clusterUid,
		resourceVersion: '11',
		creationTimestamp: formatServerTime(getTimeAgo('390w')),
	},
};

/**
 * Releases that share a namespace each bring a copy of the Namespace. This key finds the duplicates so that only the
 * oldest is kept.
 */
const getResourceKey = ({kind, metadata: {namespace = '', name}}: ApiObject): string => `${kind} ${namespace}/${name}`;
const oldestFirst = [kubeSystemNamespace, ...adapted.flatMap(({objects}) => objects)].toSorted((a, b) =>
	a.metadata.creationTimestamp.localeCompare(b.metadata.creationTimestamp),
);
const liveResources = Map.groupBy(oldestFirst, getResourceKey)
	.values()
	.map(copies => {
		if (copies.length > 1 && copies[0]!.kind !== 'Namespace') {
			throw new Error(`Duplicate resource: ${getResourceKey(copies[0]!)} appears ${copies.length} times.`);
		}

		return copies[0]!;
	})
	.toArray();

const namespaces = liveResources
	.filter(({kind}) => kind === 'Namespace')
	.map(({metadata}) => metadata.name)
	.toSorted();

const wrapInList = (items: readonly unknown[]): unknown => ({
	apiVersion: 'v1',
	items,
	kind: 'List',
	metadata: {resourceVersion: ''},
});

const formatYaml = (value: unknown): string => stringify(value, {lineWidth: 0, compat: 'yaml-1.1'});

const writeDemoFile = async (name: string, text: string): Promise<void> => {
	const file = path.join(folder, name);
	await mkdir(path.dirname(file), {recursive: true});
	await writeFile(file, text);
};

const filterRecords = (kind: string, namespace: string): readonly ApiObject[] =>
	records.filter(record => record.kind === kind && record.metadata.namespace === namespace);

/** Varies the format by namespace to cover the common dump and backup tools. */
const writeSecrets = async (namespace: string, secrets: readonly ApiObject[]): Promise<void> => {
	if (namespace === 'legacy') {
		// Velero's backup layout has one file per resource.
		for (const secret of secrets) {
			await writeDemoFile(
				`resources/secrets/namespaces/${namespace}/${secret.metadata.name}.json`,
				JSON.stringify(secret),
			);
		}

		return;
	}

	const formatters: Readonly<Record<string, () => readonly [string, string]>> = {
		// The format of `kubectl get secrets -o json`.
		shop: () => ['json', `${JSON.stringify(wrapInList(secrets), null, 4)}\n`],
		// Concatenated YAML files.
		search: () => ['yaml', secrets.map(secret => `---\n${formatYaml(secret)}`).join('')],
	};
	// The default is the format of `kubectl get secrets -o yaml`.
	const [extension, text] = (formatters[namespace] ?? (() => ['yaml', formatYaml(wrapInList(secrets))]))();
	await writeDemoFile(`secrets/${namespace}.${extension}`, text);
};

await rm(folder, {recursive: true, force: true});

for (const namespace of namespaces) {
	const secrets = filterRecords('Secret', namespace);
	const configMaps = filterRecords('ConfigMap', namespace);
	if (secrets.length > 0) {
		await writeSecrets(namespace, secrets);
	}

	if (configMaps.length > 0) {
		await writeDemoFile(`configmaps/${namespace}.yaml`, formatYaml(wrapInList(configMaps)));
	}
}

// Use compact JSON, because managedFields alone would take about a hundred lines per resource.
for (const [namespace, objects] of Map.groupBy(liveResources, ({kind, metadata}) =>
	kind === 'Namespace' ? metadata.name : (metadata.namespace ?? 'cluster'),
)) {
	await writeDemoFile(`objects/${namespace}.json`, `${JSON.stringify(wrapInList(objects))}\n`);
}

const {
	facts: {helmVersion, kubernetesVersion, kinds},
} = await readRecording(demoReleases[0]!.recording);
const servedKinds = adapted.flatMap(release => release.kinds);
const facts = {
	name: 'demo',
	serverTime: formatServerTime(demoNow),
	context: 'demo',
	server: 'https://demo.invalid:6443',
	namespace: 'payments',
	clusterUid,
	helmVersion,
	kubernetesVersion,
	kinds: new Map([...kinds, ...servedKinds].map(kind => [`${kind.apiVersion} ${kind.kind}`, kind]))
		.values()
		.toArray(),
};
await writeDemoFile('scenario.json', `${JSON.stringify(facts, null, '\t')}\n`);
