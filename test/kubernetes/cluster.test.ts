import {describe, expect, it} from 'vitest';
import type {LogQuery, PermissionQuery} from '../../source/kubernetes/types.ts';
import {failure, json} from '../support/contracts/api-replies.ts';
import {allowAllRules, handleReview, type Reviews, type Rule} from '../support/contracts/api-reviews.ts';
import type {ApiReply, ApiRequest} from '../support/contracts/api-types.ts';
import {wording} from '../support/wording.ts';
import {createServerFactory} from './serve.ts';

const neverAborted = new AbortController().signal;
const serve = createServerFactory({});

const permission = (
	verb: string,
	resource: string,
	group = '',
	namespace: string | null = 'shop',
): PermissionQuery => ({verb, group, resource, namespace});

const rule = (verbs: readonly string[], resources: readonly string[], more: Partial<Rule> = {}): Rule => ({
	verbs,
	resources,
	apiGroups: [''],
	...more,
});

/** Runs permission checks and returns the results along with the requests sent. */
const checkPermissions = async (
	permissions: readonly PermissionQuery[],
	{
		rules = [],
		incomplete = false,
		allowed = () => false,
	}: {readonly rules?: readonly Rule[]; readonly incomplete?: boolean; readonly allowed?: Reviews['allowed']},
) => {
	const {server, cluster} = await serve({
		before: request =>
			handleReview(request, {
				rules: namespace => ({resourceRules: namespace === 'shop' ? rules : allowAllRules, incomplete}),
				allowed,
			}),
	});
	const answer = await cluster.checkAccess(permissions, neverAborted);
	return {
		answers: answer.ok ? answer.value : answer.problem.code,
		paths: server.requests.map(({path}) => path.split('/').at(-1)),
		bodies: server.requests.map(({body}) => JSON.parse(body) as {readonly kind: string; readonly spec: unknown}),
	};
};

describe('checkAccess', () => {
	it('uses one SelfSubjectRulesReview for all checks in a namespace', async () => {
		const {answers, paths, bodies} = await checkPermissions(
			[
				permission('list', 'secrets'),
				permission('get', 'pods/log'),
				permission('patch', 'deployments', 'apps'),
				permission('get', 'secrets'),
			],
			{
				rules: [
					rule(['list', 'watch'], ['secrets']),
					rule(['get'], ['pods/log']),
					rule(['*'], ['deployments'], {apiGroups: ['apps']}),
				],
			},
		);
		expect(answers).toEqual([true, true, true, false]);
		expect(paths).toEqual(['selfsubjectrulesreviews']);
		expect(bodies[0]).toEqual({
			apiVersion: 'authorization.k8s.io/v1',
			kind: 'SelfSubjectRulesReview',
			spec: {namespace: 'shop'},
		});
	});

	it.each<readonly [string, Rule, boolean]>([
		['all resources', rule(['*'], ['*'], {apiGroups: ['*']}), true],
		['*/log', rule(['get'], ['*/log']), true],
		['pods only', rule(['get'], ['pods']), false],
		['another API group', rule(['get'], ['pods/log'], {apiGroups: ['apps']}), false],
		['one named pod', rule(['get'], ['pods/log'], {resourceNames: ['api-1']}), false],
	])('evaluates pods/log access under a rule for %s', async (_, given, expected) => {
		const {answers} = await checkPermissions([permission('get', 'pods/log')], {rules: [given]});
		expect(answers).toEqual([expected]);
	});

	it('falls back to individual access reviews when the rules are incomplete', async () => {
		const {answers, paths, bodies} = await checkPermissions(
			[permission('list', 'secrets'), permission('get', 'pods/log'), permission('list', 'events')],
			{rules: [rule(['list'], ['secrets'])], incomplete: true, allowed: ({subresource}) => subresource === 'log'},
		);
		expect(answers).toEqual([true, true, false]);
		expect(paths).toEqual(['selfsubjectrulesreviews', 'selfsubjectaccessreviews', 'selfsubjectaccessreviews']);
		expect(bodies.map(({spec}) => spec)).toContainEqual({
			resourceAttributes: {verb: 'get', group: '', resource: 'pods', subresource: 'log', namespace: 'shop'},
		});
	});

	it('uses an access review for cluster-scoped resources', async () => {
		const {answers, bodies} = await checkPermissions(
			[permission('get', 'clusterroles', 'rbac.authorization.k8s.io', null)],
			{rules: allowAllRules, allowed: () => true},
		);
		expect(answers).toEqual([true]);
		expect(bodies.map(({spec}) => spec)).toEqual([
			{resourceAttributes: {verb: 'get', group: 'rbac.authorization.k8s.io', resource: 'clusterroles'}},
		]);
	});

	it('returns unknown after 40 individual access reviews', async () => {
		const {answers, paths} = await checkPermissions(
			Array.from({length: 50}, (_, index) => permission('get', `things${index}`)),
			{incomplete: true, allowed: () => true},
		);
		expect(Array.isArray(answers) ? answers.filter(answer => answer === true).length : answers).toBe(40);
		expect(Array.isArray(answers) ? answers.filter(answer => answer === null).length : answers).toBe(10);
		expect(paths).toHaveLength(41);
	});

	it('fails when reviews are forbidden', async () => {
		const {cluster} = await serve({
			before: ({method}) =>
				method === 'POST'
					? failure(
							403,
							'Forbidden',
							'selfsubjectrulesreviews.authorization.k8s.io is forbidden: User "nobody" cannot create resource',
						)
					: null,
		});
		expect(await cluster.checkAccess([permission('list', 'secrets')], neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'forbidden'},
		});
		expect(await cluster.checkAccess([], neverAborted)).toEqual({ok: true, value: []});
	});
});

const serveWithGroups = createServerFactory({
	'apps/v1': [{kind: 'Deployment', plural: 'deployments', namespaced: true}],
	'rbac.authorization.k8s.io/v1': [{kind: 'ClusterRole', plural: 'clusterroles', namespaced: false}],
	'metrics.k8s.io/v1beta1': null,
});

describe('cluster identity', () => {
	it('returns the context, server URL and kube-system uid', async () => {
		const {server, cluster} = await serveWithGroups();
		const system = server.put({kind: 'Namespace', metadata: {name: 'kube-system'}});
		expect(await cluster.identity(neverAborted)).toEqual({
			ok: true,
			value: {context: 'bench', server: server.url, namespace: 'payments', uid: system.metadata.uid},
		});
	});

	it('omits the uid when kube-system is forbidden', async () => {
		const {cluster} = await serveWithGroups({checkAccess: () => false});
		expect(await cluster.identity(neverAborted)).toMatchObject({ok: true, value: {uid: null}});
	});

	it('fails when authentication is rejected', async () => {
		const {cluster} = await serveWithGroups({tokens: {}});
		expect(await cluster.identity(neverAborted)).toMatchObject({ok: false, problem: {code: 'unauthorized'}});
	});
});

describe('API discovery', () => {
	const served = {
		ok: true,
		value: {
			kinds: [
				{apiVersion: 'v1', kind: 'Secret', plural: 'secrets', namespaced: true},
				{apiVersion: 'v1', kind: 'ConfigMap', plural: 'configmaps', namespaced: true},
				{apiVersion: 'v1', kind: 'Event', plural: 'events', namespaced: true},
				{apiVersion: 'v1', kind: 'Pod', plural: 'pods', namespaced: true},
				{apiVersion: 'v1', kind: 'Namespace', plural: 'namespaces', namespaced: false},
				{apiVersion: 'apps/v1', kind: 'Deployment', plural: 'deployments', namespaced: true},
				{
					apiVersion: 'rbac.authorization.k8s.io/v1',
					kind: 'ClusterRole',
					plural: 'clusterroles',
					namespaced: false,
				},
			],
			unavailableGroups: ['metrics.k8s.io/v1beta1'],
		},
	};

	it('uses two aggregated requests and lists unavailable groups', async () => {
		const {server, cluster} = await serveWithGroups();
		expect(await cluster.discover(neverAborted)).toEqual(served);
		expect(server.requests.map(({path}) => path).toSorted()).toEqual(['/api', '/apis']);
	});

	it('falls back to one request per group on older servers', async () => {
		const {server, cluster} = await serveWithGroups({aggregated: false});
		expect(await cluster.discover(neverAborted)).toEqual(served);
		expect(new Set(server.requests.map(({path}) => path))).toEqual(
			new Set([
				'/api',
				'/apis',
				'/api/v1',
				'/apis/apps/v1',
				'/apis/rbac.authorization.k8s.io/v1',
				'/apis/metrics.k8s.io/v1beta1',
			]),
		);
	});

	it('refetches on every call', async () => {
		const {server, cluster} = await serveWithGroups();
		await cluster.discover(neverAborted);
		await cluster.discover(neverAborted);
		expect(server.requests).toHaveLength(4);
	});

	it('fails when authentication is rejected', async () => {
		const {cluster} = await serveWithGroups({tokens: {}});
		expect(await cluster.discover(neverAborted)).toMatchObject({ok: false, problem: {code: 'unauthorized'}});
	});
});

describe('read', () => {
	it('fails when the API group is unavailable', async () => {
		const {cluster} = await serveWithGroups();
		expect(
			await cluster.read(
				[{apiVersion: 'metrics.k8s.io/v1beta1', kind: 'PodMetrics', namespace: 'shop', name: 'x'}],
				neverAborted,
			),
		).toMatchObject([
			{ok: false, problem: {code: 'server-error', message: wording('metrics.k8s.io/v1beta1', 'PodMetrics')}},
		]);
	});

	it('names the missing permission', async () => {
		const {cluster} = await serveWithGroups({checkAccess: ({resource}) => resource !== 'configmaps'});
		expect(
			await cluster.read([{apiVersion: 'v1', kind: 'ConfigMap', namespace: null, name: 'x'}], neverAborted),
		).toMatchObject([{ok: false, problem: {code: 'forbidden', message: wording('ConfigMap')}}]);
	});

	it('caches discovery and refreshes it for an unknown kind', async () => {
		const {server, cluster} = await serveWithGroups();
		const target = {apiVersion: 'v1', kind: 'Namespace', namespace: null, name: 'kube-system'};
		await cluster.read([target], neverAborted);
		await cluster.read([target], neverAborted);
		expect(server.requests.map(({path}) => path)).toEqual([
			'/api',
			'/apis',
			'/api/v1/namespaces/kube-system',
			'/api/v1/namespaces/kube-system',
		]);
		await cluster.read([{...target, kind: 'New'}], neverAborted);
		expect(server.requests).toHaveLength(6);
	});
});

const query: LogQuery = {namespace: 'shop', pod: 'api-1', container: 'api', previous: false, lines: 50, bytes: 10_000};

const text = (body: string): ApiReply => ({status: 200, body, headers: {'content-type': 'text/plain'}});

/** Reads a log from a server that sends the given reply. */
const readLog = async (
	reply: ApiReply | ((request: ApiRequest) => ApiReply),
	asked: Partial<LogQuery> = {},
): Promise<unknown> => {
	const {cluster} = await serve({
		before: request =>
			request.path.endsWith('/log') ? (typeof reply === 'function' ? reply(request) : reply) : null,
	});
	const read = await cluster.log({...query, ...asked}, neverAborted);
	return read.ok ? read.value : read.problem;
};

describe('container logs', () => {
	it('returns lines oldest first', async () => {
		expect(await readLog(text('starting\r\nconnecting\n\nfatal: no database\n'))).toEqual([
			'starting',
			'connecting',
			'',
			'fatal: no database',
		]);
		expect(await readLog(text('no line end'))).toEqual(['no line end']);
		expect(await readLog(text(''))).toEqual([]);
	});

	it('sends the container, previous and tailLines parameters', async () => {
		const {server, cluster} = await serve({before: ({path}) => (path.endsWith('/log') ? text('x') : null)});
		await cluster.log({...query, previous: true}, neverAborted);
		const {path, query: asked} = server.requests.at(-1)!;
		expect(path).toBe('/api/v1/namespaces/shop/pods/api-1/log');
		expect(Object.fromEntries(asked)).toMatchObject({container: 'api', previous: 'true', tailLines: '50'});
	});

	it('keeps the end of the log within the byte limit', async () => {
		const lines = Array.from({length: 40}, (_, index) => `line ${index} ${'x'.repeat(20)}`);
		expect(await readLog(text(`${lines.join('\n')}\n`), {bytes: 60})).toEqual(lines.slice(-2));
		expect(await readLog(text('a\nthe last line\n'), {bytes: 4})).toEqual(['line']);
		expect(await readLog(text('\u{E9}\u{E9}\u{E9}'), {bytes: 2})).toEqual(['\u{E9}']);
	});

	it('requests fewer lines when limitBytes would drop the newest', async () => {
		const long = 'y'.repeat(1024 * 1024);
		const all = [...Array.from({length: 49}, (_, index) => `${index} ${long}`), 'the last words'];
		const tails: number[] = [];
		const read = await readLog(({query: asked}) => {
			const tail = Number(asked.get('tailLines'));
			tails.push(tail);
			return text(`${all.slice(-tail).join('\n')}\n`.slice(0, Number(asked.get('limitBytes'))));
		});
		expect((read as readonly string[]).at(-1)).toBe('the last words');
		expect(tails).toEqual([50, 7, 1]);
	});
});

describe('unavailable logs', () => {
	it.each([
		[400, 'BadRequest', 'previous terminated container "api" in pod "api-1" not found'],
		[400, 'BadRequest', 'container "api" in pod "api-1" is waiting to start: trying and failing to pull image'],
		[400, 'BadRequest', 'container zz is not valid for pod api-1'],
		[404, 'NotFound', 'pods "api-1" not found'],
	])('returns null for %i %s: %s', async (status, reason, message) => {
		expect(await readLog(failure(status, reason, message))).toBeNull();
	});

	it('returns null for an invalid pod name without sending a request', async () => {
		const {server, cluster} = await serve();
		expect(await cluster.log({...query, pod: '../secrets'}, neverAborted)).toEqual({ok: true, value: null});
		expect(server.requests).toEqual([]);
	});
});

describe('log errors', () => {
	it('names the missing permission', async () => {
		const {cluster} = await serve({checkAccess: ({resource}) => resource !== 'pods/log'});
		expect(await cluster.log(query, neverAborted)).toMatchObject({
			ok: false,
			problem: {code: 'forbidden', message: wording('api-1', 'pods/log')},
		});
	});

	it('reports a server error when the node is unreachable', async () => {
		expect(
			await readLog(
				failure(
					500,
					'InternalError',
					'Get "https://10.0.0.1:10250/containerLogs/shop/api-1/api": dial tcp 10.0.0.1:10250: i/o timeout',
				),
			),
		).toMatchObject({code: 'server-error'});
	});
});

const runWhoAmI = async (before: (request: ApiRequest) => ApiReply | null) => {
	const {server, cluster} = await serve({before});
	return {answer: await cluster.whoAmI(neverAborted), requests: server.requests};
};

describe('whoAmI', () => {
	it('returns the username from a single SelfSubjectReview', async () => {
		const {answer, requests} = await runWhoAmI(request =>
			handleReview(request, {
				rules: () => ({resourceRules: [], incomplete: false}),
				allowed: () => true,
				person: 'oidc:jo@example.test',
			}),
		);
		expect(answer).toEqual({ok: true, value: 'oidc:jo@example.test'});
		expect(requests.map(({method, path, body}) => ({method, path, body: JSON.parse(body) as unknown}))).toEqual([
			{
				method: 'POST',
				path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
				body: {apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview'},
			},
		]);
	});

	it.each([
		[
			'a server without SelfSubjectReview',
			() => failure(404, 'NotFound', 'the server could not find the requested resource'),
		],
		['a forbidden review', () => failure(403, 'Forbidden', 'selfsubjectreviews is forbidden')],
		['a response without userInfo', () => json({kind: 'SelfSubjectReview', status: {}})],
		['an empty username', () => json({kind: 'SelfSubjectReview', status: {userInfo: {username: ''}}})],
		['malformed userInfo', () => json({kind: 'SelfSubjectReview', status: {userInfo: ['jo']}})],
		['a malformed status', () => json({kind: 'SelfSubjectReview', status: 'jo'})],
	])('returns null for %s', async (_, before) => {
		const {answer} = await runWhoAmI(before);
		expect(answer).toEqual({ok: true, value: null});
	});

	it('returns null for a non-JSON response', async () => {
		const {answer} = await runWhoAmI(() => ({status: 200, body: '<html>', headers: {}}));
		expect(answer).toEqual({ok: true, value: null});
	});
});
