/**
 * Compares list, history and manifest with Helm 3 and 4, and time to first rows with k9s, on a real cluster with many
 * releases.
 * Reports the median wall time, CPU time, peak memory and bytes received per process. Usage: `npm run bench fleet
 * RELEASES REVISIONS` (defaults: 2000 and 10).
 */
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {startCluster} from '../test/cluster/harness/start.ts';
import {k9s} from '../test/cluster/harness/tool-list.ts';
import {ensureTools, findTool} from '../test/cluster/harness/tools.ts';
import {startCountingProxy} from './fleet/counting-proxy.ts';
import {measureFirstRows} from './fleet/first-rows.ts';
import {
	computeMedianUsage,
	measureProcess,
	type BenchmarkContext,
	type Command,
	type ProcessUsage,
} from './fleet/measured.ts';
import {printTargets, printUsageTable} from './fleet/report.ts';
import {getFleetRelease, writeFleet} from './fleet/write-fleet.ts';

const [releases = 2000, revisions = 10] = process.argv.slice(2).map(Number);
const fleet = {releases, revisions, namespaces: 20};
const runs = 5;
const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

const programs = await ensureTools(log);
const cluster = await startCluster(programs);
const scratch = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-fleet-'));
const proxy = await startCountingProxy(Number(new URL(cluster.server).port));

try {
	const caFile = path.join(cluster.folder, 'certs', 'apiserver.crt');
	const adminKubeconfig = readFileSync(cluster.kubeconfigs.admin, 'utf8');
	const {token} = (JSON.parse(adminKubeconfig) as {users: ReadonlyArray<{user: {token: string}}>}).users[0]!.user;
	const startedAt = performance.now();
	await writeFleet({server: cluster.server, token, authority: readFileSync(caFile)}, fleet);
	log(`${releases * revisions} records written in ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);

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
	const {namespace, name} = getFleetRelease(fleet, Math.floor(releases / 2));
	const releaseArguments = [name, `--namespace=${namespace}`];
	const baselineCommand: Command = {
		file: process.execPath,
		arguments: [path.join(import.meta.dirname, 'fleet/bare-list.js')],
	};

	/** Interleaves the runs so that load spikes affect all programs equally. The first round is a warm-up. */
	const compare = async (
		peers: Readonly<Record<string, () => Promise<ProcessUsage>>>,
	): Promise<ReadonlyMap<string, ProcessUsage>> => {
		const costs = new Map<string, ProcessUsage[]>(Object.keys(peers).map(peer => [peer, []]));
		for (let run = 0; run <= runs; run++) {
			for (const [peer, measure] of Object.entries(peers)) {
				const cost = await measure();
				if (run > 0) {
					costs.get(peer)!.push(cost);
				}
			}
		}

		return new Map(Array.from(costs, ([peer, all]) => [peer, computeMedianUsage(all)]));
	};

	const createMeasurement = (command: Command) => async (): Promise<ProcessUsage> =>
		measureProcess(command, benchContext);

	const list = await compare({
		'helm-triage list -A': createMeasurement(buildTriageCommand('list', '-A')),
		'helm list -A (3)': createMeasurement({file: programs.helm3, arguments: ['list', '-A', '-a', '--max=0']}),
		'helm list -A (4)': createMeasurement({file: programs.helm4, arguments: ['list', '-A', '--max=0']}),
		'bare Node program': createMeasurement(baselineCommand),
	});
	printUsageTable(`list of ${releases} releases × ${revisions} revisions`, list);
	const history = await compare({
		'helm-triage history': createMeasurement(buildTriageCommand('history', ...releaseArguments)),
		'helm history (3)': createMeasurement({file: programs.helm3, arguments: ['history', ...releaseArguments]}),
		'helm history (4)': createMeasurement({file: programs.helm4, arguments: ['history', ...releaseArguments]}),
	});
	printUsageTable('history of one release', history);
	printUsageTable(
		'manifest of one release',
		await compare({
			'helm-triage show manifest': createMeasurement(
				buildTriageCommand('show', name, 'manifest', '--redacted', `--namespace=${namespace}`),
			),
			'helm get manifest (3)': createMeasurement({
				file: programs.helm3,
				arguments: ['get', 'manifest', ...releaseArguments],
			}),
			'helm get manifest (4)': createMeasurement({
				file: programs.helm4,
				arguments: ['get', 'manifest', ...releaseArguments],
			}),
		}),
	);

	const k9sPath = await findTool(k9s);
	const rows = await compare({
		'helm-triage': async () => measureFirstRows(buildTriageCommand('-A'), /rel-\d/v, benchContext),
		...(k9sPath !== undefined && {
			k9s: async () =>
				measureFirstRows(
					{file: k9sPath, arguments: ['--all-namespaces', '--command=helm', `--kubeconfig=${kubeconfig}`]},
					/rel-\d/v,
					benchContext,
				),
		}),
	});
	printUsageTable('time to first rows', rows);
	if (k9sPath === undefined) {
		log('k9s was not found. Build it with `npm run cluster -- --build k9s`.');
	}

	// The targets do not apply to small fleets, where startup time dominates.
	if (releases >= 2000 && revisions >= 10) {
		printTargets({list, rows, k9s: rows.get('k9s') ?? null});
	}
} finally {
	proxy.close();
	rmSync(scratch, {recursive: true});
	await cluster.stop();
}
