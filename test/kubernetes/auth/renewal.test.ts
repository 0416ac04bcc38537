import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {startApiServer, type ApiServer} from '../../support/contracts/api-server.ts';
import {connectToServer} from '../connect.ts';
import {issueCertificate} from '../http/certificates.ts';
import {temporaryFolder, type TemporaryFolder} from './temporary-folder.ts';

const authority = issueCertificate({name: 'authority', authority: true});
const serverCertificate = issueCertificate({name: 'server', issuer: authority, ips: ['127.0.0.1']});
const neverAborted = new AbortController().signal;
const caData = Buffer.from(authority.cert).toString('base64');
let folder: TemporaryFolder;
let server: ApiServer;

beforeEach(async () => {
	folder = temporaryFolder();
	server = await startApiServer({
		tls: {cert: serverCertificate.cert, key: serverCertificate.key},
		tokens: {fresh: 'jane'},
	});
});

afterEach(async () => {
	folder.remove();
	await server.close();
});

const getAuthorization = (index: number): string | undefined => server.requests[index]?.headers.authorization;

describe('rejected credentials', () => {
	it('reruns the exec plugin once after a 401', async () => {
		const command = folder.script(
			'plugin',
			`echo x >> '${folder.path}/runs'; if [ $(wc -l < '${folder.path}/runs') -gt 1 ]; then T=fresh; else T=old; fi; echo '{"apiVersion":"client.authentication.k8s.io/v1beta1","kind":"ExecCredential","status":{"token":"'$T'"}}'`,
		);
		const exec = {
			apiVersion: 'client.authentication.k8s.io/v1beta1',
			command,
			args: [],
			env: [],
			installHint: null,
			provideClusterInfo: false,
			interactiveMode: null,
		};
		const connection = connectToServer(server.url, {cluster: {caData}, user: {exec}});
		expect(await connection.get('/api', 'application/json', neverAborted, null)).toMatchObject({
			ok: true,
			value: {status: 200},
		});
		expect([getAuthorization(0), getAuthorization(1)]).toEqual(['Bearer old', 'Bearer fresh']);
		expect(await connection.get('/api', 'application/json', neverAborted, null)).toMatchObject({
			ok: true,
			value: {status: 200},
		});
		expect(getAuthorization(2)).toBe('Bearer fresh');
		connection.close();
	});

	it('returns the 401 when the reread token is also rejected', async () => {
		const connection = connectToServer(server.url, {
			cluster: {caData},
			user: {tokenFile: folder.write('token', 'old')},
		});
		expect(await connection.get('/api', 'application/json', neverAborted, null)).toMatchObject({
			ok: true,
			value: {status: 401},
		});
		expect(server.requests).toHaveLength(2);
		connection.close();
	});

	it('does not retry a static token', async () => {
		const connection = connectToServer(server.url, {cluster: {caData}, user: {token: 'old'}});
		expect(await connection.get('/api', 'application/json', neverAborted, null)).toMatchObject({
			ok: true,
			value: {status: 401},
		});
		expect(server.requests).toHaveLength(1);
		connection.close();
	});
});
