/**
 * Compares `list` with Helm 3 and 4, and time to first rows with k9s, on a real API server with many releases. Also
 * measures the UI's idle CPU and peak memory.
 * Reports the median wall time, CPU time, peak memory and bytes received per process. Usage: `npm run bench fleet
 * RELEASES REVISIONS` (defaults: 2000 and 10).
 */
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {startCluster} from '../test/cluster/harness/start.ts';
import {k9s} from '../test/cluster/harness/tool-list.ts';
import {ensureTools, findTool} from '../test/cluster/harness/tools.ts';
import {startCountingProxy} from './fleet/counting-proxy.ts';
import {measureFirstRows, measureWatching} from './fleet/first-rows.ts';
import {
	computeMedianUsage,
	measureProcess,
	type BenchmarkContext,
	type Command,
	type ProcessUsage,
} from './fleet/measured.ts';
import {printTargets, printUsageTable} from './fleet/report.ts';
import {writeFleet} from './fleet/write-fleet.ts';

type Measurements = Readonly<Record<string, () => Promise<ProcessUsage>>>;

const [releases = 2000, revisions = 10] = process.argv.slice(2).map(Number);
const fleet = {releases, revisions, namespaces: 20};
const runs = 5;
const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

const programs = await ensureTools(log);
const cluster = await startCluster(programs, {controllers: false});
const scratch = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-fleet-'));
const proxy = await startCountingProxy(Number(new URL(cluster.server).port));

try {
	const caFile = path.join(cluster.folder, 'certs', 'apiserver.crt');
	const adminKubeconfig = readFileSync(cluster.kubeconfigs.admin, 'utf8');
	const {token} = (JSON.parse(adminKubeconfig) as {users: ReadonlyArray<{user: {token: string}}>}).users[0]!.user;
	const startedAt = performance.now();
	await writeFleet({server: cluster.server, token, authority: readFileSync(caFile)}, fleet);
	log(
		`${releases * revisions} records and ${releases} workloads written in ${((performance.now() - startedAt) / 1000).toFixed(1)} s`,
	);

	const server = `https://127.0.0.1:${proxy.port}`;
	const kubeconfig = path.join(scratch, 'kubeconfig');
	writeFileSync(
		kubeconfig,
		adminKubeconfig.replace(cluster.server, () => server),
		{mode: 0o600},
	);
	const benchContext: BenchmarkContext = {
		scratch,
		environment: {KUBECONFIG: kubeconfig, TOKEN: token, SERVER: server, AUTHORITY: caFile},
		takeBytes: proxy.take,
	};

	const buildTriageCommand = (...arguments_: string[]): Command => ({
		file: process.execPath,
		arguments: [path.join(import.meta.dirname, '../distribution/cli.js'), ...arguments_],
	});
	const baselineCommand: Command = {
		file: process.execPath,
		arguments: [path.join(import.meta.dirname, 'fleet/bare-list.js')],
	};

	/**
	 * Interleaves the runs so that load spikes affect all programs equally. The first round is a warm-up. Helm and k9s
	 * take many seconds, so they run only in the middle round.
	 */
	const compare = async (
		programsToRepeat: Measurements,
		slowPeers: Measurements,
	): Promise<ReadonlyMap<string, ProcessUsage>> => {
		const costs = new Map<string, ProcessUsage[]>();
		for (let run = 0; run <= runs; run++) {
			for (const [name, measure] of Object.entries({
				...programsToRepeat,
				...(run === Math.ceil(runs / 2) && slowPeers),
			})) {
				const cost = await measure();
				if (run > 0) {
					costs.set(name, [...(costs.get(name) ?? []), cost]);
				}
			}
		}

		return new Map(Array.from(costs, ([peer, all]) => [peer, computeMedianUsage(all)]));
	};

	const createMeasurement = (command: Command) => async (): Promise<ProcessUsage> =>
		measureProcess(command, benchContext);

	const list = await compare(
		{
			'helm-triage list -A': createMeasurement(buildTriageCommand('list', '-A')),
			'list -A --no-health': createMeasurement(buildTriageCommand('list', '-A', '--no-health')),
			'bare Node program': createMeasurement(baselineCommand),
		},
		{
			'helm list -A (3)': createMeasurement({file: programs.helm3, arguments: ['list', '-A', '-a', '--max=0']}),
			'helm list -A (4)': createMeasurement({file: programs.helm4, arguments: ['list', '-A', '--max=0']}),
		},
	);
	printUsageTable(`list of ${releases} releases × ${revisions} revisions`, list);

	const k9sPath = await findTool(k9s);
	const k9sArguments = ['--all-namespaces', '--command=helm', '--splashless', `--kubeconfig=${kubeconfig}`];
	// By default, k9s asks GitHub for its latest version.
	mkdirSync(path.join(scratch, '.config/k9s'), {recursive: true});
	writeFileSync(path.join(scratch, '.config/k9s/config.yaml'), 'k9s:\n  skipLatestRevCheck: true\n');
	const rows = await compare(
		{'helm-triage': async () => measureFirstRows(buildTriageCommand('-A'), benchContext)},
		k9sPath === undefined
			? {}
			: {k9s: async () => measureFirstRows({file: k9sPath, arguments: k9sArguments}, benchContext)},
	);
	printUsageTable('time to first rows', rows);
	printTargets({list, rows, watching: await measureWatching(buildTriageCommand('-A'), benchContext)});
} finally {
	proxy.close();
	rmSync(scratch, {recursive: true});
	await cluster.stop();
}
