import {Buffer} from 'node:buffer';
import type {
	V1SelfSubjectAccessReviewSpec,
	V1SelfSubjectReview,
	V1SelfSubjectRulesReviewSpec,
} from '@kubernetes/client-node';
import pLimit, {type LimitFunction} from 'p-limit';
import {takeLastLinesByBytes} from '../shared/format.ts';
import {getObjectField, isApiObject, type ApiObject} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {createDiscoveryCache, fetchServerVersion, type DiscoveryCache} from './discovery.ts';
import {dryRunApply, dryRunWrite} from './dry-run.ts';
import {getUid, objectAt, textAt} from './fields.ts';
import {getJson, parseSuccessfulResponse} from './get.ts';
import {checkResponseStatus, type ApiRequestInfo} from './http/api-errors.ts';
import type {Connection} from './connection/connection.ts';
import {parseJsonResponse} from './http/exchange.ts';
import type {KubernetesTarget} from './connection/context.ts';
import {listObjects} from './list.ts';
import {kubeletLogErrorPattern} from './log-lines.ts';
import {getObjectList, getStringList} from './object-fields.ts';
import {parseLiveObjectMetadata} from './object-metadata.ts';
import {readObjects} from './read-objects.ts';
import {isPathSegment} from './resource-path.ts';
import {includesOrWildcard} from './selectors.ts';
import type {Cluster, LogQuery, PermissionQuery} from './types.ts';
import {metadataAcceptHeader} from './watch.ts';

type AuthorizationReviewResource = 'selfsubjectrulesreviews' | 'selfsubjectaccessreviews';

/**
 * Caps the request count: if the authorizer cannot list its rules, each permission needs its own
 * SelfSubjectAccessReview.
 */
const maxAccessReviews = 40;

const permissionRequestInfo: ApiRequestInfo = {
	verb: 'get',
	resource: 'your permissions',
	title: 'your permissions',
	namespace: null,
	name: null,
};

/** Submits an authorization review and returns its `status` field. */
const submitAuthorizationReview = async (
	connection: Connection,
	kind: AuthorizationReviewResource,
	spec: V1SelfSubjectAccessReviewSpec | V1SelfSubjectRulesReviewSpec,
	signal: AbortSignal,
): Promise<Result<ApiObject>> => {
	const type = kind === 'selfsubjectrulesreviews' ? 'SelfSubjectRulesReview' : 'SelfSubjectAccessReview';
	const response = await connection.review(
		kind,
		JSON.stringify({apiVersion: 'authorization.k8s.io/v1', kind: type, spec}),
		signal,
	);
	if (!response.ok) {
		return response;
	}

	const parsed = parseSuccessfulResponse(response.value, permissionRequestInfo, connection.server);
	if (!parsed.ok) {
		return parsed;
	}

	return isApiObject(parsed.value)
		? ok(getObjectField(parsed.value, 'status'))
		: fail('server-error', `The server at ${connection.server} did not return a valid ${type}.`);
};

/** A rule restricted by `resourceNames` does not grant the permission in general. */
const ruleGrantsPermission = (rule: ApiObject, {verb, group, resource}: PermissionQuery): boolean =>
	includesOrWildcard(getStringList(rule, 'verbs'), verb) &&
	includesOrWildcard(getStringList(rule, 'apiGroups'), group) &&
	(includesOrWildcard(getStringList(rule, 'resources'), resource) ||
		(resource.includes('/') && getStringList(rule, 'resources').includes(`*/${resource.split('/')[1]!}`))) &&
	getStringList(rule, 'resourceNames').length === 0;

type NamespaceRbacRules = {readonly rules: readonly ApiObject[]; readonly complete: boolean};

const fetchNamespaceRules = async (
	connection: Connection,
	namespace: string,
	signal: AbortSignal,
): Promise<Result<NamespaceRbacRules>> => {
	const status = await submitAuthorizationReview(connection, 'selfsubjectrulesreviews', {namespace}, signal);
	return status.ok
		? ok({rules: getObjectList(status.value, 'resourceRules'), complete: status.value['incomplete'] !== true})
		: status;
};

const checkSinglePermission = async (
	connection: Connection,
	{verb, group, resource, namespace}: PermissionQuery,
	signal: AbortSignal,
): Promise<Result<boolean | null>> => {
	const [plural = '', subresource] = resource.split('/');
	const status = await submitAuthorizationReview(
		connection,
		'selfsubjectaccessreviews',
		{
			resourceAttributes: {
				verb,
				group,
				resource: plural,
				...(subresource !== undefined && {subresource}),
				...(namespace !== null && {namespace}),
			},
		},
		signal,
	);
	return status.ok ? ok(typeof status.value['allowed'] === 'boolean' ? status.value['allowed'] : null) : status;
};

/**
 * Checks the current user's permissions with one SelfSubjectRulesReview per namespace.
 *
 * Namespace rules do not cover cluster-scoped resources, and webhook authorizers do not list their rules
 * (`incomplete`). Those permissions are checked individually, up to `maxAccessReviews`. Every authenticated user may
 * submit reviews (`system:basic-user`).
 *
 * Errors: connection errors, or `forbidden` and `server-error` if the reviews themselves fail.
 */
const fetchPermissions = async (
	connection: Connection,
	limit: LimitFunction,
	queries: readonly PermissionQuery[],
	signal: AbortSignal,
): ReturnType<Cluster['checkAccess']> => {
	const namespaces = new Set(queries.map(({namespace}) => namespace).filter(namespace => namespace !== null));
	const review = async (namespace: string) =>
		[namespace, await limit(fetchNamespaceRules, connection, namespace, signal)] as const;
	const reviews = new Map(await Promise.all(Array.from(namespaces, review)));
	const allowedByRules = queries.map(query => {
		const found = query.namespace === null ? undefined : reviews.get(query.namespace);
		const isGranted = found?.ok === true && found.value.rules.some(rule => ruleGrantsPermission(rule, query));
		return isGranted ? true : found?.ok === true && found.value.complete ? false : null;
	});
	const undecided = queries.filter((_, index) => allowedByRules[index] === null).slice(0, maxAccessReviews);
	const answers = await Promise.all(
		undecided.map(async query => limit(checkSinglePermission, connection, query, signal)),
	);
	const failed = answers.find(answer => !answer.ok);
	return failed?.ok === false && allowedByRules.every(answer => answer === null)
		? failed
		: ok(
				queries.map((query, index) => {
					const accessReview = answers[undecided.indexOf(query)];
					return allowedByRules[index] ?? (accessReview?.ok === true ? accessReview.value : null);
				}),
			);
};

/** The API's `limitBytes` drops the newest lines, so it is set high and only guards against extremely long lines. */
const maxLogResponseBytes = 4 * 1024 * 1024;

/** A trailing newline does not produce an empty last line. */
const splitLogLines = (text: string): readonly string[] =>
	text === ''
		? []
		: text
				.replace(/\n$/u, '')
				.split('\n')
				.map(line => line.replace(/\r$/u, ''));

/**
 * Returns the tail of a container's log, oldest line first, or null if there is no log.
 *
 * `limitBytes` counts from the oldest requested line. When it is reached, the request is repeated with fewer lines so
 * that the newest are included.
 *
 * Errors: connection errors, `forbidden` for `get pods/log`, `server-error` if the node is unreachable.
 */
const fetchPodLog = async (
	connection: Connection,
	{namespace, pod, container, previous, lines, bytes, timestamps = false, fromStart = false}: LogQuery,
	signal: AbortSignal,
): Promise<Result<readonly string[] | null>> => {
	if (![namespace, pod].every(isPathSegment)) {
		return ok(null);
	}

	const requestInfo: ApiRequestInfo = {
		verb: 'get',
		resource: 'pods/log',
		title: `logs for pod ${pod}, container`,
		namespace,
		name: container,
	};
	for (let tail = lines; ; tail = Math.ceil(tail / 8)) {
		const query = new URLSearchParams({
			container,
			previous: String(previous),
			...(timestamps && {timestamps: 'true'}),
			...(!fromStart && {tailLines: String(tail)}),
			limitBytes: String(fromStart ? bytes : maxLogResponseBytes),
		});
		const response = await connection.get(
			`/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/log?${query.toString()}`,
			'*/*',
			signal,
			null,
		);
		if (!response.ok) {
			return response;
		}

		const {status, text} = response.value;
		// A 400 means that the container has not started, has no previous instance, or does not exist (verified on
		// Kubernetes 1.37.2).
		if (status === 404 || status === 400) {
			return ok(null);
		}

		const apiError = checkResponseStatus(response.value, requestInfo, connection.server);
		if (apiError !== null) {
			return {ok: false, problem: apiError};
		}

		if (text.length < 1000 && kubeletLogErrorPattern.test(text)) {
			return ok(null);
		}

		if (fromStart) {
			// The byte limit can cut the last line, and a secret in it would then not be recognized.
			return ok(splitLogLines(text.slice(0, text.lastIndexOf('\n') + 1)).slice(0, lines));
		}

		if (tail <= 1 || Buffer.byteLength(text) < maxLogResponseBytes) {
			return ok(takeLastLinesByBytes(splitLogLines(text), bytes));
		}
	}
};

const selfSubjectReviewBody = JSON.stringify({
	apiVersion: 'authentication.k8s.io/v1',
	kind: 'SelfSubjectReview',
} satisfies V1SelfSubjectReview);

/**
 * Gets the current user with a SelfSubjectReview, which any authenticated user may submit and the server does not
 * store.
 *
 * Returns null if the server denies the review or predates it (before Kubernetes 1.28). Fails only on connection
 * errors.
 */
const fetchCurrentUser = async (connection: Connection, signal: AbortSignal): Promise<Result<ApiObject | null>> => {
	const response = await connection.review('selfsubjectreviews', selfSubjectReviewBody, signal);
	if (!response.ok) {
		return response;
	}

	const parsed = response.value.status < 300 ? parseJsonResponse(response.value, connection.server) : ok(null);
	return ok(parsed.ok && isApiObject(parsed.value) ? objectAt(parsed.value, 'status.userInfo') : null);
};

/**
 * The connection pool has more sockets than this, reserved for release records and watches. A request left waiting for
 * a socket would run into the idle timeout.
 */
const maxConcurrentRequests = 32;

/**
 * Creates the client that reads everything in the cluster other than release records.
 *
 * `discover` always queries the server. Other methods use cached discovery and refresh it for unknown kinds. A kind
 * that is not served has no resources, but an unavailable API group is a `server-error`. The discovery cache can be
 * shared with the resource writer.
 */
export const createKubernetesCluster = (
	connection: Connection,
	location: Pick<KubernetesTarget, 'context' | 'server' | 'namespace'>,
	kinds: DiscoveryCache = createDiscoveryCache(connection),
): Cluster => {
	const limit = pLimit(maxConcurrentRequests);
	const context = {connection, kinds, limit, namespace: location.namespace};

	return {
		async identity(signal) {
			// This runs whenever a plan is built or verified. Printed commands name the context, so it must still point
			// to this cluster.
			const reloaded = connection.login.reload();
			if (!reloaded.ok) {
				return reloaded;
			}

			const {server, namespace} = location;
			const asked = {
				verb: 'get',
				resource: 'namespaces',
				title: 'Namespace',
				namespace: null,
				name: 'kube-system',
			} as const;
			const read = await getJson(
				connection,
				{path: '/api/v1/namespaces/kube-system', accept: metadataAcceptHeader, asked},
				signal,
			);
			if (read.ok && parseLiveObjectMetadata(read.value.value) === null) {
				return fail(
					'server-error',
					`The server at ${connection.server} returned a resource without metadata.`,
					'Check the server address in the kubeconfig.',
				);
			}

			return read.ok || ['forbidden', 'not-found'].includes(read.problem.code)
				? ok({context: location.context, server, namespace, uid: read.ok ? getUid(read.value.value) : null})
				: read;
		},
		discover: kinds.discover,
		read: async (targets, signal) => readObjects(context, targets, signal),
		async list(query, signal) {
			const finder = await kinds.finder([query], signal);
			const served = finder.ok ? finder.value(query) : finder;
			if (!served.ok) {
				return served;
			}

			const resource =
				served.value === null
					? null
					: {served: served.value, namespace: served.value.namespaced ? query.namespace : null};
			return resource === null || query.limit === 0 || !isPathSegment(resource.namespace ?? 'all')
				? ok([])
				: limit(async () => listObjects(connection, resource, query, signal));
		},
		dryRunApply: async (query, signal) => limit(async () => dryRunApply(context, query, signal)),
		dryRunWrite: async (write, signal) => limit(async () => dryRunWrite(context, write, signal)),
		log: async (query, signal) => limit(async () => fetchPodLog(connection, query, signal)),
		checkAccess: async (questions, signal) => fetchPermissions(connection, limit, questions, signal),
		version: async signal => limit(async () => fetchServerVersion(connection, signal)),
		async whoAmI(signal) {
			const user = await limit(async () => fetchCurrentUser(connection, signal));
			return user.ok ? ok(textAt(user.value, 'username')) : user;
		},
		async listGroups(signal) {
			const user = await limit(async () => fetchCurrentUser(connection, signal));
			return user.ok ? ok(user.value && getStringList(user.value, 'groups')) : user;
		},
	};
};
