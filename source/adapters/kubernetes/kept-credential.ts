import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Credential} from './exec-credential.ts';

export type CredentialCache = {
	/** Returns the cached credential if it is still valid, or fetches a new one. Concurrent callers share one fetch. */
	readonly get: (signal: AbortSignal) => Promise<Result<Credential>>;
	/** Clears the cache after the server rejects the credential. */
	readonly forget: () => void;
};

type PendingCredential = {readonly answer: Promise<Result<Credential>>; readonly stop: AbortController; waiting: number};

/**
 * Caches a credential until it expires. `now` returns milliseconds since the epoch.
 *
 * A shared fetch is aborted when its last caller cancels. Failures are not cached.
 */
export const createCredentialCache = (fetchCredential: (signal: AbortSignal) => Promise<Result<Credential>>, now: () => number): CredentialCache => {
	let cached: Credential | null = null;
	let pending: PendingCredential | null = null;
	const start = (): PendingCredential => {
		const controller = new AbortController();
		const answer = (async () => {
			const result = await fetchCredential(controller.signal);
			if (result.ok) {
				cached = result.value;
			}

			return result;
		})();
		return {answer, stop: controller, waiting: 0};
	};

	const wait = async (shared: PendingCredential, signal: AbortSignal): Promise<Result<Credential>> => {
		shared.waiting += 1;
		const aborted = Promise.withResolvers<Result<Credential>>();
		const abort = (): void => {
			aborted.resolve(fail('interrupted', 'The request was interrupted.'));
		};

		signal.addEventListener('abort', abort);
		try {
			return await Promise.race([shared.answer, aborted.promise]);
		} finally {
			signal.removeEventListener('abort', abort);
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
