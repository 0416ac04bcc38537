/**
 * `npm run cluster` starts the test cluster, prints its environment variables and runs until Ctrl-C. `--build` only
 * installs missing binaries, and exits with code 4 if that needs Go or micromamba and it is absent. `--build k9s` and
 * `--build helm-controller` also build those. `--node` starts the node with real containers instead.
 */
import process from 'node:process';
import {MissingInstallerError} from '../test/cluster/harness/build-tool.ts';
import {startCluster} from '../test/cluster/harness/start.ts';
import {helmController, k9s, type Programs} from '../test/cluster/harness/tool-list.ts';
import {clientTools, ensureTool, ensureTools} from '../test/cluster/harness/tools.ts';
import {openNode} from '../test/node/harness/start.ts';

const hasRealNode = process.argv.includes('--node');

const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

const runUntilInterrupted = async (programs: Programs): Promise<void> => {
	const startedAt = performance.now();
	const cluster = await (hasRealNode ? openNode() : startCluster(programs));
	log(`Cluster started in ${((performance.now() - startedAt) / 1000).toFixed(1)} s. Press Ctrl-C to stop it.`);
	process.stdout.write(
		`export KUBECONFIG=${'kubeconfig' in cluster ? cluster.kubeconfig : cluster.kubeconfigs.admin}\nexport HELM3=${programs.helm3}\nexport HELM4=${programs.helm4}\nexport KUBECTL=${programs.kubectl}\n`,
	);

	const {promise, resolve} = Promise.withResolvers<void>();
	const keepAlive = setInterval(() => undefined, 60_000);
	for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
		process.on(signal, () => {
			resolve();
		});
	}

	await promise;
	clearInterval(keepAlive);
	await cluster.stop();
};

try {
	const programs = await ensureTools(log, hasRealNode ? clientTools : undefined);
	for (const tool of [k9s, helmController].filter(({id}) => process.argv.includes(id))) {
		await ensureTool(tool);
	}

	if (!process.argv.includes('--build')) {
		await runUntilInterrupted(programs);
	}
} catch (error) {
	if (!(error instanceof MissingInstallerError)) {
		throw error;
	}

	log(error.message);
	process.exitCode = 4;
}
