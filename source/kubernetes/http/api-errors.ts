import {asNonEmptyString, getObjectField, getOwnField, getStringField, parseJson} from '../../shared/json.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import {failUnexpectedResponse, parseJsonResponse, type ApiResponse} from './exchange.ts';

/**
 * Checks that a successful DELETE returned a Status or the resource, as the API server does (verified on Kubernetes
 * 1.37.2). Any other body came from a proxy or captive portal, so the outcome is unknown and an error is returned.
 */
export const parseDeleteResponse = (response: ApiResponse, server: string): Result<null> => {
	const parsed = parseJsonResponse(response, server);
	if (!parsed.ok) {
		return parsed;
	}

	return getStringField(parsed.value, 'kind') === null
		? failUnexpectedResponse(server, 'to a delete request')
		: ok(null);
};

type WriteFailure = ReturnType<typeof fail>;

/** After these errors, the server may or may not have applied the write. */
export const isWriteOutcomeUnknown = ({code}: AppError): boolean =>
	['unreachable', 'timed-out', 'server-error', 'interrupted'].includes(code);

/** A cluster that rejects a write is working, so the error must not say that it is unreachable. */
export function markRejection<T>(result: Result<T>, response: Result<ApiResponse>): Result<T> {
	const isRejected = response.ok && [400, 403, 422].includes(response.value.status);
	return isRejected && !result.ok && result.problem.code === 'server-error'
		? {ok: false, problem: {...result.problem, code: 'action-failed'}}
		: result;
}

/** Describes the target of a write and how to reread it. Rereading returns null if the resource does not exist. */
export type WriteVerifier<State> = {
	readonly label: string;
	readonly readAgain: () => Promise<Result<State | null>>;
	/** Whether the resource still matches the write's preconditions. */
	readonly isAsRead: (current: State) => boolean;
	/** Builds the `moved` error for a concurrent write. */
	readonly changed: (change: string) => WriteFailure;
	/** The change to report if the reread resource does not exist. */
	readonly describeMissing?: string;
	/** The change to report for a conflict. */
	readonly describeConflict?: string;
	/** The hint to show if the resource cannot be reread. */
	readonly unknown: string;
};

/**
 * Turns the response to a write into its outcome. If the response was lost or ambiguous, this rereads the resource.
 *
 * `evaluate` returns the outcome if it recognizes the current state, or null. On null, this fails with the original
 * error if the resource is unchanged, and with `moved` otherwise.
 */
export async function settleWrite<State, T>(
	verifier: WriteVerifier<State>,
	response: Result<ApiResponse>,
	result: Result<T>,
	evaluate: (current: State | null, error: AppError) => Result<T> | null,
): Promise<Result<T>> {
	if (response.ok && response.value.status === 409) {
		return verifier.changed(verifier.describeConflict ?? 'was modified');
	}

	if (!result.ok && result.problem.code === 'not-found') {
		return verifier.changed('was deleted');
	}

	return result.ok || !isWriteOutcomeUnknown(result.problem)
		? result
		: markRejection(await resolveWriteOutcome(verifier, result.problem, evaluate), response);
}

const resolveWriteOutcome = async <State, T>(
	{label, readAgain, isAsRead, changed, describeMissing, unknown}: WriteVerifier<State>,
	writeError: AppError,
	evaluate: (current: State | null, error: AppError) => Result<T> | null,
): Promise<Result<T>> => {
	const current = await readAgain();
	if (!current.ok) {
		return fail(
			writeError.code,
			`${writeError.message} Cannot determine whether ${label} was written: ${current.problem.message}`,
			`${unknown} The previous state is in the backup.`,
		);
	}

	return (
		evaluate(current.value, writeError) ??
		(current.value !== null && isAsRead(current.value)
			? fail(
					writeError.code,
					`${writeError.message} ${label} is unchanged, so nothing was written.`,
					writeError.hint,
				)
			: changed((current.value === null ? describeMissing : undefined) ?? 'was modified by another client'))
	);
};

/** Describes an API request for error messages. */
export type ApiRequestInfo = {
	/** The kind may not be installed, so 404 is `not-found` for a list too. */
	readonly isOptional?: boolean;
	readonly verb: 'get' | 'list' | 'patch' | 'update' | 'create' | 'delete';
	/** The plural name with its API group, such as `deployments.apps`. */
	readonly resource: string;
	/** The display name, such as `Secrets`. */
	readonly title: string;
	/** Null for all namespaces or a cluster-scoped resource. */
	readonly namespace: string | null;
	readonly name: string | null;
};

type ApiStatus = {
	readonly message: string | null;

	/** The affected resource. Null if there is none, as when the kind is not served. */
	readonly name: string | null;
};

/** Parses a Kubernetes Status object. Missing or invalid fields are null. */
export const parseApiStatus = (text: string): ApiStatus => {
	const status = parseJson(text);
	return {
		message: asNonEmptyString(getOwnField(status, 'message')),
		name: getStringField(getObjectField(status, 'details'), 'name'),
	};
};

const describeRequestScope = ({namespace, name, verb}: ApiRequestInfo): string =>
	namespace === null ? (verb === 'list' && name === null ? 'in all namespaces' : '') : `in namespace ${namespace}`;

const describeRequestTarget = (requestInfo: ApiRequestInfo): string =>
	[requestInfo.title, requestInfo.name ?? '', describeRequestScope(requestInfo)]
		.filter(part => part !== '')
		.join(' ');

/** An RBAC denial without a reason. Our own message already gives its user, verb, resource and namespace. */
const plainRbacDenialPattern =
	/^\S+(?: "[^"]*")? is forbidden: User "[^"]*" cannot \w+ resource "[^"]*" in API group "[^"]*" (?:in the namespace "[^"]*"|at the cluster scope)$/u;

const maxServerMessageLength = 1000;

/** The message of a Status, or the plain text that an authenticating proxy sends in its place. */
const extractServerMessage = ({text}: ApiResponse): string | null => {
	const plain = text.trim();
	return (
		(
			parseApiStatus(text).message ?? (plain === '' || plain === '{}' || plain.startsWith('<') ? null : plain)
		)?.slice(0, maxServerMessageLength) ?? null
	);
};

const quoteServerMessage = (message: string | null): string =>
	message === null ? '' : ` Server message: ${message}${message.endsWith('.') ? '' : '.'}`;

const createForbiddenError = (requestInfo: ApiRequestInfo, message: string | null): AppError => {
	// `secrets is forbidden: User "nobody" cannot list resource "secrets" in API group "" …` (seen on 1.37.2)
	const user = /User "(?<user>[^"]*)"/u.exec(message ?? '')?.groups?.['user'] ?? null;
	if (message !== null && !message.includes(` cannot ${requestInfo.verb} `)) {
		// A proxy, an admission policy or a denied impersonation: granting this verb would not help.
		return fail(
			'forbidden',
			`Cannot ${requestInfo.verb} ${describeRequestTarget(requestInfo)}: access was denied.${quoteServerMessage(message)}`,
			'Resolve what the server reports, or choose another context with --context.',
		).problem;
	}

	const subject = user === null ? 'your user' : `user "${user}"`;
	const scope =
		requestInfo.namespace === null
			? requestInfo.verb === 'list'
				? ' across the cluster'
				: ''
			: ' in that namespace';
	const permission = `${requestInfo.verb} ${requestInfo.resource}${requestInfo.namespace === null ? '' : ` in ${requestInfo.namespace}`}`;
	return fail(
		'forbidden',
		`Cannot ${requestInfo.verb} ${describeRequestTarget(requestInfo)}: ` +
			`${subject} lacks permission to ${requestInfo.verb} ${requestInfo.resource}${scope}.` +
			(plainRbacDenialPattern.test(message ?? '') ? '' : quoteServerMessage(message)),
		user === 'system:anonymous'
			? "The server did not recognize any credentials. Sign in, or check the context's user."
			: `Request RBAC permission to ${permission}, or choose another context with ` +
					`--context${requestInfo.namespace === null && requestInfo.verb === 'list' ? ', or one namespace with -n' : ''}.`,
	).problem;
};

/**
 * Converts an error response to an AppError. Returns null for a 2xx status.
 *
 * 401 is `unauthorized`, 403 is `forbidden` with the missing permission, and 404 for a named resource is `not-found`.
 * Other statuses default to `server-error`.
 */
export const checkResponseStatus = (
	response: ApiResponse,
	requestInfo: ApiRequestInfo,
	server: string,
): AppError | null => {
	const {status} = response;
	if (status >= 200 && status < 300) {
		return null;
	}

	if (status === 401) {
		return fail(
			'unauthorized',
			`The cluster at ${server} does not accept your credentials.${quoteServerMessage(extractServerMessage(response))}`,
			'They may have expired, or belong to another cluster: sign in again, or choose another context with --context.',
		).problem;
	}

	const {message} = parseApiStatus(response.text);
	if (status === 403) {
		return createForbiddenError(requestInfo, extractServerMessage(response));
	}

	if (status === 400 && response.text.includes('HTTP request to an HTTPS server')) {
		return fail(
			'unreachable',
			`The server at ${server} requires HTTPS, but its address uses http://.`,
			'Change the server address in the kubeconfig to start with https://.',
		).problem;
	}

	const detail = message === null ? '' : `: ${message}`;

	if (status === 404) {
		return requestInfo.isOptional === true ||
			(requestInfo.name !== null && requestInfo.verb !== 'list' && requestInfo.verb !== 'create')
			? fail('not-found', `${describeRequestTarget(requestInfo)} was not found.`).problem
			: fail(
					'server-error',
					`The server at ${server} returned 404 for ${requestInfo.title}${detail}.`,
					'Check the server address in the kubeconfig: a path prefix may be missing.',
				).problem;
	}

	if (status >= 300 && status < 400) {
		return fail(
			'server-error',
			`The server at ${server} redirected the request (status ${status}), possibly to a sign-in page.`,
			'A gateway may require you to sign in. Check the VPN, the proxy and the server address.',
		).problem;
	}

	return fail(
		'server-error',
		`The cluster at ${server} could not ${requestInfo.verb} ${describeRequestTarget(requestInfo)} (status ` +
			`${status})${detail}${detail.endsWith('.') ? '' : '.'}`,
		status === 429 || status >= 500
			? 'Try again in a moment. If the error persists, check the health of the control plane.'
			: null,
	).problem;
};
