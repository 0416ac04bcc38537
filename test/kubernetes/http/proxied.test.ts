import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {Connection} from '../../../source/kubernetes/connection/connection.ts';
import type {KubeconfigCluster, KubeconfigUser} from '../../../source/kubernetes/kubeconfig/parse.ts';
import type {Result} from '../../../source/shared/result.ts';
import {startApiServer, type ApiServer} from '../../support/contracts/api-server.ts';
import {connectToServer} from '../connect.ts';
import {wording} from '../../support/wording.ts';
import {issueCertificate} from './certificates.ts';
import {startHttpProxy, startSocksProxy, type TestProxy} from './proxies.ts';

const authority = issueCertificate({name: 'authority', authority: true});
const serverCertificate = issueCertificate({
	name: 'server',
	issuer: authority,
	dns: ['kubernetes.test'],
	ips: ['127.0.0.1'],
});
const client = issueCertificate({name: 'jane', issuer: authority});
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const caData = base64(authority.cert);
const certificate = {certData: base64(client.cert), keyData: base64(client.key)};

let secure: ApiServer;
let plain: ApiServer;
let proxies: TestProxy[];
let connections: Connection[];

beforeEach(async () => {
	proxies = [];
	connections = [];
	plain = await startApiServer();
	secure = await startApiServer({
		tls: {cert: serverCertificate.cert, key: serverCertificate.key, ca: authority.cert, requestCert: true},
	});
});

afterEach(async () => {
	for (const {close} of [...connections, ...proxies]) {
		close();
	}

	await plain.close();
	await secure.close();
});

const trackProxy = async (starting: Promise<TestProxy>): Promise<TestProxy> => {
	const proxy = await starting;
	proxies.push(proxy);
	return proxy;
};

const openConnection = (
	server: string,
	cluster: Partial<KubeconfigCluster>,
	user: Partial<KubeconfigUser> = {},
	options: NonNullable<Parameters<typeof connectToServer>[1]>['options'] = {},
): Connection => {
	const connection = connectToServer(server, {cluster, user, options});
	connections.push(connection);
	return connection;
};

const sendRequest = async (
	connection: Connection,
	signal = new AbortController().signal,
): ReturnType<Connection['get']> => connection.get('/api', 'application/json', signal, null);
const status = async (connection: Connection): Promise<unknown> => {
	const response = await sendRequest(connection);
	return response.ok ? response.value.status : formatError(response);
};

const formatError = (response: Result<unknown>): string =>
	response.ok ? '' : `${response.problem.code}: ${response.problem.message}`;

describe('HTTP proxy', () => {
	it('tunnels mutual TLS over one reused CONNECT tunnel', async () => {
		const proxy = await trackProxy(startHttpProxy());
		const connection = openConnection(secure.url, {caData, proxyUrl: `http://${proxy.host}`}, certificate);
		expect(await status(connection)).toBe(200);
		expect(await status(connection)).toBe(200);
		expect(proxy.asked).toEqual([`CONNECT 127.0.0.1:${secure.port}`]);
	});

	it('verifies the server certificate through the tunnel', async () => {
		const proxy = await trackProxy(startHttpProxy());
		expect(
			await status(
				openConnection(secure.url, {
					caData: base64(issueCertificate({name: 'stranger', authority: true}).cert),
					proxyUrl: `http://${proxy.host}`,
				}),
			),
		).toEqual(wording());
		expect(
			await status(
				openConnection(secure.url, {caData, tlsServerName: 'other.test', proxyUrl: `http://${proxy.host}`}),
			),
		).toEqual(wording());
		expect(
			await status(
				openConnection(
					secure.url,
					{caData, tlsServerName: 'kubernetes.test', proxyUrl: `http://${proxy.host}`},
					certificate,
				),
			),
		).toBe(200);
	});

	it('sends an absolute URL for a plain HTTP server', async () => {
		const proxy = await trackProxy(startHttpProxy());
		expect(await status(openConnection(plain.url, {proxyUrl: `http://${proxy.host}`}))).toBe(200);
		expect(proxy.asked).toEqual([`GET ${plain.url}/api`]);
	});

	it('sends proxy credentials and keeps them out of errors', async () => {
		const proxy = await trackProxy(startHttpProxy({credentials: 'jane:s3cret'}));
		expect(
			await status(
				openConnection(secure.url, {caData, proxyUrl: `http://jane:s3cret@${proxy.host}`}, certificate),
			),
		).toBe(200);
		expect(await status(openConnection(plain.url, {proxyUrl: `http://jane:s3cret@${proxy.host}`}))).toBe(200);
		const refused = await sendRequest(
			openConnection(secure.url, {caData, proxyUrl: `http://jane:wrong-s3cret@${proxy.host}`}),
		);
		expect(formatError(refused)).toEqual(wording('407'));
	});

	it('attributes a rejected CONNECT to the proxy', async () => {
		const proxy = await trackProxy(startHttpProxy({refusal: 403}));
		expect(await status(openConnection(secure.url, {caData, proxyUrl: `http://${proxy.host}`}))).toEqual(
			wording('403'),
		);
	});

	it('times out or aborts when the proxy does not respond', async () => {
		const proxy = await trackProxy(startHttpProxy({silent: true}));
		expect(
			await status(
				openConnection(secure.url, {caData, proxyUrl: `http://${proxy.host}`}, {}, {requestTimeout: 50}),
			),
		).toContain('timed-out: ');
		const stop = new AbortController();
		const pending = sendRequest(
			openConnection(secure.url, {caData, proxyUrl: `http://${proxy.host}`}),
			stop.signal,
		);
		await expect.poll(() => proxy.asked.length).toBe(2);
		stop.abort();
		expect(formatError(await pending)).toContain('interrupted: ');
	});

	it('names an unreachable proxy', async () => {
		const proxy = await startHttpProxy();
		proxy.close();
		expect(await status(openConnection(secure.url, {caData, proxyUrl: `http://${proxy.host}`}))).toEqual(wording());
	});
});

describe('SOCKS proxy', () => {
	it('reuses the connection and lets the proxy resolve host names', async () => {
		const proxy = await trackProxy(startSocksProxy());
		const connection = openConnection(secure.url, {caData, proxyUrl: `socks5://${proxy.host}`}, certificate);
		expect(await status(connection)).toBe(200);
		expect(await status(connection)).toBe(200);
		expect(
			await status(
				openConnection(
					`https://kubernetes.test:${secure.port}`,
					{caData, proxyUrl: `socks5://${proxy.host}`},
					certificate,
				),
			),
		).toBe(200);
		expect(proxy.asked).toEqual([`address 127.0.0.1:${secure.port}`, `name kubernetes.test:${secure.port}`]);
	});

	it('reaches a plain HTTP server', async () => {
		const proxy = await trackProxy(startSocksProxy());
		expect(await status(openConnection(plain.url, {proxyUrl: `socks5://${proxy.host}`}))).toBe(200);
	});
});

describe('HTTPS_PROXY', () => {
	it('proxies remote hosts but not loopback addresses', async () => {
		const proxy = await trackProxy(startSocksProxy());
		const environment = {HTTPS_PROXY: `socks5://${proxy.host}`};
		expect(
			await status(
				openConnection(`https://kubernetes.test:${secure.port}`, {caData}, certificate, {environment}),
			),
		).toBe(200);
		expect(await status(openConnection(secure.url, {caData}, certificate, {environment}))).toBe(200);
		expect(proxy.asked).toEqual([`name kubernetes.test:${secure.port}`]);
	});
});
