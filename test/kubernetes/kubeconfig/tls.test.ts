import {execFile} from 'node:child_process';
import https from 'node:https';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import process from 'node:process';
import type {TLSSocket} from 'node:tls';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import type {ApiResponse} from '../../../source/kubernetes/http/exchange.ts';
import type {KubeconfigCluster, KubeconfigUser} from '../../../source/kubernetes/kubeconfig/parse.ts';
import type {Result} from '../../../source/shared/result.ts';
import {temporaryFolder} from '../auth/temporary-folder.ts';
import {connectToServer} from '../connect.ts';
import {issueCertificate} from '../http/certificates.ts';
import {wording} from '../../support/wording.ts';

const authority = issueCertificate({name: 'authority', authority: true});
const untrustedCa = issueCertificate({name: 'stranger', authority: true});
const serverCertificate = issueCertificate({
	name: 'server',
	issuer: authority,
	dns: ['kubernetes.test'],
	ips: ['127.0.0.1'],
});
const dnsOnlyCertificate = issueCertificate({name: 'server', issuer: authority, dns: ['kubernetes.test']});
const expired = issueCertificate({name: 'server', issuer: authority, ips: ['127.0.0.1'], from: -48, to: -24});
const future = issueCertificate({name: 'server', issuer: authority, ips: ['127.0.0.1'], from: 24, to: 48});
const client = issueCertificate({name: 'jane', issuer: authority});

const folder = temporaryFolder();
const neverAborted = new AbortController().signal;
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const caData = base64(authority.cert);

type ClientIdentity = {readonly client: string | null; readonly authorization: string | null};

const servers: https.Server[] = [];

/** Starts a server that echoes the client's certificate name and Authorization header. */
const serve = async ({cert, key}: {cert: string; key: string}): Promise<string> => {
	const server = https.createServer(
		{cert, key, ca: authority.cert, requestCert: true, rejectUnauthorized: false},
		(request, response) => {
			const socket = request.socket as TLSSocket;
			const observedIdentity: ClientIdentity = {
				client: socket.authorized ? String(socket.getPeerCertificate().subject.CN) : null,
				authorization: request.headers.authorization ?? null,
			};
			response.end(JSON.stringify(observedIdentity));
		},
	);
	servers.push(server);
	await new Promise<void>(resolve => {
		server.listen(0, '127.0.0.1', resolve);
	});
	return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
};

let url: string;
let expiredUrl: string;
let futureUrl: string;
let dnsOnlyUrl: string;

beforeAll(async () => {
	[url, expiredUrl, futureUrl, dnsOnlyUrl] = await Promise.all([
		serve(serverCertificate),
		serve(expired),
		serve(future),
		serve(dnsOnlyCertificate),
	]);
});

afterAll(() => {
	folder.remove();
	for (const server of servers) {
		server.closeAllConnections();
		server.close();
	}
});

const sendRequest = async (
	server: string,
	cluster: Partial<KubeconfigCluster>,
	user: Partial<KubeconfigUser> = {},
): Promise<Result<ApiResponse>> => {
	const connection = connectToServer(server, {cluster, user});
	const response = await connection.get('/api', 'application/json', neverAborted, null);
	connection.close();
	return response;
};

const observedIdentity = async (
	cluster: Partial<KubeconfigCluster>,
	user: Partial<KubeconfigUser> = {},
	server = url,
): Promise<ClientIdentity> => {
	const response = await sendRequest(server, cluster, user);
	if (!response.ok) {
		throw new Error(response.problem.message);
	}

	return JSON.parse(response.value.text) as ClientIdentity;
};

const getConnectionError = async (cluster: Partial<KubeconfigCluster>, server = url): Promise<string> => {
	const response = await sendRequest(server, cluster);
	return response.ok ? 'answered' : `${response.problem.code}: ${response.problem.message}`;
};

describe('server certificate verification', () => {
	it('accepts CA data or a CA file and prefers the data', async () => {
		const caFile = folder.write('ca.crt', authority.cert);
		const wrongFile = folder.write('wrong.crt', untrustedCa.cert);
		expect(await observedIdentity({caData})).toEqual({client: null, authorization: null});
		expect(await observedIdentity({caFile})).toEqual({client: null, authorization: null});
		expect(await observedIdentity({caData, caFile: wrongFile})).toEqual({client: null, authorization: null});
	});

	it('rejects a certificate from an untrusted CA', async () => {
		expect(await getConnectionError({caData: base64(untrustedCa.cert)})).toEqual(wording());
		expect(await getConnectionError({})).toEqual(wording());
	});

	it('skips verification with insecure-skip-tls-verify', async () => {
		expect(await observedIdentity({insecure: true})).toEqual({client: null, authorization: null});
	});

	it('rejects a certificate that is expired, not yet valid or for another host', async () => {
		expect(await getConnectionError({caData}, expiredUrl)).toEqual(wording());
		expect(await getConnectionError({caData}, futureUrl)).toEqual(wording());
		expect(await getConnectionError({caData}, dnsOnlyUrl)).toEqual(wording());
	});

	it('verifies against tls-server-name', async () => {
		expect(await observedIdentity({caData, tlsServerName: 'kubernetes.test'}, {}, dnsOnlyUrl)).toEqual({
			client: null,
			authorization: null,
		});
		expect(await getConnectionError({caData, tlsServerName: 'other.test'})).toEqual(wording());
	});

	it('uses system CAs when the kubeconfig has none', async () => {
		const script = path.join(import.meta.dirname, '../ask-once.ts');
		const trusted = folder.write('trusted.crt', authority.cert);
		const run = async (environment: Record<string, string>): Promise<string> => {
			const printed = Promise.withResolvers<string>();
			execFile(
				process.execPath,
				[script, url],
				{env: {PATH: process.env['PATH'], SSL_CERT_DIR: '/nonexistent', ...environment}},
				(_error, stdout) => {
					printed.resolve(stdout.trim());
				},
			);
			return printed.promise;
		};

		expect(await run({SSL_CERT_FILE: trusted})).toBe('200');
		expect(await run({NODE_EXTRA_CA_CERTS: trusted})).toBe('200');
		expect(await run({SSL_CERT_FILE: '/nonexistent'})).toBe('unreachable');
	});
});

describe('authentication', () => {
	const certificate = {certData: base64(client.cert), keyData: base64(client.key)};

	it('supports client certificates as data or files', async () => {
		expect(await observedIdentity({caData}, certificate)).toEqual({client: 'jane', authorization: null});
		const files = {certFile: folder.write('jane.crt', client.cert), keyFile: folder.write('jane.key', client.key)};
		expect(await observedIdentity({caData}, files)).toEqual({client: 'jane', authorization: null});
	});

	it('supports bearer tokens and basic auth', async () => {
		expect(await observedIdentity({caData}, {token: 'abc'})).toEqual({client: null, authorization: 'Bearer abc'});
		expect(await observedIdentity({caData}, {username: 'jane', password: 'pässword'})).toEqual({
			client: null,
			authorization: `Basic ${base64('jane:pässword')}`,
		});
	});

	it('rereads the token file and prefers it over an inline token', async () => {
		const tokenFile = folder.write('token', 'first\n');
		const connection = connectToServer(url, {cluster: {caData}, user: {token: 'inline', tokenFile}});
		const authorization = async (): Promise<unknown> => {
			const response = await connection.get('/api', 'application/json', neverAborted, null);
			return response.ok ? (JSON.parse(response.value.text) as ClientIdentity).authorization : response;
		};

		expect(await authorization()).toBe('Bearer first');
		folder.write('token', 'second\n');
		expect(await authorization()).toBe('Bearer second');
		connection.close();
		expect(await observedIdentity({caData}, {token: 'inline', tokenFile: '/missing'})).toEqual({
			client: null,
			authorization: 'Bearer inline',
		});
	});

	it('uses the token and certificate from an exec plugin and rotates them on expiry', async () => {
		const other = issueCertificate({name: 'joan', issuer: authority});
		const credential = (subject: typeof client, expires: string): string =>
			JSON.stringify({
				apiVersion: 'client.authentication.k8s.io/v1',
				kind: 'ExecCredential',
				status: {
					token: `of-${subject.name}`,
					clientCertificateData: subject.cert,
					clientKeyData: subject.key,
					expirationTimestamp: expires,
				},
			});
		const printed = folder.write('credential', credential(client, '2000-01-01T00:00:00Z'));
		const command = folder.script('plugin', `cat '${printed}'`);
		const connection = connectToServer(url, {
			cluster: {caData},
			user: {
				exec: {
					apiVersion: 'client.authentication.k8s.io/v1',
					command,
					args: [],
					env: [],
					installHint: null,
					provideClusterInfo: false,
					interactiveMode: 'Never',
				},
			},
		});
		const fetchIdentity = async (): Promise<unknown> => {
			const response = await connection.get('/api', 'application/json', neverAborted, null);
			return response.ok ? JSON.parse(response.value.text) : response;
		};

		expect(await fetchIdentity()).toEqual({client: 'jane', authorization: 'Bearer of-jane'});
		folder.write('credential', credential(other, '2999-01-01T00:00:00Z'));
		expect(await fetchIdentity()).toEqual({client: 'joan', authorization: 'Bearer of-joan'});
		folder.write('credential', 'nonsense');
		expect(await fetchIdentity()).toEqual({client: 'joan', authorization: 'Bearer of-joan'});
		connection.close();
	});
});
