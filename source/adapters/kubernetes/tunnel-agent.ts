import http from 'node:http';
import https from 'node:https';
import {isIP, type Socket} from 'node:net';
import type {Duplex} from 'node:stream';
import tls from 'node:tls';
import {buildProxyAuthHeaders} from './proxy-credentials.ts';

type TunnelCallback = (error: Error | null, stream: Duplex) => void;
type TunnelConnectionOptions = tls.ConnectionOptions & {readonly host?: string | null; readonly port?: number | string | null};

/** The proxy was reachable but rejected the CONNECT request. */
export class ProxyConnectError extends Error {
	override readonly name = 'ProxyConnectError';
	readonly status: number;

	constructor(status: number) {
		super(`the proxy returned status ${status}`);
		this.status = status;
	}
}

const formatHostPort = (host: string, port: string): string => `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** Client-go uses the cluster's TLS settings for an HTTPS proxy too. A proxy that Node trusts by default is accepted as well. */
const buildProxyTlsOptions = (host: string, {ca, cert, key, rejectUnauthorized, checkServerIdentity = tls.checkServerIdentity}: TunnelConnectionOptions): https.RequestOptions => ({
	cert,
	key,
	...ca !== undefined && {ca: [ca, tls.getCACertificates('default')].flat()},
	...rejectUnauthorized !== undefined && {rejectUnauthorized},
	allowPartialTrustChain: true,
	// Node would take the name from the Host header, which names the API server.
	servername: isIP(host) === 0 ? host : '',
	checkServerIdentity: (_name, certificate) => tls.checkServerIdentity(host, certificate) && checkServerIdentity(host, certificate),
});

/**
 * Creates an agent that reaches an HTTPS server through an HTTP proxy with CONNECT.
 *
 * An unresponsive proxy times out after `timeout` milliseconds. Until the tunnel opens, its socket does not keep the
 * process alive, so a user who cancels does not wait for the proxy.
 */
export const createTunnelAgent = (proxy: URL, timeout: number, options: https.AgentOptions): https.Agent => {
	const agent = new https.Agent(options);
	const createConnection = (target: TunnelConnectionOptions, callback: TunnelCallback): undefined => {
		const destination = formatHostPort(target.host ?? 'localhost', String(target.port ?? 443));
		const secure = proxy.protocol === 'https:';
		const onError = (error: Error): void => {
			// The callback type requires a stream even on error.
			callback(error, undefined as unknown as Duplex);
		};

		const host = proxy.hostname.replaceAll(/[\[\]]/gv, '');
		const request = (secure ? https : http).request({
			...secure && buildProxyTlsOptions(host, target),
			host,
			port: proxy.port === '' ? (secure ? 443 : 80) : proxy.port,
			method: 'CONNECT',
			path: destination,
			headers: {host: destination, ...buildProxyAuthHeaders(proxy)},
			agent: false,
			timeout,
		});
		request.once('socket', socket => {
			socket.unref();
		});
		request.once('timeout', () => {
			request.destroy(Object.assign(new Error('the proxy did not respond'), {code: 'ETIMEDOUT'}));
		});
		request.once('error', onError);
		request.once('response', response => {
			request.destroy();
			onError(new ProxyConnectError(response.statusCode ?? 0));
		});
		request.once('connect', (response, socket: Socket) => {
			if (response.statusCode !== 200) {
				socket.destroy();
				onError(new ProxyConnectError(response.statusCode ?? 0));
				return;
			}

			socket.setTimeout(0);
			socket.ref();
			const {host: _host, port: _port, path: _path, ...tlsOptions} = target;
			// Without SNI, as for an IP address, Node verifies the certificate against `host`.
			const connection = tls.connect({...tlsOptions, host: target.host ?? 'localhost', socket});
			callback(null, connection);
		});
		request.end();
		return undefined;
	};

	Object.assign(agent, {createConnection});
	return agent;
};
