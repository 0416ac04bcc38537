import {
	asNonEmptyString,
	getObjectField,
	getStringField,
	parseJson,
	type ApiObject,
	type JsonValue,
} from '../shared/json.ts';
import {ok, type Result} from '../shared/result.ts';
import type {DiscoveryCache} from './discovery.ts';
import {parseObjectResponse} from './get.ts';
import type {ApiWriteRequest, Connection} from './connection/connection.ts';
import type {ApiResponse} from './http/exchange.ts';
import {getObjectList} from './object-fields.ts';
import {buildJsonPatch} from './object-patch.ts';
import {getLiveObjectName} from './resource-name.ts';
import {buildCollectionPath, buildObjectPath, isPathSegment, type ResourceCollection} from './resource-path.ts';
import type {ApplyConflict, DryRunApplyResult, DryRunQuery, DryRunWrite} from './types.ts';

type ApplyRejection = Extract<DryRunApplyResult, {readonly kind: 'refused'}>;

/**
 * Matches `conflict with "kube-controller-manager" with subresource "scale" using apps/v1 at 2026-11-02T03:14:09Z`. The
 * API version and time appear only for Update operations (apimachinery's `printManager`, verified on Kubernetes
 * 1.37.2).
 */
const applyConflictPattern =
	/^conflict with (?<manager>"(?:[^"\\]|\\.)*")(?: with subresource (?<subresource>"(?:[^"\\]|\\.)*"))?(?: using (?<apiVersion>\S+))?(?: at \S+)?$/u;

/** Go quotes strings as JSON does, except for control characters, which field manager names cannot contain. */
const unquoteGoString = (text: string): string => asNonEmptyString(parseJson(text)) ?? text.slice(1, -1);

const parseApplyConflicts = (details: ApiObject): readonly ApplyConflict[] =>
	getObjectList(details, 'causes')
		.filter(cause => getStringField(cause, 'reason') === 'FieldManagerConflict')
		.map(cause => {
			const groups = applyConflictPattern.exec(getStringField(cause, 'message') ?? '')?.groups;
			return {
				manager: groups === undefined ? '' : unquoteGoString(groups['manager']!),
				subresource: groups?.['subresource'] === undefined ? null : unquoteGoString(groups['subresource']),
				apiVersion: groups?.['apiVersion'] ?? null,
				path: getStringField(cause, 'field') ?? '',
			};
		});

/**
 * Extracts the missing permission, such as `patch deployments.apps`, from an RBAC denial. Returns null for other
 * messages.
 *
 * Example from Kubernetes 1.37.2: `deployments.apps "api" is forbidden: User "reader" cannot patch resource
 * "deployments" in API group "apps" in the namespace "shop"`.
 */
export const parseMissingPermission = (message: string): string | null => {
	const groups = / cannot (?<verb>\w+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"/u.exec(
		message,
	)?.groups;
	return groups === undefined
		? null
		: `${groups['verb']} ${groups['resource']}${groups['group'] === '' ? '' : `.${groups['group']}`}`;
};

/**
 * Classifies errors by message where the HTTP status is ambiguous (verified on Kubernetes 1.37.2).
 *
 * A webhook with side effects rejects every dry run with 400. An admission policy denial is 422, a webhook denial is
 * 400 or any status the webhook chooses, and a schema violation is 500.
 */
const applyErrorCodesByMessage: ReadonlyArray<readonly [pattern: RegExp, code: ApplyRejection['code']]> = [
	[/ does not support dry run/u, 'dry-run-forbidden'],
	[/^admission webhook ".*" denied the request/u, 'forbidden'],
	[/: ValidatingAdmissionPolicy '.*' denied request/u, 'forbidden'],
	[/^failed to create typed patch object /u, 'invalid'],
];

const applyErrorCodesByStatus: ReadonlyMap<number, ApplyRejection['code']> = new Map([
	[400, 'invalid'],
	[403, 'forbidden'],
	[404, 'not-found'],
	[422, 'invalid'],
]);

const classifyApplyError = (status: number, message: string): ApplyRejection['code'] =>
	applyErrorCodesByMessage.find(([pattern]) => pattern.test(message))?.[1] ??
	applyErrorCodesByStatus.get(status) ??
	'other';

/**
 * Parses the API server's rejection of a server-side apply. Returns null for a success, a 401, or a body that is not a
 * Status object.
 */
const parseApplyRejection = ({
	status,
	text,
}: ApiResponse): Exclude<DryRunApplyResult, {readonly kind: 'applied'}> | null => {
	const body = status < 400 || status === 401 ? null : parseJson(text);
	if (getStringField(body, 'kind') !== 'Status') {
		return null;
	}

	const message = getStringField(body, 'message') ?? '';
	const conflicts = status === 409 ? parseApplyConflicts(getObjectField(body, 'details')) : [];
	return conflicts.length > 0
		? {kind: 'conflict', conflicts, message}
		: {
				kind: 'refused',
				code: classifyApplyError(status, message),
				message,
				verb: status === 403 ? parseMissingPermission(message) : null,
			};
};

const createApplyRejection = (code: ApplyRejection['code'], message: string): Result<DryRunApplyResult> =>
	ok({kind: 'refused', code, message, verb: null});

/** `namespace` is the default for namespaced resources that do not specify one. */
type DryRunApplyContext = {readonly connection: Connection; readonly kinds: DiscoveryCache; readonly namespace: string};

type DryRunTarget = {readonly resource: ResourceCollection; readonly name: string};

/** Sends the request that `buildRequest` makes for the resource. A kind must be served in the exact API version. */
async function sendDryRun(
	{connection, kinds, namespace}: DryRunApplyContext,
	object: JsonValue,
	buildRequest: (target: DryRunTarget) => ApiWriteRequest,
	signal: AbortSignal,
): Promise<Result<DryRunApplyResult>> {
	const {apiVersion, kind, name, namespace: ownNamespace} = getLiveObjectName(object);
	const finder = await kinds.finder([{apiVersion, kind}], signal);
	if (!finder.ok) {
		return finder;
	}

	const found = finder.value({apiVersion, kind});
	if (!found.ok) {
		return createApplyRejection('other', found.problem.message);
	}

	if (found.value?.apiVersion !== apiVersion) {
		return createApplyRejection('not-found', `no matches for kind "${kind}" in version "${apiVersion}"`);
	}

	const resource: ResourceCollection = {
		served: found.value,
		namespace: found.value.namespaced ? (ownNamespace ?? namespace) : null,
	};
	if (![name, ...(resource.namespace === null ? [] : [resource.namespace])].every(isPathSegment)) {
		return createApplyRejection(
			'invalid',
			`invalid resource name "${name}" or namespace "${resource.namespace ?? ''}"`,
		);
	}

	const request = buildRequest({resource, name});
	const response = await connection.dryRunWrite(request, signal);
	if (!response.ok) {
		return response;
	}

	const rejection = parseApplyRejection(response.value);
	if (rejection !== null) {
		return ok(rejection);
	}

	if (request.method === 'DELETE' && response.value.status < 300) {
		return ok({kind: 'applied', value: null});
	}

	const applied = parseObjectResponse(response.value, {resource, verb: 'patch', name}, connection.server);
	return applied.ok ? ok({kind: 'applied', value: applied.value}) : applied;
}

/**
 * Runs Helm's server-side apply of one resource as a dry run.
 *
 * The request matches Helm 4.3.1's (`patchResourceServerSide` in `pkg/kube/client.go`): field manager `helm` and strict
 * field validation.
 */
export async function dryRunApply(
	context: DryRunApplyContext,
	{object, force, manager}: DryRunQuery,
	signal: AbortSignal,
): Promise<Result<DryRunApplyResult>> {
	const query = `fieldManager=${manager}&force=${force}&fieldValidation=Strict`;
	const buildRequest = ({resource, name}: DryRunTarget): ApiWriteRequest => ({
		method: 'PATCH',
		path: `${buildObjectPath(resource, name)}?${query}`,
		text: JSON.stringify(object),
		isApply: true,
	});
	return sendDryRun(context, object, buildRequest, signal);
}

function buildWriteRequest(write: DryRunWrite, {resource, name}: DryRunTarget): ApiWriteRequest {
	const path = buildObjectPath(resource, name);
	switch (write.operation) {
		case 'create': {
			return {method: 'POST', path: buildCollectionPath(resource), text: JSON.stringify(write.object)};
		}

		case 'update': {
			return {method: 'PUT', path, text: JSON.stringify(write.object)};
		}

		case 'patch': {
			// A status update since the read must not look like a rejection.
			const operations = buildJsonPatch(write.object, write.content).filter(({op}) => op !== 'test');
			return {method: 'PATCH', path, text: JSON.stringify(operations)};
		}

		case 'delete': {
			const options = {kind: 'DeleteOptions', apiVersion: 'v1', dryRun: ['All']};
			return {method: 'DELETE', path, text: JSON.stringify(options)};
		}
	}
}

/** Runs one of helm-triage's own writes as a dry run. */
export const dryRunWrite = async (
	context: DryRunApplyContext,
	write: DryRunWrite,
	signal: AbortSignal,
): Promise<Result<DryRunApplyResult>> =>
	sendDryRun(context, write.object, target => buildWriteRequest(write, target), signal);
