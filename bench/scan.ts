/**
 * Compares `scan` with a loop of `helm status` on a cluster of its own, at a tenth of the fleet and at its full size.
 * Each release has a ConfigMap, a Service and a Deployment with one pod.
 * Usage: `npm run bench scan RELEASES REVISIONS RELEASES_PER_NAMESPACE` (defaults: 1000, 3 and 25).
 */
import {Buffer} from 'node:buffer';
import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import type {IncomingMessage} from 'node:http';
import https from 'node:https';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {text} from 'node:stream/consumers';
import {gzipSync} from 'node:zlib';
import pLimit from 'p-limit';
import {printYaml} from '../source/shared/print-yaml.ts';
import {startCluster} from '../test/cluster/harness/start.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {until} from '../test/cluster/harness/trial.ts';
import {computeMedianUsage, measureProcess, type ProcessUsage} from './fleet/measured.ts';

const [releases = 1000, revisions = 3, perNamespace = 25] = process.argv.slice(2).map(Number);
const rounds = 5;
const helmCallsPerRound = Math.min(releases, 5);
const print = (line: string): void => {
	process.stdout.write(`${line}\n`);
};

const range = (from: number, to: number): number[] => Array.from({length: to - from}, (_, index) => from + index);
const getNamespace = (index: number): string => `fleet-${Math.floor(index / perNamespace)}`;

const buildObjects = (name: string, revision: number) => [
	{apiVersion: 'v1', kind: 'ConfigMap', metadata: {name}, data: {mode: 'production'}},
	// A headless Service needs no address from the test cluster's small range.
	{
		apiVersion: 'v1',
		kind: 'Service',
		metadata: {name},
		spec: {clusterIP: 'None', selector: {app: name}, ports: [{port: 80}]},
	},
	{
		apiVersion: 'apps/v1',
		kind: 'Deployment',
		metadata: {name},
		spec: {
			selector: {matchLabels: {app: name}},
			template: {
				metadata: {labels: {app: name}},
				spec: {
					containers: [
						{name: 'web', image: `registry.example.test/web:1.${revision}`, ports: [{containerPort: 80}]},
					],
				},
			},
		},
	},
];

const programs = await ensureTools(print);
const cluster = await startCluster(programs);
const scratch = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-scan-'));
const context = {scratch, environment: {KUBECONFIG: cluster.kubeconfigs.admin}, takeBytes: () => 0};
const {users} = JSON.parse(readFileSync(cluster.kubeconfigs.admin, 'utf8')) as {users: Array<{user: {token: string}}>};
const agent = new https.Agent({keepAlive: true, ca: readFileSync(path.join(cluster.folder, 'certs', 'apiserver.crt'))});

async function request(target: string, body?: unknown): Promise<string> {
	const headers = {authorization: `Bearer ${users[0]!.user.token}`, 'content-type': 'application/json'};
	const response = await new Promise<IncomingMessage>((resolve, reject) => {
		https
			.request(
				`${cluster.server}${target}`,
				{method: body === undefined ? 'GET' : 'POST', agent, headers},
				resolve,
			)
			.on('error', reject)
			.end(JSON.stringify(body));
	});
	if (response.statusCode! >= 300) {
		throw new Error(`${target}: ${await text(response)}`);
	}

	return text(response);
}

async function install(index: number): Promise<void> {
	const [name, namespace] = [`rel-${index}`, getNamespace(index)];
	for (const version of range(1, revisions + 1)) {
		const status = version === revisions ? 'deployed' : 'superseded';
		const time = new Date().toISOString();
		const manifest = buildObjects(name, version)
			.map(object => `---\n${printYaml(object as never)}`)
			.join('');
		const release = JSON.stringify({
			name,
			namespace,
			version,
			info: {
				first_deployed: time,
				last_deployed: time,
				status,
				description: `${version === 1 ? 'Install' : 'Upgrade'} complete`,
			},
			chart: {
				metadata: {name: 'web', version: '1.0.0', apiVersion: 'v2'},
				templates: [{name: 'templates/all.yaml', data: Buffer.from(manifest).toString('base64')}],
			},
			config: {image: {tag: `1.${version}`}},
			manifest,
		});
		await request(`/api/v1/namespaces/${namespace}/secrets?fieldManager=Helm`, {
			type: 'helm.sh/release.v1',
			metadata: {
				name: `sh.helm.release.v1.${name}.v${version}`,
				labels: {owner: 'helm', name, status, version: String(version)},
			},
			stringData: {release: gzipSync(release).toString('base64')},
		});
	}

	const metadata = {
		name,
		labels: {'app.kubernetes.io/managed-by': 'Helm'},
		annotations: {'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace},
	};
	for (const object of buildObjects(name, revisions)) {
		const api = object.apiVersion === 'v1' ? '/api/v1' : `/apis/${object.apiVersion}`;
		await request(`${api}/namespaces/${namespace}/${object.kind.toLowerCase()}s?fieldManager=helm`, {
			...object,
			metadata,
		});
	}
}

async function growFleet(from: number, to: number): Promise<void> {
	await pLimit(8).map(range(from, to), install);
	for (const index of range(from, to)) {
		const target = `/apis/apps/v1/namespaces/${getNamespace(index)}/deployments/rel-${index}`;
		await until(
			`rel-${index} to be ready`,
			async () => /"availableReplicas": ?1/v.test(await request(target)),
			600,
		);
	}
}

/** The fleet is healthy, so a false alarm fails the benchmark. */
const runScan = async (): Promise<ProcessUsage> =>
	measureProcess(
		{
			file: process.execPath,
			arguments: [path.join(import.meta.dirname, '../distribution/cli.js'), 'scan', `--helm=${programs.helm4}`],
		},
		context,
	);

function summarizeScans(size: number, runs: readonly ProcessUsage[]): ProcessUsage {
	const usage = computeMedianUsage(runs);
	print(
		`scan of ${size} releases: ${usage.wall.toFixed(2)} s, ${usage.cpu.toFixed(2)} s CPU, ${usage.memory.toFixed(0)} MiB`,
	);
	return usage;
}

const sampleHelmStatus = async (file: string, ...flags: string[]): Promise<readonly ProcessUsage[]> =>
	pLimit(1).map(range(0, helmCallsPerRound), async index =>
		measureProcess({file, arguments: ['status', `rel-${index}`, '-n', getNamespace(index), ...flags]}, context),
	);

/** Each call is a new process, so the time of the whole loop is extrapolated from a sample. */
function summarizeHelmLoop(label: string, calls: readonly ProcessUsage[]): number {
	const seconds = computeMedianUsage(calls).wall * releases;
	print(`${label}: ${seconds.toFixed(1)} s (${releases} × the median of ${calls.length} calls)`);
	return seconds;
}

try {
	for (const name of new Set(range(0, releases).map(index => getNamespace(index)))) {
		await request('/api/v1/namespaces', {metadata: {name}});
	}

	const tenth = Math.ceil(releases / 10);
	await growFleet(0, tenth);
	const small = summarizeScans(tenth, await pLimit(1).map(range(0, 3), runScan));
	await growFleet(tenth, releases);
	// The machine's speed changes from minute to minute, so the programs take turns.
	const runs = await pLimit(1).map(range(0, rounds), async () => ({
		scan: await runScan(),
		helm3: await sampleHelmStatus(programs.helm3, '--show-resources'),
		helm4: await sampleHelmStatus(programs.helm4),
	}));
	const full = summarizeScans(
		releases,
		runs.map(({scan}) => scan),
	);
	const helm = Math.min(
		summarizeHelmLoop(
			'helm status --show-resources (3)',
			runs.flatMap(({helm3}) => helm3),
		),
		summarizeHelmLoop(
			'helm status (4)',
			runs.flatMap(({helm4}) => helm4),
		),
	);
	print('\ntargets, which apply to 1,000 releases');
	for (const [isReached, target] of [
		[helm >= 10 * full.wall, `at least 10× faster than a loop of helm status: ${(helm / full.wall).toFixed(1)}×`],
		[full.memory < 400, `under 400 MiB: ${full.memory.toFixed(0)} MiB`],
		[
			full.wall <= 10 * small.wall,
			`10× the releases in at most 10× the time: ${(full.wall / small.wall).toFixed(1)}×`,
		],
	] as const) {
		print(`  ${isReached ? 'reached' : 'MISSED '}  ${target}`);
	}
} finally {
	agent.destroy();
	rmSync(scratch, {recursive: true});
	await cluster.stop();
}
