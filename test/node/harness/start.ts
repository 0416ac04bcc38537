/** Starts a one-node cluster that runs real containers. */
import {once} from 'node:events';
import {mkdtemp} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {findFreePort} from '../../cluster/harness/start.ts';

export type RunningNode = {readonly kubeconfig: string; readonly stop: () => Promise<void>};

const alternative =
	'To use a disposable cluster such as kind instead, set HELM_TRIAGE_NODE_KUBECONFIG. See docs/contributing/testing.md.';

/** Installs what is missing first. The node also stops, and is removed, if this process dies. */
const startNode = async (): Promise<RunningNode> => {
	if (process.platform !== 'linux' || process.getuid?.() !== 0) {
		throw new Error(`The test node needs root on Debian 12. ${alternative}`);
	}

	const cache = path.join(process.env['XDG_CACHE_HOME'] ?? path.join(os.homedir(), '.cache'), 'helm-triage', 'node');
	await execa('bash', [path.join(import.meta.dirname, 'install.sh'), cache], {stderr: 'inherit'});

	const state = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-node-'));
	const node = execa('bash', [path.join(import.meta.dirname, 'isolate.sh')], {
		env: {PATH: process.env['PATH'], CACHE: cache, STATE: state, PORT: String(await findFreePort())},
		extendEnv: false,
		detached: true,
		reject: false,
	});
	const outcome = await Promise.race([once(node.stdout, 'data'), node]);
	if ('failed' in outcome) {
		throw new Error(`The test node did not start.\n${outcome.stderr}\n${alternative}`);
	}

	return {
		kubeconfig: path.join(state, 'kubeconfig'),
		async stop() {
			node.stdin.end();
			await node;
		},
	};
};

/** Uses the cluster in `HELM_TRIAGE_NODE_KUBECONFIG`, or else starts a node. `KUBECONFIG` is never used. */
export const openNode = async (): Promise<RunningNode> => {
	const kubeconfig = process.env['HELM_TRIAGE_NODE_KUBECONFIG'] ?? '';
	return kubeconfig === '' ? startNode() : {kubeconfig: path.resolve(kubeconfig), stop: async () => undefined};
};
