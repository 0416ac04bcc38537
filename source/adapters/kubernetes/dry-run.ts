import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {DryRunApplyResult, DryRunQuery} from '../../ports/cluster.ts';
import {parseApplyRejection} from './apply-refusal.ts';
import type {Connection} from './connection.ts';
import {parseObjectResponse} from './get-object.ts';
import type {DiscoveryCache} from './kinds.ts';
import {isPathSegment} from './path-segment.ts';
import {buildObjectPath, type ResourceCollection} from './resource.ts';

const createApplyRejection = (code: Extract<DryRunApplyResult, {readonly kind: 'refused'}>['code'], message: string): Result<DryRunApplyResult> => ok({
	kind: 'refused',
	code,
	message,
	verb: null,
});

/** `namespace` is the default for namespaced resources that do not specify one. */
type DryRunApplyContext = {readonly connection: Connection; readonly kinds: DiscoveryCache; readonly namespace: string};

/**
 * Runs Helm's server-side apply of one resource as a dry run.
 *
 * The request matches Helm 4.3.1's (`patchResourceServerSide` in `pkg/kube/client.go`): field manager `helm` and strict
 * field validation. As in Helm, a kind that is not served in the exact API version is rejected.
 */
export const dryRunApply = async ({connection, kinds, namespace}: DryRunApplyContext, {object, force, manager}: DryRunQuery, signal: AbortSignal): Promise<Result<DryRunApplyResult>> => {
	const value = isApiObject(object) ? object : {};
	const metadata = getObjectField(value, 'metadata');
	const typeMeta = {apiVersion: getStringField(value, 'apiVersion') ?? '', kind: getStringField(value, 'kind') ?? ''};
	const name = getStringField(metadata, 'name') ?? '';
	const finder = await kinds.finder([typeMeta], signal);
	if (!finder.ok) {
		return finder;
	}

	const found = finder.value(typeMeta);
	if (!found.ok) {
		return createApplyRejection('other', found.problem.message);
	}

	if (found.value?.apiVersion !== typeMeta.apiVersion) {
		return createApplyRejection('not-found', `no matches for kind "${typeMeta.kind}" in version "${typeMeta.apiVersion}"`);
	}

	const resource: ResourceCollection = {served: found.value, namespace: found.value.namespaced ? getStringField(metadata, 'namespace') ?? namespace : null};
	if (![name, ...resource.namespace === null ? [] : [resource.namespace]].every(isPathSegment)) {
		return createApplyRejection('invalid', `invalid resource name "${name}" or namespace "${resource.namespace ?? ''}"`);
	}

	const response = await connection.dryRunApply(buildObjectPath(resource, name), {fieldManager: manager, force: String(force), fieldValidation: 'Strict'}, JSON.stringify(object), signal);
	if (!response.ok) {
		return response;
	}

	const rejection = parseApplyRejection(response.value);
	if (rejection !== null) {
		return ok(rejection);
	}

	const applied = parseObjectResponse(response.value, {resource, verb: 'patch', name}, connection.server);
	return applied.ok ? ok({kind: 'applied', value: applied.value}) : applied;
};
