import type {IncomingHttpHeaders} from 'node:http';
import type {ServerOptions} from 'node:https';

type ApiMetadata = {
	readonly name: string;
	readonly namespace?: string;
	readonly uid?: string;
	readonly resourceVersion?: string;
	readonly creationTimestamp?: string;
	readonly labels?: Readonly<Record<string, string>>;
	readonly annotations?: Readonly<Record<string, string>>;
	readonly managedFields?: readonly unknown[];
	readonly finalizers?: readonly string[];
	readonly deletionTimestamp?: string;
	readonly ownerReferences?: readonly unknown[];
};

export type ApiObject = {
	readonly apiVersion?: string;
	readonly kind: string;
	readonly metadata: ApiMetadata;
	readonly [key: string]: unknown;
};

export type ApiRequest = {
	readonly method: string;
	/** Path and query as they were sent. */
	readonly url: string;
	readonly path: string;
	readonly query: URLSearchParams;
	readonly headers: IncomingHttpHeaders;
	readonly body: string;
	readonly user: string;
};

export type ApiReply = {
	readonly status: number;
	readonly body: string;
	readonly headers?: Readonly<Record<string, string>>;
};

export type AccessRequest = {
	readonly user: string;
	readonly verb: 'get' | 'list' | 'patch' | 'update' | 'create' | 'delete';
	readonly resource: string;
	readonly namespace: string | null;
};

export type ApiKind = {readonly kind: string; readonly plural: string; readonly namespaced: boolean};

export type ApiServerOptions = {
	/** For HTTPS; null for plain HTTP. */
	readonly tls: ServerOptions | null;
	/** Maps bearer tokens to users. Null authenticates every request as `admin`. */
	readonly tokens: Readonly<Record<string, string>> | null;
	readonly checkAccess: (access: AccessRequest) => boolean;
	/** Intercepts each request. Return a reply to override the server, or null to pass the request on. */
	readonly before: (request: ApiRequest, index: number) => ApiReply | null | Promise<ApiReply | null>;
	/** Whether to serve aggregated discovery (Kubernetes 1.26 and later). */
	readonly aggregated: boolean;
	/** The clock of `Date` headers and creation times, in milliseconds since the epoch. */
	readonly now: () => number;
	/** The kinds of each non-core group version, reread on every request. Null marks an unavailable aggregated API. */
	readonly groups: Readonly<Record<string, readonly ApiKind[] | null>>;
};
