/** Whole sessions, from a kubeconfig file to an HTTPS server. */
import {Buffer} from 'node:buffer';
import {readFileSync, writeFileSync} from 'node:fs';
import process from 'node:process';
import {Readable} from 'node:stream';
import {json} from 'node:stream/consumers';
import {execa} from 'execa';
import {afterEach, beforeEach, describe, expect, it, onTestFinished} from 'vitest';
import type {Session} from '../../../source/session/types.ts';
import type {SessionOptions} from '../../../source/shared/session-options.ts';
import {drain} from '../../scenarios/drain.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {startApiServer, type ApiServer} from '../../support/contracts/api-server.ts';
import type {ApiServerOptions} from '../../support/contracts/api-types.ts';
import {issueCertificate, type TestCertificate} from '../http/certificates.ts';
import {startHttpProxy, startSocksProxy} from '../http/proxies.ts';
import {wording} from '../../support/wording.ts';
import {temporaryFolder, type TemporaryFolder} from './temporary-folder.ts';

type Fields = Readonly<Record<string, unknown>>;

const root = issueCertificate({name: 'root', authority: true});
const intermediate = issueCertificate({name: 'intermediate', authority: true, issuer: root});
const leaf = issueCertificate({name: 'server', issuer: intermediate, ips: ['127.0.0.1', '192.0.2.1']});
const tls = {cert: leaf.cert + intermediate.cert, key: leaf.key};
const apiVersion = 'client.authentication.k8s.io/v1beta1';
const {signal} = new AbortController();
let folder: TemporaryFolder;

beforeEach(() => {
	folder = temporaryFolder();
});

afterEach(() => {
	folder.remove();
});

const serve = async (options: Partial<ApiServerOptions> = {}): Promise<ApiServer> => {
	const server = await startApiServer({tls, tokens: {good: 'jane'}, ...options});
	onTestFinished(server.close);
	return server;
};

const writeKubeconfig = (
	{url}: ApiServer,
	{user = {token: 'good'}, cluster, ca = root}: {user?: Fields; cluster?: Fields; ca?: TestCertificate} = {},
): string =>
	folder.write(
		'config',
		JSON.stringify({
			clusters: [
				{
					name: 'c',
					cluster: {server: url, 'certificate-authority': folder.write('ca.crt', ca.cert), ...cluster},
				},
			],
			users: [{name: 'u', user}],
			contexts: [{name: 'x', context: {cluster: 'c', user: 'u'}}],
			'current-context': 'x',
		}),
	);

const open = async (kubeconfig: string, options: Partial<SessionOptions> = {}): Promise<Session> =>
	createRealSession({
		kubeconfig,
		helm: folder.script('helm', 'cat "$KUBECONFIG"'),
		environment: {PATH: process.env['PATH'], HOME: folder.path},
		...options,
	});

const list = async ({store}: Session): Promise<unknown> => drain(store.list({namespace: 'shop', name: 'web'}, signal));

const readHelmKubeconfig = async ({helm}: Session): Promise<unknown> => json(Readable.from(helm!.run([], signal)));

describe('TLS', () => {
	it.each([
		{ca: root, ok: true},
		{ca: intermediate, ok: true},
		{ca: leaf, ok: true},
		{ca: issueCertificate({name: 'unrelated', authority: true}), ok: false},
	])('verifies the server with $ca.name as the CA (trusted: $ok)', async ({ca, ok}) => {
		expect(await list(await open(writeKubeconfig(await serve(), {ca})))).toMatchObject({ok});
	});

	it.each(['direct', 'http', 'https', 'socks5'])('verifies an IP address as tls-server-name (%s)', async scheme => {
		const server = await serve();
		const proxy = await (scheme === 'socks5' ? startSocksProxy() : startHttpProxy(scheme === 'https' ? {tls} : {}));
		onTestFinished(proxy.close);
		const listAs = async (name: string): Promise<unknown> =>
			list(
				await open(
					writeKubeconfig(server, {
						ca: intermediate,
						cluster: {
							'tls-server-name': name,
							'proxy-url': scheme === 'direct' ? '' : `${scheme}://${proxy.host}`,
						},
					}),
				),
			);
		expect(await listAs('192.0.2.1')).toMatchObject({ok: true});
		expect(await listAs('192.0.2.2')).toMatchObject({problem: {message: wording()}});
	});

	it.each([
		['the cluster CA', root, true],
		['itself', null, false],
	])('checks an HTTPS proxy signed by %s', async (_name, issuer, ok) => {
		const {cert, key} = issueCertificate({name: 'proxy', issuer, ips: ['127.0.0.1']});
		const proxy = await startHttpProxy({tls: {cert, key}});
		onTestFinished(proxy.close);
		expect(
			await list(await open(writeKubeconfig(await serve(), {cluster: {'proxy-url': `https://${proxy.host}`}}))),
		).toMatchObject({ok});
		expect(proxy.asked).toHaveLength(ok ? 1 : 0);
	});
});

describe('kubeconfig loading', () => {
	it.each(['little', 'big'])('reads a %s-endian UTF-16 kubeconfig', async order => {
		const file = writeKubeconfig(await serve());
		const bytes = Buffer.from(`\u{FEFF}${readFileSync(file, 'utf8')}`, 'utf16le');
		writeFileSync(file, order === 'big' ? bytes.swap16() : bytes);
		expect(await list(await open(file))).toMatchObject({ok: true});
	});

	it('reads a kubeconfig from a pipe and passes it to Helm', async () => {
		const server = await serve();
		const pipe = `${folder.path}/pipe`;
		await execa('mkfifo', [pipe]);
		const [, session] = await Promise.all([execa('cp', [writeKubeconfig(server), pipe]), open(pipe)]);
		expect(await session.cluster!.identity(signal)).toMatchObject({value: {server: server.url}});
		expect(await readHelmKubeconfig(session)).toMatchObject({clusters: [{cluster: {server: server.url}}]});
	});

	it('picks up a renewed token without a restart', async () => {
		const server = await serve();
		const session = await open(writeKubeconfig(server, {user: {token: 'expired'}}));
		expect(await list(session)).toMatchObject({problem: {code: 'unauthorized'}});
		writeKubeconfig(server);
		expect(await list(session)).toMatchObject({ok: true});
		expect(await readHelmKubeconfig(session)).toMatchObject({users: [{user: {token: 'good'}}]});
	});

	it.each(['server', 'CA file'])('keeps the original connection and blocks plans when the %s changes', async part => {
		const server = await serve();
		const session = await open(writeKubeconfig(server, {user: {token: 'expired'}}));
		writeKubeconfig(part === 'server' ? await serve() : server, {ca: part === 'server' ? root : leaf});
		expect(await list(session)).toMatchObject({problem: {code: 'unauthorized'}});
		expect(await session.cluster!.identity(signal)).toMatchObject({problem: {code: 'moved'}});
		expect(await readHelmKubeconfig(session)).toMatchObject({
			clusters: [
				{
					cluster: {
						server: server.url,
						'certificate-authority-data': Buffer.from(root.cert).toString('base64'),
					},
				},
			],
			users: [{user: {token: 'expired'}}],
		});
	});

	it('blocks plans when the context is removed', async () => {
		const session = await open(writeKubeconfig(await serve()));
		folder.write('config', '');
		expect(await session.cluster!.identity(signal)).toMatchObject({problem: {code: 'kubeconfig-invalid'}});
	});

	it.each(['utf8', 'utf16le'] as const)('saves OIDC tokens that Helm refreshed (%s)', async encoding => {
		const idToken = `before.${Buffer.from('{"exp":9999999999}').toString('base64url')}.x`;
		const file = writeKubeconfig(await serve(), {
			user: {'auth-provider': {name: 'oidc', config: {'id-token': idToken, 'refresh-token': 'before-refresh'}}},
		});
		const text = `\u{FEFF}${readFileSync(file, 'utf8')}`;
		writeFileSync(file, text, encoding);
		await readHelmKubeconfig(
			await open(file, {
				helm: folder.script(
					'refreshing',
					'text=$(sed s/before/after/g "$KUBECONFIG"); echo "$text" | tee "$KUBECONFIG"',
				),
			}),
		);
		expect(readFileSync(file, encoding)).toBe(text.replaceAll('before', 'after'));
	});
});

describe('cluster session', () => {
	it('applies impersonation to API requests, Helm and printed commands', async () => {
		const server = await serve();
		const session = await open(writeKubeconfig(server), {asUser: 'joan', asGroups: ['a', 'b']});
		await list(session);
		expect(server.requests[0]!.headers).toMatchObject({'impersonate-user': 'joan', 'impersonate-group': 'a, b'});
		expect(await readHelmKubeconfig(session)).toMatchObject({
			users: [{user: {as: 'joan', 'as-groups': ['a', 'b']}}],
		});
		expect(session.connectionFlags).toContain('--as=joan');
		expect(session.location.helmFlags).toContain('--kube-as-user=joan');
	});

	it.each([0, 2 ** 40])('treats a request timeout of %i as no limit', async requestTimeout => {
		expect(await list(await open(writeKubeconfig(await serve()), {requestTimeout}))).toMatchObject({ok: true});
	});

	it('prompts once when several requests need a new login', async () => {
		const setToken = (token: string): string =>
			folder.write('credential', JSON.stringify({apiVersion, kind: 'ExecCredential', status: {token}}));
		const session = await open(
			writeKubeconfig(await serve(), {user: {exec: {apiVersion, command: 'cat', args: [setToken('revoked')]}}}),
		);
		let logins = 0;
		session.terminal!.borrow = async login => {
			logins += 1;
			setToken('good');
			return login();
		};

		expect(await Promise.all([list(session), list(session), list(session)])).toMatchObject([
			{ok: true},
			{ok: true},
			{ok: true},
		]);
		expect(logins).toBe(1);
	});

	it.each([
		[401, '{"message":"session expired: run tsh login"}'],
		[403, 'device not trusted: run tsh login'],
		[
			403,
			JSON.stringify({
				message:
					'secrets is forbidden: User "a" cannot list resource "secrets" in API group "" at the cluster scope: run tsh login',
			}),
		],
	])("includes the server's message for status %i with body %s", async (status, body) => {
		const server = await serve({before: () => ({status, body})});
		expect(await list(await open(writeKubeconfig(server)))).toMatchObject({
			problem: {message: expect.stringContaining('run tsh login') as string},
		});
	});

	it('lists records from a server without metadata-only responses', async () => {
		const items = [
			{
				metadata: {namespace: 'shop', name: 'sh.helm.release.v1.web.v1', labels: {owner: 'helm'}},
				data: {release: ''},
			},
		];
		const server = await serve({
			before: ({headers}) => ({
				status: headers.accept!.split(',').includes('application/json') ? 200 : 406,
				body: JSON.stringify({kind: 'SecretList', items}),
			}),
		});
		expect(await list(await open(writeKubeconfig(server)))).toMatchObject({
			value: {objects: [{name: 'sh.helm.release.v1.web.v1'}]},
		});
	});
});

describe.each([
	'',
	'null',
	'{}',
	'<html>',
	'{"items":[],"groups":[],"resources":[]}',
	'{"items":[null],"groups":7,"resources":"x"}',
])('malformed discovery response %j', body => {
	it.each([
		['/api', {problem: {code: 'server-error'}}],
		['/apis', {problem: {code: 'server-error'}}],
		['/apis/apps/v1', {value: {unavailableGroups: ['apps/v1']}}],
	])('does not treat the APIs under %s as removed', async (broken, expected) => {
		const server = await serve({
			aggregated: false,
			groups: {'apps/v1': [{kind: 'Deployment', plural: 'deployments', namespaced: true}]},
			before: ({path}) => (path === broken ? {status: 200, body} : null),
		});
		const {cluster} = await open(writeKubeconfig(server));
		expect(await cluster!.discover(signal)).toMatchObject(expected);
	});
});
