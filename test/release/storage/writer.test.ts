import {describe, expect, it} from 'vitest';
import {createKubernetesReleaseStore} from '../../../source/release/storage/reader.ts';
import {createKubernetesReleaseWriter} from '../../../source/release/storage/writer.ts';
import {connectToServer} from '../../kubernetes/connect.ts';
import {failure} from '../../support/contracts/api-replies.ts';
import {startApiServer} from '../../support/contracts/api-server.ts';
import type {ApiServerOptions} from '../../support/contracts/api-types.ts';
import {buildContractRecords} from '../../support/contracts/release-store.ts';
import {releaseWriterContract} from '../../support/contracts/release-writer.ts';
import {wording} from '../../support/wording.ts';

const now = () => Date.parse('2026-11-02T04:00:00Z');

releaseWriterContract('kubernetes', async (objects, driver) => {
	const server = await startApiServer({now});
	for (const object of objects) {
		server.put(object);
	}

	const connection = connectToServer(server.url);
	const store = createKubernetesReleaseStore(connection, {driver, namespace: 'payments'});
	return {
		store,
		writer: createKubernetesReleaseWriter(connection, store),
		async touch(object) {
			const {resourceVersion: _, ...metadata} = object.metadata;
			server.put({...object, metadata});
		},
		async remove({kind, metadata}) {
			server.remove(kind, metadata.namespace, metadata.name);
		},
		async close() {
			connection.close();
			await server.close();
		},
	};
});

describe('failed and ambiguous writes', () => {
	const content = {payload: 'bmV3', labels: {name: 'api', owner: 'helm', status: 'failed', version: '3'}};

	const setUpWriter = async (options: Partial<ApiServerOptions>) => {
		const server = await startApiServer({now, ...options});
		const object = server.put(buildContractRecords('configmap')[2]!);
		const connection = connectToServer(server.url);
		const store = createKubernetesReleaseStore(connection, {driver: 'configmap', namespace: 'payments'});
		const writer = createKubernetesReleaseWriter(connection, store);
		const read = await store.read(
			{...object.metadata, kind: 'ConfigMap', namespace: 'payments', name: object.metadata.name} as never,
			new AbortController().signal,
		);
		if (!read.ok) {
			throw new Error(read.problem.message);
		}

		return {
			server,
			writer,
			record: read.value,
			writes: () => server.requests.filter(({method}) => method !== 'GET').length,
			async close() {
				connection.close();
				await server.close();
			},
		};
	};

	it('succeeds when the write was applied but the response was lost', async () => {
		const {writer, record, server, close, writes} = await setUpWriter({
			before(request) {
				if (request.method !== 'PUT') {
					return null;
				}

				const sent = JSON.parse(request.body) as Parameters<typeof server.put>[0];
				const {resourceVersion: _, ...metadata} = sent.metadata;
				server.put({...sent, metadata});
				return failure(504, 'Timeout', 'request timed out');
			},
		});
		const written = await writer.rewrite(record, content);
		expect(written).toMatchObject({ok: true, value: {payload: 'bmV3', object: {labels: content.labels}}});
		expect(writes()).toBe(1);
		await close();
	});

	it('reports that nothing was written and does not retry', async () => {
		const {writer, record, close, writes} = await setUpWriter({
			before: ({method}) =>
				method === 'GET' ? null : failure(500, 'InternalError', 'etcdserver: leader changed'),
		});
		const written = await writer.rewrite(record, content);
		expect(written).toMatchObject({ok: false, problem: {code: 'server-error', message: wording()}});
		const removed = await writer.remove(record.object);
		expect(removed).toMatchObject({ok: false, problem: {code: 'server-error', message: wording()}});
		expect(writes()).toBe(2);
		await close();
	});

	it.each(['<html>', '{"login": "here"}'])(
		'does not treat a 200 response with body %s as a successful delete',
		async body => {
			const {writer, record, close} = await setUpWriter({
				before: ({method}) => (method === 'DELETE' ? {status: 200, body} : null),
			});
			expect(await writer.remove(record.object)).toMatchObject({
				ok: false,
				problem: {code: 'server-error', message: wording()},
			});
			await close();
		},
	);

	it('reports an unknown outcome when the record cannot be read back', async () => {
		let isDown = false;
		const {writer, record, close} = await setUpWriter({
			before({method}) {
				isDown ||= method === 'PUT';
				return isDown ? failure(500, 'InternalError', 'etcdserver: no leader') : null;
			},
		});
		const written = await writer.rewrite(record, content);
		expect(written).toMatchObject({ok: false, problem: {code: 'server-error', message: wording()}});
		await close();
	});

	it('retries after 429 Too Many Requests', async () => {
		let remainingRejections = 2;
		const {writer, record, close, writes} = await setUpWriter({
			before({method}) {
				if (method === 'PUT' && remainingRejections > 0) {
					remainingRejections -= 1;
					return {...failure(429, 'TooManyRequests', 'too many requests'), headers: {'retry-after': '0'}};
				}

				return null;
			},
		});
		expect(await writer.rewrite(record, content)).toMatchObject({ok: true});
		expect(writes()).toBe(3);
		await close();
	});

	it.each(['update', 'delete', 'create'] as const)('names the missing permission to %s', async verb => {
		const {writer, record, server, close} = await setUpWriter({
			checkAccess: ({verb: requestedVerb}) => requestedVerb !== verb,
		});
		if (verb === 'create') {
			server.remove('ConfigMap', 'payments', record.object.name);
		}

		const done = await {
			update: async () => writer.rewrite(record, content),
			delete: async () => writer.remove(record.object),
			create: async () => writer.restore(record),
		}[verb]();
		expect(done).toMatchObject({
			ok: false,
			problem: {code: 'forbidden', hint: expect.stringContaining(`${verb} configmaps in payments`) as string},
		});
		await close();
	});
});
