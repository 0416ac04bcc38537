import type {V1SelfSubjectAccessReviewSpec, V1SelfSubjectRulesReviewSpec} from '@kubernetes/client-node';
import type {LimitFunction} from 'p-limit';
import {getObjectList, getStringList} from '../../core/health/read.ts';
import {isApiObject, getObjectField, type ApiObject} from '../../core/object/api-value.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Cluster, PermissionQuery} from '../../ports/cluster.ts';
import type {Connection} from './connection.ts';
import {parseSuccessfulResponse} from './get-json.ts';
import type {ApiRequestInfo} from './refusal.ts';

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
const submitAuthorizationReview = async (connection: Connection, kind: AuthorizationReviewResource, spec: V1SelfSubjectAccessReviewSpec | V1SelfSubjectRulesReviewSpec, signal: AbortSignal): Promise<Result<ApiObject>> => {
	const type = kind === 'selfsubjectrulesreviews' ? 'SelfSubjectRulesReview' : 'SelfSubjectAccessReview';
	const response = await connection.review(kind, JSON.stringify({apiVersion: 'authorization.k8s.io/v1', kind: type, spec}), signal);
	if (!response.ok) {
		return response;
	}

	const parsed = parseSuccessfulResponse(response.value, permissionRequestInfo, connection.server);
	if (!parsed.ok) {
		return parsed;
	}

	return isApiObject(parsed.value) ? ok(getObjectField(parsed.value, 'status')) : fail('server-error', `The server at ${connection.server} did not return a valid ${type}.`);
};

const includesOrWildcard = (list: readonly string[], value: string): boolean => list.includes('*') || list.includes(value);

/** A rule restricted by `resourceNames` does not grant the permission in general. */
const ruleGrantsPermission = (rule: ApiObject, {verb, group, resource}: PermissionQuery): boolean => includesOrWildcard(getStringList(rule, 'verbs'), verb)
	&& includesOrWildcard(getStringList(rule, 'apiGroups'), group)
	&& (includesOrWildcard(getStringList(rule, 'resources'), resource) || (resource.includes('/') && getStringList(rule, 'resources').includes(`*/${resource.split('/')[1]!}`)))
	&& getStringList(rule, 'resourceNames').length === 0;

type NamespaceRbacRules = {readonly rules: readonly ApiObject[]; readonly complete: boolean};

const fetchNamespaceRules = async (connection: Connection, namespace: string, signal: AbortSignal): Promise<Result<NamespaceRbacRules>> => {
	const status = await submitAuthorizationReview(connection, 'selfsubjectrulesreviews', {namespace}, signal);
	return status.ok ? ok({rules: getObjectList(status.value, 'resourceRules'), complete: status.value['incomplete'] !== true}) : status;
};

const checkSinglePermission = async (connection: Connection, {verb, group, resource, namespace}: PermissionQuery, signal: AbortSignal): Promise<Result<boolean | null>> => {
	const [plural = '', subresource] = resource.split('/');
	const status = await submitAuthorizationReview(connection, 'selfsubjectaccessreviews', {
		resourceAttributes: {
			verb, group, resource: plural, ...subresource !== undefined && {subresource}, ...namespace !== null && {namespace},
		},
	}, signal);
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
export const fetchPermissions = async (connection: Connection, limit: LimitFunction, queries: readonly PermissionQuery[], signal: AbortSignal): ReturnType<Cluster['checkAccess']> => {
	const namespaces = new Set(queries.map(({namespace}) => namespace).filter(namespace => namespace !== null)).values().toArray();
	const reviews = new Map(await Promise.all(namespaces.map(async namespace => [namespace, await limit(async () => fetchNamespaceRules(connection, namespace, signal))] as const)));
	const allowedByRules = queries.map(query => {
		const found = query.namespace === null ? undefined : reviews.get(query.namespace);
		const isGranted = found?.ok === true && found.value.rules.some(rule => ruleGrantsPermission(rule, query));
		return isGranted ? true : (found?.ok === true && found.value.complete ? false : null);
	});
	const undecided = queries.filter((_, index) => allowedByRules[index] === null).slice(0, maxAccessReviews);
	const answers = await Promise.all(undecided.map(async query => limit(async () => checkSinglePermission(connection, query, signal))));
	const failed = answers.find(answer => !answer.ok);
	return failed?.ok === false && allowedByRules.every(answer => answer === null)
		? failed
		: ok(queries.map((query, index) => {
			const accessReview = answers[undecided.indexOf(query)];
			return allowedByRules[index] ?? (accessReview?.ok === true ? accessReview.value : null);
		}));
};
