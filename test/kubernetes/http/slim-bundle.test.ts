import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {build} from 'esbuild';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {slimKubernetesClient} from '../../../scripts/slim-kubernetes-client.ts';
import type {connect as sourceConnect} from '../../../source/kubernetes/connection/connection.ts';
import {startApiServer} from '../../support/contracts/api-server.ts';
import {temporaryFolder} from '../auth/temporary-folder.ts';
import {buildClusterAccess} from '../connect.ts';
import {issueCertificate} from './certificates.ts';
import {startSocksProxy} from './proxies.ts';

const folder = temporaryFolder();
const base64 = (text: string): string => Buffer.from(text).toString('base64');
let connect: typeof sourceConnect;
let bytes: number;

beforeAll(async () => {
	const outfile = path.join(folder.path, 'connection.js');
	const {metafile} = await build({
		entryPoints: ['source/kubernetes/connection/connection.ts'],
		bundle: true,
		format: 'esm',
		platform: 'node',
		target: 'node22.19',
		minify: true,
		external: ['execa'],
		outfile,
		metafile: true,
		logLevel: 'silent',
		plugins: [slimKubernetesClient],
		banner: {
			js: 'import {createRequire as $createRequire} from "node:module";const require=$createRequire(import.meta.url);',
		},
	});
	bytes = metafile.outputs[path.relative('', outfile)]!.bytes;
	({connect} = (await import(pathToFileURL(outfile).href)) as {connect: typeof sourceConnect});
});

afterAll(() => {
	folder.remove();
});

describe('bundled Kubernetes client', () => {
	it('stays under 250 kB', () => {
		expect(bytes).toBeLessThan(250_000);
	});

	it('connects with a CA, client certificate and token, directly and through a SOCKS proxy', async () => {
		const authority = issueCertificate({name: 'authority', authority: true});
		const serverCertificate = issueCertificate({name: 'server', issuer: authority, ips: ['127.0.0.1']});
		const client = issueCertificate({name: 'jane', issuer: authority});
		const server = await startApiServer({
			tls: {cert: serverCertificate.cert, key: serverCertificate.key, ca: authority.cert, requestCert: true},
			tokens: {right: 'jane'},
		});
		const proxy = await startSocksProxy();
		for (const proxyUrl of [null, `socks5://${proxy.host}`]) {
			const connection = connect({
				access: buildClusterAccess(
					server.url,
					{caData: base64(authority.cert), proxyUrl},
					{token: 'right', certData: base64(client.cert), keyData: base64(client.key)},
				),
				requestTimeout: 10_000,
				environment: {},
				onExchange: null,
				sleep: null,
			});
			expect(connection).toMatchObject({ok: true});
			const response = connection.ok
				? await connection.value.get('/api', 'application/json', new AbortController().signal, null)
				: null;
			expect(response).toMatchObject({ok: true, value: {status: 200}});
			if (connection.ok) {
				connection.value.close();
			}
		}

		expect(proxy.asked).toHaveLength(1);
		proxy.close();
		await server.close();
	});
});
