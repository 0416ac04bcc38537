/** A loopback proxy in front of the test cluster that fails as an API server does. */
import {randomUUID} from 'node:crypto';
import {once} from 'node:events';
import {writeFile} from 'node:fs/promises';
import http from 'node:http';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import {execa} from 'execa';
import {inject} from 'vitest';
import type {Trial} from './trial.ts';

/** Returns the status code with which to reject a request, or null to forward it. */
type Fault = (url: string) => number | null;

/** kubectl handles whatever credentials the cluster needs. */
const startKubectlProxy = async (trial: Trial): Promise<string> => {
	const socketPath = path.join(trial.home, 'api.sock');
	const kubectl = execa(
		inject('cluster').programs.kubectl,
		['proxy', `--kubeconfig=${trial.kubeconfig}`, `--unix-socket=${socketPath}`],
		{reject: false},
	);
	trial.atEnd(async () => {
		kubectl.kill();
		await kubectl;
	});
	await once(kubectl.stdout, 'data');
	return socketPath;
};

const reject = (response: http.ServerResponse, code: number): void => {
	const status = {kind: 'Status', status: 'Failure', code, message: http.STATUS_CODES[code]};
	// An expired watch is accepted first, and then ends with an error event.
	response.writeHead(code === 410 ? 200 : code, {
		'content-type': 'application/json',
		...(code === 429 && {'retry-after': '0'}),
	});
	response.end(JSON.stringify(code === 410 ? {type: 'ERROR', object: status} : status));
};

export const startFaultProxy = async (trial: Trial) => {
	const socketPath = await startKubectlProxy(trial);
	// Other users of this machine do not know the prefix.
	const prefix = `/${randomUUID()}`;
	let fault: Fault | null = null;
	const server = http.createServer((request, response) => {
		const {method, headers, url = ''} = request;
		const code = url.startsWith(prefix) ? (fault?.(url) ?? null) : 401;
		if (code !== null) {
			reject(response, code);
			return;
		}

		const upstream = http.request(
			{socketPath, method, headers, path: url.slice(prefix.length), agent: false},
			answer => {
				response.writeHead(answer.statusCode!, answer.headers).flushHeaders();
				answer.pipe(response);
			},
		);
		request.pipe(upstream).on('error', () => {
			response.destroy();
		});
		response.on('close', () => {
			upstream.destroy();
		});
	});
	await once(server.listen(0, '127.0.0.1'), 'listening');
	const {port} = server.address() as AddressInfo;
	const stop = async (): Promise<void> => {
		server.close().closeAllConnections();
	};

	trial.atEnd(stop);
	const kubeconfig = path.join(trial.home, 'faults.kubeconfig');
	const config = {
		'current-context': 'faults',
		clusters: [{name: 'faults', cluster: {server: `http://127.0.0.1:${port}${prefix}`}}],
		contexts: [{name: 'faults', context: {cluster: 'faults', namespace: trial.namespace}}],
	};
	await writeFile(kubeconfig, JSON.stringify(config), {mode: 0o600});
	return {
		kubeconfig,
		/** Breaks all connections and refuses new ones. */
		stop,
		start: async () => once(server.listen(port, '127.0.0.1'), 'listening'),
		setFault(next: Fault | null) {
			fault = next;
		},
	};
};
