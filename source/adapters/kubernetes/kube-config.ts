import type https from 'node:https';
import {isIP} from 'node:net';
import {KubeConfig} from '@kubernetes/client-node/dist/config.js';
import type {ClusterAccess} from './access.ts';
import type {CredentialSource} from './credential-source.ts';
import {AuthenticatorError} from './problem-error.ts';

/** The name under which our authenticator is registered with the Kubernetes client. It is never sent or stored. */
const customAuthProviderName = 'helm-triage';

type Headers = Readonly<Record<string, string>>;

/** Rewrites `socks5:` to `socks5h:` so that the proxy resolves host names, as it does for Go clients. */
const toSocksProxyUrl = (proxy: URL | null): string | undefined => proxy?.protocol.startsWith('socks') === true ? proxy.href.replace(/^socks5:/v, 'socks5h:') : undefined;

/**
 * Builds the Kubernetes client's `KubeConfig` for one cluster and user.
 *
 * The client's own loader is not used because it lacks features of kubectl: missing files in `KUBECONFIG`, entries
 * defined in two files, `tokenFile` and impersonated groups. This also works around the client rejecting plain HTTP
 * unless TLS verification is off, and ignoring the CA of a context without a user.
 *
 * As in client-go, inline data takes precedence over files. Renewable credentials come from a custom authenticator,
 * which throws `AuthenticatorError` on failure.
 */
export const createClientKubeConfig = ({server, cluster, user}: ClusterAccess, source: CredentialSource | null, proxy: URL | null): KubeConfig => {
	const secure = server.startsWith('https:');
	const config = new KubeConfig();
	config.addAuthenticator({
		isAuthProvider: candidate => (candidate.authProvider as {name: string} | undefined)?.name === customAuthProviderName,
		async applyAuthentication(_user, request) {
			const options = request as https.RequestOptions;
			const credential = await source!.get(options.signal!);
			if (!credential.ok) {
				throw new AuthenticatorError(credential.problem);
			}

			const {token, certificate} = credential.value;
			Object.assign(options, certificate ?? {});
			if (token !== null) {
				options.headers = {...options.headers as Headers, Authorization: `Bearer ${token}`};
			}
		},
	});
	const proxyUrl = toSocksProxyUrl(proxy);
	config.loadFromOptions({
		clusters: [{
			name: 'cluster',
			server,
			skipTLSVerify: cluster.insecure || !secure,
			...cluster.tlsServerName !== null && isIP(cluster.tlsServerName) === 0 && {tlsServerName: cluster.tlsServerName},
			...cluster.caData === null ? (cluster.caFile !== null && {caFile: cluster.caFile}) : {caData: cluster.caData},
			...proxyUrl !== undefined && {proxyUrl},
		}],
		users: [{
			name: 'user',
			...secure && {
				...user.certData === null ? (user.certFile !== null && {certFile: user.certFile}) : {certData: user.certData},
				...user.keyData === null ? (user.keyFile !== null && {keyFile: user.keyFile}) : {keyData: user.keyData},
				...user.tokenFile === null && user.token !== null && {token: user.token},
				...(user.username !== null || user.password !== null) && {username: user.username ?? '', password: user.password ?? ''},
			},
			...source !== null && {authProvider: {name: customAuthProviderName}},
		}],
		contexts: [{name: 'context', cluster: 'cluster', user: 'user'}],
		currentContext: 'context',
	});
	return config;
};
