import type {V1Status} from '@kubernetes/client-node';
import {fail, type Problem} from '../../core/problem/problem.ts';
import type {Answer} from './answer.ts';

/** Describes an API request for error messages. */
export type Asked = {
	readonly verb: 'get' | 'list' | 'patch' | 'update' | 'create' | 'delete';
	/** The plural name with its API group, such as `deployments.apps`. */
	readonly resource: string;
	/** The display name, such as `Secrets`. */
	readonly title: string;
	/** Null for all namespaces or a cluster-scoped resource. */
	readonly namespace: string | null;
	readonly name: string | null;
};

type Status = {
	readonly message: string | null;
	readonly reason: string | null;
	/** The affected resource. Null if there is none, as when the kind is not served. */
	readonly name: string | null;
};

/** Parses a Kubernetes Status object. Missing or invalid fields are null. */
export const statusOf = (text: string): Status => {
	try {
		const status = JSON.parse(text) as V1Status | null;
		return {
			message: typeof status?.message === 'string' && status.message !== '' ? status.message : null,
			reason: typeof status?.reason === 'string' ? status.reason : null,
			name: typeof status?.details?.name === 'string' ? status.details.name : null,
		};
	} catch {
		return {message: null, reason: null, name: null};
	}
};

const whereOf = ({namespace, name, verb}: Asked): string => namespace === null
	? (verb === 'list' && name === null ? 'in all namespaces' : '')
	: `in namespace ${namespace}`;

const objectOf = (asked: Asked): string => [asked.title, asked.name ?? '', whereOf(asked)].filter(part => part !== '').join(' ');

/** An RBAC denial without a reason. Our own message already gives its user, verb, resource and namespace. */
const plainDenial = /^\S+(?: "[^"]*")? is forbidden: User "[^"]*" cannot \w+ resource "[^"]*" in API group "[^"]*" (?:in the namespace "[^"]*"|at the cluster scope)$/v;

const maxQuotedLength = 1000;

/** The message of a Status, or the plain text that an authenticating proxy sends in its place. */
const serverMessage = ({text}: Answer): string | null => {
	const plain = text.trim();
	return (statusOf(text).message ?? (plain === '' || plain === '{}' || plain.startsWith('<') ? null : plain))?.slice(0, maxQuotedLength) ?? null;
};

const quote = (message: string | null): string => message === null ? '' : ` Server message: ${message}${message.endsWith('.') ? '' : '.'}`;

const forbidden = (asked: Asked, message: string | null): Problem => {
	// `secrets is forbidden: User "nobody" cannot list resource "secrets" in API group "" …` (seen on 1.37.2)
	const user = /User "(?<user>[^"]*)"/v.exec(message ?? '')?.groups?.['user'] ?? null;
	if (message !== null && !message.includes(` cannot ${asked.verb} `)) {
		// A proxy, an admission policy or a denied impersonation: granting this verb would not help.
		return fail('forbidden', `Cannot ${asked.verb} ${objectOf(asked)}: access was denied.${quote(message)}`, 'Resolve what the server reports, or choose another context with --context.').problem;
	}

	const who = user === null ? 'your user' : `user "${user}"`;
	const there = asked.namespace === null ? (asked.verb === 'list' ? ' across the cluster' : '') : ' in that namespace';
	const right = `${asked.verb} ${asked.resource}${asked.namespace === null ? '' : ` in ${asked.namespace}`}`;
	return fail('forbidden', `Cannot ${asked.verb} ${objectOf(asked)}: ${who} lacks permission to ${asked.verb} ${asked.resource}${there}.${plainDenial.test(message ?? '') ? '' : quote(message)}`, user === 'system:anonymous'
		? 'The server did not recognize any credentials. Sign in, or check the context\'s user.'
		: `Request RBAC permission to ${right}, or choose another context with --context${asked.namespace === null && asked.verb === 'list' ? ', or one namespace with -n' : ''}.`).problem;
};

/**
 * Converts an error response to an AppError. Returns null for a 2xx status.
 *
 * 401 is `unauthorized`, 403 is `forbidden` with the missing permission, and 404 for a named resource is `not-found`.
 * Other statuses default to `server-error`.
 */
export const refusalOf = (answer: Answer, asked: Asked, server: string): Problem | null => {
	const {status} = answer;
	if (status >= 200 && status < 300) {
		return null;
	}

	if (status === 401) {
		return fail(
			'unauthorized',
			`The cluster at ${server} does not accept your credentials.${quote(serverMessage(answer))}`,
			'They may have expired, or belong to another cluster: sign in again, or choose another context with --context.',
		).problem;
	}

	const {message} = statusOf(answer.text);
	if (status === 403) {
		return forbidden(asked, serverMessage(answer));
	}

	if (status === 400 && answer.text.includes('HTTP request to an HTTPS server')) {
		return fail('unreachable', `The server at ${server} requires HTTPS, but its address uses http://.`, 'Change the server address in the kubeconfig to start with https://.').problem;
	}

	const says = message === null ? '' : `: ${message}`;

	if (status === 404) {
		return asked.name !== null && asked.verb !== 'list' && asked.verb !== 'create'
			? fail('not-found', `${objectOf(asked)} was not found.`).problem
			: fail('server-error', `The server at ${server} returned 404 for ${asked.title}${says}.`, 'Check the server address in the kubeconfig: a path prefix may be missing.').problem;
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
		`The cluster at ${server} could not ${asked.verb} ${objectOf(asked)} (status ${status})${says}${says.endsWith('.') ? '' : '.'}`,
		status === 429 || status >= 500 ? 'Try again in a moment. If the error persists, check the health of the control plane.' : null,
	).problem;
};
