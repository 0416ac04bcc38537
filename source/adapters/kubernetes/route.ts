import http from 'node:http';
import https from 'node:https';
import tls from 'node:tls';
import {buildProxyAuthHeaders} from './proxy-credentials.ts';
import {createTunnelAgent} from './tunnel-agent.ts';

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

/** Leaves room for concurrent resource reads alongside the two lists of release records. */
export const maxSockets = 12;

const stripHostBrackets = (hostname: string): string => hostname.replaceAll(/[\[\]]/gv, '');

/**
 * Creates a direct or proxied transport with one keep-alive agent.
 *
 * Certificates are set per request, not on the agent, so that renewed ones take effect immediately.
 */
export const createHttpTransport = (server: URL, proxy: URL | null, timeout: number, tlsServerName: string | null = null): HttpTransport => {
	const secure = server.protocol === 'https:';
	const options: https.AgentOptions = {
		keepAlive: true,
		maxSockets,
		...secure && tlsServerName !== null && {checkServerIdentity: (_host, certificate) => tls.checkServerIdentity(tlsServerName, certificate)},
	};
	const direct: HttpTransport = {
		secure,
		host: stripHostBrackets(server.hostname),
		port: Number(server.port === '' ? (secure ? 443 : 80) : server.port),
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
		host: stripHostBrackets(proxy.hostname),
		port: Number(proxy.port === '' ? (proxySecure ? 443 : 80) : proxy.port),
		agent: proxySecure ? new https.Agent(options) : direct.agent,
		base: server.origin,
		headers: {host: server.host, ...buildProxyAuthHeaders(proxy)},
	};
};
