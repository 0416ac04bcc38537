/** The session's login. The cluster is fixed at the start; only credentials follow the kubeconfig. */
import {isDeepStrictEqual} from 'node:util';
import {describeFileError} from '../../shared/files.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {ConnectOptions} from '../http/options.ts';
import type {ClusterAccess} from '../kubeconfig/access.ts';
import {readPem} from '../kubeconfig/load.ts';
import {createCredentialSource, type CredentialSource} from './credentials.ts';

export type LoginState = {readonly access: ClusterAccess; readonly source: CredentialSource | null};

export type Login = {
	/** A new object after each renewal. */
	readonly current: () => LoginState;
	/**
	 * Takes renewed credentials from the kubeconfig. Fails, and changes nothing, if the context is gone or points to
	 * another cluster.
	 */
	readonly reload: () => Result<null>;
	/**
	 * Whether a request that was rejected under `rejected` is worth repeating. Requests that fail together share one
	 * renewal.
	 */
	readonly renew: (rejected: LoginState) => boolean;
};

/** Reads the CA file now, so that replacing it later cannot make us trust another cluster at the same address. */
export const embedCertificateAuthority = (access: ClusterAccess): Result<ClusterAccess> => {
	const {cluster} = access;
	try {
		return ok({...access, cluster: {...cluster, caFile: null, caData: readPem(cluster.caData, cluster.caFile)}});
	} catch (error) {
		return fail(
			'kubeconfig-invalid',
			`Cannot read ${cluster.caFile}, referenced by the kubeconfig: ${describeFileError(error)}.`,
			'Correct the kubeconfig, or sign in again.',
		);
	}
};

const describeClusterChange = (before: ClusterAccess, after: ClusterAccess): string | null => {
	if (before.server !== after.server) {
		return `now points to ${after.server}, but this session is connected to ${before.server}`;
	}

	return (['caData', 'insecure', 'tlsServerName', 'proxyUrl'] as const).every(
		key => before.cluster[key] === after.cluster[key],
	)
		? null
		: `now has different TLS or proxy settings for ${after.server}, so it may be another cluster`;
};

/** Fails with `kubeconfig-invalid` for an unsupported auth-provider. */
export const createLogin = (options: ConnectOptions): Result<Login> => {
	const initial = createCredentialSource(options.access, options);
	if (!initial.ok) {
		return initial;
	}

	let state: LoginState = {access: options.access, source: initial.value};
	const reload = (): Result<null> => {
		const latest = options.reloadAccess?.() ?? ok(state.access);
		if (!latest.ok) {
			return latest;
		}

		const change = describeClusterChange(state.access, latest.value);
		if (change !== null) {
			return fail(
				'moved',
				`The kubeconfig has changed: the context ${change}.`,
				'Restore the kubeconfig, or restart helm-triage to work on the other cluster.',
			);
		}

		const user = {...latest.value.user, impersonate: state.access.user.impersonate};
		if (!isDeepStrictEqual(user, state.access.user)) {
			const access = {...state.access, user, username: latest.value.username};
			const source = createCredentialSource(access, options);
			if (!source.ok) {
				return source;
			}

			state = {access, source: source.value};
		}

		return ok(null);
	};

	return ok({
		current: () => state,
		reload,
		renew(rejected) {
			// If the kubeconfig is unusable by now, the plugin or token file that we started with may still work.
			reload();
			if (state === rejected && state.source?.renew() === true) {
				state = {...state};
			}

			return state !== rejected;
		},
	});
};
