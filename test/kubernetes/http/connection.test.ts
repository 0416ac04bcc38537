import {once} from 'node:events';
import http from 'node:http';
import net, {type AddressInfo} from 'node:net';
import process from 'node:process';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {Connection} from '../../../source/kubernetes/connection/connection.ts';
import type {RequestTrace} from '../../../source/kubernetes/http/options.ts';
import {startApiServer, type ApiServer} from '../../support/contracts/api-server.ts';
import type {ApiServerOptions} from '../../support/contracts/api-types.ts';
import {temporaryFolder} from '../auth/temporary-folder.ts';
import {connectToServer} from '../connect.ts';
import {wording} from '../../support/wording.ts';

const neverAborted = new AbortController().signal;
let cleanups: Array<() => Promise<void> | void> = [];

beforeEach(() => {
	cleanups = [];
});

afterEach(async () => {
	for (const cleanup of cleanups) {
		await cleanup();
	}
});

const serve = async (options: Partial<ApiServerOptions> = {}): Promise<ApiServer> => {
	const server = await startApiServer(options);
	cleanups.push(server.close);
	return server;
};

const openConnection = (...parameters: Parameters<typeof connectToServer>): Connection => {
	const connection = connectToServer(...parameters);
	cleanups.unshift(connection.close);
	return connection;
};

const get = async (
	connection: Connection,
	path = '/api/v1/secrets',
	signal = neverAborted,
): ReturnType<Connection['get']> => connection.get(path, 'application/json', signal, null);

const replyWith = (
	status: number,
	headers: Record<string, string> = {},
): {status: number; body: string; headers: Record<string, string>} => ({status, body: '{}', headers});

describe('requests', () => {
	it('returns the status, content type, body and server time', async () => {
		const server = await serve({now: () => Date.parse('2026-11-02T04:00:00Z')});
		const response = await get(openConnection(server.url), '/api/v1/namespaces/kube-system');
		expect(response).toMatchObject({
			ok: true,
			value: {status: 200, contentType: 'application/json', serverTime: Date.parse('2026-11-02T04:00:00Z')},
		});
		expect(JSON.parse(response.ok ? response.value.text : '')).toMatchObject({
			kind: 'Namespace',
			metadata: {name: 'kube-system'},
		});
	});

	it('returns HTTP error statuses as responses', async () => {
		const server = await serve({tokens: {}});
		expect(await get(openConnection(server.url))).toMatchObject({ok: true, value: {status: 401}});
	});

	it('uses gzip unless the kubeconfig disables compression', async () => {
		const server = await serve();
		for (let index = 0; index < 40; index += 1) {
			server.put({kind: 'Secret', metadata: {namespace: 'a', name: `s${index}`}, data: {x: 'ä'.repeat(4000)}});
		}

		const traced: RequestTrace[] = [];
		const onExchange = (exchange: RequestTrace): void => {
			traced.push(exchange);
		};

		const compressed = await get(openConnection(server.url, {options: {onExchange}}));
		const plain = await get(
			openConnection(server.url, {cluster: {disableCompression: true}, options: {onExchange}}),
		);
		// The two responses can be dated in different seconds.
		expect(compressed).toEqual(
			plain.ok && {ok: true, value: {...plain.value, serverTime: expect.any(Number) as unknown}},
		);
		expect(traced[0]!.bytes).toBeLessThan(traced[1]!.bytes / 10);
		expect(server.requests[1]!.headers['accept-encoding']).toBeUndefined();
	});

	it('reuses a keep-alive connection', async () => {
		const server = await serve();
		const connection = openConnection(server.url);
		await get(connection);
		await get(connection);
		await get(connection);
		expect(server.connections()).toBe(1);
	});

	it('does not leak listeners across sequential requests', async () => {
		const warnings: Error[] = [];
		const onWarning = (warning: Error): void => {
			warnings.push(warning);
		};

		process.on('warning', onWarning);
		const server = await serve();
		const connection = openConnection(server.url);
		for (let index = 0; index < 15; index += 1) {
			await get(connection);
		}

		process.off('warning', onWarning);
		expect(warnings).toEqual([]);
	});

	it('does not leak listeners across queued requests', async () => {
		const warnings: string[] = [];
		const listen = ({message}: Error): void => {
			warnings.push(message);
		};

		process.on('warning', listen);
		cleanups.push(() => {
			process.off('warning', listen);
		});
		const server = await serve();
		const connection = openConnection(server.url);
		await Promise.all(Array.from({length: 300}, async () => get(connection)));
		// Node emits the warning on a later tick.
		await new Promise<void>(resolve => {
			setImmediate(resolve);
		});
		expect(warnings).toEqual([]);
	});

	it('opens at most 56 connections', async () => {
		const server = await serve();
		const connection = openConnection(server.url);
		await Promise.all(Array.from({length: 70}, async () => get(connection)));
		expect(server.connections()).toBe(56);
	});

	it('keeps the base path of the server URL', async () => {
		const server = await serve();
		await get(openConnection(`${server.url}/k8s/clusters/c-1`));
		expect(server.requests[0]!.url).toBe('/k8s/clusters/c-1/api/v1/secrets');
	});

	it('traces requests without headers or bodies', async () => {
		const server = await serve();
		const traced: RequestTrace[] = [];
		const options = {
			onExchange(exchange: RequestTrace) {
				traced.push(exchange);
			},
		};
		await get(openConnection(server.url, {options}), '/api/v1/namespaces/kube-system');
		expect(traced).toEqual([
			{
				method: 'GET',
				url: `${server.url}/api/v1/namespaces/kube-system`,
				status: 200,
				ms: expect.any(Number) as number,
				bytes: expect.any(Number) as number,
			},
		]);
	});
});

describe('request headers', () => {
	it('impersonates a user with groups, uid and extra fields', async () => {
		const server = await serve();
		await get(
			openConnection(server.url, {
				user: {
					impersonate: {
						user: 'jane',
						uid: '42',
						groups: ['a', 'b'],
						extra: {'scopes.example.com/x%y': ['one', 'two']},
					},
				},
			}),
		);
		expect(server.requests[0]!.headers).toMatchObject({
			'user-agent': 'helm-triage',
			'impersonate-user': 'jane',
			'impersonate-uid': '42',
			'impersonate-group': 'a, b',
			'impersonate-extra-scopes.example.com%2fx%25y': 'one, two',
		});
	});

	it('sends no credentials over plain HTTP, like client-go', async () => {
		const server = await serve();
		await get(openConnection(server.url, {user: {token: 'secret', username: 'jane', password: 'secret'}}));
		expect(server.requests[0]!.headers.authorization).toBeUndefined();
	});
});

describe('retries', () => {
	it.each([429, 502, 503, 504])('retries status %i with backoff', async status => {
		const server = await serve({before: (_request, index) => (index < 2 ? replyWith(status) : null)});
		const waits: number[] = [];
		const response = await get(
			openConnection(server.url, {
				options: {
					async sleep(milliseconds) {
						waits.push(milliseconds);
					},
				},
			}),
		);
		expect(response).toMatchObject({ok: true, value: {status: 200}});
		expect(waits).toEqual([250, 500]);
	});

	it('honors Retry-After up to ten seconds', async () => {
		const server = await serve({
			before: (_request, index) =>
				index < 2 ? replyWith(500, {'retry-after': index === 0 ? '3' : '86400'}) : null,
		});
		const waits: number[] = [];
		await get(
			openConnection(server.url, {
				options: {
					async sleep(milliseconds) {
						waits.push(milliseconds);
					},
				},
			}),
		);
		expect(waits).toEqual([3000, 10_000]);
	});

	it('retries ten times on 429 with Retry-After', async () => {
		const server = await serve({before: () => replyWith(429, {'retry-after': '1'})});
		expect(await get(openConnection(server.url))).toMatchObject({value: {status: 429}});
		expect(server.requests).toHaveLength(11);
	});

	it('returns the last response after four attempts', async () => {
		const server = await serve({before: () => replyWith(503)});
		expect(await get(openConnection(server.url))).toMatchObject({ok: true, value: {status: 503}});
		expect(server.requests).toHaveLength(4);
	});

	it('does not retry a 500 without Retry-After', async () => {
		const server = await serve({before: () => replyWith(500)});
		await get(openConnection(server.url));
		expect(server.requests).toHaveLength(1);
	});

	it('stops waiting for a retry when aborted', async () => {
		const server = await serve({before: () => replyWith(503, {'retry-after': '60'})});
		const stop = new AbortController();
		const pending = get(openConnection(server.url, {options: {sleep: null}}), '/api', stop.signal);
		await expect.poll(() => server.requests.length).toBe(1);
		stop.abort();
		expect(await pending).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});
});

describe('network errors', () => {
	/** Starts a raw TCP server and returns its URL. */
	const startTcpServer = async (onConnection: (socket: net.Socket) => void): Promise<string> => {
		const sockets = new Set<net.Socket>();
		const server = net.createServer(socket => {
			sockets.add(socket);
			socket.on('error', () => undefined);
			onConnection(socket);
		});
		await new Promise<void>(resolve => {
			server.listen(0, '127.0.0.1', resolve);
		});
		cleanups.push(() => {
			for (const socket of sockets) {
				socket.destroy();
			}

			server.close();
		});
		return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
	};

	it('includes the server URL when the connection is refused', async () => {
		const server = await startApiServer();
		await server.close();
		expect(await get(openConnection(server.url))).toMatchObject({
			ok: false,
			problem: {code: 'unreachable', message: wording()},
		});
	});

	it('reports an unresolvable host as unreachable', async () => {
		expect(await get(openConnection('https://no-such-host.invalid'))).toMatchObject({
			ok: false,
			problem: {code: 'unreachable'},
		});
	});

	it('times out when the server sends nothing', async () => {
		const url = await startTcpServer(() => undefined);
		expect(await get(openConnection(url, {options: {requestTimeout: 40}}))).toMatchObject({
			ok: false,
			problem: {code: 'timed-out', message: wording('0.04')},
		});
	});

	it('times out when the response stalls', async () => {
		const url = await startTcpServer(socket => {
			socket.write('HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n{');
		});
		expect(await get(openConnection(url, {options: {requestTimeout: 40}}))).toMatchObject({
			ok: false,
			problem: {code: 'timed-out'},
		});
	});

	it('keeps reading a slow response while data arrives', async () => {
		const url = await startTcpServer(socket => {
			socket.write('HTTP/1.1 200 OK\r\ncontent-length: 10\r\n\r\n');
			let sent = 0;
			const drip = setInterval(() => {
				sent += 1;
				socket.write('x');
				if (sent === 10) {
					clearInterval(drip);
				}
			}, 20);
		});
		expect(await get(openConnection(url, {options: {requestTimeout: 150}}))).toMatchObject({
			ok: true,
			value: {text: 'x'.repeat(10)},
		});
	});

	it('stops a pending request when aborted', async () => {
		const stop = new AbortController();
		const url = await startTcpServer(() => {
			stop.abort();
		});
		expect(await get(openConnection(url), '/api', stop.signal)).toMatchObject({
			ok: false,
			problem: {code: 'interrupted', message: wording()},
		});
	});

	it('reports resets, non-HTTP responses and invalid gzip as unreachable', async () => {
		const resettingUrl = await startTcpServer(socket => {
			socket.once('data', () => {
				socket.destroy();
			});
		});
		expect(await get(openConnection(resettingUrl))).toMatchObject({
			ok: false,
			problem: {code: 'unreachable', message: wording()},
		});
		const other = await startTcpServer(socket => {
			socket.end('SSH-2.0-OpenSSH_9.2\r\n');
		});
		expect(await get(openConnection(other))).toMatchObject({ok: false, problem: {code: 'unreachable'}});
		const invalidGzipUrl = await startTcpServer(socket => {
			socket.end('HTTP/1.1 200 OK\r\ncontent-encoding: gzip\r\ncontent-length: 4\r\n\r\nabcd');
		});
		expect(await get(openConnection(invalidGzipUrl))).toMatchObject({ok: false, problem: {code: 'unreachable'}});
	});

	it('retries a read, but not a write, when a new connection is reset', async () => {
		let requests = 0;
		const url = await startTcpServer(socket => {
			socket.once('data', () => {
				requests += 1;
				if (requests < 3) {
					socket.resetAndDestroy();
				} else {
					socket.end('HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}');
				}
			});
		});
		expect(await openConnection(url).write({method: 'DELETE', path: '/x', text: '{}'})).toMatchObject({
			problem: {code: 'unreachable'},
		});
		expect(requests).toBe(1);
		expect(await get(openConnection(url))).toMatchObject({value: {text: '{}'}});
	});

	it('retries when the server closed an idle connection', async () => {
		let requests = 0;
		const url = await startTcpServer(socket => {
			socket.on('data', () => {
				requests += 1;
				if (requests === 2) {
					socket.resetAndDestroy();
				} else {
					socket.write('HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}');
				}
			});
		});
		const connection = openConnection(url);
		expect(await get(connection)).toMatchObject({ok: true});
		expect(await get(connection)).toMatchObject({ok: true, value: {text: '{}'}});
		expect(requests).toBe(3);
	});
});

describe('invalid credentials', () => {
	let url: string;

	beforeEach(async () => {
		const server = await serve();
		url = server.url.replace('http:', 'https:');
	});

	it.each([
		['a missing CA file', {caFile: '/missing/ca.crt'}, {}, wording('/missing/ca.crt')],
		[
			'a missing certificate',
			{},
			{certFile: '/missing/u.crt', keyFile: '/missing/u.key'},
			wording('/missing/u.crt'),
		],
		['a missing token file', {}, {tokenFile: '/missing/token'}, wording('/missing/token')],
		['a malformed certificate', {}, {certData: 'bm9uZQ==', keyData: 'bm9uZQ=='}, wording()],
		['a token with a line break', {}, {token: 'a\nb'}, wording()],
	])('reports a kubeconfig error for %s', async (_name, cluster, user, message) => {
		const response = await get(openConnection(url, {cluster, user}));
		expect(response).toMatchObject({ok: false, problem: {code: 'kubeconfig-invalid'}});
		expect(response.ok ? '' : response.problem.message).toEqual(message);
	});

	it('rejects the removed gcp auth-provider before connecting', () => {
		expect(() =>
			connectToServer(url, {user: {authProvider: {name: 'gcp', config: {}, file: null}}}),
		).toThrowErrorMatchingInlineSnapshot(
			`[Error: User tester uses the auth-provider "gcp", which kubectl and Helm no longer support (removed in Kubernetes 1.26).]`,
		);
	});

	it('reports an authentication error for an empty token file', async () => {
		const folder = temporaryFolder();
		cleanups.push(folder.remove);
		expect(await get(openConnection(url, {user: {tokenFile: folder.write('token', '\n')}}))).toMatchObject({
			ok: false,
			problem: {code: 'unauthorized'},
		});
	});
});

describe('redirects', () => {
	it('follows a same-origin redirect, even outside the base path', async () => {
		const server = await serve({
			before: (_request, index) => (index === 0 ? replyWith(302, {location: '/api/v1/secrets?limit=1'}) : null),
		});
		expect(await get(openConnection(`${server.url}/old`))).toMatchObject({value: {status: 200}});
		expect(server.requests.map(({url}) => url)).toEqual(['/old/api/v1/secrets', '/api/v1/secrets?limit=1']);
	});

	it('does not follow a redirect to another server', async () => {
		const other = await serve();
		const server = await serve({before: () => replyWith(307, {location: `${other.url}/api`})});
		expect(await get(openConnection(server.url))).toMatchObject({value: {status: 307}});
		expect(other.requests).toEqual([]);
	});

	it('stops after ten redirects', async () => {
		const server = await serve({before: () => replyWith(307, {location: '/loop'})});
		expect(await get(openConnection(server.url))).toMatchObject({value: {status: 307}});
		expect(server.requests).toHaveLength(11);
	});

	it('does not follow a redirect that drops dryRun', async () => {
		const server = await serve({
			before: (_request, index) => replyWith(307, {location: index === 0 ? '/b?dryRun=All' : '/c'}),
		});
		await openConnection(server.url).dryRunWrite({method: 'PATCH', path: '/a', text: '{}'}, neverAborted);
		expect(server.requests.map(({url}) => url)).toEqual(['/a?dryRun=All', '/b?dryRun=All']);
	});
});

describe('after a refused connection', () => {
	it.each([
		['waits until the server has loaded RBAC and is ready', [403, 500, 200], 200],
		['reports a denial if the server never allows a readiness check', [403], 403],
	])('%s', async (_, statuses, status) => {
		const remaining = [...statuses];
		const server = http.createServer(({url}, response) => {
			response
				.writeHead(url === '/readyz' && remaining.length > 1 ? remaining.shift()! : remaining[0]!)
				.end('{}');
		});
		await once(server.listen(0, '127.0.0.1'), 'listening');
		const {port} = server.address() as AddressInfo;
		await once(server.close(), 'close');
		const connection = openConnection(`http://127.0.0.1:${port}`, {options: {sleep: async () => undefined}});
		expect(await get(connection)).toMatchObject({problem: {code: 'unreachable'}});

		await once(server.listen(port, '127.0.0.1'), 'listening');
		cleanups.push(() => {
			server.close();
		});
		expect(await get(connection)).toMatchObject({value: {status}});
	});
});

describe('after a denial', () => {
	it.each([
		['waits for a restarted server if the read was allowed before', [200, 403, 200], [403, 500, 200], [200, 200]],
		['reports a revoked permission, and checks the server only once', [200, 403, 403, 403], [200], [200, 403, 403]],
		['sends nothing more if the read was never allowed', [403, 403], [], [403, 403]],
	])('%s', async (_, reads, checks, statuses) => {
		const remaining = {reads: [...reads], checks: [...checks]};
		let requestCount = 0;
		const server = http.createServer(({url}, response) => {
			requestCount += 1;
			response.writeHead(remaining[url === '/readyz' ? 'checks' : 'reads'].shift() ?? 418).end('{}');
		});
		await once(server.listen(0, '127.0.0.1'), 'listening');
		cleanups.push(() => {
			server.close();
		});
		const {port} = server.address() as AddressInfo;
		const connection = openConnection(`http://127.0.0.1:${port}`, {options: {sleep: async () => undefined}});
		for (const status of statuses) {
			expect(await get(connection)).toMatchObject({value: {status}});
		}

		expect(requestCount).toBe(reads.length + checks.length);
	});
});
