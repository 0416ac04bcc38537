/** Installs generated releases on the test cluster and measures commands on them. */
import {Buffer} from 'node:buffer';
import path from 'node:path';
import process from 'node:process';
import {gunzipSync, gzipSync} from 'node:zlib';
import {execa} from 'execa';
import {startCluster, type RunningCluster} from '../../test/cluster/harness/start.ts';
import {ensureTools} from '../../test/cluster/harness/tools.ts';
import {computeMedianUsage, type ProcessUsage} from '../fleet/measured.ts';
import {writeChart, type ChartShape} from './chart.ts';

type CommandLine = readonly [file: string, ...arguments: string[]];

export const withCluster = async (run: (cluster: RunningCluster) => Promise<void>): Promise<void> => {
	const cluster = await startCluster(
		await ensureTools(line => {
			process.stderr.write(`${line}\n`);
		}),
	);
	try {
		await run(cluster);
	} finally {
		await cluster.stop();
	}
};

const getProcessOptions = ({folder, kubeconfigs}: RunningCluster) => ({
	extendEnv: false,
	env: {PATH: process.env['PATH'] ?? '', HOME: folder, KUBECONFIG: kubeconfigs.admin},
});

export const buildCliCommand = ({programs}: RunningCluster, ...arguments_: string[]): CommandLine => [
	process.execPath,
	path.join(import.meta.dirname, '../../distribution/cli.js'),
	...arguments_,
	`--helm=${programs.helm4}`,
];

/** Installs or upgrades the release, in a namespace of the same name, once for each revision. */
export const deploy = async (
	cluster: RunningCluster,
	name: string,
	shape: ChartShape,
	revisions: number,
): Promise<void> => {
	const chart = path.join(cluster.folder, 'charts', name);
	writeChart(chart, name, shape);
	const flags = ['--install', '--create-namespace', '--history-max=0', `--namespace=${name}`];
	for (let revision = 1; revision <= revisions; revision++) {
		// A rollout in progress would compete with the measured command for the CPU.
		const wait = `--wait=${revision === revisions || shape.replicas !== undefined ? 'watcher' : 'hookOnly'}`;
		await execa(
			cluster.programs.helm4,
			['upgrade', name, chart, ...flags, wait, `--set=password=tulip-${revision}-bulb`],
			getProcessOptions(cluster),
		);
	}
};

/** Leaves the record that a killed `helm upgrade` would. */
export const addPendingRevision = async (cluster: RunningCluster, name: string, version: number): Promise<void> => {
	const {kubectl} = cluster.programs;
	const options = getProcessOptions(cluster);
	const prefix = `sh.helm.release.v1.${name}.v`;
	const {stdout} = await execa(
		kubectl,
		['get', 'secret', `${prefix}${version - 1}`, '-n', name, '-o=jsonpath={.data.release}'],
		options,
	);
	const release = JSON.parse(
		gunzipSync(Buffer.from(Buffer.from(stdout, 'base64').toString(), 'base64')).toString(),
	) as {info: object};
	const status = 'pending-upgrade';
	const pending = {...release, version, info: {...release.info, status, description: 'Preparing upgrade'}};
	const input = JSON.stringify({
		apiVersion: 'v1',
		kind: 'Secret',
		type: 'helm.sh/release.v1',
		metadata: {name: `${prefix}${version}`, labels: {owner: 'helm', name, status, version: String(version)}},
		stringData: {release: gzipSync(JSON.stringify(pending)).toString('base64')},
	});
	await execa(kubectl, ['create', '-n', name, '-f', '-'], {...options, input});
};

/** Runs a command under GNU time. Exit code 3 only means that triage found something. */
export const measure = async (cluster: RunningCluster, command: CommandLine): Promise<ProcessUsage> => {
	const {exitCode, stdout, stderr, durationMs} = await execa('/usr/bin/time', ['-f', '%U %S %M', ...command], {
		...getProcessOptions(cluster),
		reject: false,
	});
	if (exitCode !== 0 && exitCode !== 3) {
		throw new Error(`${command.join(' ')} failed:\n${stdout}\n${stderr}`);
	}

	const [user = 0, system = 0, kilobytes = 0] = stderr.split('\n').at(-1)!.split(' ').map(Number);
	return {wall: durationMs / 1000, cpu: user + system, memory: kilobytes / 1024, bytes: stdout.length};
};

/** Returns the medians of interleaved runs, after one warm-up round. */
export const compare = async (
	cluster: RunningCluster,
	left: CommandLine,
	right: CommandLine,
): Promise<readonly [ProcessUsage, ProcessUsage]> => {
	const lefts: ProcessUsage[] = [];
	const rights: ProcessUsage[] = [];
	for (let run = 0; run <= Number(process.env['RUNS'] ?? 5); run++) {
		lefts.push(await measure(cluster, left));
		rights.push(await measure(cluster, right));
	}

	return [computeMedianUsage(lefts.slice(1)), computeMedianUsage(rights.slice(1))];
};

export const formatUsage = ({wall, cpu, memory}: ProcessUsage): string =>
	`${wall.toFixed(2)} s (${cpu.toFixed(2)} s CPU, ${memory.toFixed(0)} MiB)`;

export const printTarget = (label: string, value: number, limit: number, unit = '×'): void => {
	process.stdout.write(
		`  ${value <= limit ? 'reached' : 'MISSED '}  ${label}: ${value.toFixed(unit === '×' ? 2 : 0)}${unit} (at most ${limit}${unit})\n`,
	);
};
