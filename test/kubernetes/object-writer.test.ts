import {describe, expect, it} from 'vitest';
import {buildFieldChange} from '../../source/actions/plan/writes.ts';
import {createKubernetesCluster} from '../../source/kubernetes/cluster.ts';
import {createDiscoveryCache} from '../../source/kubernetes/discovery.ts';
import {createKubernetesObjectWriter} from '../../source/kubernetes/object-writer.ts';
import {applyJsonPatch, type JsonPatch} from '../../source/shared/json-patch.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {failure} from '../support/contracts/api-replies.ts';
import {startApiServer} from '../support/contracts/api-server.ts';
import type {ApiObject, ApiServerOptions} from '../support/contracts/api-types.ts';
import {objectWriterContract} from '../support/contracts/object-writer.ts';
import {wording} from '../support/wording.ts';
import {connectToServer} from './connect.ts';

const now = () => Date.parse('2026-11-02T04:00:00Z');

const location = {context: 'kind', server: '', namespace: 'shop'};

objectWriterContract('kubernetes', async objects => {
	const server = await startApiServer({now});
	for (const object of objects) {
		server.put(object);
	}

	const connection = connectToServer(server.url);
	const kinds = createDiscoveryCache(connection);
	return {
		cluster: createKubernetesCluster(connection, location, kinds),
		objects: createKubernetesObjectWriter(connection, kinds),
		async touch(object) {
			server.put(object);
		},
		async remove({kind, metadata}) {
			server.remove(kind, metadata.namespace!, metadata.name);
		},
		async close() {
			connection.close();
			await server.close();
		},
	};
});

describe('resource writes', () => {
	const object: ApiObject = {
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: {
			name: 'settings',
			namespace: 'shop',
			managedFields: [{manager: 'kubectl-create', operation: 'Update'}],
		},
		data: {color: 'green'},
	};

	const setUp = async (options: Partial<ApiServerOptions>) => {
		const server = await startApiServer({now, ...options});
		const stored = server.put(object);
		const connection = connectToServer(server.url);
		const live = stored as unknown as JsonValue;
		const objects = createKubernetesObjectWriter(connection, createDiscoveryCache(connection));
		const content = {changes: [buildFieldChange(live, ['data', 'color'], 'blue')!], disowned: [], owned: []};
		return {
			server,
			patch: async () => objects.patch(live, content),
			remove: async () => objects.remove(live, 'Background'),
			writes: () => server.requests.filter(({method}) => method !== 'GET'),
			async close() {
				connection.close();
				await server.close();
			},
		};
	};

	it('guards a patch with tests on uid, resourceVersion and the old value', async () => {
		const {patch, writes, close} = await setUp({});
		await patch();
		const [request] = writes();
		expect(request).toMatchObject({
			method: 'PATCH',
			path: '/api/v1/namespaces/shop/configmaps/settings',
			headers: {'content-type': 'application/json-patch+json'},
		});
		expect(request!.query.get('fieldManager')).toBe('helm-triage');
		expect(JSON.parse(request!.body)).toEqual([
			{op: 'test', path: '/metadata/uid', value: expect.any(String) as string},
			{op: 'test', path: '/metadata/resourceVersion', value: '1002'},
			{op: 'test', path: '/data/color', value: 'green'},
			{op: 'replace', path: '/data/color', value: 'blue'},
		]);
		await close();
	});

	it('sends delete preconditions with a Content-Length header', async () => {
		const {remove, writes, close} = await setUp({});
		await remove();
		const [request] = writes();
		expect(request).toMatchObject({method: 'DELETE', headers: {'content-length': String(request!.body.length)}});
		expect(JSON.parse(request!.body)).toMatchObject({
			preconditions: {uid: expect.any(String) as string, resourceVersion: '1002'},
			propagationPolicy: 'Background',
		});
		await close();
	});

	it('succeeds when the patch was applied but the response was lost', async () => {
		const {patch, server, writes, close} = await setUp({
			before(request) {
				if (request.method !== 'PATCH') {
					return null;
				}

				const stored = server.put(object) as unknown as JsonValue;
				const sent = (JSON.parse(request.body) as JsonPatch).filter(({op}) => op !== 'test');
				const patched = applyJsonPatch(stored, sent);
				server.put({
					...((patched.ok ? patched.value : null) as unknown as ApiObject),
					metadata: {name: 'settings', namespace: 'shop'},
				});
				return failure(504, 'Timeout', 'request timed out');
			},
		});
		expect(await patch()).toMatchObject({ok: true, value: {data: {color: 'blue'}}});
		expect(writes()).toHaveLength(1);
		await close();
	});

	it('succeeds when the resource was deleted but the response was lost', async () => {
		const {remove, server, close} = await setUp({
			before({method}) {
				if (method !== 'DELETE') {
					return null;
				}

				server.remove('ConfigMap', 'shop', 'settings');
				return failure(500, 'InternalError', 'etcdserver: leader changed');
			},
		});
		expect(await remove()).toEqual({ok: true, value: null});
		await close();
	});

	it.each(['<html>', '{"login": "here"}'])(
		'does not accept status 200 with body %s as proof of deletion',
		async body => {
			const {remove, close} = await setUp({
				before: ({method}) => (method === 'DELETE' ? {status: 200, body} : null),
			});
			expect(await remove()).toMatchObject({ok: false, problem: {code: 'server-error', message: wording()}});
			await close();
		},
	);

	it('succeeds when the resource was deleted but the response is HTML', async () => {
		const {remove, server, close} = await setUp({
			before({method}) {
				if (method !== 'DELETE') {
					return null;
				}

				server.remove('ConfigMap', 'shop', 'settings');
				return {status: 200, body: '<html>'};
			},
		});
		expect(await remove()).toEqual({ok: true, value: null});
		await close();
	});

	it('reports that nothing was written after a failed write and does not retry', async () => {
		const {patch, remove, writes, close} = await setUp({
			before: ({method}) =>
				method === 'GET' ? null : failure(500, 'InternalError', 'etcdserver: leader changed'),
		});
		for (const done of [await patch(), await remove()]) {
			expect(done).toMatchObject({ok: false, problem: {code: 'server-error', message: wording()}});
		}

		expect(writes()).toHaveLength(2);
		await close();
	});

	it('reports an unknown outcome when the resource cannot be read back', async () => {
		let isDown = false;
		const {patch, close} = await setUp({
			before({method}) {
				isDown ||= method === 'PATCH';
				return isDown ? failure(500, 'InternalError', 'etcdserver: no leader') : null;
			},
		});
		expect(await patch()).toMatchObject({ok: false, problem: {code: 'server-error', message: wording()}});
		await close();
	});

	it('reports a webhook denial with its message, not as a missing permission', async () => {
		const {patch, close} = await setUp({
			before: ({method}) =>
				method === 'PATCH'
					? failure(
							403,
							'Forbidden',
							'admission webhook "guard.example.com" denied the request: not on Fridays',
						)
					: null,
		});
		expect(await patch()).toMatchObject({
			ok: false,
			problem: {code: 'action-failed', message: expect.stringContaining('not on Fridays') as string},
		});
		await close();
	});

	it('does not report a validation error as a concurrent change', async () => {
		const {patch, close} = await setUp({
			before: ({method}) =>
				method === 'PATCH'
					? failure(
							422,
							'Invalid',
							'ConfigMap "settings" is invalid: data: Forbidden: field is immutable when `immutable` is set',
						)
					: null,
		});
		expect(await patch()).toMatchObject({
			ok: false,
			problem: {code: 'action-failed', message: expect.stringContaining('field is immutable') as string},
		});
		await close();
	});

	it.each(['patch', 'delete'] as const)('names the missing %s permission', async verb => {
		const {patch, remove, close} = await setUp({checkAccess: ({verb: requested}) => requested !== verb});
		expect(await (verb === 'patch' ? patch() : remove())).toMatchObject({
			ok: false,
			problem: {code: 'forbidden', hint: expect.stringContaining(`${verb} configmaps in shop`) as string},
		});
		await close();
	});
});
