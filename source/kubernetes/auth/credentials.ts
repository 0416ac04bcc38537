import {readFileSync} from 'node:fs';
import process from 'node:process';
import {createInterface} from 'node:readline';
import {isatty} from 'node:tty';
import {raceWithAbort} from '../../shared/concurrency.ts';
import {describeFileError} from '../../shared/files.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {ConnectOptions} from '../http/options.ts';
import type {ClusterAccess} from '../kubeconfig/access.ts';
import type {ExecPlugin} from '../kubeconfig/parse.ts';
import type {Credential} from './exec-credential.ts';
import {fetchExecCredential} from './exec-plugin.ts';
import {fetchOidcCredential} from './oidc.ts';

export type CredentialCache = {
	/** Returns the cached credential if it is still valid, or fetches a new one. Concurrent callers share one fetch. */
	readonly get: (signal: AbortSignal) => Promise<Result<Credential>>;
	/** Clears the cache after the server rejects the credential. */
	readonly forget: () => void;
};

type PendingCredential = {
	readonly answer: Promise<Result<Credential>>;
	readonly stop: AbortController;
	waiting: number;
};

/**
 * Caches a credential until it expires. `now` returns milliseconds since the epoch.
 *
 * A shared fetch is aborted when its last caller cancels. Failures are not cached.
 */
export const createCredentialCache = (
	fetchCredential: (signal: AbortSignal) => Promise<Result<Credential>>,
	now: () => number,
): CredentialCache => {
	let cached: Credential | null = null;
	let pending: PendingCredential | null = null;
	const start = (): PendingCredential => {
		const stop = new AbortController();
		const load = async (): Promise<Result<Credential>> => {
			const result = await fetchCredential(stop.signal);
			cached = result.ok ? result.value : cached;
			return result;
		};

		return {answer: load(), stop, waiting: 0};
	};

	const wait = async (shared: PendingCredential, signal: AbortSignal): Promise<Result<Credential>> => {
		shared.waiting += 1;
		try {
			return await raceWithAbort(shared.answer, signal, fail('interrupted', 'The request was interrupted.'));
		} finally {
			shared.waiting -= 1;
			if (shared.waiting === 0) {
				shared.stop.abort();
				pending = pending === shared ? null : pending;
			}
		}
	};

	return {
		async get(signal) {
			if (signal.aborted) {
				return fail('interrupted', 'The request was interrupted.');
			}

			if (cached !== null && (cached.expires === null || cached.expires > now())) {
				return ok(cached);
			}

			pending ??= start();
			return wait(pending, signal);
		},
		forget() {
			cached = null;
		},
	};
};

/** Supplies credentials that can change during a session. */
export type CredentialSource = {
	readonly get: (signal: AbortSignal) => Promise<Result<Credential>>;
	/** Called after the server rejects the credential. Returns false if fetching it again would give the same one. */
	readonly renew: () => boolean;
	/** Drops a credential that might not outlast a Helm run, while the user can still be prompted. */
	readonly renewIfExpiring?: () => void;
};

/**
 * Reads the token file for every request, because the kubelet rotates it in a pod. Like client-go, falls back to the
 * inline token if the file is unreadable.
 */
const createTokenFileSource = (file: string, fallback: string | null): CredentialSource => ({
	async get() {
		let token: string | null;
		try {
			token = readFileSync(file, 'utf8').trim();
		} catch (error) {
			if (fallback === null) {
				return fail(
					'kubeconfig-invalid',
					`Cannot read the token file ${file}: ${describeFileError(error)}.`,
					'Correct the kubeconfig, or sign in again.',
				);
			}

			token = fallback;
		}

		return token === ''
			? fail('unauthorized', `The token file ${file} is empty.`, 'Sign in again.')
			: ok({token, certificate: null, expires: null});
	},
	renew: () => true,
});

const createCachedCredentialSource = (
	fetchCredential: (signal: AbortSignal) => Promise<Result<Credential>>,
): CredentialSource => {
	const cache = createCredentialCache(fetchCredential, Date.now);
	return {
		get: cache.get,
		renew() {
			cache.forget();
			return true;
		},
	};
};

/** Requests queued behind a failed or canceled login share its error for this long, instead of prompting one by one. */
const failedLoginCooldownMs = 2000;
const credentialRenewalWindowMs = 10 * 60_000;
const recentLoginMs = 60_000;

const writeStderr = (text: string): void => {
	process.stderr.write(text);
};

/** Keeps a failed plugin's instructions on screen: the UI has only one line for an error. */
const waitForEnter = async (signal: AbortSignal): Promise<void> =>
	new Promise(resolve => {
		process.stdin.ref();
		const prompt = createInterface({input: process.stdin, output: process.stdout, signal}).once('close', resolve);
		prompt.question('\nLogin failed. Press Enter to return to helm-triage. ', () => {
			prompt.close();
		});
	});

const createExecCredentialSource = (
	access: ClusterAccess,
	plugin: ExecPlugin,
	{environment, terminal}: ConnectOptions,
): CredentialSource => {
	let lastLogin: {readonly result: Result<Credential>; readonly time: number} | null = null;
	const source = createCachedCredentialSource(async signal => {
		if (lastLogin?.result.ok === false && Date.now() - lastLogin.time < failedLoginCooldownMs) {
			return lastLogin.result;
		}

		const borrowTerminal = terminal?.borrow ?? null;
		// The UI covers the plugin's output when it resumes, so it needs a copy for the error message.
		const stderr = borrowTerminal === null && isatty(2) ? 'inherit' : writeStderr;
		const login = async (): Promise<Result<Credential>> => {
			const credential = await fetchExecCredential(access, plugin, {
				environment,
				signal,
				terminal: {stdinIsTerminal: isatty(0), stderr},
			});
			if (borrowTerminal !== null && isatty(0) && !credential.ok && credential.problem.code === 'unauthorized') {
				await waitForEnter(signal);
			}

			return credential;
		};

		const result = await (borrowTerminal === null ? login() : borrowTerminal(login));
		lastLogin = signal.aborted ? null : {result, time: Date.now()};
		return result;
	});
	return {
		...source,
		renewIfExpiring() {
			if (
				lastLogin?.result.ok === true &&
				Date.now() - lastLogin.time > recentLoginMs &&
				(lastLogin.result.value.expires ?? Infinity) - Date.now() < credentialRenewalWindowMs
			) {
				source.renew();
			}
		},
	};
};

/**
 * Returns null for static credentials in the kubeconfig, and for plain HTTP, over which client-go sends no credentials.
 *
 * A token, password or client certificate takes precedence over an exec plugin (`UpdateTransportConfig` in client-go).
 */
export const createCredentialSource = (
	access: ClusterAccess,
	options: ConnectOptions,
): Result<CredentialSource | null> => {
	const {user, server} = access;
	if (server.startsWith('http:')) {
		return ok(null);
	}

	if (user.tokenFile !== null) {
		return ok(createTokenFileSource(user.tokenFile, user.token));
	}

	if (user.token !== null || user.username !== null) {
		return ok(null);
	}

	const {exec, authProvider} = user;
	if (exec !== null && user.certFile === null && user.certData === null) {
		return ok(createExecCredentialSource(access, exec, options));
	}

	if (authProvider === null) {
		return ok(null);
	}

	return authProvider.name === 'oidc'
		? ok(
				createCachedCredentialSource(async signal =>
					fetchOidcCredential(access.username ?? '', authProvider, {
						environment: options.environment,
						signal,
					}),
				),
			)
		: fail(
				'kubeconfig-invalid',
				`User ${access.username ?? ''} uses the auth-provider "${authProvider.name}", which kubectl ` +
					'and Helm no longer support (removed in Kubernetes 1.26).',
				'Get a new kubeconfig from your provider that uses a credential plugin (kubelogin, gke-gcloud-auth-plugin).',
			);
};
