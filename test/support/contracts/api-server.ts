/**
 * A fake Kubernetes API server on a loopback port, with responses modeled on kube-apiserver 1.37.2.
 *
 * It supports discovery, bearer tokens, authorization, selectors, pagination, metadata-only responses, gzip, JSON
 * patches, dry runs and writes with preconditions. It has no watches, other patch types or validation; tests script those with
 * `before`.
 */
import {Buffer} from 'node:buffer';
import http, {type IncomingMessage, type ServerResponse} from 'node:http';
import https from 'node:https';
import type {AddressInfo} from 'node:net';
import {text} from 'node:stream/consumers';
import zlib from 'node:zlib';
import {coreKinds, handleDiscovery} from './api-discovery.ts';
import {createApiObjects, type ApiObjects} from './api-objects.ts';
import {failure} from './api-replies.ts';
import type {AccessRequest, ApiReply, ApiRequest, ApiServerOptions} from './api-types.ts';

export type ApiServer = Pick<ApiObjects, 'put' | 'remove' | 'expireTokens'> & {
	readonly url: string;
	readonly port: number;
	readonly requests: readonly ApiRequest[];
	/** Sockets opened so far. */
	readonly connections: () => number;
	readonly close: () => Promise<void>;
};

const send = (
	request: IncomingMessage,
	response: ServerResponse,
	{status, body, headers}: ApiReply,
	time: number,
): void => {
	// The real API server compresses responses over 128 KiB.
	const shouldCompress = body.length > 128 * 1024 && (request.headers['accept-encoding'] ?? '').includes('gzip');
	const bytes = shouldCompress ? zlib.gzipSync(body, {level: 1}) : Buffer.from(body);
	response.writeHead(status, {
		'content-type': 'application/json',
		date: new Date(time).toUTCString(),
		...headers,
		...(shouldCompress && {'content-encoding': 'gzip'}),
		'content-length': bytes.length,
	});
	response.end(bytes);
};

const defaults: ApiServerOptions = {
	tls: null,
	tokens: null,
	checkAccess: () => true,
	before: () => null,
	aggregated: true,
	now: Date.now,
	groups: {},
};

const objectPath =
	/^\/(?:api|apis\/(?<group>[^\/]+))\/(?<version>v[^\/]+)(?:\/namespaces\/(?<namespace>[^\/]+))?\/(?<plural>[a-z]+)(?:\/(?<name>[^\/]+))?(?<log>\/log)?$/v;

const verbs: Readonly<Record<string, AccessRequest['verb']>> = {
	PATCH: 'patch',
	PUT: 'update',
	POST: 'create',
	DELETE: 'delete',
};

const isWrite = (verb: AccessRequest['verb']): verb is 'create' | 'update' | 'delete' | 'patch' =>
	['create', 'update', 'delete', 'patch'].includes(verb);

/** Returns null if the path is not a resource path. */
const parseRoute = ({path, method}: ApiRequest, groups: ApiServerOptions['groups']) => {
	const parts = objectPath.exec(path)?.groups;
	if (parts === undefined) {
		return null;
	}

	const group = parts['group'] ?? '';
	const apiVersion = group === '' ? 'v1' : `${group}/${parts['version']}`;
	const kinds = group === '' ? coreKinds : (groups[apiVersion] ?? []);
	const name = parts['name'] === undefined ? null : decodeURIComponent(parts['name']);
	const verb: AccessRequest['verb'] = verbs[method] ?? (name === null ? 'list' : 'get');
	return {
		group,
		apiVersion,
		resource: kinds.find(({plural}) => plural === parts['plural']),
		namespace: parts['namespace'] === undefined ? null : decodeURIComponent(parts['namespace']),
		name,
		verb,
		isLog: parts['log'] !== undefined,
	};
};

/** Starts a server on a free loopback port with a `kube-system` namespace. The caller must close it. */
export const startApiServer = async (options: Partial<ApiServerOptions> = {}): Promise<ApiServer> => {
	const settings: ApiServerOptions = {...defaults, ...options};
	const {tls, tokens, checkAccess, before, now} = settings;
	const objects = createApiObjects(now);
	const requests: ApiRequest[] = [];
	let sockets = 0;

	const respond = (request: ApiRequest): ApiReply => {
		if (request.user === '') {
			return failure(401, 'Unauthorized', 'Unauthorized');
		}

		const route = parseRoute(request, settings.groups);
		if (route === null && /^\/apis?(?:\/|$)/v.test(request.path)) {
			return handleDiscovery(settings.groups, settings.aggregated, request);
		}

		if (route?.resource === undefined) {
			return failure(404, 'NotFound', 'the server could not find the requested resource');
		}

		const {group, apiVersion, resource, namespace, name, verb, isLog} = route;
		const plural = `${resource.plural}${isLog ? '/log' : ''}`;
		if (!checkAccess({user: request.user, verb, resource: plural, namespace})) {
			const kind = group === '' ? resource.plural : `${resource.plural}.${group}`;
			const named = name === null ? kind : `${kind} "${name}"`;
			return failure(
				403,
				'Forbidden',
				`${named} is forbidden: User "${request.user}" cannot ${verb} resource "${plural}" in API group "${group}" ${namespace === null ? 'at the cluster scope' : `in the namespace "${namespace}"`}`,
				{name, kind: resource.plural},
			);
		}

		if ((verb === 'patch' && request.headers['content-type'] !== 'application/json-patch+json') || isLog) {
			return failure(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource');
		}

		const collection = {resource, apiVersion, namespace};
		if (isWrite(verb)) {
			return objects.write(verb, collection, name, request);
		}

		return name === null ? objects.list(collection, request) : objects.one(collection, name, request);
	};

	const handle = async (incoming: IncomingMessage, response: ServerResponse): Promise<void> => {
		const url = new URL(incoming.url!, 'http://server');
		const token = (incoming.headers.authorization ?? '').replace(/^Bearer /v, '');
		const request: ApiRequest = {
			method: incoming.method!,
			url: incoming.url!,
			path: url.pathname,
			query: url.searchParams,
			headers: incoming.headers,
			body: await text(incoming),
			user: tokens === null ? 'admin' : (tokens[token] ?? ''),
		};
		requests.push(request);
		send(incoming, response, (await before(request, requests.length - 1)) ?? respond(request), now());
	};

	const listener = (incoming: IncomingMessage, response: ServerResponse): void => {
		void handle(incoming, response);
	};

	const server = tls === null ? http.createServer(listener) : https.createServer(tls, listener);
	server.on(tls === null ? 'connection' : 'secureConnection', () => {
		sockets += 1;
	});
	await new Promise<void>(resolve => {
		server.listen(0, '127.0.0.1', resolve);
	});
	objects.put({kind: 'Namespace', metadata: {name: 'kube-system'}});
	const {port} = server.address() as AddressInfo;
	return {
		url: `${tls === null ? 'http' : 'https'}://127.0.0.1:${port}`,
		port,
		requests,
		put: objects.put,
		remove: objects.remove,
		expireTokens: objects.expireTokens,
		connections: () => sockets,
		async close() {
			server.closeAllConnections();
			await new Promise(resolve => {
				server.close(resolve);
			});
		},
	};
};
