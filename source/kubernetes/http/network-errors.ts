import {getFileErrorCode} from '../../shared/files.ts';
import {fail, type AppError} from '../../shared/result.ts';
import type {HttpResult} from './exchange.ts';
import {ProxyConnectError} from './proxy.ts';

type HttpFailure = Exclude<HttpResult, {readonly ok: true}>;

/** Connection details to include in network error messages. */
export type RequestDestination = {
	readonly server: string;
	/** What the server is, if it is not the cluster. */
	readonly peer?: string;
	/** The proxy URL without credentials, or null for a direct connection. */
	readonly proxy: string | null;
	/** Idle timeout in milliseconds. */
	readonly idle: number;
};

const checkNetworkHint = 'Check your network, VPN or tunnel, or choose another context with --context.';
const untrustedCertificateHint =
	'Get a new kubeconfig from a trusted source, or check whether the connection is being intercepted. ' +
	'Do not disable TLS verification.';

/** Node's OpenSSL error codes for a certificate that is not signed by a trusted CA. */
export const untrustedCertificateCodes: ReadonlySet<string> = new Set([
	'DEPTH_ZERO_SELF_SIGNED_CERT',
	'SELF_SIGNED_CERT_IN_CHAIN',
	'UNABLE_TO_GET_ISSUER_CERT',
	'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
	'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
	'CERT_UNTRUSTED',
	'CERT_SIGNATURE_FAILURE',
]);

type NetworkErrorDescription = {readonly message: string; readonly hint?: string};

const errorDescriptions: Readonly<Record<string, NetworkErrorDescription>> = {
	ECONNREFUSED: {message: 'the connection was refused'},
	ENOTFOUND: {message: 'the host name was not found'},
	EAI_AGAIN: {message: 'the DNS lookup failed temporarily'},
	EHOSTUNREACH: {message: 'no route to host'},
	ENETUNREACH: {message: 'the network is unreachable'},
	ETIMEDOUT: {message: 'the connection timed out'},
	ECONNRESET: {
		message: 'the connection was reset',
		hint: 'Try again. If the error persists, a proxy or firewall may be closing the connection.',
	},
	EPIPE: {message: 'the connection was closed', hint: 'Try again.'},
	CERT_HAS_EXPIRED: {
		message: 'its certificate has expired',
		hint: "The cluster's certificate must be renewed; check this machine's clock too.",
	},
	CERT_NOT_YET_VALID: {message: 'its certificate is not valid yet', hint: "Check this machine's clock."},
	ERR_TLS_CERT_ALTNAME_INVALID: {
		message: 'its certificate does not match the host name',
		hint: 'Use a host name listed in the certificate, or set tls-server-name in the kubeconfig.',
	},
};

const describeTlsError = (error: Error, code: string): NetworkErrorDescription | null => {
	if (untrustedCertificateCodes.has(code)) {
		return {
			message:
				'its certificate is not signed by the CA in the kubeconfig (or by a system CA, if the kubeconfig has none)',
			hint: untrustedCertificateHint,
		};
	}

	if (code === 'EPROTO' || code.startsWith('ERR_SSL_')) {
		return /wrong version number|packet length|http request/iu.test(error.message)
			? {
					message: 'the server does not use TLS',
					hint: 'The address may need http:// instead of https://, or another port.',
				}
			: /alert/iu.test(error.message)
				? {
						message: 'the server rejected the TLS handshake',
						hint: 'The client certificate may be missing or invalid. Get a new kubeconfig.',
					}
				: {message: `the TLS handshake failed (${code})`};
	}

	return null;
};

const isMalformedCredentialCode = (code: string): boolean =>
	code.startsWith('ERR_OSSL_') || code === 'ERR_INVALID_CHAR' || code === 'ERR_UNESCAPED_CHARACTERS';

const createNetworkError = (error: Error, destination: RequestDestination): AppError => {
	const {server, peer = 'cluster', proxy} = destination;
	if (error instanceof ProxyConnectError) {
		return fail(
			'unreachable',
			`Cannot reach the ${peer} at ${server}: the proxy ${proxy} returned status ${error.status}.`,
			error.status === 407
				? 'The proxy requires authentication. Add a username and password to the proxy URL.'
				: 'Check proxy-url in the kubeconfig, or HTTPS_PROXY and NO_PROXY.',
		).problem;
	}

	const code = getFileErrorCode(error) ?? '';
	if (isMalformedCredentialCode(code)) {
		return fail(
			'kubeconfig-invalid',
			`The credentials for ${server} cannot be used: ` +
				`${code === 'ERR_INVALID_CHAR' ? 'the token contains an invalid character' : `a certificate or key cannot be read (${code})`}.`,
			'Correct the kubeconfig, or sign in again.',
		).problem;
	}

	const proxySuffix = proxy === null ? '' : ` through the proxy ${proxy}`;
	const {message, hint = checkNetworkHint} = errorDescriptions[code] ??
		describeTlsError(error, code) ?? {message: error.message};
	const summary =
		code.startsWith('HPE_') || code.startsWith('Z_')
			? `Received an invalid HTTP response from ${server}${proxySuffix} (${code}).`
			: `Cannot reach the ${peer} at ${server}${proxySuffix}: ${message}.`;
	return fail('unreachable', summary, hint).problem;
};

/** Converts a failed request to an error that gives the server, the cause and the next step. */
export const createRequestError = (failure: HttpFailure, destination: RequestDestination): AppError => {
	switch (failure.why) {
		case 'aborted': {
			return fail('interrupted', 'The request was interrupted.').problem;
		}

		case 'idle': {
			const {server, peer = 'cluster', proxy, idle: idleTimeoutMs} = destination;
			return fail(
				'timed-out',
				`The ${peer} at ${server} did not respond for ${idleTimeoutMs / 1000} ` +
					`s${proxy === null ? '' : ` (through the proxy ${proxy})`}.`,
				`Try again, or raise --request-timeout. ${checkNetworkHint}`,
			).problem;
		}

		case 'too-big': {
			return fail(
				'server-error',
				`The response from ${destination.server} exceeded the 256 MiB limit.`,
				'Limit the request to one namespace (-n) or one release.',
			).problem;
		}

		case 'network': {
			return createNetworkError(failure.error, destination);
		}
	}
};
