/**
 * Measures triage of a release with many pods (simulated by kwok), and with a large log (from a real container).
 * Usage: `npm run bench pods PODS LOG_MEGABYTES` (defaults: 500 and 100; 0 skips that part). The real node needs root.
 * The kubelet rotates logs at 10 MiB, so the container writes its last 8 MB after the rotation.
 */
import {mkdtemp, rm} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {startCluster} from '../test/cluster/harness/start.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {workload, writeChart} from '../test/node/harness/applications.ts';
import {openNode} from '../test/node/harness/start.ts';
import {computeMedianUsage, measureProcess, type ProcessUsage} from './fleet/measured.ts';

const [podCount = 500, logMegabytes = 100] = process.argv.slice(2).map(Number);
const runs = 5;
const print = (line: string): void => {
	process.stdout.write(`${line}\n`);
};

const programs = await ensureTools(print);
const scratch = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-pods-'));
const cli = path.join(import.meta.dirname, '../distribution/cli.js');

type Cluster = {readonly kubeconfig: string; readonly stop: () => Promise<void>};

async function openSimulatedCluster(): Promise<Cluster> {
	const kubeconfig = process.env['HELM_TRIAGE_TEST_KUBECONFIG'];
	if (kubeconfig !== undefined) {
		return {kubeconfig, stop: async () => undefined};
	}

	const {kubeconfigs, stop} = await startCluster(programs);
	return {kubeconfig: kubeconfigs.admin, stop};
}

/** Compares each release with the first. They are healthy, so a false alarm fails the benchmark. */
async function compare({kubeconfig, stop}: Cluster, resourcesByLabel: Record<string, object[]>): Promise<void> {
	const environment = {KUBECONFIG: kubeconfig};
	const run = execa({env: environment});
	const releases = Object.entries(resourcesByLabel).map(([label, resources], index) => ({
		label,
		resources,
		namespace: `bench-pods-${process.pid}-${index}`,
		usages: [] as ProcessUsage[],
	}));
	try {
		for (const {namespace, resources} of releases) {
			const chart = await writeChart({home: scratch}, resources);
			await run`${programs.helm4} install shop ${chart} -n ${namespace} --create-namespace --wait=legacy --timeout=15m`;
		}

		for (const {namespace, usages} of Array.from({length: runs}, () => releases).flat()) {
			const command = {
				file: process.execPath,
				arguments: [cli, 'triage', `${namespace}/shop`, `--helm=${programs.helm4}`],
			};
			usages.push(await measureProcess(command, {scratch, environment, takeBytes: () => 0}));
		}
	} finally {
		await run({
			reject: false,
		})`${programs.kubectl} delete namespace --wait=false ${releases.map(({namespace}) => namespace)}`;
		await stop();
	}

	const usual = computeMedianUsage(releases[0]!.usages);
	for (const {label, usages} of releases) {
		const {wall, cpu, memory} = computeMedianUsage(usages);
		const ratio = wall / usual.wall;
		const figures = `${wall.toFixed(2)} s (${ratio.toFixed(1)}×), ${cpu.toFixed(2)} s CPU, ${memory.toFixed(0)} MiB`;
		print(`  ${ratio <= 2 && memory < 250 ? 'reached' : 'MISSED '}  ${label}: ${figures}`);
	}
}

const replicate = (replicas: number): object[] => workload('web', {port: 80, container: {}, spec: {replicas}});

function writeLog(bytes: number, lineLength: number): object[] {
	const script = `
import pathlib, time
def write(size):
    for index in range(size // ${lineLength}):
        print(f"INFO order {index}", "was saved " * ${lineLength / 10 - 2})
write(${Math.max(0, bytes - 8e6)})
time.sleep(20)
write(${Math.min(bytes, 8e6)})
pathlib.Path("/tmp/done").touch()
time.sleep(3600)`;
	const startupProbe = {exec: {command: ['test', '-f', '/tmp/done']}, timeoutSeconds: 10, failureThreshold: 90};
	return workload('web', {container: {command: ['python3', '-uc', script], startupProbe}});
}

print('target: under 250 MiB and at most twice the time of the first release');
try {
	if (podCount > 0) {
		await compare(await openSimulatedCluster(), {
			'2 pods': replicate(2),
			[`${podCount} pods`]: replicate(podCount),
		});
	}

	if (logMegabytes > 0) {
		await compare(await openNode(), {
			'2 kB log': writeLog(2000, 200),
			[`${logMegabytes} MB log`]: writeLog(logMegabytes * 1e6, 200),
			[`${logMegabytes} MB log in lines of 1 MB`]: writeLog(logMegabytes * 1e6, 1e6),
		});
	}
} finally {
	await rm(scratch, {recursive: true});
}
