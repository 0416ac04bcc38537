/** Counts sequential round trips for a release of three resources. Usage: `npm run bench latency [DELAY_MS]`. */
import process from 'node:process';
import {startDelayingProxy} from './release/delaying-proxy.ts';
import {addPendingRevision, buildCliCommand, deploy, measure, printTarget, withCluster} from './release/setup.ts';

const [delayMs = 150] = process.argv.slice(2).map(Number);

await withCluster(async cluster => {
	await deploy(cluster, 'web', {components: 1, crds: 0, replicas: 1}, 2);
	const proxy = await startDelayingProxy(cluster, delayMs);
	const count = async (label: string, limit: number, ...command: string[]): Promise<void> => {
		const {wall} = await measure(cluster, buildCliCommand(cluster, ...command, `--kubeconfig=${proxy.kubeconfig}`));
		const rounds = proxy.takeRounds();
		process.stdout.write(`${label}: ${wall.toFixed(2)} s, ${rounds.join(' + ')} requests\n`);
		printTarget('sequential round trips', rounds.length, limit, '');
	};

	try {
		await count('triage', 5, 'triage', 'web/web');
		await count('rollback plan', 7, 'rollback', 'web/web', '1', '--dry-run');
		await addPendingRevision(cluster, 'web', 3);
		await count('triage of a locked release', 5, 'triage', 'web/web');
	} finally {
		proxy.close();
	}
});
