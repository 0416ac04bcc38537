import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import type {DryRunApplyResult, ApplyConflict} from '../../ports/cluster.ts';
import type {ApiResponse} from './answer.ts';

type ApplyRejection = Extract<DryRunApplyResult, {readonly kind: 'refused'}>;

/**
 * Matches `conflict with "kube-controller-manager" with subresource "scale" using apps/v1 at 2026-11-02T03:14:09Z`. The
 * API version and time appear only for Update operations (apimachinery's `printManager`, verified on Kubernetes
 * 1.37.2).
 */
const applyConflictPattern = /^conflict with (?<manager>"(?:[^"\\]|\\.)*")(?: with subresource (?<subresource>"(?:[^"\\]|\\.)*"))?(?: using (?<apiVersion>\S+))?(?: at \S+)?$/v;

/** Go quotes strings as JSON does, except for control characters, which field manager names cannot contain. */
const unquoteGoString = (text: string): string => {
	try {
		return String(JSON.parse(text));
	} catch {
		return text.slice(1, -1);
	}
};

const parseApplyConflicts = (details: Readonly<Record<string, unknown>>): readonly ApplyConflict[] => {
	const causes: readonly unknown[] = Array.isArray(details['causes']) ? details['causes'] : [];
	return causes.filter(isApiObject).filter(cause => getStringField(cause, 'reason') === 'FieldManagerConflict').map(cause => {
		const groups = applyConflictPattern.exec(getStringField(cause, 'message') ?? '')?.groups;
		return {
			manager: groups === undefined ? '' : unquoteGoString(groups['manager']!),
			subresource: groups?.['subresource'] === undefined ? null : unquoteGoString(groups['subresource']),
			apiVersion: groups?.['apiVersion'] ?? null,
			path: getStringField(cause, 'field') ?? '',
		};
	});
};

/**
 * Extracts the missing permission, such as `patch deployments.apps`, from an RBAC denial. Returns null for other
 * messages.
 *
 * Example from Kubernetes 1.37.2: `deployments.apps "api" is forbidden: User "reader" cannot patch resource
 * "deployments" in API group "apps" in the namespace "shop"`.
 */
export const parseMissingPermission = (message: string): string | null => {
	const groups = / cannot (?<verb>\w+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"/v.exec(message)?.groups;
	return groups === undefined ? null : `${groups['verb']} ${groups['resource']}${groups['group'] === '' ? '' : `.${groups['group']}`}`;
};

/**
 * Classifies errors by message where the HTTP status is ambiguous (verified on Kubernetes 1.37.2).
 *
 * A webhook with side effects rejects every dry run with 400. An admission policy denial is 422, a webhook denial is
 * 400 or any status the webhook chooses, and a schema violation is 500.
 */
const applyErrorCodesByMessage: ReadonlyArray<readonly [pattern: RegExp, code: ApplyRejection['code']]> = [
	[/ does not support dry run/v, 'dry-run-forbidden'],
	[/^admission webhook ".*" denied the request/v, 'forbidden'],
	[/: ValidatingAdmissionPolicy '.*' denied request/v, 'forbidden'],
	[/^failed to create typed patch object /v, 'invalid'],
];

const applyErrorCodesByStatus: ReadonlyMap<number, ApplyRejection['code']> = new Map([[400, 'invalid'], [403, 'forbidden'], [404, 'not-found'], [422, 'invalid']]);

const classifyApplyError = (status: number, message: string): ApplyRejection['code'] => applyErrorCodesByMessage.find(([pattern]) => pattern.test(message))?.[1] ?? applyErrorCodesByStatus.get(status) ?? 'other';

/**
 * Parses the API server's rejection of a server-side apply. Returns null for a success, a 401, or a body that is not a
 * Status object.
 */
export const parseApplyRejection = ({status, text}: ApiResponse): Exclude<DryRunApplyResult, {readonly kind: 'applied'}> | null => {
	if (status < 400 || status === 401) {
		return null;
	}

	let body: unknown;
	try {
		body = JSON.parse(text);
	} catch {
		return null;
	}

	if (!isApiObject(body) || getStringField(body, 'kind') !== 'Status') {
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
