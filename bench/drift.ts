/**
 * Compares `drift` with `helm get manifest | kubectl diff` on a real cluster. The release has 200 resources, one of
 * them edited manually.
 * Reports the median wall time and CPU time (including child processes) of interleaved runs, and how many resources
 * each command reports as drifted.
 */
import {spawnSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {startCluster} from '../test/cluster/harness/start.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';

const runs = Number(process.env['RUNS'] ?? 3);
const cli = path.join(import.meta.dirname, '../distribution/cli.js');
const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

/** The Deployments have no replicas, because drift compares content and not readiness. */
const documents = [
	...Array.from(
		{length: 120},
		(_, index) =>
			`apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: config-${index}\ndata:\n${Array.from({length: 8}, (_value, key) => `  KEY_${key}: value-${index}-${key}\n`).join('')}`,
	),
	...Array.from(
		{length: 40},
		(_, index) =>
			`apiVersion: v1\nkind: Service\nmetadata:\n  name: service-${index}\nspec:\n  selector:\n    app: app-${index}\n  ports:\n    - port: 80\n`,
	),
	...Array.from(
		{length: 40},
		(_, index) =>
			`apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: app-${index}\nspec:\n  replicas: 0\n  selector:\n    matchLabels:\n      app: app-${index}\n  template:\n    metadata:\n      labels:\n        app: app-${index}\n    spec:\n      containers:\n        - name: app\n          image: registry.example.test/app:1.0.${index}\n          resources:\n            limits:\n              cpu: 0.5\n              memory: 128Mi\n`,
	),
];

type DriftMeasurement = {readonly wall: number; readonly cpu: number; readonly drifted: string};

/** Converts a duration from the shell's `times`, such as `1m2.345s`, to seconds. */
const parseShellSeconds = (text: string): number => {
	const [minutes = '0', rest = '0'] = text.replace('s', '').split('m');
	return Number(minutes) * 60 + Number(rest);
};

const median = (numbers: readonly number[]): number =>
	numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)]!;

const programs = await ensureTools(log);
const cluster = await startCluster(programs);
const temporaryDirectory = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-drift-'));
const environment = {
	...process.env,
	KUBECONFIG: cluster.kubeconfigs.admin,
	HELM: programs.helm4,
	KUBECTL: programs.kubectl,
	CLI: cli,
	NODE: process.execPath,
	HOME: temporaryDirectory,
	PATH: `${path.dirname(programs.kubectl)}:${process.env['PATH'] ?? ''}`,
};

const runShell = (command: string): string => {
	const {status, stdout, stderr} = spawnSync('bash', ['-c', command], {env: environment, encoding: 'utf8'});
	if (status !== 0) {
		throw new Error(`${command}: ${stderr}`);
	}

	return stdout;
};

/** Measures a command regardless of its exit code. `count` extracts the number of drifted resources from its output. */
const measureCommand = (command: string, count: (output: string) => number): DriftMeasurement => {
	const startedAt = performance.now();
	const {stdout} = spawnSync('bash', ['-c', `${command} > out.txt 2> err.txt; times`], {
		env: environment,
		cwd: temporaryDirectory,
		encoding: 'utf8',
	});
	const wall = performance.now() - startedAt;
	const [, children = ''] = stdout.trim().split('\n');
	const cpu = children.split(' ').reduce((sum, text) => sum + parseShellSeconds(text) * 1000, 0);
	return {wall, cpu, drifted: String(count(runShell(`cat ${temporaryDirectory}/out.txt`)))};
};

try {
	const chart = path.join(temporaryDirectory, 'chart');
	mkdirSync(path.join(chart, 'templates'), {recursive: true});
	writeFileSync(path.join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: many\nversion: 1.0.0\n');
	writeFileSync(path.join(chart, 'templates', 'all.yaml'), documents.join('---\n'));
	runShell(
		`"$HELM" install many ${chart} && "$KUBECTL" patch configmap config-7 --type=merge -p '{"data":{"KEY_0":"by-hand"}}'`,
	);

	const countDrifted = (output: string): number =>
		(JSON.parse(output) as {summary: {differs: number}}).summary.differs;
	const countDiffFiles = (output: string): number => output.match(/^diff /gmv)?.length ?? 0;
	const cases: ReadonlyArray<readonly [string, string, (output: string) => number]> = [
		['drift', '"$NODE" "$CLI" drift many -o json --helm="$HELM"', countDrifted],
		['helm get manifest | kubectl diff', '"$HELM" get manifest many | "$KUBECTL" diff -f -', countDiffFiles],
	];
	// The first run fills the compile cache.
	measureCommand(cases[0]![1], countDrifted);
	const rounds = Array.from({length: runs}, () => cases.map(([, command, count]) => measureCommand(command, count)));
	const [baselineWall] = cases.map((_, index) => median(rounds.map(costs => costs[index]!.wall)));
	const [baselineCpu] = cases.map((_, index) => median(rounds.map(costs => costs[index]!.cpu)));
	for (const [index, [name]] of cases.entries()) {
		const costs = rounds.map(round => round[index]!);
		const wall = median(costs.map(cost => cost.wall));
		const cpu = median(costs.map(cost => cost.cpu));
		process.stdout.write(
			`${name.padEnd(34)} ${wall.toFixed(0).padStart(6)} ms ${(wall / baselineWall!).toFixed(1).padStart(5)}×   CPU ${cpu.toFixed(0).padStart(6)} ms ${(cpu / baselineCpu!).toFixed(1).padStart(5)}×   reports ${costs[0]!.drifted} drifted\n`,
		);
	}

	const speedup = median(rounds.map(costs => costs[1]!.wall)) / baselineWall!;
	process.stdout.write(
		`  ${speedup >= 25 ? 'reached' : 'MISSED '}  ${speedup.toFixed(1)}× faster than kubectl diff (at least 25×)\n`,
	);
} finally {
	await cluster.stop();
	rmSync(temporaryDirectory, {recursive: true, force: true});
}
