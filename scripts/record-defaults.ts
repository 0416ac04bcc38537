/**
 * `node scripts/record-defaults.ts` installs the charts in `fixtures/defaults/charts` with each Helm version. It writes
 * the desired and live state of each resource as one line of `fixtures/defaults/CHART-helmN.jsonl`.
 */
import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {buildDesiredObject} from '../source/drift/desired.ts';
import {resolveManifestObjects, type ManifestObject} from '../source/manifest/objects.ts';
import {splitManifest} from '../source/manifest/split.ts';
import {createStabilizer} from '../test/cluster/harness/stable.ts';
import {startCluster} from '../test/cluster/harness/start.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {majors, openTrial, until, type Major, type Trial} from '../test/cluster/harness/trial.ts';

const folder = path.join(import.meta.dirname, '../fixtures/defaults');

const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

/** Uses the form `Deployment.v1.apps` so that kubectl returns the same API version as the manifest. */
const readLive = async (trial: Trial, {apiVersion, kind, namespace, name}: ManifestObject): Promise<unknown> => {
	const [version, group] = apiVersion.split('/').toReversed();
	const resource = group === undefined ? kind : `${kind}.${version}.${group}`;
	const {stdout} = await trial.kubectl([
		'get',
		resource,
		name,
		'-o',
		'json',
		'--show-managed-fields',
		...(namespace === null ? [] : [`--namespace=${namespace}`]),
	]);
	return redactToken(JSON.parse(stdout) as LiveObject);
};

/** The fields needed to keep service account tokens out of fixtures. */
type LiveObject = {readonly type?: string; readonly data?: Readonly<Record<string, string>>};

const redactToken = (live: LiveObject): unknown =>
	live.type === 'kubernetes.io/service-account-token'
		? {...live, data: Object.fromEntries(Object.keys(live.data ?? {}).map(key => [key, 'bmV1dHJhbA==']))}
		: live;

/** Waits for the autoscaler to set the replica count and for the PVC to be bound. */
const waitForControllers = async (trial: Trial, release: string): Promise<void> => {
	const read = async (resource: string, field: string): Promise<string> => {
		const {stdout} = await trial.kubectl([
			'get',
			resource,
			`${release}-${field.startsWith('.spec.r') ? 'scaled' : 'bound'}`,
			'-o',
			`jsonpath={${field}}`,
		]);
		return stdout;
	};

	await until('the autoscaler', async () => (await read('deployment', '.spec.replicas')) === '2');
	await until('the PVC to be bound', async () => (await read('persistentvolumeclaim', '.status.phase')) === 'Bound');
};

const recordChart = async (trial: Trial, chart: string, major: Major): Promise<void> => {
	const release = `${chart}${major}`;
	await trial.helm(major, ['install', release, path.join(folder, 'charts', chart)]);
	if (chart === 'least') {
		await waitForControllers(trial, release);
	}

	const {stdout} = await trial.helm(major, ['get', 'manifest', release]);
	const lines: string[] = [];
	for (const object of resolveManifestObjects(splitManifest(stdout), trial.namespace, null)) {
		const owner = {release, namespace: trial.namespace, namespaced: object.namespace !== null};
		lines.push(
			JSON.stringify({
				desired: buildDesiredObject(object.document.value, owner),
				live: await readLive(trial, object),
			}),
		);
	}

	const {text} = createStabilizer(Date.now(), {[trial.namespace]: 'shop'});
	const file = `${chart}-helm${major}.jsonl`;
	await writeFile(path.join(folder, file), lines.map(line => `${text(line)}\n`).join(''));
	log(`${file}: ${lines.length} resources`);
};

const programs = await ensureTools(log);
const cluster = await startCluster(programs);
try {
	for (const major of majors) {
		for (const chart of ['least', 'odd']) {
			const trial = await openTrial(programs, cluster.kubeconfigs.admin);
			try {
				await recordChart(trial, chart, major);
			} finally {
				await trial.end();
			}
		}
	}
} finally {
	await cluster.stop();
}
