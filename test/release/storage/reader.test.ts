import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {Connection} from '../../../source/kubernetes/connection/connection.ts';
import {createKubernetesReleaseStore, metadataPageSize} from '../../../source/release/storage/reader.ts';
import type {ReleaseRecordFilter, ReleaseRecordListing} from '../../../source/release/storage/types.ts';
import type {TaskUpdate} from '../../../source/shared/progress.ts';
import type {Result} from '../../../source/shared/result.ts';
import {connectToServer} from '../../kubernetes/connect.ts';
import {startApiServer, type ApiServer} from '../../support/contracts/api-server.ts';
import type {ApiReply, ApiServerOptions} from '../../support/contracts/api-types.ts';
import {wording} from '../../support/wording.ts';

const neverAborted = new AbortController().signal;
const everything: ReleaseRecordFilter = {namespace: null, name: null};
let server: ApiServer | null;
let connection: Connection | null;

beforeEach(() => {
	server = null;
	connection = null;
});

afterEach(async () => {
	connection?.close();
	await server?.close();
});

const putRecord = (name: string, revision: number, status: string, namespace = 'payments'): void => {
	server!.put({
		kind: 'Secret',
		type: 'helm.sh/release.v1',
		metadata: {
			namespace,
			name: `sh.helm.release.v1.${name}.v${revision}`,
			labels: {owner: 'helm', name, status, version: String(revision)},
		},
		data: {release: 'eA=='},
	});
};

const serve = async (options: Partial<ApiServerOptions> = {}): Promise<ApiServer> => {
	server = await startApiServer(options);
	connection = connectToServer(server.url);
	return server;
};

type Drained = {
	readonly steps: ReadonlyArray<TaskUpdate<ReleaseRecordListing>>;
	readonly result: Result<ReleaseRecordListing>;
};

const drain = async (scope = everything, signal = neverAborted): Promise<Drained> => {
	const store = createKubernetesReleaseStore(connection!, {driver: 'secret', namespace: 'payments'});
	const task = store.list(scope, signal);
	const steps: Array<TaskUpdate<ReleaseRecordListing>> = [];
	for (;;) {
		const step = await task.next();
		if (step.done === true) {
			return {steps, result: step.value};
		}

		steps.push(step.value);
	}
};

const formatRecords = (listing: ReleaseRecordListing): string[] =>
	listing.objects
		.map(
			({namespace, name, labels}) =>
				`${namespace}/${name.replace('sh.helm.release.v1.', '')} ${labels['status']}`,
		)
		.toSorted();
const getListedRecords = ({result}: Drained): string[] =>
	result.ok ? formatRecords(result.value) : [result.problem.message];
const partials = ({steps}: Drained): ReleaseRecordListing[] =>
	steps.filter(step => step.kind === 'partial').map(({value}) => value);
const selectors = (): Array<string | null> => server!.requests.map(({query}) => query.get('labelSelector'));

describe('listing all records', () => {
	it('lists metadata only and yields current records before superseded ones', async () => {
		await serve();
		putRecord('api', 1, 'superseded');
		putRecord('api', 2, 'deployed');
		putRecord('web', 1, 'superseded');
		putRecord('web', 2, 'failed', 'shop');
		const drained = await drain();
		expect(partials(drained).map(formatRecords)).toEqual([['payments/api.v2 deployed', 'shop/web.v2 failed']]);
		expect(getListedRecords(drained)).toEqual([
			'payments/api.v1 superseded',
			'payments/api.v2 deployed',
			'payments/web.v1 superseded',
			'shop/web.v2 failed',
		]);
		expect(selectors()).toEqual(['owner=helm,status!=superseded', 'owner=helm,status=superseded']);
		expect(server!.requests.map(({path, query, headers}) => [path, query.get('limit'), headers.accept])).toEqual([
			[
				'/api/v1/secrets',
				String(metadataPageSize),
				'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json',
			],
			[
				'/api/v1/secrets',
				String(metadataPageSize),
				'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json',
			],
		]);
	});

	it('uses the newer state of a record that is superseded between the two lists', async () => {
		await serve({
			before(_request, index) {
				if (index === 1) {
					// A record is superseded between the two lists: it is in both, and its newer state counts.
					putRecord('api', 1, 'superseded');
					putRecord('api', 2, 'deployed');
				}

				return null;
			},
		});
		putRecord('api', 1, 'deployed');
		const drained = await drain();
		expect(getListedRecords(drained)).toEqual(['payments/api.v1 superseded']);
		expect(selectors()).toHaveLength(2);
	});

	it('retries the second list when its resourceVersion is older', async () => {
		const stale: ApiReply = {
			status: 200,
			body: JSON.stringify({kind: 'PartialObjectMetadataList', metadata: {resourceVersion: '7'}, items: []}),
		};
		await serve({before: (_request, index) => (index === 1 ? stale : null)});
		putRecord('api', 1, 'superseded');
		expect(getListedRecords(await drain())).toEqual(['payments/api.v1 superseded']);
		expect(selectors()).toEqual([
			'owner=helm,status!=superseded',
			'owner=helm,status=superseded',
			'owner=helm,status=superseded',
		]);
	});

	it('compares resourceVersions beyond the safe integer range', async () => {
		const replyAtVersion = (resourceVersion: string): ApiReply => ({
			status: 200,
			body: JSON.stringify({metadata: {resourceVersion}, items: []}),
		});
		await serve({
			before: (_request, index) => replyAtVersion(index === 0 ? '90071992547409931' : '90071992547409930'),
		});
		await drain();
		expect(selectors()).toHaveLength(3);
	});

	it('counts invalid items and continues', async () => {
		await serve({
			before: (_request, index) =>
				index === 0
					? {
							status: 200,
							body: JSON.stringify({
								metadata: {resourceVersion: '1'},
								items: [null, {metadata: {}}, {metadata: {name: 'a', namespace: 'b'}}],
							}),
						}
					: null,
		});
		const {result} = await drain();
		expect(result).toMatchObject({
			ok: true,
			value: {others: 2, objects: [{name: 'a', namespace: 'b', kind: 'Secret', uid: null}]},
		});
	});

	it('stops when aborted during a list', async () => {
		const controller = new AbortController();
		await serve({
			before(_request, index) {
				if (index === 1) {
					controller.abort();
				}

				return null;
			},
		});
		putRecord('api', 1, 'deployed');
		const drained = await drain(everything, controller.signal);
		expect(drained.result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});

	it('can be closed while a request is pending', async () => {
		const open = Promise.withResolvers<null>();
		await serve({before: async (_request, index) => (index === 1 ? open.promise : null)});
		putRecord('api', 1, 'deployed');
		const task = createKubernetesReleaseStore(connection!, {driver: 'secret', namespace: 'payments'}).list(
			everything,
			neverAborted,
		);
		expect(await task.next()).toMatchObject({done: false, value: {kind: 'partial'}});
		await task.return({ok: false, problem: {code: 'interrupted', message: '', hint: null}});
		open.resolve(null);
	});
});

describe('pagination', () => {
	const createPage = (names: readonly string[], token: string, version = '5'): ApiReply => ({
		status: 200,
		body: JSON.stringify({
			metadata: {resourceVersion: version, ...(token !== '' && {continue: token})},
			items: names.map(name => ({metadata: {name, namespace: 'a', uid: name}})),
		}),
	});
	const expired: ApiReply = {
		status: 410,
		body: '{"kind":"Status","reason":"Expired","message":"The provided continue parameter is too old"}',
	};
	const empty = createPage([], '');
	const scope = {namespace: null, name: 'api'};

	it('follows continue tokens and reports progress', async () => {
		const pages = [createPage(['a', 'b'], 'one'), createPage(['c'], 'two'), createPage(['d'], '')];
		await serve({before: (_request, index) => pages[index]!});
		const drained = await drain(scope);
		expect(getListedRecords(drained)).toHaveLength(4);
		expect(drained.steps).toEqual([2, 3].map(done => ({kind: 'progress', what: 'records', done, total: null})));
		expect(server!.requests.map(({query}) => query.get('continue'))).toEqual([null, 'one', 'two']);
	});

	it('finds the continue token when metadata follows the items', async () => {
		const itemsFirstReply: ApiReply = {
			status: 200,
			body: JSON.stringify({
				items: [{metadata: {name: 'a', namespace: 'a', annotations: {x: '"metadata":{"continue":"wrong"}'}}}],
				metadata: {continue: 'right'},
			}),
		};
		await serve({before: (_request, index) => (index === 0 ? itemsFirstReply : createPage(['b'], ''))});
		expect(getListedRecords(await drain(scope))).toHaveLength(2);
		expect(server!.requests.map(({query}) => query.get('continue'))).toEqual([null, 'right']);
	});

	it('restarts when a continue token expires', async () => {
		const pages = [
			createPage(['gone', 'b'], 'one'),
			expired,
			createPage(['b'], 'two', '9'),
			createPage(['c'], '', '9'),
		];
		await serve({before: (_request, index) => pages[index]!});
		const {result} = await drain(scope);
		expect(result.ok ? result.value.objects.map(({name}) => name) : result).toEqual(['b', 'c']);
	});

	it('fails when continue tokens keep expiring', async () => {
		await serve({before: (_request, index) => (index % 2 === 0 ? createPage(['a'], 'one') : expired)});
		const {result} = await drain(scope);
		expect(result).toMatchObject({
			ok: false,
			problem: {code: 'server-error', message: expect.stringContaining('status 410') as string},
		});
		expect(server!.requests).toHaveLength(6);
	});

	it('returns all records across pages', async () => {
		await serve({
			before: ({query}) =>
				query.get('labelSelector') === 'owner=helm,status=superseded' &&
				query.get('limit') === String(metadataPageSize)
					? null
					: empty,
		});
		for (let revision = 1; revision <= metadataPageSize + 3; revision += 1) {
			putRecord('api', revision, 'superseded');
		}

		const drained = await drain();
		expect(drained.result.ok ? drained.result.value.objects.length : drained.result).toBe(metadataPageSize + 3);
		expect(drained.steps.filter(({kind}) => kind === 'progress')).toEqual([
			{kind: 'progress', what: 'records', done: metadataPageSize, total: null},
		]);
	});
});

describe('listing one release', () => {
	it('uses a single request with a name selector', async () => {
		await serve();
		putRecord('api', 1, 'superseded');
		putRecord('api', 2, 'deployed');
		putRecord('api', 1, 'deployed', 'shop');
		expect(getListedRecords(await drain({namespace: 'payments', name: 'api'}))).toEqual([
			'payments/api.v1 superseded',
			'payments/api.v2 deployed',
		]);
		expect(getListedRecords(await drain({namespace: null, name: 'api'}))).toHaveLength(3);
		expect(selectors()).toEqual(['owner=helm,name=api', 'owner=helm,name=api']);
	});

	it.each(['a b', 'a,b', 'x'.repeat(64), '../x'])('sends no request for the invalid name "%s"', async name => {
		await serve();
		expect(getListedRecords(await drain({namespace: null, name}))).toEqual([]);
		expect(server!.requests).toEqual([]);
	});
});

describe('permissions', () => {
	it('falls back to the current namespace when a cluster-wide list is forbidden', async () => {
		await serve({checkAccess: ({namespace}) => namespace === 'payments'});
		putRecord('api', 1, 'superseded');
		putRecord('api', 2, 'deployed');
		putRecord('web', 1, 'deployed', 'shop');
		const drained = await drain();
		expect(getListedRecords(drained)).toEqual(['payments/api.v1 superseded', 'payments/api.v2 deployed']);
		for (const listing of [...partials(drained), ...(drained.result.ok ? [drained.result.value] : [])]) {
			expect(listing).toMatchObject({
				narrowedTo: 'payments',
				readErrors: [{code: 'forbidden', message: wording()}],
			});
		}

		expect(getListedRecords(await drain({namespace: null, name: 'api'}))).toEqual([
			'payments/api.v1 superseded',
			'payments/api.v2 deployed',
		]);
	});

	it('names the missing permission when all access is denied', async () => {
		await serve({checkAccess: () => false});
		const forbidden = {
			ok: false,
			problem: {
				code: 'forbidden',
				message:
					'Cannot list Secrets in namespace payments: user "admin" lacks permission to list secrets in that namespace.',
				hint: 'Request RBAC permission to list secrets in payments, or choose another context with --context.',
			},
		};
		const {result: wide} = await drain();
		expect(wide).toEqual({ok: false, problem: {...forbidden.problem, hint: wording()}});
		const {result: narrow} = await drain({namespace: 'payments', name: null});
		expect(narrow).toEqual(forbidden);
	});

	it('reports a forbidden get after a successful list', async () => {
		await serve({checkAccess: ({verb}) => verb === 'list'});
		putRecord('api', 1, 'deployed');
		const {result} = await drain();
		const store = createKubernetesReleaseStore(connection!, {driver: 'secret', namespace: 'payments'});
		expect(await store.read(result.ok ? result.value.objects[0]! : null!, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'forbidden', message: wording('sh.helm.release.v1.api.v1')},
		});
	});
});

describe('server errors', () => {
	it.each([
		['unauthorized', {status: 401, body: '{}'}, 'unauthorized', wording()],
		[
			'a sign-in page',
			{status: 200, body: '<html>', headers: {'content-type': 'text/html'}},
			'server-error',
			wording('text/html'),
		],
		[
			'a redirect',
			{status: 302, body: '', headers: {location: 'https://login.test'}},
			'server-error',
			wording('302'),
		],
		['a 404', {status: 404, body: '404 page not found'}, 'server-error', wording('404')],
		[
			'an internal error',
			{status: 500, body: '{"kind":"Status","message":"etcdserver: request timed out"}'},
			'server-error',
			wording('500'),
		],
		['HTTPS', {status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n'}, 'unreachable', wording()],
	] as const)('explains an unexpected response: %s', async (_name, reply, code, message) => {
		await serve({before: () => reply});
		const {result} = await drain();
		expect(result).toMatchObject({ok: false, problem: {code}});
		expect(result.ok ? '' : result.problem.message).toEqual(message);
	});
});

describe('reading a record', () => {
	it('keeps the whole object byte for byte', async () => {
		const raw =
			'{ "kind": "Secret",\n "metadata": {"name": "sh.helm.release.v1.api.v1", "namespace": "payments", "uid": "u", "resourceVersion": "12345678901234567890"},\n "data": {"release": "eA=="}, "é": 1.0}\n';
		await serve({before: () => ({status: 200, body: raw})});
		const store = createKubernetesReleaseStore(connection!, {driver: 'secret', namespace: 'payments'});
		const read = await store.read(
			{
				driver: 'secret',
				kind: 'Secret',
				namespace: 'payments',
				name: 'sh.helm.release.v1.api.v1',
				uid: 'u',
				resourceVersion: '1',
				type: null,
				labels: {},
				annotations: {},
				createdAt: null,
				writers: [],
				origin: null,
			},
			neverAborted,
		);
		expect(read).toMatchObject({
			ok: true,
			value: {payload: 'eA==', raw, object: {resourceVersion: '12345678901234567890'}},
		});
		expect(server!.requests[0]!.url).toBe('/api/v1/namespaces/payments/secrets/sh.helm.release.v1.api.v1');
	});
});
