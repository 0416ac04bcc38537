/** Calls the API server from this process, which costs far less CPU than starting kubectl. */
import {once} from 'node:events';
import type {IncomingMessage} from 'node:http';
import https from 'node:https';
import {text} from 'node:stream/consumers';
import {KubeConfig} from '@kubernetes/client-node';
import {sharedKinds} from '../../cluster/harness/recording.ts';

type Response = {readonly ok: boolean; readonly status: number; readonly body: string};

export type Api = {
	/** A PATCH is a server-side apply. */
	readonly send: (method: 'GET' | 'POST' | 'PATCH' | 'DELETE', url: string, body?: object) => Promise<Response>;
	/** Throws if the request fails. */
	readonly list: <T>(plural: string, namespace: string | null) => Promise<readonly T[]>;
	/** Throws if the request fails. */
	readonly create: (resource: {readonly kind: string}, namespace: string | null) => Promise<void>;
};

const findKind = (name: string): (typeof sharedKinds)[number] =>
	sharedKinds.find(({kind, plural}) => kind === name || plural === name)!;

/** `name` is a kind or its plural. */
export function getCollectionUrl(name: string, namespace: string | null): string {
	const {apiVersion, plural} = findKind(name);
	const scope = namespace === null ? '' : `/namespaces/${namespace}`;
	return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${plural}`;
}

export async function openApi(kubeconfig: string): Promise<Api> {
	const config = new KubeConfig();
	config.loadFromFile(kubeconfig);
	const options: https.RequestOptions = {};
	await config.applyToHTTPSOptions(options);
	const agent = new https.Agent({keepAlive: true});

	const send: Api['send'] = async (method, url, body) => {
		const request = https.request(config.getCurrentCluster()!.server + url, {...options, agent, method});
		request.setHeader('Content-Type', method === 'PATCH' ? 'application/apply-patch+yaml' : 'application/json');
		request.end(body && JSON.stringify(body));
		const [response] = (await once(request, 'response')) as [IncomingMessage];
		return {ok: response.statusCode! < 300, status: response.statusCode!, body: await text(response)};
	};

	const sendOrThrow = async (...request: Parameters<Api['send']>): Promise<string> => {
		const {ok, body} = await send(...request);
		if (!ok) {
			throw new Error(`${request[0]} ${request[1]}: ${body}`);
		}

		return body;
	};

	return {
		send,
		async list<T>(plural: string, namespace: string | null) {
			const {apiVersion, kind} = findKind(plural);
			const {items} = JSON.parse(await sendOrThrow('GET', getCollectionUrl(plural, namespace))) as {items: T[]};
			return items.map(item => ({apiVersion, kind, ...item}));
		},
		async create(resource, namespace) {
			await sendOrThrow('POST', getCollectionUrl(resource.kind, namespace), resource);
		},
	};
}
