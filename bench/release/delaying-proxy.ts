import {once} from 'node:events';
import {readFileSync, writeFileSync} from 'node:fs';
import https from 'node:https';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import type {RunningCluster} from '../../test/cluster/harness/start.ts';

type DelayingProxy = {
	readonly kubeconfig: string;
	/** Returns the number of requests in each round trip since the last call. */
	readonly takeRounds: () => readonly number[];
	readonly close: () => void;
};

/**
 * Starts a loopback proxy that holds responses until the client has been quiet for `delayMs`, then sends them together.
 * Each such round is one sequential round trip. Connection set-up is not delayed.
 */
export const startDelayingProxy = async (cluster: RunningCluster, delayMs: number): Promise<DelayingProxy> => {
	const cert = readFileSync(path.join(cluster.folder, 'certs/apiserver.crt'));
	const key = readFileSync(path.join(cluster.folder, 'certs/apiserver.key'));
	const agent = new https.Agent({ca: cert, keepAlive: true});
	const {hostname, port} = new URL(cluster.server);
	const rounds: number[] = [];
	const held: Array<() => void> = [];
	let unanswered = 0;
	const timer = setTimeout(() => {
		if (unanswered === 0 && held.length > 0) {
			rounds.push(held.length);
			for (const send of held.splice(0)) {
				send();
			}
		}
	}, delayMs);
	const hold = (send: () => void): void => {
		unanswered--;
		held.push(send);
		timer.refresh();
	};

	const server = https.createServer({cert, key}, (request, response) => {
		unanswered++;
		const {method, url, headers} = request;
		const upstream = https.request({agent, hostname, port, method, path: url, headers}, answer => {
			hold(() => {
				answer.pipe(response.writeHead(answer.statusCode!, answer.headers));
			});
		});
		request.pipe(upstream).on('error', () => {
			hold(() => {
				response.destroy();
			});
		});
	});
	await once(server.listen(0, '127.0.0.1'), 'listening');
	const kubeconfig = path.join(cluster.folder, 'delayed.kubeconfig');
	const address = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
	writeFileSync(kubeconfig, readFileSync(cluster.kubeconfigs.admin, 'utf8').replace(cluster.server, address), {
		mode: 0o600,
	});
	return {
		kubeconfig,
		takeRounds: () => rounds.splice(0),
		close() {
			clearTimeout(timer);
			server.close();
			agent.destroy();
		},
	};
};
