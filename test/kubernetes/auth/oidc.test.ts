import {readFileSync, writeFileSync} from 'node:fs';
import https from 'node:https';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {fetchOidcCredential} from '../../../source/kubernetes/auth/oidc.ts';
import {parseKubeconfig, type AuthProvider} from '../../../source/kubernetes/kubeconfig/parse.ts';
import {issueCertificate} from '../http/certificates.ts';
import {wording} from '../../support/wording.ts';
import {temporaryFolder, type TemporaryFolder} from './temporary-folder.ts';

const authority = issueCertificate({name: 'authority', authority: true});
const serverCertificate = issueCertificate({name: 'issuer', issuer: authority, ips: ['127.0.0.1']});

/** Builds a token that expires in `seconds`. It is unsigned because only the API server checks signatures. */
const idToken = (seconds: number, subject = 'jane'): string =>
	`${Buffer.from('{"alg":"none"}').toString('base64url')}.${Buffer.from(JSON.stringify({sub: subject, exp: Math.round(Date.now() / 1000) + seconds})).toString('base64url')}.signature`;

type Reply = {readonly status: number; readonly body: unknown};

type Request = {readonly authorization: string | null; readonly form: URLSearchParams};

let folder: TemporaryFolder;
let issuer: string;
let server: https.Server;
let requests: Request[];
let reply: (request: Request) => Reply;

beforeEach(async () => {
	folder = temporaryFolder();
	requests = [];
	server = https.createServer({cert: serverCertificate.cert, key: serverCertificate.key}, (request, response) => {
		if (request.url === '/realm/.well-known/openid-configuration') {
			response.end(JSON.stringify({issuer, token_endpoint: `${issuer}/token`}));
			return;
		}

		let body = '';
		request.setEncoding('utf8').on('data', (chunk: string) => {
			body += chunk;
		});
		request.on('end', () => {
			const seen = {authorization: request.headers.authorization ?? null, form: new URLSearchParams(body)};
			requests.push(seen);
			const {status, body: payload} = reply(seen);
			response.writeHead(status, {'content-type': 'application/json'}).end(JSON.stringify(payload));
		});
	});
	await new Promise<void>(resolve => {
		server.listen(0, '127.0.0.1', resolve);
	});
	issuer = `https://127.0.0.1:${(server.address() as AddressInfo).port}/realm`;
});

afterEach(() => {
	server.closeAllConnections();
	server.close();
	folder.remove();
});

const kubeconfig = (token: string, more: Record<string, string> = {}): string => `# my clusters
users:
- name: jane
  user:
    auth-provider:
      name: oidc
      config:
        id-token: ${token}
        refresh-token: refresh-1
        client-id: kubernetes
        idp-issuer-url: ${issuer}
        idp-certificate-authority-data: ${Buffer.from(authority.cert).toString('base64')}
${Object.entries(more)
	.map(([key, value]) => `        ${key}: ${value}\n`)
	.join('')}`;

const loadProvider = (text: string): AuthProvider => {
	const file = folder.write('config', text);
	const parsed = parseKubeconfig(text);
	return {...(parsed.ok ? parsed.value.users.get('jane')!.authProvider! : null)!, file};
};

const fetchCredential = async (provider: AuthProvider): ReturnType<typeof fetchOidcCredential> =>
	fetchOidcCredential('jane', provider, {environment: {}, signal: new AbortController().signal});

describe('OIDC authentication', () => {
	it('uses the kubeconfig token while it is valid', async () => {
		const token = idToken(600);
		expect(await fetchCredential(loadProvider(kubeconfig(token)))).toMatchObject({ok: true, value: {token}});
		expect(requests).toEqual([]);
	});

	it('picks up a token that kubectl refreshed', async () => {
		const provider = loadProvider(kubeconfig(idToken(-600)));
		const token = idToken(600);
		writeFileSync(provider.file!, kubeconfig(token));
		expect(await fetchCredential(provider)).toMatchObject({ok: true, value: {token}});
		expect(requests).toEqual([]);
	});

	it('refreshes an expired token and changes only the tokens in the kubeconfig', async () => {
		const [before, after] = [idToken(-600), idToken(600)];
		reply = () => ({status: 200, body: {id_token: after, refresh_token: 'refresh-2'}});
		const provider = loadProvider(kubeconfig(before));
		expect(await fetchCredential(provider)).toMatchObject({ok: true, value: {token: after}});
		expect(readFileSync(provider.file!, 'utf8')).toBe(kubeconfig(after).replace('refresh-1', 'refresh-2'));
		expect(Object.fromEntries(requests[0]!.form)).toEqual({
			grant_type: 'refresh_token',
			refresh_token: 'refresh-1',
			client_id: 'kubernetes',
		});
		expect(requests[0]!.authorization).toBeNull();
	});

	it('keeps the refresh token when the issuer does not rotate it', async () => {
		const after = idToken(600);
		reply = () => ({status: 200, body: {id_token: after}});
		const provider = loadProvider(kubeconfig(idToken(-600)));
		await fetchCredential(provider);
		expect(readFileSync(provider.file!, 'utf8')).toBe(kubeconfig(after));
	});

	it('sends the client secret as basic auth, then falls back to the form body', async () => {
		reply = ({authorization}) =>
			authorization === null
				? {status: 200, body: {id_token: idToken(600)}}
				: {status: 401, body: {error: 'invalid_client'}};
		expect(
			await fetchCredential(loadProvider(kubeconfig(idToken(-600), {'client-secret': 's3:cret'}))),
		).toMatchObject({ok: true});
		expect(requests[0]!.authorization).toBe(`Basic ${Buffer.from('kubernetes:s3%3Acret').toString('base64')}`);
		expect(requests[1]!.form.get('client_secret')).toBe('s3:cret');
	});

	it('does not write a locked kubeconfig', async () => {
		const after = idToken(600);
		reply = () => ({status: 200, body: {id_token: after}});
		const text = kubeconfig(idToken(-600));
		const provider = loadProvider(text);
		folder.write('config.lock', '');
		expect(await fetchCredential(provider)).toMatchObject({ok: true, value: {token: after}});
		expect(readFileSync(provider.file!, 'utf8')).toBe(text);
	});

	it('never writes a token that could break the kubeconfig', async () => {
		const after = idToken(600);
		reply = () => ({status: 200, body: {id_token: after, refresh_token: 'a: b\n#'}});
		const provider = loadProvider(kubeconfig(idToken(-600)));
		await fetchCredential(provider);
		expect(readFileSync(provider.file!, 'utf8')).toBe(kubeconfig(after));
	});

	it.each([
		[
			'the issuer rejects the refresh token',
			{status: 400, body: {error: 'invalid_grant'}},
			wording('jane', 'invalid_grant'),
		],
		['the issuer returns no id-token', {status: 200, body: {}}, wording()],
	])('reports an authentication error when %s', async (_name, payload, message) => {
		reply = () => payload;
		const result = await fetchCredential(loadProvider(kubeconfig(idToken(-600))));
		expect(result).toMatchObject({ok: false, problem: {code: 'unauthorized'}});
		expect(result.ok ? '' : result.problem.message).toEqual(message);
	});

	it('fails without a refresh token or a kubeconfig to save the new one in', async () => {
		const bare = loadProvider(kubeconfig(idToken(-600)).replace(/^ *refresh-token.*\n/mv, ''));
		expect(await fetchCredential(bare)).toMatchObject({
			ok: false,
			problem: {code: 'unauthorized', message: wording('jane')},
		});
		const gone = {...loadProvider(kubeconfig(idToken(-600))), file: path.join(folder.path, 'gone')};
		expect(await fetchCredential(gone)).toMatchObject({ok: false, problem: {code: 'unauthorized'}});
		expect(requests).toEqual([]);
	});

	it('reports an unreachable issuer', async () => {
		await server[Symbol.asyncDispose]();
		const provider = loadProvider(kubeconfig(idToken(-600)));
		expect(await fetchCredential(provider)).toMatchObject({
			ok: false,
			problem: {code: 'unreachable', message: wording()},
		});
	});
});
