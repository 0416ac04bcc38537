import {Buffer} from 'node:buffer';
import http from 'node:http';
import https from 'node:https';
import {BlockList, isIP, type Socket} from 'node:net';
import type {Duplex} from 'node:stream';
import tls from 'node:tls';
import type {Environment} from '../../shared/directories.ts';
import {fail, ok, type Result} from '../../shared/result.ts';

/** Builds the Proxy-Authorization header if the proxy URL has a username or password. */
const buildProxyAuthHeaders = (proxy: URL): Readonly<Record<string, string>> =>
	proxy.username === '' && proxy.password === ''
		? {}
		: {
				'proxy-authorization':
					'Basic ' +
					Buffer.from(`${decodeURIComponent(proxy.username)}:${decodeURIComponent(proxy.password)}`).toString(
						'base64',
					),
			};

const getIpFamily = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

const stripIpv6Brackets = (hostname: string): string => hostname.replace(/^\[(?<address>.*)\]$/u, '$<address>');

const getPort = ({port, protocol}: URL): number => (port === '' ? (protocol === 'https:' ? 443 : 80) : Number(port));

const isInSubnet = (address: string, subnet: string, prefix: number): boolean => {
	const list = new BlockList();
	list.addSubnet(subnet, prefix, getIpFamily(subnet));
	return list.check(address, getIpFamily(address));
};

const isLoopback = (address: string): boolean =>
	isIP(address) === 0
		? address === 'localhost'
		: isInSubnet(address, '127.0.0.0', 8) || isInSubnet(address, '::1', 128);

const isSameIpAddress = (address: string, other: string): boolean =>
	isInSubnet(address, other, isIP(other) === 6 ? 128 : 32);

/**
 * A NO_PROXY entry is a CIDR range, an IP address, or a domain including its subdomains. Addresses and domains may have
 * a port.
 */
const matchesNoProxyEntry = (entry: string, host: string, port: string): boolean => {
	const cidr = /^(?<subnet>[.0-9:a-f]+)\/(?<prefix>\d{1,3})$/u.exec(entry)?.groups;
	if (cidr !== undefined && isIP(cidr['subnet']!) !== 0) {
		const prefix = Number(cidr['prefix']);
		return (
			isIP(host) !== 0 &&
			prefix <= (isIP(cidr['subnet']!) === 6 ? 128 : 32) &&
			isInSubnet(host, cidr['subnet']!, prefix)
		);
	}

	const withPort = isIP(entry) === 0 ? /^(?<name>\[.*\]|[^:]*):(?<port>\d+)$/u.exec(entry)?.groups : undefined;
	if (withPort !== undefined && withPort['port'] !== port) {
		return false;
	}

	const name = stripIpv6Brackets(withPort?.['name'] ?? entry);
	if (isIP(name) !== 0 || isIP(host) !== 0) {
		return isIP(name) !== 0 && isIP(host) !== 0 && isSameIpAddress(host, name);
	}

	const domain = name.replace(/^\*(?=\.)/u, '');
	return (
		domain !== '' &&
		(domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`))
	);
};

const parseProxy = (value: string): URL | null =>
	URL.parse(/^[a-z][+\-.0-9a-z]*:\/\//iu.test(value) ? value : `http://${value}`);

/**
 * Applies HTTPS_PROXY, HTTP_PROXY and NO_PROXY as Go's net/http does for kubectl and Helm. Returns null for a direct
 * connection.
 */
const getProxyFromEnvironment = (server: URL, environment: Environment): URL | null => {
	const readVariable = (name: string): string =>
		(environment[name] ?? '') === '' ? (environment[name.toLowerCase()] ?? '') : environment[name]!;
	const proxyUrl = readVariable(server.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
	const host = stripIpv6Brackets(server.hostname).toLowerCase();
	if (proxyUrl === '' || isLoopback(host)) {
		return null;
	}

	const port = String(getPort(server));
	const exempt = readVariable('NO_PROXY')
		.split(',')
		.map(entry => entry.trim().toLowerCase())
		.some(entry => entry === '*' || (entry !== '' && matchesNoProxyEntry(entry, host, port)));
	return exempt ? null : parseProxy(proxyUrl);
};

/**
 * The schemes that client-go accepts in `proxy-url`, plus `socks5h`, which Go accepts in proxy environment variables.
 */
const supportedProxySchemes: ReadonlySet<string> = new Set(['http:', 'https:', 'socks5:', 'socks5h:']);

/**
 * Uses the cluster's `proxy-url` if set, otherwise the proxy environment variables. Returns null for a direct
 * connection.
 *
 * Fails with `kubeconfig-invalid` for a proxy URL that client-go does not support.
 */
export const chooseProxy = (server: string, proxyUrl: string | null, environment: Environment): Result<URL | null> => {
	const proxy = proxyUrl === null ? getProxyFromEnvironment(new URL(server), environment) : URL.parse(proxyUrl);
	if (proxyUrl === null && proxy === null) {
		return ok(null);
	}

	return proxy !== null && supportedProxySchemes.has(proxy.protocol)
		? ok(proxy)
		: fail(
				'kubeconfig-invalid',
				`${proxyUrl === null ? 'HTTPS_PROXY or HTTP_PROXY' : "The cluster's proxy-url"} is not a supported proxy URL.`,
				'Use http://HOST:PORT, https://HOST:PORT or socks5://HOST:PORT.',
			);
};

type TunnelCallback = (error: Error | null, stream: Duplex) => void;
type TunnelConnectionOptions = tls.ConnectionOptions & {
	readonly host?: string | null;
	readonly port?: number | string | null;
};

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

/**
 * Client-go uses the cluster's TLS settings for an HTTPS proxy too. A proxy that Node trusts by default is accepted as
 * well.
 */
const buildProxyTlsOptions = (
	host: string,
	{ca, cert, key, rejectUnauthorized, checkServerIdentity = tls.checkServerIdentity}: TunnelConnectionOptions,
): https.RequestOptions => ({
	cert,
	key,
	...(ca !== undefined && {ca: [ca, tls.getCACertificates('default')].flat()}),
	...(rejectUnauthorized !== undefined && {rejectUnauthorized}),
	allowPartialTrustChain: true,
	// Node would take the name from the Host header, which names the API server.
	servername: isIP(host) === 0 ? host : '',
	checkServerIdentity: (_name, certificate) =>
		tls.checkServerIdentity(host, certificate) && checkServerIdentity(host, certificate),
});

/**
 * Creates an agent that reaches an HTTPS server through an HTTP proxy with CONNECT.
 *
 * An unresponsive proxy times out after `timeout` milliseconds. Until the tunnel opens, its socket does not keep the
 * process alive, so a user who cancels does not wait for the proxy.
 */
const createTunnelAgent = (proxy: URL, timeout: number, options: https.AgentOptions): https.Agent => {
	const agent = new https.Agent(options);
	const createConnection = (target: TunnelConnectionOptions, callback: TunnelCallback): undefined => {
		const destination = formatHostPort(target.host ?? 'localhost', String(target.port ?? 443));
		const secure = proxy.protocol === 'https:';
		const onError = (error: Error): void => {
			// The callback type requires a stream even on error.
			callback(error, undefined as unknown as Duplex);
		};

		const host = stripIpv6Brackets(proxy.hostname);
		const request = (secure ? https : http).request({
			...(secure && buildProxyTlsOptions(host, target)),
			host,
			port: getPort(proxy),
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

/** The host, agent, path prefix and headers used to reach the server, directly or through a proxy. */
export type HttpTransport = {
	readonly secure: boolean;
	readonly host: string;
	readonly port: number;
	/** Null for a SOCKS proxy, which needs the Kubernetes client's own agent. */
	readonly agent: http.Agent | null;
	/** The prefix for request paths: the server's origin when plain HTTP goes through a proxy, otherwise empty. */
	readonly base: string;
	readonly headers: Readonly<Record<string, string>>;
};

/** Leaves room for 32 resource reads alongside 16 reads of release records and up to eight watches. */
export const maxSockets = 56;

/**
 * Creates a direct or proxied transport with one keep-alive agent.
 *
 * Certificates are set per request, not on the agent, so that renewed ones take effect immediately.
 */
export const createHttpTransport = (
	server: URL,
	proxy: URL | null,
	timeout: number,
	tlsServerName: string | null = null,
): HttpTransport => {
	const secure = server.protocol === 'https:';
	const options: https.AgentOptions = {
		keepAlive: true,
		maxSockets,
		...(secure &&
			tlsServerName !== null && {
				checkServerIdentity: (_host, certificate) => tls.checkServerIdentity(tlsServerName, certificate),
			}),
	};
	const direct: HttpTransport = {
		secure,
		host: stripIpv6Brackets(server.hostname),
		port: getPort(server),
		agent: secure ? new https.Agent(options) : new http.Agent(options),
		base: '',
		headers: {},
	};
	if (proxy === null) {
		return direct;
	}

	if (proxy.protocol.startsWith('socks')) {
		return {...direct, agent: null};
	}

	if (secure) {
		return {...direct, agent: createTunnelAgent(proxy, timeout, options)};
	}

	const proxySecure = proxy.protocol === 'https:';
	return {
		secure: proxySecure,
		host: stripIpv6Brackets(proxy.hostname),
		port: getPort(proxy),
		agent: proxySecure ? new https.Agent(options) : direct.agent,
		base: server.origin,
		headers: {host: server.host, ...buildProxyAuthHeaders(proxy)},
	};
};
