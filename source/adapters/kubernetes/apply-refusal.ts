import {isApiObject, objectAt, textAt} from '../../core/object/api-value.ts';
import type {ApplyAnswer, ApplyConflict} from '../../ports/cluster.ts';
import type {Answer} from './answer.ts';

type Refused = Extract<ApplyAnswer, {readonly kind: 'refused'}>;

/**
 * Matches `conflict with "kube-controller-manager" with subresource "scale" using apps/v1 at 2026-11-02T03:14:09Z`. The
 * API version and time appear only for Update operations (apimachinery's `printManager`, verified on Kubernetes
 * 1.37.2).
 */
const conflictWords = /^conflict with (?<manager>"(?:[^"\\]|\\.)*")(?: with subresource (?<subresource>"(?:[^"\\]|\\.)*"))?(?: using (?<apiVersion>\S+))?(?: at \S+)?$/v;

/** Go quotes strings as JSON does, except for control characters, which field manager names cannot contain. */
const unquoted = (text: string): string => {
	try {
		return String(JSON.parse(text));
	} catch {
		return text.slice(1, -1);
	}
};

const conflictsOf = (details: Readonly<Record<string, unknown>>): readonly ApplyConflict[] => {
	const causes: readonly unknown[] = Array.isArray(details['causes']) ? details['causes'] : [];
	return causes.filter(isApiObject).filter(cause => textAt(cause, 'reason') === 'FieldManagerConflict').map(cause => {
		const groups = conflictWords.exec(textAt(cause, 'message') ?? '')?.groups;
		return {
			manager: groups === undefined ? '' : unquoted(groups['manager']!),
			subresource: groups?.['subresource'] === undefined ? null : unquoted(groups['subresource']),
			apiVersion: groups?.['apiVersion'] ?? null,
			path: textAt(cause, 'field') ?? '',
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
export const missingRight = (message: string): string | null => {
	const groups = / cannot (?<verb>\w+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"/v.exec(message)?.groups;
	return groups === undefined ? null : `${groups['verb']} ${groups['resource']}${groups['group'] === '' ? '' : `.${groups['group']}`}`;
};

/**
 * Classifies errors by message where the HTTP status is ambiguous (verified on Kubernetes 1.37.2).
 *
 * A webhook with side effects rejects every dry run with 400. An admission policy denial is 422, a webhook denial is
 * 400 or any status the webhook chooses, and a schema violation is 500.
 */
const byWords: ReadonlyArray<readonly [pattern: RegExp, code: Refused['code']]> = [
	[/ does not support dry run/v, 'dry-run-forbidden'],
	[/^admission webhook ".*" denied the request/v, 'forbidden'],
	[/: ValidatingAdmissionPolicy '.*' denied request/v, 'forbidden'],
	[/^failed to create typed patch object /v, 'invalid'],
];

const byStatus: ReadonlyMap<number, Refused['code']> = new Map([[400, 'invalid'], [403, 'forbidden'], [404, 'not-found'], [422, 'invalid']]);

const codeOf = (status: number, message: string): Refused['code'] => byWords.find(([pattern]) => pattern.test(message))?.[1] ?? byStatus.get(status) ?? 'other';

/**
 * Parses the API server's rejection of a server-side apply. Returns null for a success, a 401, or a body that is not a
 * Status object.
 */
export const applyRefusal = ({status, text}: Answer): Exclude<ApplyAnswer, {readonly kind: 'applied'}> | null => {
	if (status < 400 || status === 401) {
		return null;
	}

	let said: unknown;
	try {
		said = JSON.parse(text);
	} catch {
		return null;
	}

	if (!isApiObject(said) || textAt(said, 'kind') !== 'Status') {
		return null;
	}

	const message = textAt(said, 'message') ?? '';
	const conflicts = status === 409 ? conflictsOf(objectAt(said, 'details')) : [];
	return conflicts.length > 0
		? {kind: 'conflict', conflicts, message}
		: {
			kind: 'refused',
			code: codeOf(status, message),
			message,
			verb: status === 403 ? missingRight(message) : null,
		};
};
